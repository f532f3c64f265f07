package desk

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// ActionAutomate is the action of the system edits that run an automation rule.
const ActionAutomate = "automate"

// triggerRules returns the mutations that log a pending run for each automation rule that an edit triggers on a record with a workflow.
// Imports, copied entries, reassignments and mere bookkeeping trigger none. The rule's actions follow in a separate edit, so that the
// history tells them apart. derived holds the edit's other consequences.
func (d *Desk) triggerRules(
	r record.Reader, e *record.Edit, touched map[record.ID]*record.State, derived []record.Mutation,
) []record.Mutation {
	rules := d.Rulebook().Automation
	if len(rules) == 0 || e.Action == ActionImport || e.Action == ActionCopyEntries || e.Action == ActionSucceed || IsBookkeeping(e) {
		return nil
	}
	if _, converts := conversion.In(e.Mutations); converts {
		return nil // the ticket is not new, and must not be greeted or routed again
	}
	var runs []record.Mutation
	seen := map[record.ID]bool{}
	for i := range e.Mutations {
		state := touched[e.Mutations[i].Record]
		if state == nil || seen[state.ID] {
			continue
		}
		seen[state.ID] = true
		kind, known := d.Kinds().Kind(state.Kind)
		before, err := r.Committed(state.ID)
		if !known || !kind.Has(trait.HasWorkflow) || err != nil {
			continue
		}
		moment := momentOf(e, before, state, derived)
		if e.Action == ActionReplaceRemoved {
			moment.Changed = withoutReplacements(d, kind, before, state, moment.Changed)
		}
		chain := ruleChain(e)
		for j := range rules {
			if WithCurrentNames(d, &rules[j], kind, state).Fires(kind, moment, d.RefersByID(r, rules[j].Do.File)) {
				run := automation.NewRun(&rules[j], state.ID, e.ID.String(), chain)
				runs = append(runs, run.Mutation(state.ID))
			}
		}
	}
	return runs
}

// IsBookkeeping reports whether an edit does nothing but record that alerts were sent or acknowledged, or that double work is intended.
// Following a merge or a rename counts too. That is no work on the record, so it triggers neither rules nor webhooks.
func IsBookkeeping(e *record.Edit) bool {
	if copiesLateWork(e) {
		return true
	}
	return KeepsMeaning(e.Author, e.Action) || len(e.Mutations) > 0 && !slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return m.Field != trait.FieldAlertLog && m.Field != trait.FieldIntendedWork && m.Field != trait.FieldFinalResults
	})
}

// momentOf describes an edit for automation rules: which fields of a record changed, their values including derived ones, and who
// replied. before is nil for a new record.
func momentOf(e *record.Edit, before, after *record.State, derived []record.Mutation) *automation.Moment {
	derivedValues := map[string]record.Value{}
	for i := range derived {
		if m := &derived[i]; m.Record == after.ID && (m.Op == record.OpSet || m.Op == record.OpTransition) {
			derivedValues[m.Field] = m.Value
		}
	}
	now := func(field string) []record.Value {
		if value, isDerived := derivedValues[field]; isDerived {
			return valueAsList(value)
		}
		return ValuesIn(after, field)
	}
	m := &automation.Moment{Created: before == nil, Value: now}
	fields := make([]string, 0, len(after.Fields))
	for field := range after.Fields {
		fields = append(fields, field)
	}
	for field := range derivedValues {
		fields = append(fields, field)
	}
	for _, field := range fields {
		if before != nil && !slices.EqualFunc(ValuesIn(before, field), now(field), record.Value.Equal) {
			m.Changed = append(m.Changed, field)
		}
	}
	caller := after.Shown(trait.FieldCaller).AsRef()
	for i := range e.Mutations {
		comment := &e.Mutations[i]
		if comment.Record != after.ID || comment.Op != record.OpAppend || comment.Field != trait.FieldReplies ||
			e.By(comment) == (record.ID{}) {
			continue
		}
		if e.By(comment) == caller {
			m.RequesterReplied = true
		} else {
			m.AgentReplied = true
		}
	}
	return m
}

// ValuesIn returns the members of a set field, or the displayed value of any other field.
func ValuesIn(state *record.State, name string) []record.Value {
	field := state.Fields[name]
	if field.Rule != record.RuleSet {
		return valueAsList(state.Shown(name))
	}
	values := make([]record.Value, len(field.Elements))
	for i, element := range field.Elements {
		values[i] = element.Value
	}
	return values
}

