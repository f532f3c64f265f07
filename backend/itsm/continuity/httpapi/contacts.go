package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"
	"unicode"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
)

// RoleContact is an emergency role with the contact details of its holder and deputy.
type RoleContact struct {
	Role     api.Ref           `json:"role"`
	Holder   *EmergencyContact `json:"holder,omitempty"`
	Deputy   *EmergencyContact `json:"deputy,omitempty"`
	Hotline  string            `json:"hotline"`
	CalledBy *api.Ref          `json:"calledBy,omitempty"`
	Depth    int               `json:"depth" doc:"its depth in the call tree"`
}

// EmergencyContact is a person's emergency phone number.
type EmergencyContact struct {
	Person    api.Ref   `json:"person"`
	Phone     string    `json:"phone"`
	Confirmed time.Time `json:"confirmed,omitzero"`
	Stale     bool      `json:"stale" doc:"not confirmed for half a year"`
}

// CallTree lists all roles, each followed by the roles that it calls.
type CallTree struct {
	Contacts []RoleContact     `json:"contacts"`
	Own      *EmergencyContact `json:"own,omitempty"`
}

type confirmInput struct {
	Body struct {
		Phone string `json:"phone" maxLength:"200"`
	}
}

// registerContacts adds the routes that return the call tree, and confirm the user's contact details.
func (s routes) registerContacts(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/continuity/contacts", "call-tree", "Get the call tree",
		api.WithReadContext(s.Server, getCallTree),
	)
	api.Handle(
		router, http.MethodPost, "/continuity/contacts/confirm", "confirm-contact", "Confirm your emergency contact details",
		api.WithReadContext(s.Server, confirmContact),
	)
}

// getCallTree returns the contact details of all emergency roles, ordered by who calls whom, and the user's own emergency number.
func getCallTree(_ context.Context, r *api.ReadContext, _ *api.None) (CallTree, error) {
	return CallTree{Contacts: callTreeContacts(r), Own: emergencyContact(r, r.Actor.Person)}, nil
}

// callTreeContacts returns the contact details of all emergency roles, in call tree order.
func callTreeContacts(r *api.ReadContext) []RoleContact {
	var roles []plan.Role
	for _, state := range r.Cache.Find(plan.KindRole, nil) {
		role, _ := plan.RoleOf(r.Cache, state.ID)
		roles = append(roles, role)
	}
	contacts := []RoleContact{}
	for _, call := range plan.CallTree(roles) {
		contact := roleContact(r, call.ID)
		contact.Depth = call.Depth
		contacts = append(contacts, *contact)
	}
	return contacts
}

// roleContact returns the contact details of a role, or nil if the role does not exist.
func roleContact(r *api.ReadContext, id record.ID) *RoleContact {
	role, there := plan.RoleOf(r.Cache, id)
	if !there {
		return nil
	}
	return &RoleContact{
		Role: *r.Ref(id), Holder: emergencyContact(r, role.Holder), Deputy: emergencyContact(r, role.Deputy), Hotline: role.Hotline,
		CalledBy: r.Ref(role.CalledBy),
	}
}

// emergencyContact returns a person's emergency number, or else their usual one, and when it was confirmed. It returns nil for an
// unknown person.
func emergencyContact(r *api.ReadContext, id record.ID) *EmergencyContact {
	person := r.Cache.Get(id)
	if person == nil {
		return nil
	}
	return &EmergencyContact{
		Person: *r.Ref(id), Phone: cmp.Or(person.Shown(identity.FieldEmergencyPhone).AsText(), person.Shown(identity.FieldPhone).AsText()),
		Confirmed: person.Time(identity.FieldConfirmedAt), Stale: identity.ContactStale(person, r.AsOf),
	}
}

// confirmContact saves the user's emergency phone number and marks it as confirmed now. The number must contain a digit.
func confirmContact(ctx context.Context, r *api.ReadContext, in *confirmInput) (api.RecordView, error) {
	if !strings.ContainsFunc(in.Body.Phone, unicode.IsDigit) {
		return api.RecordView{}, fault.New(
			fault.Invalid, "api.confirmContact",
			i18n.T("continuity.phoneRequired", "Enter a phone number at which you can be reached outside the office."),
		)
	}
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return api.RecordView{}, err
	}
	return r.RecordResponse(r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: me.ID, Mutations: []record.Mutation{
		me.SetMutation(identity.FieldEmergencyPhone, record.Text(strings.TrimSpace(in.Body.Phone))),
		me.SetMutation(identity.FieldConfirmedAt, record.Instant(clock.At(r.AsOf))),
	}}))
}
