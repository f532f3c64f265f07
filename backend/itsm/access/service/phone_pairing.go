package service

import (
	"context"
	"encoding/base64"
	"time"

	"rsc.io/qr"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/site"
)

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

// MissingForPhone returns the value of PairedPhones.Missing for a person. access is nil if browser access is off.
func MissingForPhone(r *site.ReadContext, settings *record.State, person record.ID) string {
	switch {
	case settings == nil:
		return "browserAccess"
	case !access.AllowsPhones(settings):
		return "phones"
	case !MayUseBrowser(r.Desk, r.Cache.Get(person)):
		return "role"
	}
	return ""
}

// CreatePairingLink saves the hash of a new pairing link and returns the link.
func CreatePairingLink(ctx context.Context, r *site.ReadContext, id string) (PairingLink, error) {
	person, err := r.Find(ctx, identity.Person, id)
	if err != nil {
		return PairingLink{}, err
	}
	settings := ActiveBrowserAccess(r.Cache)
	if MissingForPhone(r, settings, person.ID) != "" {
		return PairingLink{}, fault.New(fault.Invalid, "api.createPairingLink", i18n.T(
			"integration.noPhoneAccess",
			"Set up browser access under Integrations, allow phones there, and give this person an agent or approver role.",
		))
	}
	until := r.AsOf.Add(access.PairingLinkLifetime)
	token, err := saveLink(ctx, r, person.ID, until, access.HashPairingToken)
	if err != nil {
		return PairingLink{}, err
	}
	address := access.BrowserOrigin(settings.Text(connection.FieldURL)).String() + access.PhonePath + "#/pair/" + token
	code, err := qr.Encode(address, qr.M)
	if err != nil {
		return PairingLink{}, err
	}
	return PairingLink{
		Phone: access.TokenRecord(token).String(), URL: address, Until: until,
		QRCode: "data:image/png;base64," + base64.StdEncoding.EncodeToString(code.PNG()),
	}, nil
}

// OwnPairing describes the phone that asks.
func OwnPairing(ctx context.Context, v *site.Services) (PhonePairing, error) {
	principal, _ := site.PrincipalFrom(ctx)
	records := v.Desk.CommittedRecords()
	settings, phone := ActiveBrowserAccess(records), records.Get(principal.Phone)
	if settings == nil || phone == nil {
		return PhonePairing{}, records.Err()
	}
	return PhonePairing{Name: phone.Text(trait.FieldTitle), Expires: access.PhoneExpiry(settings, phone)}, nil
}

// PairedPhones lists the phones that have not been revoked.
type PairedPhones struct {
	Missing string        `json:"missing,omitempty" enum:"browserAccess,phones,role" doc:"why the caller cannot pair a phone"`
	Phones  []PairedPhone `json:"phones"`
}

// PairedPhone is a phone that runs the phone app. Archiving its record revokes it.
type PairedPhone struct {
	ID      string    `json:"id"`
	Name    string    `json:"name"`
	Person  *site.Ref `json:"person,omitempty"`
	Issuer  *site.Ref `json:"issuer,omitempty" doc:"who created the pairing link; omitted if the person did"`
	Paired  time.Time `json:"paired"`
	Expires time.Time `json:"expires,omitzero" required:"false" doc:"the end of its session; omitted while it may not sync for another reason"`
}

// ListPhones returns everybody's phones. Like the list of devices, it is no secret from colleagues.
func ListPhones(_ context.Context, r *site.ReadContext) (PairedPhones, error) {
	settings := ActiveBrowserAccess(r.Cache)
	list := PairedPhones{Missing: MissingForPhone(r, settings, r.Actor.Person), Phones: []PairedPhone{}}
	for _, phone := range FindPairedPhones(r.Cache) {
		person := phone.Ref(identity.FieldPerson)
		view := PairedPhone{
			ID: phone.ID.String(), Name: phone.Text(trait.FieldTitle), Person: r.Ref(person), Paired: access.PairedAt(phone),
		}
		if phone.Created.Author != person {
			view.Issuer = r.Ref(phone.Created.Author)
		}
		if MissingForPhone(r, settings, person) == "" {
			view.Expires = access.PhoneExpiry(settings, phone)
		}
		list.Phones = append(list.Phones, view)
	}
	return list, nil
}
