package api

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// Ref names a record by id; nil for the zero id. A record that is not here (yet) is named by its id alone.
func (v *Services) Ref(id record.ID) *Ref {
	if id == (record.ID{}) {
		return nil
	}
	row, ok := v.LookupRow(id)
	if !ok && id == v.Actor.Person { // a database that was begun anew does not know them yet
		return &Ref{ID: id.String(), Title: v.Desk.NameOf(id), Kind: identity.Person}
	}
	if !ok {
		return &Ref{ID: id.String()}
	}
	return &Ref{ID: id.String(), Title: row.Title, Number: cmp.Or(row.Number, row.Provisional), Kind: row.Kind}
}

// LookupRow gives what a record is called. An archived one is in no list, and keeps its name wherever others refer to it.
func (v *Services) LookupRow(id record.ID) (query.Row, bool) {
	if row, listed := v.Tables.Row(id); listed {
		return row, true
	}
	state, err := v.Store.View(id)
	if err != nil || state == nil || !state.Archived {
		return query.Row{}, false
	}
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		return query.Row{}, false
	}
	return query.Row{
		ID: id, Kind: state.Kind, Title: state.Shown(kind.Title).AsText(), Number: state.Shown(record.FieldNumber).AsText(), Provisional: v.Provisional(state),
	}, true
}

// device names a device as its record does.
func (v *Services) device(id record.DeviceID) NamedID {
	name := ""
	if row, ok := v.LookupRow(record.ID(id)); ok {
		name = row.Title
	}
	return NamedID{ID: id.String(), Name: name}
}

// RecordView shows a record whole.
func (v *Services) RecordView(state *record.State) RecordView {
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		kind = &record.Kind{Name: state.Kind, Label: state.Kind}
	}
	view := RecordView{
		ID: state.ID.String(), Kind: state.Kind, Space: string(state.Space), Site: state.Space.Site(),
		Provisional: v.Provisional(state), Title: state.Shown(kind.Title).AsText(), Archived: state.Archived, Pending: state.Pending,
		CreatedAt: OriginTime(state.Created), CreatedBy: v.Ref(openedBy(state)), ChangedAt: state.LastChange(trait.SLALogFields...).Time(),
		Fields: make([]FieldView, 0, len(kind.Fields)), DuplicateOf: []Ref{}, Newer: !known || v.holdsNewer(kind, state),
		Sight: base64.RawURLEncoding.EncodeToString(v.Desk.Approvals().Sight(state)),
	}
	if number := state.Shown("number").AsText(); number != "" {
		view.Number = &number
	}
	for _, definition := range kind.Fields {
		if definition.Rule == record.RuleList || definition.Rule == record.RuleNumber {
			continue
		}
		field := state.Fields[definition.Name]
		view.Fields = append(view.Fields, v.field(state.Kind, definition, &field))
		for _, held := range field.Values {
			if other := v.Ref(held.Duplicate); other != nil {
				view.DuplicateOf = append(view.DuplicateOf, *other)
			}
		}
	}
	if contested := kind.Contested(state); len(contested) > 0 && contested[len(contested)-1].Name == record.FieldArchived {
		field := state.Fields[record.FieldArchived]
		view.Fields = append(view.Fields, v.field(state.Kind, contested[len(contested)-1], &field))
	}
	return view
}

// holdsNewer reports whether a record has fields that its kind has in newer versions only, or waits for a change that this version cannot make.
func (v *Services) holdsNewer(kind *record.Kind, state *record.State) bool {
	for name := range state.Fields {
		if _, defined := kind.Field(name); !defined && name != record.FieldArchived && !strings.HasPrefix(name, record.OwnPrefix) {
			return true
		}
	}
	return state.Pending > 0 && slices.ContainsFunc(v.Store.PendingOf(state.ID), v.newer)
}

