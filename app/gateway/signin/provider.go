// Package signin holds what the self-service portal and browser access share to authenticate people: OpenID Connect, directory passwords,
// single-use tokens and rate limits. It does not decide who may do what.
package signin

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/remote"
)

// clockSkewMax is how far the node's clock may be ahead of the identity provider's.
const clockSkewMax = 2 * time.Minute

// Provider is the OpenID Connect provider that a connection record names.
type Provider struct {
	Node        *Node
	Settings    *record.State // has the issuer, the client id and the trusted certificate
	RedirectURL string
}

// Claims is what the identity provider says about a user.
type Claims struct {
	Name     string `json:"name"`
	Email    string `json:"email"`
	Login    string `json:"preferred_username"`
	Verified any    `json:"email_verified"` // some providers send a string
	Account  string `json:"-"`              // the issuer and the subject, which identify the user permanently
}

// HasVerifiedEmail reports whether the provider vouches that the user owns Email.
func (c Claims) HasVerifiedEmail() bool { return c.Email != "" && fmt.Sprint(c.Verified) == "true" }

// discover fetches the provider's configuration. It also returns the OAuth client settings, and the context for further calls, whose HTTP
// client trusts the configured certificate. It runs at each sign-in and at no other time, so that the node starts and sessions continue
// while the provider is down.
func (p Provider) discover(ctx context.Context) (context.Context, *oidc.Provider, *oauth2.Config, error) {
	trust, err := remote.NewTrust(p.Settings.Text(connection.FieldCertificate))
	if err != nil {
		return nil, nil, nil, err
	}
	secret, err := p.Node.Secret(p.Settings)
	if err != nil && !fault.Is(err, fault.NotFound) { // a public client has no secret
		return nil, nil, nil, err
	}
	ctx = trust.Context(ctx)
	provider, err := oidc.NewProvider(ctx, p.Settings.Text(connection.FieldIssuer))
	if err != nil {
		return nil, nil, nil, err
	}
	return ctx, provider, &oauth2.Config{
		ClientID: p.Settings.Text(connection.FieldClient), ClientSecret: secret, Endpoint: provider.Endpoint(),
		RedirectURL: p.RedirectURL, Scopes: []string{oidc.ScopeOpenID, "email", "profile"},
	}, nil
}

// Begin starts a sign-in. It returns the provider's URL for the browser, and the new state, nonce and PKCE verifier as one text, which the
// caller ties to that browser and later passes to Finish.
func (p Provider) Begin(ctx context.Context) (address, pending string, err error) {
	_, _, client, err := p.discover(ctx)
	if err != nil {
		return "", "", err
	}
	state, nonce, verifier := rand.Text(), rand.Text(), oauth2.GenerateVerifier()
	return client.AuthCodeURL(state, oidc.Nonce(nonce), oauth2.S256ChallengeOption(verifier)), state + " " + nonce + " " + verifier, nil
}

// Finish checks the callback's state against the pending sign-in, exchanges the authorisation code and returns the verified claims. If the
// ID token has no address, it asks the UserInfo endpoint.
func (p Provider) Finish(ctx context.Context, pending string, callback url.Values) (user Claims, err error) {
	secrets := strings.Fields(pending)
	if len(secrets) != 3 || secrets[0] != callback.Get("state") || callback.Get("code") == "" {
		return user, errors.New("the sign-in was refused, or was not started in this browser at the configured URL")
	}
	ctx, provider, client, err := p.discover(ctx)
	if err != nil {
		return user, err
	}
	token, err := client.Exchange(ctx, callback.Get("code"), oauth2.VerifierOption(secrets[2]))
	if err != nil {
		return user, err
	}
	raw, _ := token.Extra("id_token").(string)
	identity, err := provider.Verifier(&oidc.Config{
		ClientID: client.ClientID, Now: func() time.Time { return p.Node.Services.Now().Add(-clockSkewMax) },
	}).Verify(ctx, raw)
	if err != nil || identity.Nonce != secrets[1] {
		return user, cmp.Or(err, errors.New("the token belongs to another sign-in"))
	}
	user.Account = identity.Issuer + " " + identity.Subject
	if err := identity.Claims(&user); err != nil || user.Email != "" {
		return user, err
	}
	user.Verified = nil
	if more, failed := provider.UserInfo(ctx, oauth2.StaticTokenSource(token)); failed == nil && more.Subject == identity.Subject {
		err = more.Claims(&user)
	}
	return user, err
}

// ProviderFailure returns what to tell a user after Begin or Finish has failed: a general message, or one about the server's clock if the
// token has expired.
func ProviderFailure(err error) i18n.Text {
	if _, expired := errors.AsType[*oidc.TokenExpiredError](err); expired {
		return i18n.T(
			"portal.serverClockWrong", "Sign-in failed because the server's clock appears to be wrong. Please contact the service desk.",
		)
	}
	return i18n.T("portal.ssoFailed", "Single sign-on failed. Please try again or use another sign-in method.")
}
