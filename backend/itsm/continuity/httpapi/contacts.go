package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"
	"unicode"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
)

// RoleContact is an emergency role with the contact details of its holder and deputy.
type RoleContact struct {
	Role     api.Ref  `json:"role"`
	Holder   *Reach   `json:"holder,omitempty"`
	Deputy   *Reach   `json:"deputy,omitempty"`
	Hotline  string   `json:"hotline"`
	CalledBy *api.Ref `json:"calledBy,omitempty"`
	Depth    int      `json:"depth" doc:"its depth in the call tree"`
}

// EmergencyContact is a person's emergency phone number.
type Reach struct {
	Person    api.Ref   `json:"person"`
	Phone     string    `json:"phone"`
	Confirmed time.Time `json:"confirmed,omitzero"`
	Stale     bool      `json:"stale" doc:"not confirmed for half a year"`
}

// CallTree lists all roles, each followed by the roles that it calls.
type CallTree struct {
	Contacts []RoleContact `json:"contacts"`
	Own      *Reach        `json:"own,omitempty"`
}

type confirmInput struct {
	Body struct {
		Phone string `json:"phone" maxLength:"200"`
	}
}

func (s routes) registerContacts(router huma.API) {
	api.Handle(router, http.MethodGet, "/continuity/contacts", "call-tree", "Who calls whom in an emergency", api.WithReading(s.Server, getCallTree))
	api.Handle(router, http.MethodPost, "/continuity/contacts/confirm", "confirm-contact", "Say how you are reached", api.WithReading(s.Server, confirmContact))
}

func getCallTree(_ context.Context, r *api.Reading, _ *api.None) (CallTree, error) {
	return CallTree{Contacts: callTreeContacts(r), Own: emergencyContact(r, r.Actor.Person)}, nil
}

func callTreeContacts(r *api.Reading) []RoleContact {
	var roles []plan.Role
	for _, state := range r.Shelf.All(plan.KindRole, nil) {
		role, _ := plan.RoleOf(r.Shelf, state.ID)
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
func roleContact(r *api.Reading, id record.ID) *RoleContact {
	role, there := plan.RoleOf(r.Shelf, id)
	if !there {
		return nil
	}
	return &RoleContact{Role: *r.Ref(id), Holder: emergencyContact(r, role.Holder), Deputy: emergencyContact(r, role.Deputy), Hotline: role.Hotline, CalledBy: r.Ref(role.CalledBy)}
}

func emergencyContact(r *api.Reading, id record.ID) *Reach {
	person := r.Shelf.One(id)
	if person == nil {
		return nil
	}
	return &Reach{
		Person: *r.Ref(id), Phone: cmp.Or(person.Shown(identity.FieldEmergencyPhone).AsText(), person.Shown(identity.FieldPhone).AsText()),
		Confirmed: person.Time(identity.FieldConfirmedAt), Stale: identity.ContactStale(person, r.AsOf),
	}
}

func confirmContact(ctx context.Context, r *api.Reading, in *confirmInput) (api.RecordView, error) {
	if !strings.ContainsFunc(in.Body.Phone, unicode.IsDigit) {
		return api.RecordView{}, fault.New(fault.Invalid, "api.confirmContact", "Give the number at which you are reached when the office is not.")
	}
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return api.RecordView{}, err
	}
	return r.RecordResponse(r.Desk.Change(ctx, r.Actor, desk.Intent{Record: me.ID, Mutations: []record.Mutation{
		me.Setting(identity.FieldEmergencyPhone, record.Text(strings.TrimSpace(in.Body.Phone))),
		me.Setting(identity.FieldConfirmedAt, record.Instant(clock.At(r.AsOf))),
	}}))
}
