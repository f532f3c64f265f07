package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// EndsBeforeItBegins is the message for a period whose end lies before its start.
var EndsBeforeItBegins = i18n.T("desk.endBeforeStart", "The end is before the start. Correct one of the two.")

// completeCreation fills in what a creation leaves open: the id, defaults, priority, derived fields and initial state. It refuses a
// person's creation that lacks required fields. A system creation other than an import loses its assignee if that person is inactive.
func (d validator) completeCreation(actor Actor, kind *record.Kind, c *Creation) error {
	if c.ID == (record.ID{}) {
		id, err := d.NewID()
		if err != nil {
			return fault.Wrap(
				err, fault.Internal, "desk.Create",
				i18n.T("desk.noID", "This computer could not generate a new ID. Restart Holdfast and try again; your text is kept."),
			)
		}
		c.ID = id
	}
	fields := make(map[string]record.Value, len(c.Fields)+1)
	for name, value := range c.Fields {
		if len(value) > 0 {
			fields[name] = value
		}
	}
	if initial := d.RulesOf(kind.Name).InitialValues; initial != nil && c.Action != ActionImport && actor.Person != (record.ID{}) {
		for name, value := range initial(d.Desk, actor) {
			if _, isGiven := c.Fields[name]; !isGiven {
				fields[name] = value
			}
		}
	}
	c.Fields = fields
	if actor.Person == (record.ID{}) && c.Action != ActionImport && d.IsInactive(fields[trait.FieldAssignee].AsRef()) {
		delete(fields, trait.FieldAssignee) // it then shows among the unassigned records, where somebody sees it
	}
	if prepare := d.RulesOf(kind.Name).PrepareCreation; prepare != nil {
		prepare(d.Desk, c)
	}
	applySiteDefaults(d.Desk, actor, c)
	if c.Action != ActionImport && actor.Person != (record.ID{}) {
		d.fillFromSources(kind, fields)
		if d.RulesOf(kind.Name).Approval.OwnerRequests && len(fields[trait.FieldOwner]) == 0 {
			fields[trait.FieldOwner] = record.Ref(actor.Person)
		}
	}
	_, hasWorkflow := d.Workflow(kind.Name)
	isCheckedLater := d.acceptsEarlier && hasWorkflow // by validateEdit, which also knows what earlier configurations required
	if missing := d.missingOnCreation(kind, fields); len(missing) > 0 && actor.Person != (record.ID{}) && !isCheckedLater {
		return fault.New(workflow.FieldMissing, "desk.Create", missingFieldsMessage(kind, missing))
	}
	if kind.Has(trait.Prioritised) {
		if c.Action != ActionImport { // imported values are kept as they are
			d.setPriorityDefaults(fields)
		}
		if err := d.setInitialPriority(fields); err != nil {
			return err
		}
	}
	for field, value := range d.computeDerived(kind.Name, DerivationInput{
		Value:    func(field string) record.Value { return fields[field] },
		Elements: func(field string) []record.Value { return c.Elements[field] }, Lookup: fieldLookup(d.Views()),
		Space: record.SiteSpace(cmp.Or(c.Site, actor.Site)),
	}) {
		if len(value) > 0 || len(fields[field]) > 0 {
			fields[field] = value
		}
	}
	for _, field := range kind.Fields {
		if field.Rule == record.RuleState && len(fields[field.Name]) == 0 {
			if machine, ok := d.Workflow(kind.Name); ok {
				fields[field.Name] = record.Text(machine.Initial())
			}
		}
	}
	return nil
}

// creationMutations turns a creation into a create mutation followed by its values, set members and list entries, in the order of the
// kind's fields. Each list entry gets a new id. It fails on an unknown field in c.Fields and on a value or set member that does not suit
// its field.
func (d validator) creationMutations(kind *record.Kind, c Creation) ([]record.Mutation, error) {
	mutations := []record.Mutation{{Op: record.OpCreate, Record: c.ID, Kind: kind.Name}}
	handled := 0
	for _, field := range kind.Fields {
		value, isSet := c.Fields[field.Name]
		if isSet {
			handled++
			if err := d.checkValue(field, value); err != nil {
				return nil, err
			}
			mutations = append(mutations, InitialMutation(field, c.ID, value))
		}
		for _, element := range c.Elements[field.Name] {
			if err := d.checkValue(field, element); err != nil {
				return nil, err
			}
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: c.ID, Field: field.Name, Value: element})
		}
		for _, item := range c.Items[field.Name] {
			id, err := d.NewID()
			if err != nil {
				return nil, err
			}
			mutations = append(mutations, record.Mutation{Op: record.OpAppend, Record: c.ID, Field: field.Name, Item: id, Value: item})
		}
	}
	if handled != len(c.Fields) {
		return nil, unknownFieldError(kind, c.Fields)
	}
	return mutations, nil
}

// InitialMutation returns the mutation that sets a field, with the operation that its merge rule requires.
func InitialMutation(field record.Definition, id record.ID, value record.Value) record.Mutation {
	m := record.Mutation{Op: record.OpSet, Record: id, Field: field.Name, Value: value}
	switch field.Rule {
	case record.RuleText:
		m.Op = record.OpText
	case record.RuleState:
		m.Op = record.OpTransition
	case record.RuleCounter:
		m.Op, m.Delta, m.Value = record.OpCount, value.AsInteger(), nil
	}
	return m
}

