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
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// SetupLink lets its holder add one sign-in method for a person. It is shown only once.
type SetupLink struct {
	URL   string    `json:"url"`
	Until time.Time `json:"until"`
}

// SignInAddress returns the URL of the sign-in page, or "" if browser access is off or the person has no agent or approver role.
func SignInAddress(r *site.ReadContext, person *record.State) string {
	settings := ActiveBrowserAccess(r.Cache)
	if settings == nil || !MayUseBrowser(r.Desk, person) {
		return ""
	}
	return access.BrowserOrigin(settings.Text(connection.FieldURL)).String() + access.SignInPath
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
	until := r.AsOf.Add(access.SetupLinkLifetime)
	token, err := saveLink(ctx, r, person.ID, until, access.HashLinkToken)
	return SetupLink{URL: address + "setup/" + token, Until: until}, err
}

// saveLink creates the record of a setup or pairing link and returns its token. The desk checks who may create one for whom.
func saveLink(ctx context.Context, r *site.ReadContext, person record.ID, until time.Time, hash func(string) record.Value) (string, error) {
	id, err := uuid.NewV7()
	if err != nil {
		return "", err
	}
	token := access.FormatToken(id, rand.Text())
	_, err = r.Desk.Create(ctx, r.Actor, desk.Creation{ID: id, Kind: access.KindSignInMethod, Fields: map[string]record.Value{
		identity.FieldPerson: record.Ref(person), access.FieldLinkHash: hash(token),
		access.FieldLinkUntil: record.Instant(clock.At(until)),
	}})
	return token, err
}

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
	Creator *site.Ref `json:"creator,omitempty" doc:"who created the setup link"`
}

// ListSignInMethods returns a person's sign-in methods without phones and expired links. They hold no secrets and are on every device.
func ListSignInMethods(ctx context.Context, r *site.ReadContext, id string) (SignInMethods, error) {
	person, err := r.Find(ctx, identity.Person, id)
	if err != nil {
		return SignInMethods{}, err
	}
	list := SignInMethods{Address: SignInAddress(r, person), Methods: []SignInMethod{}}
	for _, method := range FindSignInMethods(r.Cache, person.ID) {
		view := SignInMethod{
			ID: method.ID.String(), Type: method.Text(access.FieldMethodType), Name: method.Text(trait.FieldTitle),
			Created: method.Created.At.Time(), Creator: r.Ref(method.Created.Author),
		}
		if access.IsOpenLink(method, r.AsOf) {
			view.Type = "link"
			if access.IsPairingLink(method) {
				view.Type = "pairingLink"
			}
		}
		if view.Type != "" && !access.IsPhone(method) {
			list.Methods = append(list.Methods, view)
		}
	}
	return list, nil
}

// LeaverCredentials lists what inactive people issued and may be in use.
type LeaverCredentials struct {
	Credentials []LeaverCredential `json:"credentials"`
}

// LeaverCredential is a token, sign-in method, device or sign-in code that waits to be adopted or revoked.
type LeaverCredential struct {
	ID            string    `json:"id"`
	Label         i18n.Text `json:"label"`
	Issuer        string    `json:"issuer" doc:"the name of the inactive person"`
	Person        *site.Ref `json:"person,omitempty" doc:"whom it lets in"`
	Suspended     bool      `json:"suspended" doc:"it is refused while that person is inactive"`
	RevokesDevice bool      `json:"revokesDevice" doc:"revoking it revokes a whole device"`
}

type LeaverCredentialsInput struct {
	About string `query:"about" doc:"the id of a person or of their offboarding request; without it, everybody's working credentials"`
}

// ListLeaverCredentials returns one leaver's credentials, or everybody's working ones. It shows no secrets.
func ListLeaverCredentials(_ context.Context, r *site.ReadContext, in *LeaverCredentialsInput) (LeaverCredentials, error) {
	list := LeaverCredentials{Credentials: []LeaverCredential{}}
	for _, c := range FindLeaverCredentials(r.Cache, r.AsOf) {
		issuer, isSuspended := r.Cache.Get(c.Issuer), c.IsSuspended(r.Cache)
		if in.About == "" && !isSuspended || in.About == c.Issuer.String() || in.About == peopleservice.LeaverChecklistID(issuer).String() {
			list.Credentials = append(list.Credentials, LeaverCredential{
				ID: c.Key(), Label: c.Label(), Issuer: issuer.Text(identity.FieldTitle), Person: r.Ref(c.Person),
				Suspended: isSuspended, RevokesDevice: c.RevokesDevice(),
			})
		}
	}
	return list, nil
}

// DeviceRevoker revokes a device.
type DeviceRevoker interface {
	Revoke(ctx context.Context, id string, request operations.RevokeDeviceRequest) error
}

// SettleLeaverCredential adopts or revokes a listed credential. The desk checks the caller's authority.
func SettleLeaverCredential(ctx context.Context, r *site.ReadContext, devices DeviceRevoker, key string, adopt bool) error {
	for _, c := range FindLeaverCredentials(r.Cache, r.AsOf) {
		switch {
		case c.Key() != key:
		case adopt:
			return c.Adopt(ctx, r.Desk, r.Actor)
		case c.RevokesDevice():
			why := r.Desk.LocaleFor(r.Cache.Get(c.Issuer)).Text(i18n.T("integration.inviterLeft", "The person who gave access has left."))
			return devices.Revoke(ctx, record.DeviceID(c.Holder.ID).String(), operations.RevokeDeviceRequest{Why: why, As: identity.Left})
		default:
			return c.Revoke(ctx, r.Desk, r.Actor)
		}
	}
	return fault.New(fault.Conflict, "api.settleLeaverCredential", CredentialSettled)
}

// leaverCredentialChecks tells administrators of working credentials for which nobody answers.
func leaverCredentialChecks(r *site.ReadContext) []site.Check {
	if !r.Desk.IsAdministrator(r.Cache.Reader(), r.Actor.Person) {
		return nil
	}
	list, err := ListLeaverCredentials(context.Background(), r, &LeaverCredentialsInput{})
	if err != nil || len(list.Credentials) == 0 {
		return nil
	}
	return []site.Check{{Name: "leaver_credentials", Count: len(list.Credentials), Sentence: i18n.T(
		"integration.checkLeaverCredentials",
		"Credentials in use that inactive people issued: {{.count}}. Adopt or revoke them under Administration → Health.",
		"count", len(list.Credentials),
	)}}
}
