package ticket

import (
	"cmp"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Fields of the promises that are made for a ticket.
const (
	// FieldTerms is the list of what held for a ticket's promises until a change. What holds now follows from its other fields.
	FieldTerms = trait.FieldTerms
	// FieldDueSet is the instant at which a person says that a ticket is due, in the place of the one that follows from its service level.
	FieldDueSet = "due_set"
	// FieldDueReason says why.
	FieldDueReason = "due_reason"
	// FieldAgreedLevel is the service level that holds in the place of the service's: that of the caller's customer, or one that a person chose.
	FieldAgreedLevel = "agreed_sla"
)

// Names in the map of an item of FieldTerms.
const (
	itemChosen        = "chosen"
	itemLevel         = "level"
	itemPriority      = "priority"
	itemTeam          = "team"
	itemTeamSince     = "team_since"
	itemApprovalSince = "approval_since"
)

// Terms are what held until an instant. Parts that did not change then are not said.
type Terms struct {
	Until time.Time
	Edit  string // the edit that ended them
	// Chosen says that the service level, by the name that the service gave it, and the priority are told.
	Chosen          bool
	Level, Priority string
	// Team had the ticket since an instant.
	Team      record.ID
	TeamSince time.Time
	// ApprovalSince is since when the ticket waited for a decision; zero: it did not.
	ApprovalSince time.Time
}

// Empty reports whether nothing is told.
func (t *Terms) Empty() bool { return !t.Chosen && t.Team == (record.ID{}) && t.ApprovalSince.IsZero() }

// TermsOf gives what held for a ticket before, the earliest first.
func TermsOf(state *record.State) []Terms {
	items := state.Fields[FieldTerms].Items
	if len(items) == 0 {
		return nil
	}
	all := make([]Terms, 0, len(items))
	for i := range items {
		named := items[i].Value.AsNamed()
		all = append(all, Terms{
			Until: items[i].When().Time(), Edit: items[i].Edit.String(),
			Chosen: named[itemChosen].AsFlag(), Level: named[itemLevel].AsText(), Priority: named[itemPriority].AsText(),
			Team: named[itemTeam].AsRef(), TeamSince: instantOf(named[itemTeamSince]), ApprovalSince: instantOf(named[itemApprovalSince]),
		})
	}
	slices.SortStableFunc(all, func(a, b Terms) int { return cmp.Or(a.Until.Compare(b.Until), cmp.Compare(a.Edit, b.Edit)) })
	return all
}

func instantOf(value record.Value) time.Time {
	if len(value) == 0 {
		return time.Time{}
	}
	return value.AsInstant().Time()
}

// Note gives the entry that an edit leaves of the terms that it ends. Its id follows from the edit.
func (t *Terms) Note(state *record.State, e *record.Edit) record.Mutation {
	named := map[string]record.Value{}
	if t.Chosen {
		named[itemChosen], named[itemLevel], named[itemPriority] = record.Flag(true), record.Text(t.Level), record.Text(t.Priority)
	}
	if t.Team != (record.ID{}) {
		named[itemTeam], named[itemTeamSince] = record.Ref(t.Team), record.Instant(clock.At(t.TeamSince))
	}
	if !t.ApprovalSince.IsZero() {
		named[itemApprovalSince] = record.Instant(clock.At(t.ApprovalSince))
	}
	return record.Mutation{
		Op: record.OpAppend, Record: state.ID, Field: FieldTerms, Value: record.Named(named), Item: uuid.NewSHA1(state.ID, []byte("terms "+e.ID.String())),
	}
}
