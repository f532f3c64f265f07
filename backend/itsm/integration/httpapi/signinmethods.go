package httpapi

import (
	"context"
	"net/http"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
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
	Creator *site.Ref `json:"creator,omitempty" doc:"who created the setup link"`
}

// registerSignInMethods adds the routes that list a person's sign-in methods and create a setup link.
func (s routes) registerSignInMethods(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/people/{id}/sign-in-methods", "list-sign-in-methods",
		"List a person's passkeys, linked accounts and setup links", web.WithID(s.Server, listSignInMethods),
	)
	web.Handle(
		router, http.MethodPost, "/people/{id}/setup-link", "create-setup-link",
		"Create a single-use link with which a person adds a passkey or links their OIDC account",
		web.WithID(s.Server, integrationservice.CreateSetupLink),
	)
}

// listSignInMethods returns a person's sign-in methods without phones and expired links. They hold no secrets and are on every device.
func listSignInMethods(ctx context.Context, r *site.ReadContext, id string) (SignInMethods, error) {
	person, err := r.Find(ctx, identity.Person, id)
	if err != nil {
		return SignInMethods{}, err
	}
	list := SignInMethods{Address: integrationservice.SignInAddress(r, person), Methods: []SignInMethod{}}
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

type leaverCredentialsInput struct {
	About string `query:"about" doc:"the id of a person or of their offboarding request; without it, everybody's working credentials"`
}

type settleCredentialInput struct {
	ID   string `path:"id"`
	Body struct {
		Decision string `json:"decision" enum:"adopt,revoke"`
	}
}

// registerLeaverCredentials adds the routes that list, adopt and revoke the credentials that inactive people issued.
func (s routes) registerLeaverCredentials(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/leaver-credentials", "list-leaver-credentials",
		"List the credentials in use that inactive people issued", web.WithReadContext(s.Server, listLeaverCredentials),
	)
	web.Handle(
		router, http.MethodPost, "/leaver-credentials/{id}", "settle-leaver-credential",
		"Adopt or revoke a credential that an inactive person issued", web.WithReadContext(s.Server, settleLeaverCredential),
	)
}

// listLeaverCredentials returns one leaver's credentials, or everybody's working ones. It shows no secrets.
func listLeaverCredentials(ctx context.Context, r *site.ReadContext, in *leaverCredentialsInput) (LeaverCredentials, error) {
	list := LeaverCredentials{Credentials: []LeaverCredential{}}
	for _, c := range integrationservice.LeaverCredentials(ctx, r.Cache, r.Store, r.AsOf) {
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

func settleLeaverCredential(ctx context.Context, r *site.ReadContext, in *settleCredentialInput) (web.None, error) {
	return web.None{}, SettleLeaverCredential(ctx, r, in.ID, in.Body.Decision == "adopt")
}

// SettleLeaverCredential adopts or revokes a listed credential. The desk checks the caller's authority.
func SettleLeaverCredential(ctx context.Context, r *site.ReadContext, key string, adopt bool) error {
	for _, c := range integrationservice.LeaverCredentials(ctx, r.Cache, r.Store, r.AsOf) {
		switch {
		case c.Key() != key:
		case adopt:
			return c.Adopt(ctx, r.Desk, r.Actor)
		case c.RevokesDevice():
			why := r.Desk.LocaleFor(r.Cache.Get(c.Issuer)).Text(i18n.T("integration.inviterLeft", "The person who gave access has left."))
			return r.Sync.Revoke(ctx, record.DeviceID(c.Holder.ID).String(), site.RevokeDeviceRequest{Why: why, As: identity.Left})
		default:
			return c.Revoke(ctx, r.Desk, r.Actor)
		}
	}
	return fault.New(fault.Conflict, "api.settleLeaverCredential", integrationservice.CredentialSettled)
}

// leaverCredentialChecks tells administrators of working credentials for which nobody answers.
func leaverCredentialChecks(r *site.ReadContext) []site.Check {
	if !r.Desk.IsAdministrator(r.Cache.Reader(), r.Actor.Person) {
		return nil
	}
	list, err := listLeaverCredentials(context.Background(), r, &leaverCredentialsInput{})
	if err != nil || len(list.Credentials) == 0 {
		return nil
	}
	return []site.Check{{Name: "leaver_credentials", Count: len(list.Credentials), Sentence: i18n.T(
		"integration.checkLeaverCredentials",
		"Credentials in use that inactive people issued: {{.count}}. Adopt or revoke them under Sync → Health.",
		"count", len(list.Credentials),
	)}}
}
