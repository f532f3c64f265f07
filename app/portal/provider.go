package portal

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"holdfast/app/remote"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/connection"
)

// clockGrace is how far the node's clock may be ahead of the provider's.
const clockGrace = 2 * time.Minute

// provider is asked at each sign-in and at no other time, so that a node starts, and sessions go on, without it.
func (v *visit) provider() (context.Context, *oidc.Provider, *oauth2.Config, error) {
	trust, err := remote.Trusting(v.house.Text(connection.FieldCertificate))
	if err != nil {
		return nil, nil, nil, err
	}
	secret, err := v.node.Secret(v.house)
	if err != nil && !fault.Is(err, fault.NotFound) { // a public client has none
		return nil, nil, nil, err
	}
	ctx := trust.Context(v.r.Context())
	provider, err := oidc.NewProvider(ctx, v.house.Text(connection.FieldIssuer))
	if err != nil {
		return nil, nil, nil, err
	}
	return ctx, provider, &oauth2.Config{
		ClientID: v.house.Text(connection.FieldClient), ClientSecret: secret, Endpoint: provider.Endpoint(), RedirectURL: v.address() + "sign-in/callback",
		Scopes: []string{oidc.ScopeOpenID, "email", "profile"},
	}, nil
}

func (v *visit) providerFails(err error) error {
	v.node.Log.Warn("single sign-on at the portal fails", "error", err)
	if _, late := errors.AsType[*oidc.TokenExpiredError](err); late {
		return v.turnAway("The clock of this server seems to be wrong. Tell the service desk.")
	}
	return v.turnAway("Single sign-on did not work. Try again, or take another way.")
}

func (v *visit) toProvider() error {
	_, _, client, err := v.provider()
	if err != nil {
		return v.providerFails(err)
	}
	state, nonce, verifier := rand.Text(), rand.Text(), oauth2.GenerateVerifier()
	v.seal(providerCookie, state+" "+nonce+" "+verifier, linkTime)
	http.Redirect(v.w, v.r, client.AuthCodeURL(state, oidc.Nonce(nonce), oauth2.S256ChallengeOption(verifier)), http.StatusSeeOther)
	return nil
}

// claims are what a provider says of somebody.
type claims struct {
	Name     string `json:"name"`
	Email    string `json:"email"`
	Login    string `json:"preferred_username"`
	Verified any    `json:"email_verified"` // some write it as text
	account  string
}

func (v *visit) redeem() (said claims, err error) {
	begun := strings.Fields(v.unseal(providerCookie))
	v.seal(providerCookie, "", 0)
	if len(begun) != 3 || begun[0] != v.Typed("state") || v.Typed("code") == "" {
		return said, errors.New("it was refused, or not begun in this browser at the portal's address")
	}
	ctx, provider, client, err := v.provider()
	if err != nil {
		return said, err
	}
	token, err := client.Exchange(ctx, v.Typed("code"), oauth2.VerifierOption(begun[2]))
	if err != nil {
		return said, err
	}
	raw, _ := token.Extra("id_token").(string)
	identity, err := provider.Verifier(&oidc.Config{ClientID: client.ClientID, Now: func() time.Time { return v.services.Now().Add(-clockGrace) }}).Verify(ctx, raw)
	if err != nil || identity.Nonce != begun[1] {
		return said, cmp.Or(err, errors.New("the token is that of another sign-in"))
	}
	said.account = identity.Issuer + " " + identity.Subject
	if err := identity.Claims(&said); err != nil || said.Email != "" {
		return said, err
	}
	said.Verified = nil
	if more, failed := provider.UserInfo(ctx, oauth2.StaticTokenSource(token)); failed == nil && more.Subject == identity.Subject {
		err = more.Claims(&said)
	}
	return said, err
}

// fromProvider knows people by their account. The first time it goes by their address, which they prove by a link unless the provider has verified it.
func (v *visit) fromProvider() error {
	said, err := v.redeem()
	if err != nil {
		return v.providerFails(err)
	}
	book, err := v.node.Book()
	address := cmp.Or(mail.Addresses(cmp.Or(said.Email, said.Login))...).Email
	stranger := book.At(address) == nil && !v.ofTheHouse(address) // a provider may have accounts for the whole world
	switch {
	case err != nil:
		return err
	case book[said.account] != nil, !stranger && said.Email != "" && fmt.Sprint(said.Verified) == "true":
		return v.admit(mail.Address{Name: said.Name, Email: address}, identity.FieldSignInID, said.account)
	case stranger || v.mailbox() == nil:
		return v.turnAway(unknownVisitor)
	case !v.mayTry(address):
		return v.signInPage()
	}
	v.seal(claimCookie, address+" "+said.account, linkTime)
	return v.sendLink(address)
}
