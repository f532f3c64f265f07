package site

import (
	"cmp"
	"context"
	"encoding/base64"
	"slices"
	"strconv"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/site/parked"
)

// MutationRequest is one operation of an edit. Op determines which of the other fields are used.
type MutationRequest struct {
	Op       string         `json:"op" enum:"set,text,add,remove,append,count,transition,claim,archive,restore,settle"`
	Field    string         `json:"field,omitempty" doc:"for a transition it defaults to the workflow state field"`
	Value    any            `json:"value,omitempty"`
	Base     string         `json:"base,omitempty" doc:"text: the text that the author saw"`
	Seen     []string       `json:"seen,omitempty" doc:"the field's seen value, as shown to the author"`
	Item     string         `json:"item,omitempty"`
	Delta    int64          `json:"delta,omitempty"`
	To       string         `json:"to,omitempty"`
	From     string         `json:"from,omitempty"`
	With     map[string]any `json:"with,omitempty" doc:"for transition: the fields set together with it"`
	Sight    string         `json:"sight,omitempty" doc:"for transition: the record's sight value, as shown to the author; the decision is rejected if the record has changed since"`
	Expected *string        `json:"expected,omitempty" nullable:"true" doc:"claim: the value that the author saw"`
	Edit     string         `json:"edit,omitempty" doc:"settle: the parked edit"`

	Includes *[]string `json:"includes,omitempty" doc:"when a problem is resolved: the incidents to resolve with it; by default, those on hold"`

	Successors map[string]string `json:"successors,omitempty" doc:"if this retires records: the id of each one's successor, by its own id"`
}

// ApplyTemplate fills the fields of a new record that are still empty from the template with a key. It does nothing for an unknown key.
func ApplyTemplate(v *Services, kind *record.Kind, creation *desk.Creation, key string) error {
	for _, template := range v.Templates(kind.Name) {
		if template.Key != key {
			continue
		}
		for name, input := range template.Fields {
			if len(creation.Fields[name]) > 0 || len(creation.Elements[name]) > 0 {
				continue
			}
			if err := SetCreationField(v, kind, creation, name, input); err != nil {
				return err
			}
		}
	}
	return nil
}

// SetCreationField parses a JSON value and stores it as a field, or as the members of a set, of a new record.
func SetCreationField(v *Services, kind *record.Kind, creation *desk.Creation, name string, input any) error {
	name = kind.ResolveFieldName(name)
	definition, ok := kind.Field(name)
	if !ok {
		return unknownFieldError("api.createRecord", kind, name)
	}
	members, many := input.([]any)
	if tags, isStrings := input.([]string); isStrings { // templates supply []string
		for _, tag := range tags {
			members, many = append(members, tag), true
		}
	}
	if !many && definition.Rule == record.RuleSet && input != nil && input != "" {
		members, many = []any{input}, true
	}
	if !many || len(members) > 0 && definition.Rule != record.RuleSet {
		value, err := v.ParseValue(definition, input)
		creation.Fields[name] = value
		return cmp.Or(err, CheckSiteZone(kind.Name, name, value))
	}
	for _, member := range members {
		value, err := v.ParseValue(definition, member)
		if err != nil {
			return err
		}
		creation.Elements[name] = append(creation.Elements[name], value)
	}
	return nil
}

// NotFoundError returns the error for a missing record. If a parked edit that is not quarantined changes the record, it assumes that the
// creation was rejected and returns CodeNeverCreated. Otherwise it returns fault.NotFound.
func (se *Services) NotFoundError(ctx context.Context, op string, id record.ID) error {
	actions, err := se.Parked().OpenOn(ctx, id)
	if err != nil {
		return err
	}
	if len(actions) > 0 {
		return fault.New(
			CodeNeverCreated, op,
			i18n.T("api.neverCreated", "The creation of this record was rejected. Your input is kept: review it on the Sync screen."),
		)
	}
	return fault.New(
		fault.NotFound,
		op,
		i18n.T(
			"api.recordNotHere",
			"This record is not on this device. It may belong to a site that this device does not sync, or the link may be wrong.",
		),
	)
}

