package desk

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// JudgedChanged is the code of a decision on something that changed after its author had seen it.
const JudgedChanged fault.Code = "judged_changed"

// sight names, field by field, the edits that went into what the author of a decision saw. It holds ids and no values, so that what is removed for good is not
// in it.
func sight(kind *record.Kind, state *record.State) record.Value {
	seen := map[string]record.Value{}
	for _, field := range kind.Fields {
		if !field.Judged {
			continue
		}
		var ids []string
		for _, id := range wentInto(state, field.Name) {
			ids = append(ids, id.String())
		}
		seen[field.Name] = record.Text(strings.Join(ids, " "))
	}
	if len(seen) == 0 {
		return nil
	}
	return record.Named(seen)
}

// wentInto gives the edits that a field's values and entries are of.
func wentInto(state *record.State, name string) []record.EditID {
	field := state.Fields[name]
	ids := field.Seen()
	for i := range field.Items {
		ids = append(ids, field.Items[i].Edit)
	}
	for _, element := range field.Elements {
		ids = append(ids, element.Adds...)
	}
	return ids
}

// Sight gives what a page that shows a record hands back with a step, so that a decision is bound to what was shown, not to what came in meanwhile. Nil where
// nothing is judged.
func (d Approvals) Sight(state *record.State) record.Value {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return nil
	}
	return sight(kind, state)
}

// bind ties a step that judges what a record says to what its author saw: what the page says that it showed, or else what stands here now. A decision on
// something that has changed since is asked for again.
func (d Approvals) bind(state *record.State, m *record.Mutation) error {
	if m.Op != record.OpTransition {
		return nil
	}
	kind, known := d.Kinds().Kind(state.Kind)
	machine, alive := d.MachineOf(state)
	if !known || !alive || !machine.Judges(state.Shown(m.Field).AsText(), m.Value.AsText()) {
		m.Base = nil
		return nil
	}
	if len(m.Base) == 0 {
		m.Base = sight(kind, state)
	}
	if reason := judgedUnseen(kind, machine, state, record.EditID{}, m); reason != nil {
		return fault.New(JudgedChanged, "desk.Change", reason.Sentence)
	}
	return nil
}

// unseen names, as people know them, the judged fields that hold something which the author of the step had not seen. A step of an older program does not say
// what it saw. own is the step's edit, whose other mutations its author has seen.
func unseen(kind *record.Kind, state *record.State, own record.EditID, m *record.Mutation) []string {
	saw := m.Base.AsNamed()
	var labels []string
	for _, field := range kind.Fields {
		known, bound := saw[field.Name]
		if !field.Judged || !bound {
			continue
		}
		ids := append(strings.Fields(known.AsText()), own.String())
		if slices.ContainsFunc(wentInto(state, field.Name), func(id record.EditID) bool { return !slices.Contains(ids, id.String()) }) {
			labels = append(labels, lower(field.Label))
		}
	}
	return labels
}

// judgedUnseen refuses a decision on something else than what is there now.
func (d *Decider) judgedUnseen(machine *workflow.Machine, state *record.State, own record.EditID, m *record.Mutation) *record.Reason {
	kind, known := d.desk.Kinds().Kind(state.Kind)
	if !known {
		return nil
	}
	return judgedUnseen(kind, machine, state, own, m)
}

func judgedUnseen(kind *record.Kind, machine *workflow.Machine, state *record.State, own record.EditID, m *record.Mutation) *record.Reason {
	changed := unseen(kind, state, own, m)
	if len(changed) == 0 {
		return nil
	}
	return &record.Reason{Code: string(JudgedChanged), Sentence: "It was changed (" + strings.Join(changed, ", ") + ") before this decision arrived: " +
		machine.Label(m.Value.AsText()) + " was meant for what it said before. Look at what changed, and decide again."}
}

