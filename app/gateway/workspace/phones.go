package workspace

import (
	"errors"
	"net/http"
	"time"

	"github.com/klauspost/compress/gzhttp"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// phoneAPIPath is the only part of the API that a phone's cookie opens.
const phoneAPIPath = web.Base + "/phone/"

const (
	phoneCookie   = "holdfast_phone"
	pairingCookie = "holdfast_pairing" // the secret of the latest pairing, which may not be complete
)

// phoneCookieLifetime is the most that browsers allow. The cookie outlasts the session, so that an expired phone can still be wiped.
const phoneCookieLifetime = 400 * 24 * time.Hour

// phoneRefusal is an error whose status and code tell the phone app what to do.
type phoneRefusal struct {
	status  int
	code    string
	message i18n.Text
}

func (r phoneRefusal) Error() string { return r.message.String() }

var (
	errPhonesOff = phoneRefusal{http.StatusServiceUnavailable, "phones_off", i18n.T(
		"workspace.phonesOff", "Access for phones is turned off. Ask an administrator to allow phones in the settings of browser access.",
	)}
	errPhoneRevoked = phoneRefusal{http.StatusGone, "phone_revoked", i18n.T("workspace.phoneRevoked", "This phone has been revoked.")}
	errNotPaired    = phoneRefusal{http.StatusUnauthorized, "session_expired", i18n.T(
		"workspace.phoneNotPaired", "This phone is not paired, or its session has expired. Pair it under Settings on your desktop.",
	)}
)

// servePhone answers a request for the phone app or its API, with compression.
func (v *visit) servePhone() {
	gzhttp.GzipHandler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		v.w = w
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		if err := v.routePhone(); err != nil {
			v.failPhone(err)
		}
	})).ServeHTTP(v.w, v.r)
}

// routePhone calls the handler for a phone's request.
func (v *visit) routePhone() error {
	switch route := v.r.Method + " " + v.r.URL.Path; {
	case route == "POST "+phoneAPIPath+"pairing/start":
		return v.servePairing(v.startPairing)
	case route == "POST "+phoneAPIPath+"pairing/finish":
		return v.servePairing(v.finishPairing)
	case route == "POST "+phoneAPIPath+"unpair":
		return v.unpair()
	case route == "POST "+phoneAPIPath+"wiped":
		return v.deleteRevokedCookies()
	case isBelow(v.r, phoneAPIPath):
		return v.servePhoneAPI()
	case !access.AllowsPhones(v.settings):
		return errPhonesOff
	}
	v.servePhoneFile()
	return nil
}

// failPhone responds with an error. The text of an unexpected one is only logged.
func (v *visit) failPhone(err error) {
	if refused, is := errors.AsType[phoneRefusal](err); is {
		v.refuse(refused.status, refused.code, refused.message)
	} else if refused, is := errors.AsType[refusal](err); is {
		v.refuse(http.StatusUnprocessableEntity, "pairing_failed", refused.message)
	} else {
		v.node.Log.Warn("a phone's request failed", "error", err)
		v.refuse(http.StatusServiceUnavailable, "unavailable", unavailable)
	}
}

// phone returns the committed record of the phone that makes the request and its secret, or nil. It may be revoked or expired.
func (v *visit) phone() (phone *record.State, secret string) {
	for _, name := range []string{pairingCookie, phoneCookie} {
		secret = v.cookie(name)
		if phone = v.records.Get(access.TokenRecord(secret)); access.IsSecretOf(secret, phone) {
			return phone, secret
		}
	}
	return nil, ""
}

// holdsOthersWork reports whether the app says that it stores the work of somebody other than person.
func (v *visit) holdsOthersWork(person record.ID) bool {
	expected := v.r.Header.Get(api.UserHeader)
	return expected != "" && expected != person.String()
}

// servePhoneAPI passes a request to the API in the name of the phone's person.
func (v *visit) servePhoneAPI() error {
	phone, _ := v.phone()
	if err := v.checkPhone(phone); err != nil {
		return err
	}
	web.ServeAs(v.workspace.Operations, site.Principal{
		Person: phone.Ref(identity.FieldPerson), Channel: site.Phone, Phone: phone.ID,
		Scope: &site.Scope{Restricted: v.settings.Shown(access.FieldPhoneRestricted).AsFlag()},
	}).ServeHTTP(v.w, v.r)
	return nil
}

// checkPhone returns why a phone, which may be nil, is not served. A revocation takes precedence over every other reason. It deletes
// unsent work, so a record that is merely missing never counts as one.
func (v *visit) checkPhone(phone *record.State) error {
	var person *record.State
	if phone != nil {
		person = v.records.Get(phone.Ref(identity.FieldPerson))
	}
	switch stemsFromLostDevice := accessservice.StemsFromLostDevice(v.records, phone); {
	case v.records.Err() != nil:
		return v.records.Err()
	case phone != nil && access.IsRevoked(phone):
		return errPhoneRevoked
	case stemsFromLostDevice, person != nil && !identity.IsActive(person):
		// Otherwise, the wiped phone would keep its cookie, and reactivating the person would let it download everything again.
		if err := v.revoke(phone); err != nil {
			v.node.Log.Warn("the revocation of a phone could not be saved", "error", err)
		}
		return errPhoneRevoked
	case !access.AllowsPhones(v.settings):
		return errPhonesOff
	case person == nil, v.holdsOthersWork(person.ID), !v.now.Before(access.PhoneExpiry(v.settings, phone)):
		return errNotPaired
	case !accessservice.MayUseBrowser(v.records.Desk(), person):
		return phoneRefusal{http.StatusServiceUnavailable, "no_role", errNoRole.message}
	}
	return nil
}

// revoke archives a phone's record, unless an edit that does so is already saved.
func (v *visit) revoke(phone *record.State) error {
	records := v.records.Desk().Records()
	if phone = records.Get(phone.ID); phone == nil || access.IsRevoked(phone) {
		return records.Err()
	}
	return v.save(desk.SystemDraft(phone.Space, desk.ActionUpsert, []record.Mutation{archiveMutation(phone)}))
}

// deleteRevokedCookies answers a phone that has wiped itself. The refusal that orders the wipe cannot delete the cookie, because an
// interrupted wipe would then never be repeated. The cookie of a new pairing stays.
func (v *visit) deleteRevokedCookies() error {
	records := v.records.Desk().Records() // the revocation of a deactivated person's phone may still be tentative
	for _, name := range []string{pairingCookie, phoneCookie} {
		secret := v.cookie(name)
		if phone := records.Get(access.TokenRecord(secret)); access.IsSecretOf(secret, phone) && access.IsRevoked(phone) {
			v.setCookie(name, "")
		}
	}
	if err := records.Err(); err != nil {
		return err
	}
	v.w.WriteHeader(http.StatusNoContent)
	return nil
}

func archiveMutation(state *record.State) record.Mutation {
	return record.Mutation{Op: record.OpArchive, Record: state.ID, Seen: state.SeenAll()}
}
