package site

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/service/automation"
)

// Ref returns a reference to a record, or nil for the zero id. For a record that is not on this device, only the id is set.
func (se *Services) Ref(id record.ID) *Ref {
	if id == (record.ID{}) {
		return nil
	}
	row, placeholder, ok := lookUpRow(se, id)
	if !ok && id == se.Actor.Person { // a rebuilt database may not have the actor's record yet
		return &Ref{ID: id.String(), Title: se.Desk.NameOf(id), Kind: identity.Person}
	}
	if !ok {
		return &Ref{ID: id.String()}
	}
	return &Ref{ID: id.String(), Title: row.Title, Number: cmp.Or(row.Number, row.Provisional), Kind: row.Kind, Placeholder: placeholder}
}

// LookupRow returns a record's list row, and whether there is one. An archived record is in no list, so it gets a minimal row and true,
// which lets references still show its name. So does a placeholder.
func (se *Services) LookupRow(id record.ID) (query.Row, bool) {
	row, _, found := lookUpRow(se, id)
	return row, found
}

// lookUpRow is LookupRow, and also reports whether the row is a placeholder's.
func lookUpRow(se *Services, id record.ID) (row query.Row, placeholder, found bool) {
	if row, listed := se.Tables.Row(id); listed {
		return row, false, true
	}
	state, err := se.Store.View(id)
	if err != nil || state == nil || !state.Archived {
		return query.Row{}, false, false
	}
	if state.IsPlaceholder() {
		return placeholderRow(se, state), true, true
	}
	kind, known := se.Kinds.Kind(state.Kind)
	if !known {
		return query.Row{}, false, false
	}
	return query.Row{
		ID: id, Kind: state.Kind, Title: state.Shown(kind.Title).AsText(), Number: state.Shown(record.FieldNumber).AsText(),
		Provisional: se.Provisional(state),
	}, false, true
}

// DeviceName returns a device's id with the name from its record.
func (se *Services) DeviceName(id record.DeviceID) NamedID {
	row, _ := se.LookupRow(record.ID(id))
	return NamedID{ID: id.String(), Name: row.Title}
}

// RecordView converts a record to its JSON form, with its number, its possible duplicates and every other field except lists. A conflict
// about archiving appears as an extra field. A record of an unknown kind has no fields and is marked as needing a newer version.
// A reader outside a restricted record's team gets the view of its placeholder.
func (se *Services) RecordView(state *record.State) RecordView {
	if isWithheld(se, state) {
		return PlaceholderView(se, state)
	}
	kind, known := se.Kinds.Kind(state.Kind)
	if !known {
		kind = &record.Kind{Name: state.Kind, Label: state.Kind}
	}
	state = withConvertedRivals(se, kind, state)
	original := lineage.Whole(se.Desk.Views(), state)
	view := RecordView{
		ID: state.ID.String(), Kind: state.Kind, Space: string(state.Space), Site: state.Space.Site(),
		Provisional: se.Provisional(state), Title: state.Shown(kind.Title).AsText(), Archived: state.Archived, Pending: state.Pending,
		CreatedAt: original.Created.When().Time(), CreatedBy: se.Ref(openedBy(original)),
		ChangedAt: state.LastChange(trait.SLALogFields...).Time(),
		Fields:    make([]FieldView, 0, len(kind.Fields)), DuplicateOf: []Ref{}, Newer: !known || se.needsNewerVersion(kind, state),
		Sight:        base64.RawURLEncoding.EncodeToString(approvals.SubjectVersion(se.Desk, state)),
		RestrictedTo: se.Ref(state.RestrictedTo()), Incomplete: se.Desk.IncompleteFields(state),
		OpenQuestions: se.Desk.OpenQuestions(state), RemovedFields: removedFieldViews(se, kind, state), Finished: se.FinishedView(state),
	}
	for _, violation := range violationsOf(se, kind, state) {
		view.Impossible = append(view.Impossible, violation.Message)
	}
	if number := state.Shown("number").AsText(); number != "" {
		view.Number = &number
	}
	for _, definition := range kind.Fields {
		if definition.Rule == record.RuleList || definition.Rule == record.RuleNumber || definition.Hidden ||
			record.IsPlacementField(definition.Name) {
			continue
		}
		field := se.shownField(state, definition.Name)
		if definition.Name == trait.FieldClosedAt && len(state.Shown(trait.FieldReopenReason)) > 0 && view.Finished == nil {
			field = record.Field{} // it has been reopened
		}
		shown := se.fieldView(state.Kind, definition, &field)
		if view.Finished != nil && definition.Rule != record.RuleState && !se.Desk.IsOpenWhenFinal(state, definition.Name) {
			shown.ReadOnly = true
		}
		showCurrency(se, kind, state, &definition, &shown)
		view.Fields = append(view.Fields, shown)
		for _, written := range field.Values {
			if other := se.Ref(written.Duplicate); other != nil {
				view.DuplicateOf = append(view.DuplicateOf, *other)
			}
		}
	}
	if conflicted := kind.ConflictedFields(state); len(conflicted) > 0 && conflicted[len(conflicted)-1].Name == record.FieldArchived {
		field := state.Fields[record.FieldArchived]
		view.Fields = append(view.Fields, se.fieldView(state.Kind, conflicted[len(conflicted)-1], &field))
	}
	return view
}