func (v *Services) field(kind string, definition record.Definition, field *record.Field) FieldView {
	view := FieldView{
		Name: definition.Name, Label: definition.Label, Type: string(definition.Type), Rule: string(definition.Rule),
		Seen: editIDs(field.Seen()), Pending: field.Pending, Day: definition.Day, ReadOnly: v.derived(kind, definition), Conflicts: []Held{},
	}
	switch definition.Rule {
	case record.RuleSet:
		members := make([]any, 0, len(field.Elements))
		words := make([]string, 0, len(field.Elements))
		for _, element := range field.Elements {
			members = append(members, plain(definition.Type, element.Value))
			words = append(words, v.display(kind, definition, element.Value))
			view.Seen = append(view.Seen, editIDs(element.Adds)...)
		}
		view.Value, view.Display = members, strings.Join(words, ", ")
	case record.RuleCounter:
		view.Value = field.Sum
	default:
		if len(field.Values) == 0 {
			return view
		}
		shown := field.Values[0]
		at := OriginTime(shown.Origin)
		view.Value, view.Display = plain(definition.Type, shown.Value), v.display(kind, definition, shown.Value)
		view.By, view.At = v.Ref(shown.Author), &at
		if definition.Type == record.TypeText && definition.Target != "" {
			view.Names = v.called(definition.Target, shown.Value.AsText())
		}
		for _, other := range field.Conflicts() {
			view.Conflicts = append(view.Conflicts, v.held(kind, definition, other))
		}
	}
	return view
}

// called gives the record of a kind that a text names; nil where there is none, or several.
func (v *Services) called(kind, title string) *Ref {
	table := v.Tables.For(kind)
	if table == nil || title == "" {
		return nil
	}
	if found := table.Called(title); len(found) == 1 {
		return v.Ref(found[0])
	}
	return nil
}

func (v *Services) held(kind string, definition record.Definition, held record.Held) Held {
	held.Origin = v.origin(held)
	return Held{
		Base: v.baseOf(definition, held),
		Edit: held.Edit.String(), Value: plain(definition.Type, held.Value), Display: v.display(kind, definition, held.Value),
		By: v.Ref(held.Author), At: OriginTime(held.Origin), Device: cmp.Or(v.device(held.Edit.Device).Name, held.Edit.Device.String()),
	}
}

// origin says who brought a value and when. An edit that holds an archived record live is named there by its id alone.
func (v *Services) origin(held record.Held) record.Origin {
	if held.At != 0 {
		return held.Origin
	}
	edit, err := v.Store.Edit(held.Edit)
	if err != nil || edit == nil {
		return held.Origin // its step of the log is not kept any more
	}
	return record.Origin{Edit: held.Edit, Author: edit.Author, At: edit.Time}
}

// baseOf gives the text that the author of another one saw before; nil where the field is no text, or the edit is not kept any more.
func (v *Services) baseOf(definition record.Definition, held record.Held) *string {
	if definition.Rule != record.RuleText {
		return nil
	}
	edit, err := v.Store.Edit(held.Edit)
	if err != nil || edit == nil {
		return nil
	}
	for i := range edit.Mutations {
		if m := &edit.Mutations[i]; m.Op == record.OpText && m.Field == definition.Name && m.Value.Equal(held.Value) {
			base := m.Base.AsText()
			return &base
		}
	}
	return nil
}

// OriginTime is when something happened: as an import says, or when the edit took effect.
func OriginTime(origin record.Origin) time.Time {
	if origin.On != 0 {
		return origin.On.Time()
	}
	return origin.At.Time()
}

// derived tells fields that nobody sets by hand.
func (v *Services) derived(kind string, definition record.Definition) bool {
	presenter := v.presenter(kind)
	if presenter.MachineWritten || v.Kinds.Has(kind, trait.Clerical) { // they say what a tool or a node found
		return definition.Name != trait.FieldStatus && definition.Name != trait.FieldEnd
	}
	if v.Extensions.fieldHas(definition.Name, Computed) || slices.Contains(presenter.ComputedFields, definition.Name) {
		return true
	}
	switch definition.Name {
	case record.FieldFormerNumbers, trait.FieldMentioned, sitemove.FieldMovedTo, sitemove.FieldMovedAs, sitemove.FieldMovedFrom:
		return true
	case trait.FieldPriority:
		return v.Kinds.Has(kind, trait.Prioritised)
	case trait.FieldResolvedAt, trait.FieldClosedAt, trait.FieldReopenCount:
		return v.Kinds.Has(kind, trait.Staged)
	case trait.FieldSource, trait.FieldSourceNumber:
		return v.Kinds.Has(kind, trait.Brought)
	case trait.FieldForm, trait.FieldDeciders:
		return v.Kinds.Has(kind, trait.Approved)
	case "key", "certificate", "role":
		return kind == "device"
	}
	return false
}

