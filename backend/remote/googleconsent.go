package remote

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/oauth2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// gmailScope is the only scope that Google accepts for IMAP and SMTP.
const gmailScope = "https://mail.google.com/"

// googleGrant is the secret of a mailbox that a person has consented for. Google's own tools store such credentials under the same names.
type googleGrant struct {
	ClientID     string `json:"client_id"`
	ClientSecret string `json:"client_secret"`
	RefreshToken string `json:"refresh_token"`
}

// googleClient returns the OAuth client for a mailbox. It uses Google's endpoints unless the mailbox has another sign-in address.
func googleClient(mailbox *record.State, id, secret string) (*oauth2.Config, error) {
	accounts, tokens := "https://accounts.google.com", "https://oauth2.googleapis.com"
	if other := strings.TrimRight(strings.TrimSpace(mailbox.Text(connection.FieldSignInURL)), "/"); other != "" {
		if _, err := ParseServiceURL(other); err != nil {
			return nil, fault.New(fault.Invalid, op, invalidWebhookURL)
		}
		accounts, tokens = other, other
	}
	return &oauth2.Config{
		ClientID: strings.TrimSpace(id), ClientSecret: strings.TrimSpace(secret), Scopes: []string{gmailScope, "openid", "email"},
		Endpoint: oauth2.Endpoint{
			AuthURL: accounts + "/o/oauth2/v2/auth", TokenURL: tokens + "/token", AuthStyle: oauth2.AuthStyleInParams,
		},
	}, nil
}

// googleConsentTokenSource returns a function that exchanges the refresh token in a mailbox's secret for an access token. Google does not
// rotate refresh tokens, so the secret never changes.
func googleConsentTokenSource(mailbox *record.State, secret string) func(context.Context) (*oauth2.Token, error) {
	return func(ctx context.Context) (*oauth2.Token, error) {
		var grant googleGrant
		if json.Unmarshal([]byte(secret), &grant) != nil || grant.RefreshToken == "" {
			return nil, fault.New(fault.Invalid, op, consentMissing)
		}
		client, err := googleClient(mailbox, grant.ClientID, grant.ClientSecret)
		if err != nil {
			return nil, err
		}
		return client.TokenSource(ctx, &oauth2.Token{RefreshToken: grant.RefreshToken}).Token()
	}
}

// GoogleConsent is one run of the authorisation code flow with PKCE, in which a person lets Holdfast use their Gmail mailbox.
type GoogleConsent struct {
	client                   *oauth2.Config
	trust                    Trust
	address, state, verifier string
}

// NewGoogleConsent prepares a consent for a mailbox, after which Google sends the browser to redirectURL.
func NewGoogleConsent(mailbox *record.State, clientSecret, redirectURL string) (*GoogleConsent, error) {
	client, err := googleClient(mailbox, mailbox.Text(connection.FieldClient), clientSecret)
	if err != nil {
		return nil, err
	}
	if mailbox.Text(connection.FieldSignIn) != connection.GoogleConsent || client.ClientID == "" || client.ClientSecret == "" {
		return nil, fault.New(fault.Invalid, op, i18n.T(
			"remote.consentNeedsClient", "Choose Google Workspace (user consent) for the mailbox, and enter the client ID and client secret.",
		))
	}
	client.RedirectURL = redirectURL
	trust, err := NewTrust(mailbox.Text(connection.FieldCertificate))
	return &GoogleConsent{
		client: client, trust: trust, address: mailbox.Text(identity.FieldEmail), state: rand.Text(), verifier: oauth2.GenerateVerifier(),
	}, err
}

// URL returns the address of Google's consent page. It always asks for consent, because Google issues a refresh token only then.
func (c *GoogleConsent) URL() string {
	return c.client.AuthCodeURL(
		c.state, oauth2.AccessTypeOffline, oauth2.ApprovalForce, oauth2.S256ChallengeOption(c.verifier),
		oauth2.SetAuthURLParam("login_hint", c.address),
	)
}

// Owns reports whether a redirect's query answers this consent.
func (c *GoogleConsent) Owns(redirect url.Values) bool { return redirect.Get("state") == c.state }

// Finish redeems the code in the query of Google's redirect, and returns the mailbox's secret.
func (c *GoogleConsent) Finish(ctx context.Context, redirect url.Values) (secret string, err error) {
	if !c.Owns(redirect) {
		return "", fault.New(fault.Invalid, op, i18n.T(
			"remote.consentOtherAddress",
			"This address is not from the current sign-in. Copy the whole address of the page that opened after you allowed access.",
		))
	}
	if code := redirect.Get("error"); code != "" {
		return "", providerFault(errors.New(code), tokenRefused)
	}
	token, err := c.client.Exchange(c.trust.Context(ctx), redirect.Get("code"), oauth2.VerifierOption(c.verifier))
	if refused, is := errors.AsType[*oauth2.RetrieveError](err); is && refused.ErrorCode == "invalid_grant" {
		return "", fault.Wrap(err, fault.Invalid, op, i18n.T(
			"remote.consentCodeUsed", "This sign-in has expired or was already used. Sign in with Google again.",
		))
	} else if err != nil {
		return "", tokenFault(err)
	}
	if err := c.checkGrant(token); err != nil {
		return "", err
	}
	raw, err := json.Marshal(googleGrant{c.client.ClientID, c.client.ClientSecret, token.RefreshToken})
	return string(raw), err
}

// checkGrant fails unless the mailbox's own account has granted lasting access to Gmail. People can untick single scopes on Google's page.
func (c *GoogleConsent) checkGrant(token *oauth2.Token) error {
	idToken, _ := token.Extra("id_token").(string)
	scopes, _ := token.Extra("scope").(string)
	switch account := verifiedEmail(idToken); {
	case account != "" && !strings.EqualFold(account, c.address):
		return fault.New(fault.Invalid, op, i18n.T(
			"remote.consentOtherAccount", "You signed in as {{.account}}, but the mailbox is {{.mailbox}}. Sign in with the mailbox's own account.",
			"account", account, "mailbox", c.address,
		))
	case account == "" || token.RefreshToken == "" || !slices.Contains(strings.Fields(scopes), gmailScope):
		return fault.New(fault.Invalid, op, i18n.T(
			"remote.consentIncomplete", "Google did not grant all the access that Holdfast needs. Sign in again, and select every permission.",
		))
	}
	return nil
}

// verifiedEmail returns the verified address in an ID token, or "". The signature needs no check, because the token comes straight from
// the token endpoint (OpenID Connect Core, section 3.1.3.7).
func verifiedEmail(idToken string) string {
	_, rest, _ := strings.Cut(idToken, ".")
	payload, _, _ := strings.Cut(rest, ".")
	var claims struct {
		Email    string `json:"email"`
		Verified any    `json:"email_verified"` // Google's documentation shows both true and "true"
	}
	raw, err := base64.RawURLEncoding.DecodeString(payload)
	if err != nil || json.Unmarshal(raw, &claims) != nil || claims.Verified != true && claims.Verified != "true" {
		return ""
	}
	return claims.Email
}
