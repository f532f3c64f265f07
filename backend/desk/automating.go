package desk

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// ActionAutomate is the action of the system's edits that carry out a rule.
const ActionAutomate = "automate"

// fired notes which rules have something to do because of an edit. What they do follows as an edit of its own, so that the history tells both apart. derived is
// what else follows from the edit.
func (d *Decider) fired(r record.Reader, e *record.Edit, touched map[record.ID]*record.State, derived []record.Mutation) []record.Mutation {
	rules := d.desk.Rulebook().Automation
	if len(rules) == 0 || e.Action == ActionImport || e.Action == ActionFollow {
		return nil
	}
	var notes []record.Mutation
	seen := map[record.ID]bool{}
	for i := range e.Mutations {
		state := touched[e.Mutations[i].Record]
		if state == nil || seen[state.ID] {
			continue
		}
		seen[state.ID] = true
		kind, known := d.desk.Kinds().Kind(state.Kind)
		before, err := r.Committed(state.ID)
		if !known || !kind.Has(trait.Staged) || err != nil {
			continue
		}
		moment := momentOf(e, before, state, derived)
		chain := chainOf(e)
		for j := range rules {
			if rules[j].Fires(kind, moment, d.desk.RefersByID(r, rules[j].Do.File)) {
				run := automation.RunOf(&rules[j], state.ID, e.ID.String(), chain)
				notes = append(notes, run.Entry(state.ID))
			}
		}
	}
	return notes
}

// momentOf tells a decided edit as rules look at it: from the record as it was, as the edit left it, and with what follows.
func momentOf(e *record.Edit, before, after *record.State, derived []record.Mutation) *automation.Moment {
	follows := map[string]record.Value{}
	for i := range derived {
		if m := &derived[i]; m.Record == after.ID && (m.Op == record.OpSet || m.Op == record.OpTransition) {
			follows[m.Field] = m.Value
		}
	}
	now := func(field string) []record.Value {
		if value, follow := follows[field]; follow {
			return told(value)
		}
		return valuesIn(after, field)
	}
	m := &automation.Moment{Created: before == nil, Value: now}
	fields := make([]string, 0, len(after.Fields))
	for field := range after.Fields {
		fields = append(fields, field)
	}
	for field := range follows {
		fields = append(fields, field)
	}
	for _, field := range fields {
		if before != nil && !slices.EqualFunc(valuesIn(before, field), now(field), record.Value.Equal) {
			m.Changed = append(m.Changed, field)
		}
	}
	caller := after.Shown(trait.FieldCaller).AsRef()
	for i := range e.Mutations {
		said := &e.Mutations[i]
		if said.Record != after.ID || said.Op != record.OpAppend || said.Field != trait.FieldReplies || e.By(said) == (record.ID{}) {
			continue
		}
		if e.By(said) == caller {
			m.Answered = true
		} else {
			m.Replied = true
		}
	}
	return m
}

// valuesIn gives what a field of a record says: the members of a set, or the value that is shown.
func valuesIn(state *record.State, name string) []record.Value {
	field := state.Fields[name]
	if field.Rule != record.RuleSet {
		return told(state.Shown(name))
	}
	values := make([]record.Value, len(field.Elements))
	for i, element := range field.Elements {
		values[i] = element.Value
	}
	return values
}

func told(value record.Value) []record.Value {
	if len(value) == 0 {
		return nil
	}
	return []record.Value{value}
}

// chainOf gives the rules whose doing led to an edit, itself included; nil where a person made it.
func chainOf(e *record.Edit) []string {
	if e.Action != ActionAutomate {
		return nil
	}
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Field == automation.Field && m.Op == record.OpAppend {
			run := automation.ReadRun(m.Item, m.Value)
			return append(run.Chain, run.Rule)
		}
	}
	return nil
}

// TitleLookup gives what people call a record.
func (d *Desk) TitleLookup(r record.Reader) func(record.ID) string {
	return func(id record.ID) string {
		state, err := r.Committed(id)
		if err != nil || state == nil {
			return ""
		}
		kind, known := d.Kinds().Kind(state.Kind)
		if !known {
			return ""
		}
		return state.Shown(kind.Title).AsText()
	}
}

// CarryOut gives the system's edit that does what the next rule has to do on a record, or that notes why it cannot; nil: nothing is owed. state is the committed
// one. What further rules have to do builds on it, so it follows once this is agreed.
func (d Automation) CarryOut(r record.Reader, state *record.State) *record.Draft {
	owed := automation.Owed(state)
	if len(owed) == 0 || state.Archived || sitemove.MovedTo(state) != "" {
		return nil
	}
	run := owed[0]
	rules := d.Rulebook().Automation
	at := slices.IndexFunc(rules, func(rule automation.Rule) bool { return rule.Key == run.Rule })
	trouble := "The rule was taken out of the configuration before it was carried out."
	var mutations []record.Mutation
	if at >= 0 {
		var err error
		trouble = ""
		if mutations, err = d.doing(r, state, &rules[at], &run); err != nil {
			mutations, trouble = nil, fault.SentenceOf(err)
		}
	}
	end := run.End(state.ID, trouble)
	draft := SystemDraft(state.Space, ActionAutomate, append(mutations, end.Entry(state.ID)))
	return &draft
}

