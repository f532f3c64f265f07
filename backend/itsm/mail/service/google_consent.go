package service

import (
	"context"
	"net/url"
	"strings"
	"sync"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/remote"
	"holdfast/backend/site"
)

// ConsentSettings identifies the settings for which a consent is given.
func ConsentSettings(mailbox *record.State) string {
	return connection.SecretAudience(mailbox) + " " + mailbox.Text(identity.FieldEmail) + " " + mailbox.Text(connection.FieldClient)
}

// GoogleConsentRequest starts a sign-in with Google.
type GoogleConsentRequest struct {
	ClientSecret string `json:"clientSecret" maxLength:"1024"`
}

// GoogleConsentPage is where a person gives their consent.
type GoogleConsentPage struct {
	URL       string `json:"url" doc:"to be opened in a browser"`
	Listening bool   `json:"listening" doc:"a browser on this device returns by itself; otherwise its last address must be passed on"`
}

// GoogleRedirect finishes a sign-in with Google.
type GoogleRedirect struct {
	Address string `json:"address,omitempty" maxLength:"4096" doc:"where Google sent the browser; omit it to ask whether the browser has returned"`
}

// GoogleConsentResult says whether a sign-in with Google is complete.
type GoogleConsentResult struct {
	Granted bool `json:"granted" doc:"the mailbox's secret is saved; false while the browser has not returned"`
}

// googleConsents holds the sign-ins in progress. They include the client secret, so they stay in memory.
type googleConsents struct {
	pending sync.Map // *pendingConsent by consentKey
}

type consentKey struct{ mailbox, person record.ID }

type pendingConsent struct {
	*remote.GoogleConsent
	redirect *remote.LoopbackRedirect
	settings string // see ConsentSettings
}

// StartGoogleConsent replaces the person's sign-in for a mailbox with a new one. It first checks that they could save the secret.
func StartGoogleConsent(
	ctx context.Context, r *site.ReadContext, mailbox *record.State, in *GoogleConsentRequest,
) (page GoogleConsentPage, err error) {
	drafts, err := connectionservice.SecretDrafts(r, mailbox, "")
	if err == nil {
		err = r.Desk.CheckLocally("api.startGoogleConsent", drafts[0])
	}
	if err != nil {
		return page, err
	}
	pending := &pendingConsent{redirect: remote.NewLoopbackRedirect(), settings: ConsentSettings(mailbox)}
	if principal, _ := site.PrincipalFrom(ctx); principal.Channel == site.Local {
		page.Listening = pending.redirect.Listen()
	}
	if pending.GoogleConsent, err = remote.NewGoogleConsent(mailbox, in.ClientSecret, pending.redirect.URL()); err != nil {
		pending.redirect.Close()
		return page, err
	}
	c, key := site.SiteCache[googleConsents](r.Services), consentKey{mailbox.ID, r.Actor.Person}
	if earlier, found := c.pending.Swap(key, pending); found {
		earlier.(*pendingConsent).redirect.Close()
	}
	pending.redirect.Await(pending.Owns, site.RequestLocale(ctx), func() { c.pending.CompareAndDelete(key, pending) })
	page.URL = pending.URL()
	return page, nil
}

// FinishGoogleConsent redeems the redirect that was pasted or has arrived on loopback, and saves the result as the mailbox's secret.
func FinishGoogleConsent(
	ctx context.Context, r *site.ReadContext, mailbox *record.State, in *GoogleRedirect,
) (result GoogleConsentResult, err error) {
	found, _ := site.SiteCache[googleConsents](r.Services).pending.Load(consentKey{mailbox.ID, r.Actor.Person})
	pending, _ := found.(*pendingConsent)
	if pending == nil || pending.settings != ConsentSettings(mailbox) {
		return result, fault.New(fault.Invalid, "api.finishGoogleConsent", i18n.T(
			"integration.consentExpired", "The sign-in has expired, or the mailbox's settings have changed. Sign in with Google again.",
		))
	}
	redirect := pending.redirect.Take()
	if in.Address != "" {
		_, query, _ := strings.Cut(strings.TrimSpace(in.Address), "?")
		redirect, _ = url.ParseQuery(query) // Finish explains an address without the right parameters
	} else if redirect == nil {
		return result, nil
	}
	secret, err := pending.Finish(ctx, redirect)
	if err == nil {
		err = connectionservice.StoreSecret(ctx, r, mailbox, secret)
	}
	if err != nil {
		return result, err
	}
	pending.redirect.Close()
	return GoogleConsentResult{Granted: true}, nil
}
