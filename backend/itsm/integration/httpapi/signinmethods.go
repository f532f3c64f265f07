package httpapi

import (
	"context"
	"crypto/rand"
	"net/http"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
)

// SignInMethods lists the ways in which a person signs in to browser access, apart from their directory password.
type SignInMethods struct {
	Address string         `json:"address,omitempty" doc:"the sign-in page; omitted if browser access is off or not open to the person"`
	Methods []SignInMethod `json:"methods"`
}

// SignInMethod is a passkey, a linked OIDC account or an open setup or pairing link. Archiving its record removes it.
type SignInMethod struct {
	ID      string    `json:"id"`
	Type    string    `json:"type" enum:"passkey,account,link,pairingLink"`
	Name    string    `json:"name"`
	Created time.Time `json:"created"`
	Creator *api.Ref  `json:"creator,omitempty" doc:"who created the setup link"`
}

// SetupLink lets its holder add one sign-in method for a person. It is shown only once.
type SetupLink struct {
	URL   string    `json:"url"`
	Until time.Time `json:"until"`
}

// registerSignInMethods adds the routes that list a person's sign-in methods and create a setup link.
func (s routes) registerSignInMethods(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/people/{id}/sign-in-methods", "list-sign-in-methods",
		"List a person's passkeys, linked accounts and setup links", api.WithReadContext(s.Server, listSignInMethods),
	)
	api.Handle(
		router, http.MethodPost, "/people/{id}/setup-link", "create-setup-link",
		"Create a single-use link with which a person adds a passkey or links their OIDC account",
		api.WithReadContext(s.Server, createSetupLink),
	)
}

// signInAddress returns the URL of the sign-in page, or "" if browser access is off or the person has no agent or approver role.
func signInAddress(r *api.ReadContext, person *record.State) string {
	access := integrationservice.ActiveBrowserAccess(r.Cache)
	if access == nil || !integrationservice.MayUseBrowser(r.Desk, person) {
		return ""
	}
	return connection.BrowserOrigin(access.Text(connection.FieldURL)).String() + connection.SignInPath
}

// listSignInMethods returns a person's sign-in methods without phones and expired links. They hold no secrets and are on every device.
func listSignInMethods(ctx context.Context, r *api.ReadContext, in *api.ByID) (SignInMethods, error) {
	person, err := r.Find(ctx, identity.Person, in.ID)
	if err != nil {
		return SignInMethods{}, err
	}
	list := SignInMethods{Address: signInAddress(r, person), Methods: []SignInMethod{}}
	for _, method := range integrationservice.SignInMethods(r.Cache, person.ID) {
		view := SignInMethod{
			ID: method.ID.String(), Type: method.Text(connection.FieldMethodType), Name: method.Text(trait.FieldTitle),
			Created: method.Created.At.Time(), Creator: r.Ref(method.Created.Author),
		}
		if connection.IsOpenLink(method, r.AsOf) {
			view.Type = "link"
			if connection.IsPairingLink(method) {
				view.Type = "pairingLink"
			}
		}
		if view.Type != "" && !connection.IsPhone(method) {
			list.Methods = append(list.Methods, view)
		}
	}
	return list, nil
}

// createSetupLink saves the hash of a new setup link and returns the link.
func createSetupLink(ctx context.Context, r *api.ReadContext, in *api.ByID) (SetupLink, error) {
	person, err := r.Find(ctx, identity.Person, in.ID)
	if err != nil {
		return SetupLink{}, err
	}
	address := signInAddress(r, person)
	if address == "" {
		return SetupLink{}, fault.New(fault.Invalid, "api.createSetupLink", i18n.T(
			"integration.noBrowserAccess", "Set up browser access under Integrations, and give this person an agent or approver role.",
		))
	}
	until := r.AsOf.Add(connection.SetupLinkLifetime)
	token, err := saveLink(ctx, r, person.ID, until, connection.HashLinkToken)
	return SetupLink{URL: address + "setup/" + token, Until: until}, err
}

// saveLink creates the record of a setup or pairing link and returns its token. The desk checks who may create one for whom.
func saveLink(ctx context.Context, r *api.ReadContext, person record.ID, until time.Time, hash func(string) record.Value) (string, error) {
	id, err := uuid.NewV7()
	if err != nil {
		return "", err
	}
	token := connection.FormatToken(id, rand.Text())
	_, err = r.Desk.Create(ctx, r.Actor, desk.Creation{ID: id, Kind: connection.KindSignInMethod, Fields: map[string]record.Value{
		identity.FieldPerson: record.Ref(person), connection.FieldLinkHash: hash(token),
		connection.FieldLinkUntil: record.Instant(clock.At(until)),
	}})
	return token, err
}
