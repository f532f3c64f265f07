package httpapi

import (
	"context"
	"encoding/base64"
	"net/http"
	"time"

	"rsc.io/qr"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
)

// PairedPhones lists the phones that have not been revoked.
type PairedPhones struct {
	Missing string        `json:"missing,omitempty" enum:"browserAccess,phones,role" doc:"why the caller cannot pair a phone"`
	Phones  []PairedPhone `json:"phones"`
}

// PairedPhone is a phone that runs the phone app. Archiving its record revokes it.
type PairedPhone struct {
	ID      string    `json:"id"`
	Name    string    `json:"name"`
	Person  *api.Ref  `json:"person,omitempty"`
	Issuer  *api.Ref  `json:"issuer,omitempty" doc:"who created the pairing link; omitted if the person did"`
	Paired  time.Time `json:"paired"`
	Expires time.Time `json:"expires,omitzero" required:"false" doc:"the end of its session; omitted while it may not sync for another reason"`
}

// PairingLink lets its holder pair one phone for a person. It is shown only once.
type PairingLink struct {
	Phone  string    `json:"phone" doc:"the id that the phone will have"`
	URL    string    `json:"url"`
	QRCode string    `json:"qrCode" doc:"a picture of the URL, as a data URL"`
	Until  time.Time `json:"until"`
}

// PhonePairing is what a phone shows about its own pairing.
type PhonePairing struct {
	Name    string    `json:"name"`
	Expires time.Time `json:"expires,omitzero" required:"false"`
}

// registerPhonePairing adds the routes that list phones and create a pairing link. The gateway itself redeems the link.
func (s routes) registerPhonePairing(router *api.Router) {
	api.Handle(router, http.MethodGet, "/phones", "list-phones", "List the paired phones", api.WithReadContext(s.Server, listPhones))
	api.Handle(
		router, http.MethodPost, "/people/{id}/pairing-link", "create-pairing-link",
		"Create a single-use link with which a person pairs a phone", api.WithReadContext(s.Server, createPairingLink),
	)
	api.HandlePhoneData(router, "pairing", "Get this phone's name and the end of its session", ownPairing)
}

// missingForPhone returns the value of PairedPhones.Missing for a person. access is nil if browser access is off.
func missingForPhone(r *api.ReadContext, access *record.State, person record.ID) string {
	switch {
	case access == nil:
		return "browserAccess"
	case !connection.AllowsPhones(access):
		return "phones"
	case !integrationservice.MayUseBrowser(r.Desk, r.Cache.Get(person)):
		return "role"
	}
	return ""
}

// listPhones returns everybody's phones. Like the list of devices, it is no secret from colleagues.
func listPhones(_ context.Context, r *api.ReadContext, _ *struct{}) (PairedPhones, error) {
	access := integrationservice.ActiveBrowserAccess(r.Cache)
	list := PairedPhones{Missing: missingForPhone(r, access, r.Actor.Person), Phones: []PairedPhone{}}
	for _, phone := range integrationservice.PairedPhones(r.Cache) {
		person := phone.Ref(identity.FieldPerson)
		view := PairedPhone{
			ID: phone.ID.String(), Name: phone.Text(trait.FieldTitle), Person: r.Ref(person), Paired: connection.PairedAt(phone),
		}
		if phone.Created.Author != person {
			view.Issuer = r.Ref(phone.Created.Author)
		}
		if missingForPhone(r, access, person) == "" {
			view.Expires = connection.PhoneExpiry(access, phone)
		}
		list.Phones = append(list.Phones, view)
	}
	return list, nil
}

// createPairingLink saves the hash of a new pairing link and returns the link.
func createPairingLink(ctx context.Context, r *api.ReadContext, in *api.ByID) (PairingLink, error) {
	person, err := r.Find(ctx, identity.Person, in.ID)
	if err != nil {
		return PairingLink{}, err
	}
	access := integrationservice.ActiveBrowserAccess(r.Cache)
	if missingForPhone(r, access, person.ID) != "" {
		return PairingLink{}, fault.New(fault.Invalid, "api.createPairingLink", i18n.T(
			"integration.noPhoneAccess",
			"Set up browser access under Integrations, allow phones there, and give this person an agent or approver role.",
		))
	}
	until := r.AsOf.Add(connection.PairingLinkLifetime)
	token, err := saveLink(ctx, r, person.ID, until, connection.HashPairingToken)
	if err != nil {
		return PairingLink{}, err
	}
	address := connection.BrowserOrigin(access.Text(connection.FieldURL)).String() + connection.PhonePath + "#/pair/" + token
	code, err := qr.Encode(address, qr.M)
	if err != nil {
		return PairingLink{}, err
	}
	return PairingLink{
		Phone: connection.TokenRecord(token).String(), URL: address, Until: until,
		QRCode: "data:image/png;base64," + base64.StdEncoding.EncodeToString(code.PNG()),
	}, nil
}

// ownPairing describes the phone that asks.
func ownPairing(ctx context.Context, v *api.Services) (PhonePairing, error) {
	principal, _ := api.PrincipalFrom(ctx)
	records := v.Desk.CommittedRecords()
	access, phone := integrationservice.ActiveBrowserAccess(records), records.Get(principal.Phone)
	if access == nil || phone == nil {
		return PhonePairing{}, records.Err()
	}
	return PhonePairing{Name: phone.Text(trait.FieldTitle), Expires: connection.PhoneExpiry(access, phone)}, nil
}
