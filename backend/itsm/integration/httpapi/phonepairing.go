package httpapi

import (
	"context"
	"net/http"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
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
	Person  *site.Ref `json:"person,omitempty"`
	Issuer  *site.Ref `json:"issuer,omitempty" doc:"who created the pairing link; omitted if the person did"`
	Paired  time.Time `json:"paired"`
	Expires time.Time `json:"expires,omitzero" required:"false" doc:"the end of its session; omitted while it may not sync for another reason"`
}

// registerPhonePairing adds the routes that list phones and create a pairing link. The gateway itself redeems the link.
func (s routes) registerPhonePairing(router *web.Router) {
	web.Handle(router, http.MethodGet, "/phones", "list-phones", "List the paired phones", web.WithoutInput(s.Server, listPhones))
	web.Handle(
		router, http.MethodPost, "/people/{id}/pairing-link", "create-pairing-link",
		"Create a single-use link with which a person pairs a phone", web.WithID(s.Server, integrationservice.CreatePairingLink),
	)
	web.HandlePhoneData(router, "pairing", "Get this phone's name and the end of its session", integrationservice.OwnPairing)
}

// listPhones returns everybody's phones. Like the list of devices, it is no secret from colleagues.
func listPhones(_ context.Context, r *site.ReadContext) (PairedPhones, error) {
	access := integrationservice.ActiveBrowserAccess(r.Cache)
	list := PairedPhones{Missing: integrationservice.MissingForPhone(r, access, r.Actor.Person), Phones: []PairedPhone{}}
	for _, phone := range integrationservice.PairedPhones(r.Cache) {
		person := phone.Ref(identity.FieldPerson)
		view := PairedPhone{
			ID: phone.ID.String(), Name: phone.Text(trait.FieldTitle), Person: r.Ref(person), Paired: connection.PairedAt(phone),
		}
		if phone.Created.Author != person {
			view.Issuer = r.Ref(phone.Created.Author)
		}
		if integrationservice.MissingForPhone(r, access, person) == "" {
			view.Expires = connection.PhoneExpiry(access, phone)
		}
		list.Phones = append(list.Phones, view)
	}
	return list, nil
}