// EditWith adds the requested mutations to an intent, checks them against the approval rules, saves them as one edit and returns the new
// state. An unknown kind is fault.NewerFormat.
func EditWith(
	ctx context.Context, v *Services, state *record.State, intent desk.Intent, requests []MutationRequest,
) (*record.State, error) {
	d, complete := v.SettlingRemoved(state)
	v = v.WithDesk(d)
	kind, err := v.Desk.KindToEdit("api.change", state)
	if err != nil {
		return nil, err
	}
	for i := range requests {
		members, err := extractSetAdditions(v, kind, &requests[i])
		if err != nil {
			return nil, err
		}
		intent.Mutations = append(intent.Mutations, members...)
		mutation, err := v.ParseMutation(kind, &requests[i])
		if err != nil {
			return nil, err
		}
		// A script that omits seen replaces what this device shows, but resolves no conflict without knowing of it.
		if mutation.Op == record.OpSet && requests[i].Seen == nil && len(state.Fields[mutation.Field].Values) == 1 {
			mutation.Seen = state.SeenIn(mutation.Field)
		}
		intent.Mutations = append(intent.Mutations, mutation)
		if requests[i].Includes != nil {
			if intent.Includes, err = parseIDs(*requests[i].Includes); err != nil {
				return nil, err
			}
		}
	}
	if intent.Mutations, err = withSuccessor(v, state, complete(intent.Mutations), requests, nil); err != nil {
		return nil, err
	}
	if err := approvals.CheckApproval(v.Desk, state, v.Actor.Person, intent.Mutations, v.Now()); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(intent.Mutations, func(m record.Mutation) bool { return m.Op == record.OpSettle && m.Field == "" }) {
		return v.Parked().EditAndDismiss(ctx, intent)
	}
	return v.Desk.Edit(ctx, v.Actor, intent)
}

// extractSetAdditions removes the set fields from a transition's values and returns them as add mutations, which must precede the
// transition.
func extractSetAdditions(v *Services, kind *record.Kind, request *MutationRequest) ([]record.Mutation, error) {
	var added []record.Mutation
	for name, input := range request.With {
		definition, known := kind.Field(kind.ResolveFieldName(name))
		if !known || definition.Rule != record.RuleSet {
			continue
		}
		members, several := input.([]any)
		if !several && input != nil {
			members = []any{input}
		}
		for _, member := range members {
			value, err := v.ParseValue(definition, member)
			if err != nil {
				return nil, err
			}
			added = append(added, record.Mutation{Op: record.OpAdd, Field: definition.Name, Value: value})
		}
		delete(request.With, name)
	}
	return added, nil
}

// ParseMutation converts one requested operation to a mutation, parsing its values by the kind's field types. It replaces an alias in
// request.Field with the field's name. An unknown field or unsuitable value is fault.Invalid.
func (se *Services) ParseMutation(kind *record.Kind, request *MutationRequest) (record.Mutation, error) {
	request.Field = kind.ResolveFieldName(request.Field)
	m := record.Mutation{Op: record.Op(request.Op), Field: request.Field, Delta: request.Delta, From: request.From}
	if request.Field == record.FieldArchived {
		return archiveMutation(request)
	}
	definition, known := kind.Field(request.Field)
	if request.Field != "" && !known {
		return m, unknownFieldError("api.change", kind, request.Field)
	}
	var err error
	if m.Seen, err = ParseEditIDs(request.Seen); err != nil {
		return m, err
	}
	if m.Value, err = se.ParseValue(definition, request.Value); err != nil {
		return m, err
	}
	if err := CheckSiteZone(kind.Name, m.Field, m.Value); err != nil {
		return m, err
	}
	switch m.Op {
	case record.OpText:
		m.Base = record.Text(request.Base)
	case record.OpTransition:
		if m.Field == "" {
			m.Field = StateField(kind)
		}
		m.Value = record.Text(request.To)
		if m.Base, err = base64.RawURLEncoding.DecodeString(request.Sight); err != nil || len(m.Base) > 0 && len(m.Base.AsNamed()) == 0 {
			return m, fault.New(
				fault.Invalid,
				"api.change",
				i18n.T(
					"api.invalidSight",
					"The record version in this request cannot be read. Send the record's “sight” value unchanged, or omit it.",
				),
			)
		}
		m.With, err = se.ParseFieldValues(kind, request.With)
	case record.OpClaim:
		if request.Expected != nil {
			m.Base, err = se.parseTextValue(definition, *request.Expected)
		}
	case record.OpAppend:
		m.Item, err = ParseOptionalID(request.Item)
	case record.OpSettle:
		m.Seen, err = ParseEditIDs([]string{request.Edit})
	}
	return m, err
}

// archiveMutation converts a request that sets the archived flag like a field to an archive or restore mutation.
func archiveMutation(request *MutationRequest) (record.Mutation, error) {
	archived, ok := request.Value.(bool)
	if !ok || record.Op(request.Op) != record.OpSet {
		return record.Mutation{}, fault.New(
			fault.Invalid, "api.change", i18n.T("api.invalidArchived", "The value for archiving a record must be true or false."),
		)
	}
	if archived {
		return record.Mutation{Op: record.OpArchive}, nil
	}
	return record.Mutation{Op: record.OpRestore}, nil
}

