package conflict

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/service/approval"
	"holdfast/backend/site"
	"holdfast/backend/site/parked"
)

// ProposedValue is what a parked edit would do to one field.
type ProposedValue struct {
	Record   *site.Ref `json:"record,omitempty" doc:"omitted for the edit's own record"`
	Field    string    `json:"field"`
	Label    string    `json:"label"`
	Type     string    `json:"type"`
	Day      bool      `json:"day,omitempty" doc:"the values are dates without a time"`
	Effect   string    `json:"effect" enum:"replace,add,erase" doc:"add: an entry of a list, or a field of a new record"`
	Current  []string  `json:"current" doc:"display values; a set has one per member"`
	Proposed []string  `json:"proposed"`

	CurrentCurrency  string `json:"currentCurrency,omitempty" doc:"of an amount"`
	ProposedCurrency string `json:"proposedCurrency,omitempty" doc:"of an amount"`
}

const (
	effectReplace = "replace"
	effectAdd     = "add"
	effectErase   = "erase"
)

// fieldProposal collects the mutations of one field, so that a set is shown once with its final members.
type fieldProposal struct {
	record            record.ID
	kind, effect      string
	definition        record.Definition
	current, proposed []record.Value
	edit              *record.Edit // names the records that do not exist yet
}

// proposedValues lists every visible field that an edit would change in the records as they are now. The values of an applied edit
// are listed without that comparison, since the records already have them.
func proposedValues(v *Reviewer, edit *record.Edit, isApplied bool) ([]ProposedValue, error) {
	var proposals []*fieldProposal
	mutations, currencies := edit.Mutations, map[record.ID]string{}
	for _, id := range parked.EditedRecords(edit) {
		if state, _ := v.Store.View(id); state != nil { // the loop below reports an error
			if currencies[id] = v.Desk.CurrencyFor(state); !isApplied {
				mutations = offline.WithShownAmounts(v.Desk, state, mutations)
			}
		}
	}
	for i := range mutations {
		m := &mutations[i]
		state, err := v.Store.View(m.Record)
		if err != nil {
			return nil, err
		}
		kind := cmp.Or(v.mutationKind(edit, m), &record.Kind{})
		if state != nil { // an archived record is in no list
			known, _ := v.Kinds.Kind(state.Kind)
			kind = cmp.Or(known, kind)
		}
		if isApplied {
			state = nil
		}
		proposals = addProposal(proposals, kind, state, m)
		for _, pair := range m.With {
			proposals = addProposal(proposals, kind, state, &record.Mutation{
				Op: record.OpSet, Record: m.Record, Field: pair.Field, Value: pair.Value,
			})
		}
	}
	var views []ProposedValue
	for _, p := range proposals {
		isInternal := p.definition.Hidden || p.definition.Name == trait.FieldDeciders
		if p.effect != effectErase && isInternal || p.kind == desk.Repository { // a publication holds only git objects
			continue
		}
		if p.effect != effectErase && slices.EqualFunc(p.current, p.proposed, record.Value.Equal) {
			continue
		}
		p.edit = edit
		view := ProposedValue{
			Field: p.definition.Name, Label: p.definition.Label, Type: string(p.definition.Type), Day: p.definition.Day, Effect: p.effect,
			Current: displayValues(v, p, p.current), Proposed: displayValues(v, p, p.proposed),
		}
		if p.definition.Type == record.TypeMoney {
			view.CurrentCurrency, view.ProposedCurrency = currencies[p.record], v.Currencies().Resolve(currencies[p.record])
			if stored, isSet := desk.ValuesSetBy(mutations)[p.record][record.FieldCurrency]; isSet {
				view.ProposedCurrency = v.Currencies().Resolve(stored.AsText())
			}
		}
		if p.record != edit.Mutations[0].Record {
			view.Record = refInEdit(v, edit, p.record)
		}
		views = append(views, view)
	}
	return views, nil
}

// addProposal adds the mutation m to proposals, a preview of each field's values before and after an edit, and returns the result.
// Mutations of one field share a proposal, except in a list field. Creating a record and dismissing a parked edit add nothing. state is
// the record's current state, or nil if it does not exist.
func addProposal(proposals []*fieldProposal, kind *record.Kind, state *record.State, m *record.Mutation) []*fieldProposal {
	if m.Op == record.OpCreate || m.Op == record.OpSettle {
		return proposals
	}
	p := newProposal(kind, state, m)
	at := slices.IndexFunc(proposals, func(earlier *fieldProposal) bool {
		return earlier.record == p.record && earlier.definition.Name == p.definition.Name && earlier.effect == p.effect
	})
	if at < 0 || p.definition.Rule == record.RuleList {
		proposals = append(proposals, p)
	} else {
		p = proposals[at]
	}
	switch {
	case m.Op.Redacts():
		p.proposed = nil
	case m.Op == record.OpArchive, m.Op == record.OpRestore:
		p.proposed = []record.Value{record.Flag(m.Op == record.OpArchive)}
	case m.Op == record.OpAdd:
		if !slices.ContainsFunc(p.proposed, m.Value.Equal) {
			p.proposed = append(p.proposed, m.Value)
		}
	case m.Op == record.OpRemove:
		p.proposed = slices.DeleteFunc(p.proposed, m.Value.Equal)
	case m.Op == record.OpCount:
		sum := m.Delta
		for _, value := range p.proposed {
			sum += value.AsInteger()
		}
		p.proposed = []record.Value{record.Integer(sum)}
	case len(m.Value) == 0 && kind.Name == identity.Person && m.Field == identity.FieldActive:
		p.proposed = []record.Value{record.Flag(true)} // clearing the flag reactivates the person
	case len(m.Value) == 0:
		p.proposed = nil
	default:
		p.proposed = []record.Value{m.Value}
	}
	return proposals
}