// valueAsList returns a list of one value, or nil if the value is empty.
func valueAsList(value record.Value) []record.Value {
	if len(value) == 0 {
		return nil
	}
	return []record.Value{value}
}

// ruleChain returns the automation rules whose runs led to an edit, including its own. It returns nil for any other edit.
func ruleChain(e *record.Edit) []string {
	if e.Action != ActionAutomate {
		return nil
	}
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Field == automation.Field && m.Op == record.OpAppend {
			run := automation.DecodeRun(m.Item, m.Value)
			return append(run.Chain, run.Rule)
		}
	}
	return nil
}

// TitleLookup returns a function that looks up the title of a record, or "" if the record cannot be read.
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

// AutomationEdit returns the system edit that performs the next pending rule run on a committed record, or records why it failed. It
// returns nil if no run is pending, or the record is archived or moved. Further runs build on this one, so they follow after its commit.
func (d *Desk) AutomationEdit(r record.Reader, state *record.State) *record.Draft {
	pending := automation.PendingRuns(state)
	if len(pending) == 0 || state.Archived || sitemove.MovedTo(state) != "" {
		return nil
	}
	run := pending[0]
	rules := d.Rulebook().Automation
	at := slices.IndexFunc(rules, func(rule automation.Rule) bool { return rule.Key == run.Rule })
	failure := i18n.Verbatim(automation.FailureRuleRemoved)
	draft := SystemDraft(state.Space, ActionAutomate, nil)
	if at >= 0 {
		if carriedOut, err := d.ruleDraft(r, state, &rules[at], &run); err != nil {
			failure = fault.MessageOf(err)
		} else {
			draft, failure = carriedOut, i18n.Text{}
		}
	}
	end := run.Completion(state.ID, failure)
	completion := end.Mutation(state.ID)
	completion.Seen = state.SeenIn(trait.FieldStatus) // for isRunOutdated
	draft.Mutations = append(draft.Mutations, completion)
	return &draft
}

// ruleDraft returns the edit of one rule run on behalf of the rule's publisher. It fails if they could not make it by hand.
func (d *Desk) ruleDraft(r record.Reader, state *record.State, rule *automation.Rule, run *automation.Run) (record.Draft, error) {
	mutations, err := d.ruleMutations(r, state, rule, run)
	draft := SystemDraft(state.Space, ActionAutomate, mutations)
	if err != nil || len(mutations) == 0 {
		return draft, err
	}
	if err := d.checkRuleOnFinal(state, run, mutations); err != nil {
		return draft, err
	}
	writer := d.ruleWriter(rule, state.RestrictedTo() != record.ID{})
	draft.OnBehalfOf = writer.OnBehalfOf(d)
	return draft, d.checkPublisher(r, draft)
}

// ruleMutations returns the field updates, replies and notes of one rule run. It returns none if they would change nothing.
func (d *Desk) ruleMutations(
	r record.Reader, state *record.State, rule *automation.Rule, run *automation.Run,
) ([]record.Mutation, error) {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return nil, fault.New(
			fault.NewerFormat, "desk.automate", i18n.T("desk.newerRecordShort", "This record was created by a newer version of Holdfast."),
		)
	}
	for _, post := range rule.Do.Chat { // an unknown channel fails the run, which shows on the record
		target := record.Definition{Label: "Notification channel", Type: record.TypeRef, Target: automation.ChannelKind}
		_, err := d.parseConfigValue(target, rule.Do.File, post.Channel)
		if err != nil && !d.OmitsValue(&target, rule.Do.File, post.Channel) {
			return nil, err
		}
	}
	do := d.remainingAction(state, kind, rule.Do, run)
	requested, err := d.actionMutations(kind, state, rule.Label, do, record.ID{})
	if err != nil {
		return nil, err
	}
	writeCurrentNames(d, do.File, kind, state, requested)
	mutations, err := EffectiveMutations(d, state, ActionAutomate, requested)
	if err != nil {
		return nil, err
	}
	for _, comment := range actionComments(kind, do, d.placeholdersFrom(r, state)) {
		comment.Item = uuid.NewSHA1(run.ID, []byte(comment.Field))
		mutations = append(mutations, comment)
	}
	if len(mutations) == 0 {
		return nil, nil
	}
	return d.PrepareMutations(state, record.ID{}, ActionAutomate, mutations)
}