// doing gives what an action changes and says on a record; nothing where all is so already.
func (d Automation) doing(r record.Reader, state *record.State, rule *automation.Rule, run *automation.Run) ([]record.Mutation, error) {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return nil, fault.New(fault.NewerFormat, "desk.automate", "This record was made by a newer Holdfast.")
	}
	wishes, err := d.wishes(kind, rule.Label, &rule.Do, record.ID{})
	if err != nil {
		return nil, err
	}
	mutations, err := effective(d.Desk, state, ActionAutomate, wishes)
	if err != nil {
		return nil, err
	}
	for _, said := range saidBy(kind, &rule.Do, d.wordsOf(r, state)) {
		said.Item = uuid.NewSHA1(run.ID, []byte(said.Field))
		mutations = append(mutations, said)
	}
	if len(mutations) == 0 {
		return nil, nil
	}
	return d.PrepareMutations(state, record.ID{}, ActionAutomate, mutations)
}

// saidBy gives what an action writes on a record, with the words of the record filled in.
func saidBy(kind *record.Kind, do *automation.Action, words func(placeholder string) string) []record.Mutation {
	var said []record.Mutation
	for _, one := range []struct{ list, text string }{{trait.FieldReplies, do.Reply}, {trait.FieldNotes, do.Note}} {
		if one.text == "" || !kind.Has(trait.Discussed) {
			continue
		}
		text := automation.Fill(strings.TrimSpace(one.text), words)
		said = append(said, record.Mutation{
			Op: record.OpAppend, Field: one.list, Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
		})
	}
	return said
}

// wishes turns the words of an action into changes. label says why a priority is set by hand, and me is whom the word "me" means; zero: nobody.
func (d Automation) wishes(kind *record.Kind, label string, do *automation.Action, me record.ID) ([]record.Mutation, error) {
	var mutations []record.Mutation
	var with []record.Pair
	for _, field := range kind.Fields {
		word, given := do.Fields[field.Name]
		if !given {
			continue
		}
		value := record.Ref(me)
		if word != automation.Me || me == (record.ID{}) || field.Type != record.TypeRef {
			var err error
			if value, err = d.valueCalled(field, do.File, word); err != nil {
				return nil, err
			}
		}
		if do.Status != "" { // a state may ask for fields, which therefore come along with the step to it
			with = append(with, record.Pair{Field: field.Name, Value: value})
			continue
		}
		mutations = append(mutations, initialMutation(field, record.ID{}, value))
		if field.Name == trait.FieldPriority && do.Fields[trait.FieldPriorityReason] == "" {
			mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: trait.FieldPriorityReason, Value: record.Text(label)})
		}
	}
	if do.Status != "" {
		mutations = append(mutations, record.Mutation{Op: record.OpTransition, Field: lifeCycleField(kind), Value: record.Text(do.Status), With: with})
	}
	for _, tag := range do.Tags {
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: trait.FieldTags, Value: record.Text(tag)})
	}
	return mutations, nil
}

// valueCalled reads a value as files write it. People, teams and other records go by what they are called.
func (d Automation) valueCalled(field record.Definition, file, word string) (record.Value, error) {
	const op = "desk.automate"
	if word == automation.Nothing {
		return nil, nil
	}
	switch field.Type {
	case record.TypeRef:
		found := d.Referenced(field.Target, file, word)
		if len(found) != 1 {
			return nil, fault.Newf(fault.Invalid, op, "%s: %q names %d records here, and has to name one.", field.Label, word, len(found))
		}
		return record.Ref(found[0]), nil
	case record.TypeFlag:
		return record.Flag(word == "yes"), nil
	case record.TypeInteger, record.TypeMoney:
		number, err := strconv.ParseInt(word, 10, 64)
		if err != nil {
			return nil, fault.Newf(fault.Invalid, op, "%s: %q is not a whole number.", field.Label, word)
		}
		return record.Integer(number), nil
	case record.TypeText, record.TypeMarkdown, record.TypeChoice:
		return record.Text(word), nil
	default:
		return nil, fault.Newf(fault.Invalid, op, "%s cannot be set by a rule.", field.Label)
	}
}

// Words gives what a text can say of a record as people see it, by the placeholder.
func (d Automation) Words(state *record.State) func(placeholder string) string {
	return d.wordsOf(d.Views(), state)
}

// wordsOf gives what a text can say of its record, by the placeholder.
func (d Automation) wordsOf(r record.Reader, state *record.State) func(placeholder string) string {
	return func(placeholder string) string {
		switch placeholder {
		case "caller":
			return cmp.Or(d.TitleLookup(r)(state.Shown(trait.FieldCaller).AsRef()), state.Shown(trait.FieldCallerName).AsText())
		case "service":
			return d.TitleLookup(r)(state.Shown(trait.FieldService).AsRef())
		case "number":
			return state.Shown(trait.FieldNumber).AsText()
		case "title":
			return state.Shown(trait.FieldTitle).AsText()
		}
		return ""
	}
}

// isRunFinished reports whether an edit would end a run that is over, or that is not there any more.
func isRunFinished(state *record.State, e *record.Edit) bool {
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Field == automation.Field {
			ends := automation.ReadRun(m.Item, m.Value).Done
			return !slices.ContainsFunc(automation.Owed(state), func(run automation.Run) bool { return run.ID == ends })
		}
	}
	return true
}