// removedFieldViews returns the values that a record has in custom fields that the configuration no longer defines, sorted by name.
func removedFieldViews(v *Services, kind *record.Kind, state *record.State) (views []FieldView) {
	for _, definition := range desk.RemovedFieldsOf(v.Desk, kind, state) {
		if field := state.Fields[definition.Name]; len(state.Shown(definition.Name))+len(field.Conflicts()) > 0 {
			view := v.fieldView(kind.Name, definition, &field)
			view.ReadOnly = true
			showCurrency(v, kind, state, &definition, &view)
			views = append(views, view)
		}
	}
	return views
}

// needsNewerVersion reports whether a record has fields or tentative edits that only a newer version of Holdfast understands.
func (se *Services) needsNewerVersion(kind *record.Kind, state *record.State) bool {
	for name := range state.Fields {
		_, defined := kind.Field(name)
		if !defined && name != record.FieldArchived && name != record.FieldCurrency && !record.IsPlacementField(name) &&
			!strings.HasPrefix(name, record.CustomFieldPrefix) {
			return true
		}
	}
	return state.Pending > 0 && slices.ContainsFunc(se.Store.PendingOf(state.ID), se.IsFromNewerVersion)
}

// fieldView returns a field's JSON value and display text, with the edit ids that a client sends back as seen. A single-valued field
// also gets its author, time and conflicting values.
func (se *Services) fieldView(kind string, definition record.Definition, field *record.Field) FieldView {
	view := FieldView{
		Name: definition.Name, Label: definition.Label, Type: string(definition.Type), Rule: string(definition.Rule),
		Seen: FormatEditIDs(field.Seen()), Pending: field.Pending, Day: definition.Day, ReadOnly: se.IsReadOnly(kind, definition),
		Conflicts: []ConcurrentValue{},
	}
	view.Value, view.Display = se.fieldValue(kind, &definition, field)
	for _, element := range field.Elements {
		view.Seen = append(view.Seen, FormatEditIDs(element.Adds)...)
	}
	if len(field.Values) == 0 || definition.Rule == record.RuleSet || definition.Rule == record.RuleCounter {
		return view
	}
	shown := field.Values[0]
	shown.Origin = se.ResolveOrigin(shown)
	view.By, view.At = se.Ref(shown.Author), new(shown.Origin.When().Time())
	if definition.Type == record.TypeText && definition.Target != "" {
		view.Names = se.refByTitle(definition.Target, shown.Value.AsText())
	}
	for _, other := range field.Conflicts() {
		view.Conflicts = append(view.Conflicts, se.ConcurrentValue(kind, definition, other))
	}
	return view
}

// fieldValue returns the JSON form of a field's value and its text, which is all that a list shows. The value is nil if there is none.
func (se *Services) fieldValue(kind string, definition *record.Definition, field *record.Field) (value any, display string) {
	switch {
	case definition.Rule == record.RuleSet:
		members := make([]any, 0, len(field.Elements))
		texts := make([]string, 0, len(field.Elements))
		for _, element := range field.Elements {
			members = append(members, JSONValue(definition.Type, element.Value))
			texts = append(texts, se.Display(kind, *definition, element.Value))
		}
		return members, strings.Join(texts, ", ")
	case definition.Rule == record.RuleCounter:
		return field.Sum, ""
	case len(field.Values) == 0:
		return nil, ""
	}
	return JSONValue(definition.Type, field.Values[0].Value), se.Display(kind, *definition, field.Values[0].Value)
}

// refByTitle returns the record of a kind with a title, or nil unless exactly one matches.
func (se *Services) refByTitle(kind, title string) *Ref {
	table := se.Tables.For(kind)
	if table == nil || title == "" {
		return nil
	}
	if found := table.FindByTitle(title); len(found) == 1 {
		return se.Ref(found[0])
	}
	return nil
}