// actionComments returns the reply and the note of an automation action, with their placeholders filled in.
func actionComments(kind *record.Kind, do *automation.Action, placeholders func(placeholder string) string) []record.Mutation {
	var comment []record.Mutation
	for _, entry := range []struct{ list, text string }{{trait.FieldReplies, do.Reply}, {trait.FieldNotes, do.Note}} {
		if entry.text == "" || !kind.Has(trait.HasComments) {
			continue
		}
		text := automation.ExpandInMarkdown(entry.text, placeholders)
		comment = append(comment, record.Mutation{
			Op: record.OpAppend, Field: entry.list, Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
		})
	}
	return comment
}

// actionMutations turns the fields, status and tags of an automation action into mutations. label is the reason recorded for a priority
// override. me is the person whom the value "me" stands for, or zero.
func (d *Desk) actionMutations(
	kind *record.Kind, state *record.State, label string, do *automation.Action, me record.ID,
) ([]record.Mutation, error) {
	do, err := DenominateAction(d, kind, state, do)
	if err != nil {
		return nil, err
	}
	var mutations []record.Mutation
	var with []record.Pair
	for _, field := range kind.Fields {
		text, isSet := do.Fields[field.Name]
		if !isSet || d.OmitsValue(&field, do.File, text) {
			continue
		}
		value := record.Ref(me)
		if text != automation.Me || me == (record.ID{}) || field.Type != record.TypeRef {
			if value, err = d.parseConfigValue(field, do.File, text); err != nil {
				return nil, err
			}
		}
		if do.Status != "" { // a state may require fields, so they are set together with the transition
			with = append(with, record.Pair{Field: field.Name, Value: value})
			continue
		}
		mutations = append(mutations, InitialMutation(field, record.ID{}, value))
		if field.Name == trait.FieldPriority && do.Fields[trait.FieldPriorityReason] == "" {
			mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: trait.FieldPriorityReason, Value: record.Text(label)})
		}
	}
	if do.Status != "" {
		mutations = append(mutations, record.Mutation{
			Op: record.OpTransition, Field: WorkflowField(kind), Value: record.Text(do.Status), With: with,
		})
	}
	for _, tag := range do.Tags {
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: trait.FieldTags, Value: record.Text(tag)})
	}
	return mutations, nil
}

// parseConfigValue parses text as a rule's value for a field; automation.EmptyValue gives nil. A reference is given by name, which is
// resolved as written in the configuration file named file and must match exactly one record. It fails for types that rules cannot set.
func (d *Desk) parseConfigValue(field record.Definition, file, text string) (record.Value, error) {
	const op = "desk.automate"
	if text == automation.EmptyValue {
		return nil, nil
	}
	switch field.Type {
	case record.TypeRef:
		found := d.Referenced(field.Target, file, text)
		if len(found) != 1 {
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T(
					"desk.ruleAmbiguous", "{{.field}}: “{{.value}}” must match exactly one record, but matches {{.matches}}.", "field",
					i18n.Term(field.Label), "value", text, "matches", len(found),
				),
			)
		}
		return record.Ref(found[0]), nil
	case record.TypeFlag:
		return record.Flag(text == "yes"), nil
	case record.TypeInteger, record.TypeMoney:
		number, err := strconv.ParseInt(text, 10, 64)
		if err != nil {
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T(
					"desk.ruleNotInteger", "{{.field}}: “{{.value}}” is not a whole number.", "field", i18n.Term(field.Label), "value",
					text,
				),
			)
		}
		return record.Integer(number), nil
	case record.TypeText, record.TypeMarkdown, record.TypeChoice:
		return record.Text(text), nil
	default:
		return nil, fault.New(
			fault.Invalid, op, i18n.T("desk.ruleCannotSet", "“{{.field}}” cannot be set by a rule.", "field", i18n.Term(field.Label)),
		)
	}
}

// Placeholders returns a function that fills in the placeholders of a text from a record, tentative edits included.
func (d *Desk) Placeholders(state *record.State) func(placeholder string) string {
	return d.placeholdersFrom(d.Views(), state)
}

// placeholdersFrom returns a function that gives a record's value for the placeholders caller, service, number and title, and "" for any
// other. It reads referenced records from r.
func (d *Desk) placeholdersFrom(r record.Reader, state *record.State) func(placeholder string) string {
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

// isRunFinished reports whether an edit would finish a rule run that is no longer pending.
func isRunFinished(state *record.State, e *record.Edit) bool {
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Field == automation.Field {
			ends := automation.DecodeRun(m.Item, m.Value).Completes
			return !slices.ContainsFunc(automation.PendingRuns(state), func(run automation.Run) bool { return run.ID == ends })
		}
	}
	return true
}