// StateField returns the name of the kind's workflow state field, or "" if it has none.
func StateField(kind *record.Kind) string {
	for _, definition := range kind.Fields {
		if definition.Rule == record.RuleState {
			return definition.Name
		}
	}
	return ""
}

// ParseFieldValues parses values by field name, and fails with fault.Invalid for an unknown field. It returns them in the kind's field
// order, so that equal requests produce equal edits.
func (se *Services) ParseFieldValues(kind *record.Kind, with map[string]any) ([]record.Pair, error) {
	byName := make(map[string]any, len(with))
	for name, input := range with {
		byName[kind.ResolveFieldName(name)] = input
	}
	var pairs []record.Pair
	for _, definition := range kind.Fields {
		input, ok := byName[definition.Name]
		if !ok {
			continue
		}
		value, err := se.ParseValue(definition, input)
		if err != nil {
			return nil, err
		}
		pairs = append(pairs, record.Pair{Field: definition.Name, Value: value})
	}
	if len(pairs) != len(with) {
		return nil, fault.New(
			fault.Invalid, "api.change",
			i18n.T(
				"api.unknownTransitionField", "The transition contains a field that the record type “{{.kind}}” does not have.", "kind",
				i18n.Term(kind.Label),
			),
		)
	}
	return pairs, nil
}

// BuildHistoryEntry converts one row of a record's history to its JSON form. The label and values are left out if the kind or field is
// unknown.
func BuildHistoryEntry(v *Services, kindName string, change *record.Change) HistoryEntry {
	view := HistoryEntry{
		Edit: change.Edit.String(), At: change.At.Time(), By: v.Ref(change.Author), Device: v.DeviceName(change.Edit.Device),
		Action: change.Action, Field: change.Field,
	}
	if change.Commit > 0 {
		commit := strconv.FormatUint(change.Commit, 10)
		view.Commit = &commit
	}
	if change.Result != "" {
		result := string(change.Result)
		view.Result = &result
	}
	if kind, ok := v.Kinds.Kind(kindName); ok {
		definition, ok := kind.Field(change.Field)
		if !ok {
			definition, ok = v.Desk.Rulebook().Lineage.Field(kindName, change.Field)
		}
		if change.Field == record.FieldOvertakenStatus {
			definition, ok = kind.Field(StateField(kind))
			definition.Label = "Status (already changed by somebody else)"
		}
		if ok {
			view.Label, view.Day, view.Type = definition.Label, definition.Day, string(definition.Type)
			view.From, view.FromDisplay = JSONValue(definition.Type, change.From), v.displayText(kindName, definition, change.From)
			view.To, view.ToDisplay = JSONValue(definition.Type, change.To), v.displayText(kindName, definition, change.To)
		}
	}
	if change.Field == record.FieldNotes && change.Result == record.Parked {
		text := change.To.AsNamed()[trait.ItemText].AsText()
		if isFromPlainField(v, kindName, text) {
			text = markdown.Escape(text)
		}
		view.ToDisplay = keptNoteText(text)
	}
	if change.Action == desk.ActionAdmit && change.Field == "" {
		view.Joined = joinedBy(v, change.Edit)
	}
	return view
}

// joinedBy returns the device that an edit enrolled and its person, or nil if the edit created no device.
func joinedBy(v *Services, edit record.EditID) *JoinedDevice {
	for _, device := range v.Desk.Records().Find(identity.Device, nil) {
		if device.Created.Edit == edit {
			return &JoinedDevice{Device: device.Text(identity.FieldTitle), Person: v.Ref(device.Ref(identity.FieldPerson))}
		}
	}
	return nil
}

// Edit saves mutations of a record as one edit by the current user, and responds with the updated record. action names the operation
// that the user is performing.
func (se *Services) Edit(ctx context.Context, id record.ID, action string, mutations ...record.Mutation) (RecordView, error) {
	state, err := se.Desk.Edit(ctx, se.Actor, desk.Intent{Record: id, Action: action, Mutations: mutations})
	if err != nil {
		return RecordView{}, err
	}
	return se.RecordView(state), nil
}

func unknownFieldError(op string, kind *record.Kind, name string) error {
	return fault.New(fault.Invalid, op, i18n.T(
		"api.unknownField", "The record type “{{.kind}}” has no field “{{.field}}”.", "kind", i18n.Term(kind.Label), "field", name,
	))
}

// Parked returns the parked actions that the reader may see.
func (se *Services) Parked() parked.Queue {
	return parked.Queue{Desk: se.Desk, Store: se.Store, Actor: se.Actor, Lock: SiteCache[parked.Lock](se)}
}