// askedAgain gives the step back to where a decision is asked for, where an edit changes what somebody else has approved and nobody has begun to carry out.
func (d *Decider) askedAgain(r record.Reader, e *record.Edit, state *record.State) []record.Mutation {
	kind, known := d.desk.Kinds().Kind(state.Kind)
	before, err := r.Committed(state.ID)
	if !known || err != nil || before == nil || e.Author == (record.ID{}) || e.Action == ActionImport {
		return nil
	}
	machine, alive := d.desk.MachineOf(before) // the way by which it came here
	if !alive {
		return nil
	}
	status := lifeCycleField(kind)
	decided := before.Fields[status]
	from, judged := machine.JudgedFrom(before.Shown(status).AsText())
	if !judged || len(decided.Values) == 0 || decided.Values[0].Author == e.Author && d.desk.Approvals().decidedWithoutRound(before) ||
		!state.Shown(status).Equal(before.Shown(status)) {
		return nil
	}
	if !slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Judged && differs(before, state, f.Name) }) {
		return nil
	}
	sameOrder := len(state.Shown(trait.FieldForm)) > 0 && !differs(before, state, trait.FieldForm) &&
		!differs(before, state, trait.FieldAnswers)
	if sameOrder && d.desk.Approvals().needsNoApproval(before) && d.desk.Approvals().needsNoApproval(state) {
		return nil // a new round would ask nobody and only repeat the tasks
	}
	return []record.Mutation{{
		Op: record.OpTransition, Record: state.ID, Field: status, From: before.Shown(status).AsText(), Value: record.Text(from), Seen: state.SeenIn(status),
	}}
}

// decidedWithoutRound reports whether a record's decision rests on the step alone, because it has no round or never had an approver.
func (d Approvals) decidedWithoutRound(state *record.State) bool {
	round := approval.RoundOn(state)
	return round == nil || !neededApproval(state) && d.unfilledGroup(state, round) != nil
}

func differs(before, after *record.State, field string) bool {
	was, is := before.Fields[field], after.Fields[field]
	same := func(a, b record.Element) bool { return a.Value.Equal(b.Value) }
	return !before.Shown(field).Equal(after.Shown(field)) || len(was.Items) != len(is.Items) || !slices.EqualFunc(was.Elements, is.Elements, same)
}

// Judged reports whether records of a kind have fields that decisions are bound to.
func (d Approvals) Judged(kindName string) bool {
	kind, known := d.Kinds().Kind(kindName)
	return known && slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Judged })
}

// Difference is what became of a judged field after somebody had seen it.
type Difference struct {
	Field record.Definition
	Then  record.Value // nil where there was nothing, and for a list's new entry
	Now   record.Value
}

// Differences gives what a decision did not see, from the history of its record: where the edit is given, after what its author saw; otherwise after the last
// decision that was applied. It gives nothing where nobody has decided.
func (d Approvals) Differences(kindName string, changes []record.Change, decision *record.Edit) []Difference {
	kind, known := d.Kinds().Kind(kindName)
	machine, alive := d.Machine(kindName)
	if !known || !alive {
		return nil
	}
	changes = slices.DeleteFunc(slices.Clone(changes), func(c record.Change) bool { return c.Result == record.Parked || c.Result == record.Poison })
	last := -1
	for i := range changes {
		if c := &changes[i]; c.Field == lifeCycleField(kind) && machine.Judges(c.From.AsText(), c.To.AsText()) {
			last = i
		}
	}
	if decision != nil && decision.Mutations[0].Field == trait.FieldVotes { // a vote saw what its round asked about
		vote := decision.Mutations[0]
		round := approval.VoteIn(vote.Value, decision.Author, 0).Round
		decision, last = nil, -1
		for i := range changes {
			if roundID(vote.Record, changes[i].Edit) == round {
				last = i
			}
		}
	}
	var found []Difference
	for _, field := range kind.Fields {
		if !field.Judged {
			continue
		}
		saw := func(i int) bool { return i <= last }
		if decision != nil {
			ids := seenBy(decision, field.Name)
			saw = func(i int) bool { return slices.Contains(ids, changes[i].Edit.String()) }
		} else if last < 0 {
			return nil
		}
		found = append(found, since(field, changes, saw)...)
	}
	return found
}

// seenBy gives the edits that the author of a decision saw in a field.
func seenBy(decision *record.Edit, field string) []string {
	for i := range decision.Mutations {
		if m := &decision.Mutations[i]; m.Op == record.OpTransition {
			return strings.Fields(m.Base.AsNamed()[field].AsText())
		}
	}
	return nil
}

// since gives what a field's history tells beyond what was seen.
func since(field record.Definition, changes []record.Change, saw func(int) bool) []Difference {
	var then, now record.Value
	var added []Difference
	for i := range changes {
		switch c := &changes[i]; {
		case c.Field != field.Name:
		case field.Rule == record.RuleList, field.Rule == record.RuleSet:
			if !saw(i) {
				added = append(added, Difference{Field: field, Then: c.From, Now: c.To})
			}
		default:
			if now = c.To; saw(i) {
				then = c.To
			}
		}
	}
	if !then.Equal(now) {
		return []Difference{{field, then, now}}
	}
	return added
}
