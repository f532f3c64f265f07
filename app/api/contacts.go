package api

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"
	"unicode"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
)

// RoleContact is an emergency role, and how those who hold it are reached.
type RoleContact struct {
	Role     Ref    `json:"role"`
	Holder   *Reach `json:"holder,omitempty"`
	Deputy   *Reach `json:"deputy,omitempty"`
	Hotline  string `json:"hotline"`
	CalledBy *Ref   `json:"calledBy,omitempty"`
	Depth    int    `json:"depth" doc:"in the call tree: how many calls lie before it"`
}

// Reach is how a person is reached in an emergency.
type Reach struct {
	Person    Ref       `json:"person"`
	Phone     string    `json:"phone"`
	Confirmed time.Time `json:"confirmed,omitzero"`
	Stale     bool      `json:"stale" doc:"they have not confirmed it for half a year"`
}

// CallTree are all roles, each followed by those that it calls.
type CallTree struct {
	Contacts []RoleContact `json:"contacts"`
	Own      *Reach        `json:"own,omitempty"`
}

type confirmInput struct {
	Body struct {
		Phone string `json:"phone" maxLength:"200"`
	}
}

func (s *Server) registerContacts(router huma.API) {
	Handle(router, http.MethodGet, "/continuity/contacts", "call-tree", "Who calls whom in an emergency", WithReading(s, (*Reading).callTree))
	Handle(router, http.MethodPost, "/continuity/contacts/confirm", "confirm-contact", "Say how you are reached", WithReading(s, (*Reading).confirmContact))
}

func (r *Reading) callTree(_ context.Context, _ *None) (CallTree, error) {
	return CallTree{Contacts: r.contacts(), Own: r.reach(r.Actor.Person)}, nil
}

func (r *Reading) contacts() []RoleContact {
	var roles []plan.Role
	for _, state := range r.Shelf.All(plan.KindRole, nil) {
		role, _ := plan.RoleOf(r.Shelf, state.ID)
		roles = append(roles, role)
	}
	contacts := []RoleContact{}
	for _, call := range plan.CallTree(roles) {
		contact := r.contactOf(call.ID)
		contact.Depth = call.Depth
		contacts = append(contacts, *contact)
	}
	return contacts
}

// contactOf gives nil for a role that is gone.
func (r *Reading) contactOf(id record.ID) *RoleContact {
	role, there := plan.RoleOf(r.Shelf, id)
	if !there {
		return nil
	}
	return &RoleContact{Role: *r.ref(id), Holder: r.reach(role.Holder), Deputy: r.reach(role.Deputy), Hotline: role.Hotline, CalledBy: r.ref(role.CalledBy)}
}

func (r *Reading) reach(id record.ID) *Reach {
	person := r.Shelf.One(id)
	if person == nil {
		return nil
	}
	return &Reach{
		Person: *r.ref(id), Phone: cmp.Or(person.Shown(identity.FieldEmergencyPhone).AsText(), person.Shown(identity.FieldPhone).AsText()),
		Confirmed: person.Time(identity.FieldConfirmedAt), Stale: identity.ContactStale(person, r.AsOf),
	}
}

func (r *Reading) confirmContact(ctx context.Context, in *confirmInput) (RecordView, error) {
	if !strings.ContainsFunc(in.Body.Phone, unicode.IsDigit) {
		return RecordView{}, fault.New(fault.Invalid, "api.confirmContact", "Give the number at which you are reached when the office is not.")
	}
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return RecordView{}, err
	}
	return r.RecordResponse(r.Desk.Change(ctx, r.Actor, desk.Intent{Record: me.ID, Mutations: []record.Mutation{
		me.Setting(identity.FieldEmergencyPhone, record.Text(strings.TrimSpace(in.Body.Phone))),
		me.Setting(identity.FieldConfirmedAt, record.Instant(clock.At(r.AsOf))),
	}}))
}
