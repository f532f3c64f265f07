package service

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/site"
)

// SetupLink lets its holder add one sign-in method for a person. It is shown only once.
type SetupLink struct {
	URL   string    `json:"url"`
	Until time.Time `json:"until"`
}

// SignInAddress returns the URL of the sign-in page, or "" if browser access is off or the person has no agent or approver role.
func SignInAddress(r *site.ReadContext, person *record.State) string {
	access := ActiveBrowserAccess(r.Cache)
	if access == nil || !MayUseBrowser(r.Desk, person) {
		return ""
	}
	return connection.BrowserOrigin(access.Text(connection.FieldURL)).String() + connection.SignInPath
}

// CreateSetupLink saves the hash of a new setup link and returns the link.
func CreateSetupLink(ctx context.Context, r *site.ReadContext, id string) (SetupLink, error) {
	person, err := r.Find(ctx, identity.Person, id)
	if err != nil {
		return SetupLink{}, err
	}
	address := SignInAddress(r, person)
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
func saveLink(ctx context.Context, r *site.ReadContext, person record.ID, until time.Time, hash func(string) record.Value) (string, error) {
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
