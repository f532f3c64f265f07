package desk

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/ticket/visit"
)

// ungoverned says why a risk, an audit or an access cannot come to a state; "": it can.
func (d *Desk) ungoverned(state *record.State, to string) string {
	switch shelf := d.Shelf(); {
	case state.Kind == governance.KindRisk && to == governance.Accepted && len(shelf.Naming(governance.KindAlternative, governance.FieldRisk, state.ID)) == 0:
		return "A risk is accepted only beside an alternative. Add what could be done instead."
	case state.Kind == governance.KindRisk && to == governance.Treated && shelf.One(state.Ref(governance.FieldChosen)) == nil:
		return "Choose one of the alternatives first."
	case state.Kind == governance.KindAudit && to == governance.Closed:
		if slices.ContainsFunc(shelf.Naming(governance.KindFinding, governance.FieldAudit, state.ID), func(one *record.State) bool { return !d.finished(one) }) {
			return "Close its findings first."
		}
	case state.Kind == governance.KindGrant && to == governance.Granted:
		if state.Text(governance.FieldEnding) != "" {
			return "A rule ends this access. Its reviewer can answer anew, or it is requested again."
		}
		if shelf.Clashes(state.Ref(governance.FieldHolder), state.Ref(governance.FieldRight)) {
			return rightsClash
		}
	}
	return ""
}

const rightsClash = "This person has, or has asked for, a right that nobody may have together with this one. End that first."

// againstGovernance says why a person may not make a mutation; "": they may. given is all that the edit sets in its record.
func (s *Shelf) againstGovernance(author record.ID, m *record.Mutation, given map[string]record.Value) string {
	if rate := given[governance.FieldRate].AsText(); rate != "" {
		if _, readable := governance.Rate(rate); !readable {
			return "Write the times a year as a number, such as 0.3."
		}
	}
	if s.toldBeforeKnown(m.Record, given) {
		return "Nobody can have been told before the breach was known. Correct one of the two times."
	}
	if list := given[governance.FieldRecords].AsText(); list != "" && !s.desk.comeToAnEnd(list) {
		return "Write one kind whose records come to an end, such as incident, request, problem, change, person, visit or mail."
	}
	if m.Op == record.OpCreate && m.Kind == governance.KindGrant && s.Clashes(given[governance.FieldHolder].AsRef(), given[governance.FieldRight].AsRef()) {
		return rightsClash
	}
	guarded := []string{governance.FieldHolder, governance.FieldRight, governance.FieldValidUntil, governance.FieldAnswers, governance.FieldCampaigns,
		governance.FieldEnding, record.FieldArchived}
	if !slices.Contains(guarded, m.Field) || m.Op.Redacts() || s.One(m.Record) == nil || s.One(m.Record).Kind != governance.KindGrant {
		return ""
	}
	switch grant := s.Grant(s.One(m.Record)); {
	case m.Field == governance.FieldAnswers:
		if !slices.Contains(grant.Reviewers(governance.CampaignOf(m.Value)), author) {
			return "Somebody else reviews this access."
		}
	case m.Field == record.FieldArchived && (grant.Archived || s.desk.finished(grant.State)), len(grant.Fields[m.Field].Values) > 1:
	case grant.Text(trait.FieldStatus) != governance.Requested || m.Field == governance.FieldHolder || m.Field == governance.FieldRight:
		return "An access stays as it was requested until it is taken away. Request another."
	}
	return ""
}

// toldBeforeKnown reports whether an edit has a breach reported before anybody knew of it, which would count as in time.
func (s *Shelf) toldBeforeKnown(id record.ID, given map[string]record.Value) bool {
	if len(given[governance.FieldAwareAt])+len(given[governance.FieldAuthorityAt])+len(given[governance.FieldPeopleAt]) == 0 {
		return false
	}
	at := func(field string) time.Time {
		value, changed := given[field]
		if !changed {
			value = cmp.Or(s.One(id), &record.State{}).Shown(field)
		}
		if len(value) == 0 {
			return time.Time{}
		}
		return value.AsInstant().Time().Truncate(time.Minute) // people write no seconds
	}
	return slices.ContainsFunc([]time.Time{at(governance.FieldAuthorityAt), at(governance.FieldPeopleAt)}, func(told time.Time) bool {
		return !told.IsZero() && told.Before(at(governance.FieldAwareAt))
	})
}

// comeToAnEnd reports whether a list as people write it is of records that a retention rule can take.
func (d *Desk) comeToAnEnd(list string) bool {
	word, _ := governance.ReadList(list)
	kind, known := d.catalogue().Called(word)
	if !known {
		return false
	}
	_, hasStates := d.machine(kind.Name)
	return hasStates || slices.Contains([]string{identity.Person, visit.Visit, connection.KindMail}, kind.Name)
}

// Append adds an entry to a list of a record, in a person's name.
func (d *Desk) Append(ctx context.Context, actor Actor, state *record.State, field string, entry record.Value) (*record.State, error) {
	item, err := d.newID()
	if err != nil {
		return nil, err
	}
	m := record.Mutation{Op: record.OpAppend, Record: state.ID, Field: field, Item: item, Value: entry}
	return d.Change(ctx, actor, Intent{Record: state.ID, Mutations: []record.Mutation{m}})
}