// newProposal starts the before-and-after preview of the field that m changes. Both sides hold the field's current values, since m is
// not applied yet. They are empty if m appends a list entry or if state is nil, which stands for a record that does not exist.
func newProposal(kind *record.Kind, state *record.State, m *record.Mutation) *fieldProposal {
	definition, known := kind.Field(m.Field)
	if m.Op == record.OpArchive || m.Op == record.OpRestore {
		definition = record.Definition{Name: record.FieldArchived, Label: "Archived", Type: record.TypeFlag}
	} else if !known {
		definition = record.Definition{Name: m.Field, Label: m.Field, Type: record.TypeText}
	}
	p := &fieldProposal{record: m.Record, kind: kind.Name, effect: effectReplace, definition: definition}
	if state == nil || m.Op == record.OpAppend && m.Field != trait.FieldApprovals {
		p.effect = effectAdd
		return p
	}
	if m.Op.Redacts() {
		p.effect = effectErase
	}
	p.current = currentValues(state, definition, m)
	p.proposed = slices.Clone(p.current)
	return p
}

// currentValues returns what a field holds now, for comparison with a mutation: the members of a set, the entries of a list (only the
// one that m names, if any), the current approval round, or a single value.
func currentValues(state *record.State, definition record.Definition, m *record.Mutation) (values []record.Value) {
	field := state.Fields[definition.Name]
	switch {
	case definition.Name == record.FieldArchived:
		values = append(values, record.Flag(state.Archived))
	case definition.Name == trait.FieldApprovals:
		if round := approval.CurrentRound(state); round != nil {
			values = append(values, round.Encode())
		}
	case definition.Rule == record.RuleSet:
		for _, element := range field.Elements {
			values = append(values, element.Value)
		}
	case definition.Rule == record.RuleList:
		for i := range field.Items {
			if m.Item == (record.ID{}) || field.Items[i].ID == m.Item {
				values = append(values, field.Items[i].Value)
			}
		}
	case definition.Rule == record.RuleCounter:
		values = append(values, record.Integer(field.Sum))
	case len(state.Shown(definition.Name)) > 0:
		values = append(values, state.Shown(definition.Name))
	}
	return values
}

// displayValues returns the display texts of values of a proposal's field, omitting empty ones. A structured entry can yield several.
func displayValues(v *Reviewer, p *fieldProposal, values []record.Value) []string {
	texts := []string{}
	for _, value := range values {
		switch {
		case p.definition.Type == record.TypeEntry:
			texts = append(texts, entryDetails(v, p, value)...)
		case p.definition.Type == record.TypeRef && v.Ref(value.AsRef()) != nil:
			texts = append(texts, p.titleOf(v, value.AsRef()))
		case p.definition.Type != record.TypeRef:
			texts = append(texts, v.DisplayUnescaped(p.kind, p.definition, value))
		}
	}
	return slices.DeleteFunc(texts, func(word string) bool { return word == "" })
}

// titleOf returns a record's title, or else its number. It returns "" for the zero id.
func (p *fieldProposal) titleOf(v *Reviewer, id record.ID) string {
	if ref := refInEdit(v, p.edit, id); ref != nil {
		return cmp.Or(ref.Title, ref.Number, v.Locale.Text(i18n.T("api.unknownRecord", "Unknown record")))
	}
	return ""
}

// entryDetails returns the lines that describe an entry of a list: an approval round's approvers, a vote with its reason, a file's name
// or a note's text. Itemised entries and those without a text are listed as "name: value".
func entryDetails(v *Reviewer, p *fieldProposal, value record.Value) (texts []string) {
	text := value.AsNamed()[trait.ItemText].AsText()
	if trait.HoldsMarkdown(&p.definition) {
		text = markdown.Unescape(text)
	}
	switch p.definition.Name {
	case trait.FieldApprovals:
		for _, group := range approval.DecodeRound(record.ID{}, value).Groups {
			for _, seat := range group.Seats {
				texts = append(texts, p.titleOf(v, seat))
			}
		}
		return texts
	case trait.FieldVotes:
		return []string{strconv.FormatBool(approval.DecodeVote(value, record.ID{}, 0).Yes), text}
	}
	if summary := cmp.Or(v.Display(p.kind, p.definition, value), text); summary != "" &&
		!v.FieldHas(p.definition.Name, site.Itemised) {
		return []string{summary}
	}
	parts := site.JSONEntry(value)
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		texts = append(texts, name+": "+cmp.Or(p.titleOf(v, value.AsNamed()[name].AsRef()), fmt.Sprint(parts[name])))
	}
	return texts
}