// plain gives a value as JSON has it.
func plain(kind record.Type, value record.Value) any {
	if len(value) == 0 {
		return nil
	}
	switch kind {
	case record.TypeRef:
		return value.AsRef().String()
	case record.TypeInteger, record.TypeMoney:
		return value.AsInteger()
	case record.TypeFlag:
		return value.AsFlag()
	case record.TypeInstant:
		return value.AsInstant().Time().Format(time.RFC3339)
	case record.TypeEntry, record.TypeLink:
		return plainEntry(value)
	}
	return value.AsText()
}

// plainEntry gives a named group of values, each as the JSON that its own form suggests.
func plainEntry(value record.Value) map[string]any {
	group := map[string]any{}
	for name, part := range value.AsNamed() {
		switch {
		case part.AsText() != "":
			group[name] = part.AsText()
		case part.AsRef() != (record.ID{}):
			group[name] = part.AsRef().String()
		case part.AsFlag():
			group[name] = true
		default:
			group[name] = part.AsInteger()
		}
	}
	return group
}

// display gives a value in words: the label of a choice, the title of a referred record.
func (v *Services) display(kind string, definition record.Definition, value record.Value) string {
	if len(value) == 0 {
		return ""
	}
	switch definition.Type {
	case record.TypeRef:
		return v.Ref(value.AsRef()).Title
	case record.TypeChoice:
		return v.Label(kind, definition.Name, value.AsText())
	case record.TypeInteger:
		return strconv.FormatInt(value.AsInteger(), 10)
	case record.TypeMoney:
		return strconv.FormatFloat(float64(value.AsInteger())/MoneyScale, 'f', 2, 64)
	case record.TypeFlag:
		return strconv.FormatBool(value.AsFlag())
	case record.TypeInstant:
		return value.AsInstant().Time().Format(time.RFC3339)
	case record.TypeEntry:
		if text, known := v.Extensions.describeEntry(v, definition.Name, value); known {
			return text
		}
		return entryWords(value)
	case record.TypeLink:
		return v.linkWords(value)
	}
	return v.Label(kind, definition.Name, value.AsText())
}

// entryWords says what an entry is about: a file's name, a site or an automation rule.
func entryWords(value record.Value) string {
	if run := automation.ReadRun(record.ID{}, value); run.Done != (record.ID{}) || run.Trouble != "" {
		return strings.TrimSpace(run.Label + ". " + run.Trouble)
	}
	file, _ := attachment.Read(value)
	return cmp.Or(file.Name, sitemove.SiteIn(value))
}

// MoneyScale is how many of the smallest unit make one of the currency.
const MoneyScale = 100

func editIDs(ids []record.EditID) []string {
	texts := make([]string, 0, len(ids))
	for _, id := range ids {
		texts = append(texts, id.String())
	}
	slices.Sort(texts)
	return texts
}

// openedBy gives who opened a record. Whoever brought it in from another tool did not: that was its caller, if anybody is known.
func openedBy(state *record.State) record.ID {
	facts := state.Fields[trait.FieldSource].Values
	if len(facts) == 0 {
		return state.Created.Author
	}
	tellsSteps := facts[0].Value.AsNamed()["steps"] != nil // a log names who opened each ticket, as a rule
	if !tellsSteps || facts[0].Author == state.Created.Author {
		return state.Shown(trait.FieldCaller).AsRef()
	}
	return state.Created.Author
}