// ConcurrentValue returns the JSON form of one of a field's conflicting values, with its author, time and device, and for a text the
// version that it started from.
func (se *Services) ConcurrentValue(kind string, definition record.Definition, written record.Held) ConcurrentValue {
	entered := se.entryOf(definition.Name, written)
	return ConcurrentValue{
		Base: se.baseText(definition, written),
		Edit: written.Edit.String(), Value: JSONValue(definition.Type, written.Value), Display: se.Display(kind, definition, written.Value),
		By: se.Ref(entered.Author), At: entered.When().Time(), FromPhone: entered.Edit.HoldsClientActions(),
		Device: cmp.Or(se.DeviceName(entered.Edit.Device).Name, entered.Edit.Device.String()),
	}
}

// entryOf returns when and where a value was entered. An import dates its values as its source does, and the leader copies late work from a
// record of an undone import.
func (se *Services) entryOf(field string, written record.Held) record.Origin {
	origin := se.ResolveOrigin(written)
	edit, err := se.Store.Edit(written.Edit)
	if err != nil || edit == nil {
		return origin // the log entry is no longer retained
	}
	if edit.Action == desk.ActionImport {
		origin.On = 0
	} else if original, isCopy := se.Desk.OriginOfCopy(edit, field, origin.Author); isCopy {
		return original
	}
	return origin
}

// ResolveOrigin returns who wrote a field value and when. A value that was stored with only its edit's id, as happens in a conflict
// between archiving and editing a record, gets its author and time from that edit, if the store still has it.
func (se *Services) ResolveOrigin(written record.Held) record.Origin {
	if written.At != 0 {
		return written.Origin
	}
	edit, err := se.Store.Edit(written.Edit)
	if err != nil || edit == nil {
		return written.Origin // the log entry is no longer retained
	}
	return record.Origin{Edit: written.Edit, Author: edit.Author, At: edit.Time}
}

// baseText returns the text that the author of a value started from. It returns nil if the field is not a text, if the edit created the
// record, or if it is no longer retained.
func (se *Services) baseText(definition record.Definition, written record.Held) *string {
	if definition.Rule != record.RuleText {
		return nil
	}
	edit, err := se.Store.Edit(written.Edit)
	if err != nil || edit == nil {
		return nil
	}
	for i := range edit.Mutations {
		if m := &edit.Mutations[i]; m.Op == record.OpText && m.Field == definition.Name && m.Value.Equal(written.Value) &&
			!edit.Creates(m.Record) {
			base := m.Base.AsText()
			return &base
		}
	}
	return nil
}

// IsReadOnly reports whether the program maintains a field, so that users cannot set it, as with computed fields, the priority and the
// resolution time. In machine-written and internal kinds, every field except the status and the end time is read-only.
func (se *Services) IsReadOnly(kind string, definition record.Definition) bool {
	presenter := se.Presenter(kind)
	if presenter.MachineWritten || se.Kinds.Has(kind, trait.Internal) { // these records hold what a tool or a node observed
		return definition.Name != trait.FieldStatus && definition.Name != trait.FieldEnd
	}
	if se.FieldHas(definition.Name, Computed) || slices.Contains(presenter.ComputedFields, definition.Name) ||
		kind == identity.Device && identity.IsAdmissionEvidence(definition.Name) ||
		kind == identity.Device && (definition.Name == identity.FieldPeople || definition.Name == identity.FieldSignInCodes) ||
		kind == identity.Team && definition.Name == identity.FieldHoldsRestricted ||
		definition.Hidden || definition.Name == identity.FieldDirectoryGrants {
		return true
	}
	switch definition.Name {
	case record.FieldFormerNumbers, trait.FieldMentioned, trait.FieldReopenReason, sitemove.FieldMovedTo, sitemove.FieldMovedAs,
		sitemove.FieldMovedFrom:
		return true
	case trait.FieldPriority:
		return se.Kinds.Has(kind, trait.Prioritised)
	case trait.FieldResolvedAt, trait.FieldClosedAt, trait.FieldReopenCount:
		return se.Kinds.Has(kind, trait.HasWorkflow)
	case trait.FieldSource, trait.FieldSourceNumber:
		return se.Kinds.Has(kind, trait.Imported)
	case trait.FieldForm, trait.FieldDeciders:
		return se.Kinds.Has(kind, trait.HasApprovals)
	case "key", "certificate", "role":
		return kind == "device"
	}
	return false
}

// JSONValue converts a field value to its JSON form.
func JSONValue(kind record.Type, value record.Value) any {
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
		return JSONEntry(value)
	}
	return value.AsText()
}