// unknownFieldError returns the fault.Invalid error that names those of the fields which the kind does not define.
func unknownFieldError(kind *record.Kind, fields map[string]record.Value) error {
	var unknown []string
	for name := range fields {
		if _, ok := kind.Field(name); !ok {
			unknown = append(unknown, name)
		}
	}
	slices.Sort(unknown)
	return fault.New(
		fault.Invalid, "desk.Create",
		i18n.T(
			"desk.unknownField", "The record type “{{.kind}}” has no field “{{.field}}”.", "kind", i18n.Term(kind.Label), "field", unknown,
		),
	)
}

// allowedOps lists the operations that people may apply to a field, by its merge rule.
var allowedOps = map[record.Rule][]record.Op{
	record.RuleRegister: {record.OpSet},
	record.RuleUnique:   {record.OpSet},
	record.RuleText:     {record.OpText},
	record.RuleSet:      {record.OpAdd, record.OpRemove},
	record.RuleList:     {record.OpAppend},
	record.RuleCounter:  {record.OpCount},
	record.RuleState:    {record.OpTransition},
}

// checkMutations refuses an edit that could never apply: too many mutations or none, unknown fields, the wrong operation, or values of
// the wrong type. It also gives new list entries their ids.
func (d validator) checkMutations(state *record.State, mutations []record.Mutation) error {
	const op = "desk.Change"
	if len(mutations) == 0 || len(mutations) > limit.MutationsMax {
		return fault.New(
			fault.Invalid, op,
			i18n.T("desk.mutationCount", "An edit must contain between 1 and {{.max}} operations.", "max", limit.MutationsMax),
		)
	}
	kind, err := d.KindToEdit(op, state)
	if err != nil {
		return err
	}
	for i := range mutations {
		if err := d.checkMutation(kind, &mutations[i]); err != nil {
			return err
		}
		if err := entryfile.Validate(state, &mutations[i]); err != nil {
			return err
		}
		if mutations[i].Field == attachment.Field && i < len(mutations)-1 { // a later comment may list the file
			attaching := &record.Edit{Header: record.Header{Space: state.Space}, Payload: record.Payload{Mutations: mutations[i : i+1]}}
			state = record.Fold(state.ID, state, []*record.Edit{attaching})
		}
	}
	return nil
}

// checkMutation refuses a mutation of an unknown field, with the wrong operation or type of value, that empties a required field, or
// that adds a malformed attachment. It also gives a new list entry an id if it has none.
func (d validator) checkMutation(kind *record.Kind, m *record.Mutation) error {
	const op = "desk.Change"
	if m.Op == record.OpArchive || m.Op == record.OpRestore || m.Op == record.OpSettle {
		return nil
	}
	field, ok := kind.Field(m.Field)
	if !ok {
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"desk.unknownField", "The record type “{{.kind}}” has no field “{{.field}}”.", "kind", i18n.Term(kind.Label), "field",
				m.Field,
			),
		)
	}
	claim := m.Op == record.OpClaim && field.Claimable
	if !claim && !slices.Contains(allowedOps[field.Rule], m.Op) {
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"desk.wrongOperation", "“{{.field}}” does not support the operation “{{.operation}}”.", "field", i18n.Term(field.Label),
				"operation", m.Op,
			),
		)
	}
	if field.Required && m.Op == record.OpSet && len(m.Value) == 0 {
		return fault.New(fault.Invalid, op, i18n.T("desk.fieldEmpty", "“{{.field}}” cannot be empty.", "field", i18n.Term(field.Label)))
	}
	if m.Op == record.OpAppend && m.Item == (record.ID{}) {
		id, err := d.NewID()
		if err != nil {
			return err
		}
		m.Item = id
	}
	if field.Name == attachment.Field {
		if _, ok := attachment.Read(m.Value); !ok {
			return fault.New(
				fault.Invalid, op,
				i18n.T("desk.attachWithContent", "A file can only be added by uploading it as an attachment of the record."),
			)
		}
	}
	return d.checkValue(field, m.Value)
}

// checkValue refuses a value of the wrong type for a text, choice, reference or entry field; other fields accept anything. It does not
// check that a referenced record exists, because it may not be synced yet.
func (d validator) checkValue(field record.Definition, value record.Value) error {
	if len(value) == 0 {
		return nil
	}
	valid := true
	switch field.Type {
	case record.TypeText, record.TypeMarkdown, record.TypeChoice:
		valid = value.AsText() != ""
	case record.TypeRef:
		valid = value.AsRef() != (record.ID{})
	case record.TypeEntry:
		valid = value.AsNamed() != nil
	}
	if !valid {
		return fault.New(
			fault.Invalid, "desk.check",
			i18n.T("desk.invalidValue", "This value is not valid for “{{.field}}”.", "field", i18n.Term(field.Label)),
		)
	}
	return nil
}
