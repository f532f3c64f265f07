package leader

import (
	"maps"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// Prediction is what the leader would do with a draft.
type Prediction struct {
	Refusal i18n.Text // empty if it would accept the draft
	// Overridden holds, by field, what the leader's rules and timers would at once put in place of the draft's values for its first record.
	Overridden map[string]record.Value
}

// Predict evaluates a draft by the leader's rules against this replica's records, as if device had made it at the time at, and saves
// nothing. For a simple new ticket it checks only the permission and the protected facts, because an import may have a million of them.
// newTeams are the teams that earlier drafts will have created.
func Predict(d *desk.Desk, device record.DeviceID, draft record.Draft, at clock.Stamp, newTeams ...record.ID) (Prediction, error) {
	if refusal, err := predictRouting(d, draft); !refusal.IsZero() || err != nil {
		return Prediction{Refusal: refusal}, err
	}
	records := readOnce{d.Views(), map[record.ID]*record.State{}}
	if existing, err := records.Committed(draft.Mutations[0].Record); err == nil && existing == nil &&
		d.IsSimpleTicketCreation(draft.Mutations) {
		reason, err := d.Authorize(records, draft.Author, draft.Action, draft.Mutations[:1])
		if reason == nil && err == nil {
			reason, err = d.ProtectFacts(records, draft)
		}
		if reason == nil || err != nil {
			return Prediction{}, err
		}
		return Prediction{Refusal: reason.Message()}, nil
	}
	edit := &record.Edit{
		Header: record.Header{
			ID:     record.EditID{Incarnation: record.Incarnation{Device: device}, Sequence: 1},
			Time:   at,
			Author: draft.Author,
			Space:  draft.Space,
			Action: draft.Action,
		},
		Payload: record.Payload{Mutations: draft.Mutations, Blobs: draft.Blobs, OnBehalfOf: draft.OnBehalfOf},
	}
	outcome, touched, err := record.Evaluate(withNewTeams{records, newTeams}, rules{d, at}, d.Kinds(), edit, at)
	if err != nil {
		return Prediction{}, err
	}
	if outcome.Reason != nil {
		return Prediction{Refusal: outcome.Reason.Message()}, nil
	}
	if state := touched[draft.Mutations[0].Record]; state != nil {
		return Prediction{Overridden: overriddenValues(d, draft.Mutations, afterTimedEdits(d, records, state, at))}, nil
	}
	return Prediction{}, nil
}

// afterTimedEdits returns a record with the values that the timed edits which are already due will set.
func afterTimedEdits(d *desk.Desk, r record.Reader, state *record.State, now clock.Stamp) *record.State {
	const editsMax = 4 // An inactivity rule stays due, because its list entry is not applied here.
	for range editsMax {
		draft, due, _ := d.TimedEdit(r, state, now.Time())
		if !due {
			break
		}
		next := *state
		next.Fields = maps.Clone(state.Fields)
		for name, value := range desk.ValuesSetBy(draft.Mutations)[state.ID] {
			next.Fields[name] = record.Field{Rule: state.Fields[name].Rule, Values: []record.Held{{Value: value, Origin: state.Changed}}}
		}
		if machine, hasWorkflow := d.WorkflowOf(state); hasWorkflow && draft.Mutations[0].Op == record.OpTransition {
			for _, name := range d.ExpiredReasons(machine, draft.Mutations[0].From, draft.Mutations[0].Value.AsText()) {
				delete(next.Fields, name)
			}
		}
		state = &next
	}
	return state
}

// overriddenValues returns a record's values where they differ from those that mutations set. Texts are merged, and resolved tickets close
// as a matter of course, so neither counts.
func overriddenValues(d *desk.Desk, mutations []record.Mutation, state *record.State) map[string]record.Value {
	overridden := map[string]record.Value{}
	for _, m := range mutations {
		if m.Record != state.ID || len(m.Value) == 0 || m.Op != record.OpSet && m.Op != record.OpTransition {
			continue
		}
		closes := m.Op == record.OpTransition && d.RulesOf(state.Kind).IsTicket &&
			d.Phase(state.Kind, m.Value.AsText()) == string(workflow.Resolved)
		if overridden[m.Field] = state.Shown(m.Field); closes || overridden[m.Field].Equal(m.Value) {
			delete(overridden, m.Field)
		}
	}
	return overridden
}

// predictRouting returns why this device could not save a draft that restricts a record, or the empty text.
func predictRouting(d *desk.Desk, draft record.Draft) (i18n.Text, error) {
	if !slices.ContainsFunc(draft.Mutations, func(m record.Mutation) bool { return m.Field == record.FieldRestrictedTo }) {
		return i18n.Text{}, nil
	}
	_, _, err := restriction.Route(d, []record.Draft{draft})
	if fault.Is(err, desk.Restricted) {
		return fault.MessageOf(err), nil
	}
	return i18n.Text{}, err
}

// withNewTeams is a record.Reader that also has teams which are not stored yet. They have no fields, so they give nobody access.
type withNewTeams struct {
	record.Reader
	teams []record.ID
}

// Committed implements record.Reader.
func (r withNewTeams) Committed(id record.ID) (*record.State, error) {
	state, err := r.Reader.Committed(id)
	if state == nil && err == nil && slices.Contains(r.teams, id) {
		state = &record.State{ID: id, Kind: identity.Team, Space: record.Organisation}
	}
	return state, err
}

// readOnce is the reader of one prediction. Many rules ask for the same records, and the store does not cache that one is absent.
type readOnce struct {
	from   record.Reader
	states map[record.ID]*record.State
}

// Committed returns a record as it was when it was first asked for.
func (s readOnce) Committed(id record.ID) (*record.State, error) {
	if state, isRead := s.states[id]; isRead {
		return state, nil
	}
	state, err := s.from.Committed(id)
	if err == nil {
		s.states[id] = state
	}
	return state, err
}