// JSONEntry converts a structured value to a JSON object, inferring the type of each part.
func JSONEntry(value record.Value) map[string]any {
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

// Display returns a value as text, such as the label of a choice or the title of a referenced record.
func (se *Services) Display(kind string, definition record.Definition, value record.Value) string {
	if len(value) == 0 {
		return ""
	}
	definition, value = displayedAs(se, kind, definition, value)
	switch definition.Type {
	case record.TypeRef:
		return se.Ref(value.AsRef()).Label()
	case record.TypeInteger:
		return strconv.FormatInt(value.AsInteger(), 10)
	case record.TypeMoney:
		return money.Plain(value.AsInteger())
	case record.TypeFlag:
		return strconv.FormatBool(value.AsFlag())
	case record.TypeInstant:
		return value.AsInstant().Time().Format(time.RFC3339)
	case record.TypeEntry:
		return se.displayText(kind, definition, value).String()
	case record.TypeLink:
		return se.describeLink(value).String()
	}
	return se.Label(kind, definition.Name, value.AsText())
}

// displayedAs applies Presenter.DisplayAs: it returns the field whose key or id a text stores, and the text as a value of that field.
// Other values are returned unchanged.
func displayedAs(v *Services, kind string, definition record.Definition, value record.Value) (record.Definition, record.Value) {
	name, isMapped := v.Presenter(kind).DisplayAs[definition.Name]
	if !isMapped {
		return definition, value
	}
	described, _ := v.Kinds.Kind(kind)
	other, _ := described.Field(name)
	if other.Type != record.TypeRef {
		return other, value
	}
	if id, err := ParseID(value.AsText()); err == nil && id != (record.ID{}) {
		return other, record.Ref(id)
	}
	return definition, value
}

// displayText returns a field's value as text for people. Unlike display, it keeps the description of a link or list entry translatable.
func (se *Services) displayText(kind string, definition record.Definition, value record.Value) i18n.Text {
	if len(value) > 0 && definition.Type == record.TypeLink {
		return se.describeLink(value)
	}
	if len(value) == 0 || definition.Type != record.TypeEntry {
		return i18n.Verbatim(se.Display(kind, definition, value))
	}
	if text, known := se.Extensions.describeEntry(se, definition.Name, value); known {
		return text
	}
	return describeEntry(value)
}

// describeEntry returns the display text of an automation run, an attachment or a site move.
func describeEntry(value record.Value) i18n.Text {
	if run := automation.DecodeRun(record.ID{}, value); run.Completes != (record.ID{}) || run.Failure != "" {
		return i18n.Join(" ", i18n.Verbatim(run.Label+"."), run.FailureText())
	}
	file, _ := attachment.Read(value)
	return i18n.Verbatim(cmp.Or(file.Name, sitemove.SiteIn(value)))
}

// DisplayUnescaped is like display, for places that compare values without rendering Markdown.
func (se *Services) DisplayUnescaped(kind string, definition record.Definition, value record.Value) string {
	if definition.Type == record.TypeMarkdown {
		return markdown.Unescape(value.AsText())
	}
	return se.Display(kind, definition, value)
}

// FormatEditIDs returns the ids as sorted strings.
func FormatEditIDs(ids []record.EditID) []string {
	texts := make([]string, 0, len(ids))
	for _, id := range ids {
		texts = append(texts, id.String())
	}
	slices.Sort(texts)
	return texts
}

// openedBy returns who opened a record, which is normally its creator. For an imported record it is not the importer but the person whom
// the imported event log names, or else the requester. It is the zero id if neither is known.
func openedBy(state *record.State) record.ID {
	facts := state.Fields[trait.FieldSource].Values
	if len(facts) == 0 {
		return state.Created.Author
	}
	hasEventLog := facts[0].Value.AsNamed()["steps"] != nil // an event log usually names who opened each ticket
	if !hasEventLog || facts[0].Author == state.Created.Author {
		return state.Shown(trait.FieldCaller).AsRef()
	}
	return state.Created.Author
}

// IsCorrectable reports whether a field holds a single value that people enter.
func (se *Services) IsCorrectable(kind *record.Kind, field record.Definition) bool {
	return slices.Contains([]record.Rule{record.RuleRegister, record.RuleUnique, record.RuleText}, field.Rule) &&
		field.Type != record.TypeEntry && field.Name != record.FieldRestrictedTo && !field.Hidden && !se.IsReadOnly(kind.Name, field)
}

// IsFromNewerVersion reports whether an edit takes effect only after this program or the nodes are updated.
func (se *Services) IsFromNewerVersion(edit *record.Edit) bool {
	return record.NeedsNewerRelease(edit) || !se.Kinds.Understands(edit)
}

// DescribeValue returns a field's label with a value, as a person reads them.
func DescribeValue(v *Services, kind string, field record.Definition, value record.Value) i18n.Text {
	return i18n.Join(": ", i18n.Term(field.Label), v.displayText(kind, field, value))
}
