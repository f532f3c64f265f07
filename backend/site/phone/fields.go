package phone

import (
	"context"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// SeenValue is what the author of an action saw in a field.
type SeenValue struct {
	Value any      `json:"value" required:"false" doc:"the value shown, which may come from the author's own unsent action"`
	Seen  []string `json:"seen" required:"false" doc:"the edits behind the field's value in the phone's data"`
}

// SetMutation returns the mutation that sets a field to a JSON value. It replaces what the author saw, including the value of their own
// earlier action, whose edit id the phone could not know. Any other value is merged or becomes a sync conflict.
func SetMutation(v *site.Services, action Action, state *record.State, field string, value any, saw SeenValue) (record.Mutation, error) {
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		return record.Mutation{}, ErrNotOnPhone()
	}
	m, err := v.ParseMutation(kind, &site.MutationRequest{Op: string(record.OpSet), Field: field, Value: value, Seen: saw.Seen})
	if err != nil {
		return m, err
	}
	definition, _ := kind.Field(m.Field)
	// The author may have seen an invalid value of their own that was refused. It then matches nothing.
	shown, _ := v.ParseValue(definition, saw.Value)
	if m.Record = state.ID; definition.Rule == record.RuleText {
		m.Op, m.Base = record.OpText, shown
	}
	surviving := state.SeenIn(m.Field)
	m.Seen = withOwnActions(v, action, state.ID, m.Seen, func(row *record.Change) bool {
		return row.Field == m.Field && slices.Contains(surviving, row.Edit) && (row.To.Equal(shown) || row.Result == record.Merged)
	})
	// The author saw an own value that is gone. The leader looks for an erasure only after an edit that the mutation names.
	if len(m.Seen) == 0 && len(shown) > 0 && !slices.Contains(surviving, state.Created.Edit) {
		m.Seen = []record.EditID{state.Created.Edit}
	}
	return m, nil
}

// withOwnActions adds to seen the edits of the actor's earlier actions on a record for which wasSeen accepts a history row. It also makes
// the current action's time follow all the seen edits.
func withOwnActions(
	v *site.Services, action Action, id record.ID, seen []record.EditID, wasSeen func(*record.Change) bool,
) []record.EditID {
	history, _ := v.Desk.History(id) // without it, the worst result is a conflict with the author's own value
	for i := range history {
		row := &history[i]
		if row.Author == v.Actor.Person && row.Edit.HoldsClientActions() && !slices.Contains(seen, row.Edit) && wasSeen(row) {
			seen = append(seen, row.Edit)
		}
		if action.timing != nil && slices.Contains(seen, row.Edit) {
			action.timing.follow(row.At)
		}
	}
	return seen
}

// PhoneSetInput is the input of the action "set".
type PhoneSetInput struct {
	Field string    `json:"field"`
	Value any       `json:"value" required:"false" doc:"null clears the field"`
	Saw   SeenValue `json:"saw"`

	Currency string `json:"currency,omitempty" doc:"the currency that the author saw next to amounts"`
}

// Set sets one of a record's PhoneFields, or a field for which it is incomplete.
func Set(ctx context.Context, v *site.Services, action Action, in *PhoneSetInput) error {
	state, kind, err := loadPhoneRecord(v, action)
	if err != nil {
		return err
	}
	if !slices.Contains(v.Presenter(state.Kind).PhoneFields, in.Field) && !completesRecord(v, state, kind, in) {
		return ErrNotOnPhone()
	}
	m, err := SetMutation(v, action, state, in.Field, in.Value, in.Saw)
	if err != nil {
		return err
	}
	mutations := []record.Mutation{m}
	if needed, err := needsSeenCurrency(v, kind, state, in.Currency, in.Field); err != nil {
		return err
	} else if needed {
		mutations = append(mutations, state.SetMutation(record.FieldCurrency, record.Text(in.Currency)))
	}
	_, err = v.Desk.Edit(ctx, v.Actor, desk.Intent{Record: state.ID, Mutations: mutations})
	return err
}

// CustomFieldDrafts returns the edit that fills in custom fields which a phone showed empty, even if they were removed meanwhile.
func CustomFieldDrafts(
	v *site.Services, action Action, state *record.State, values map[string]any, currency string,
) ([]record.Draft, error) {
	if len(values) == 0 {
		return nil, nil
	}
	offline, names := v, slices.Sorted(maps.Keys(values))
	var mutations []record.Mutation
	for _, name := range names {
		kind, known := offline.Kinds.Kind(state.Kind)
		if !known || !strings.HasPrefix(name, record.CustomFieldPrefix) {
			return nil, ErrNotOnPhone()
		}
		offline = offline.WithDesk(desk.WithEarlierField(offline.Desk, kind, name))
		m, err := SetMutation(offline, action, state, name, values[name], SeenValue{})
		if err != nil {
			return nil, err
		}
		mutations = append(mutations, m)
	}
	kind, _ := offline.Kinds.Kind(state.Kind)
	if needed, err := needsSeenCurrency(v, kind, state, currency, names...); err != nil {
		return nil, err
	} else if needed {
		mutations = append(mutations, state.SetMutation(record.FieldCurrency, record.Text(currency)))
	}
	return offline.Desk.EditDrafts(v.Actor, desk.Intent{Record: state.ID, Mutations: mutations})
}

// needsSeenCurrency reports whether an action that sets fields must also store the currency that its author saw, because the base currency
// has changed since. It fails with fault.Invalid if the record has been given another currency of its own.
func needsSeenCurrency(v *site.Services, kind *record.Kind, state *record.State, seen string, fields ...string) (bool, error) {
	current := v.Desk.CurrencyFor(state)
	if seen == "" || seen == current || !slices.ContainsFunc(fields, func(name string) bool { return site.IsAmount(kind, name) }) {
		return false, nil
	}
	if state.Text(record.FieldCurrency) == "" && !kind.IsDenominated(state) {
		return true, nil
	}
	return false, fault.New(fault.Invalid, "api.phoneAction", i18n.T(
		"api.phoneCurrencyChanged", "You entered an amount in {{.entered}}, but the currency has changed to {{.current}}. Enter it again.",
		"entered", seen, "current", current,
	))
}

// completesRecord reports whether an action supplies a value that its author saw missing, in a record whose status phones can change.
func completesRecord(v *site.Services, state *record.State, kind *record.Kind, in *PhoneSetInput) bool {
	definition, known := kind.Field(in.Field)
	if !known || !IsCompletable(v, kind, definition) {
		return false
	}
	seen := *state
	if edit := state.Origin(in.Field).Edit; edit != state.Created.Edit && !slices.Contains(in.Saw.Seen, edit.String()) {
		seen.Fields = maps.Clone(state.Fields) // a colleague may have been quicker, which makes it an ordinary sync conflict
		delete(seen.Fields, in.Field)
		if text, _ := in.Saw.Value.(string); text != "" {
			seen.Fields[in.Field] = record.Field{Rule: definition.Rule, Values: []record.Held{{Value: record.Text(text)}}}
		}
	}
	return slices.Contains(v.Desk.IncompleteFields(&seen), in.Field)
}

// IsCompletable reports whether the action "set" accepts a field while a record is incomplete without it.
func IsCompletable(v *site.Services, kind *record.Kind, field record.Definition) bool {
	return slices.Contains(v.Presenter(kind.Name).PhoneFields, site.StateField(kind)) && v.IsCorrectable(kind, field)
}

// PhoneTransitionInput is the input of the action "transition".
type PhoneTransitionInput struct {
	From  string         `json:"from" minLength:"1" doc:"the status that the author saw"`
	To    string         `json:"to" minLength:"1"`
	With  map[string]any `json:"with,omitempty" doc:"the fields set together with it"`
	Seen  []string       `json:"seen,omitempty" doc:"the edits that the author saw in the status and in those fields"`
	Sight string         `json:"sight,omitempty" doc:"the record's sight value; a decision is parked if the record has changed since"`

	Currency string `json:"currency,omitempty" doc:"the currency that the author saw next to amounts"`
}

// Transition changes a record's status, starting from the one that the author saw.
func Transition(ctx context.Context, v *site.Services, action Action, in *PhoneTransitionInput) error {
	state, kind, err := loadPhoneRecord(v, action)
	if err != nil {
		return err
	}
	field := site.StateField(kind)
	if !slices.Contains(v.Presenter(state.Kind).PhoneFields, field) {
		return ErrNotOnPhone()
	}
	if needed, err := needsSeenCurrency(v, kind, state, in.Currency, slices.Collect(maps.Keys(in.With))...); err != nil {
		return err
	} else if needed {
		in.With[record.FieldCurrency] = in.Currency
	}
	seen, err := site.ParseEditIDs(in.Seen)
	if err != nil {
		return err
	}
	if len(seen) == 0 { // the desk would otherwise assume that the author saw the current values
		seen = append(seen, state.Created.Edit)
	}
	// The leader decides a transition after the edits that it names, and a tentative action may fill a field that the status requires.
	downloaded := seen[0]
	sawCurrentStatus := slices.Contains(seen, state.Origin(field).Edit)
	seen = withOwnActions(v, action, state.ID, seen, func(row *record.Change) bool {
		if !sawCurrentStatus && (row.Result == record.Parked || row.Commit == 0) && leadsOnPhone(v, row.Edit, downloaded, in.From) {
			return true
		}
		_, isReplaced := in.With[row.Field]
		if row.Field == record.FieldOvertakenStatus {
			return slices.Contains(state.SeenIn(field), row.Edit)
		}
		return (isReplaced || row.Field == field || row.Commit == 0) && slices.Contains(state.SeenIn(row.Field), row.Edit)
	})
	request := site.MutationRequest{Op: string(record.OpTransition), Field: field, From: in.From, To: in.To, With: in.With, Sight: in.Sight}
	for _, edit := range seen {
		request.Seen = append(request.Seen, edit.String())
	}
	offline := v.Desk
	for name := range in.With {
		offline = desk.WithEarlierField(offline, kind, name)
	}
	if state.Text(field) != in.From {
		offline, state = offline.AssumingStatus(state, field, in.From)
	}
	_, err = site.EditWith(ctx, v.WithDesk(offline), state, desk.Intent{Record: state.ID}, []site.MutationRequest{request})
	return err
}

// leadsOnPhone reports whether an edit changed the status to the given one, starting from the same download. The phone then showed that
// status, although the node may never have.
func leadsOnPhone(v *site.Services, id, downloaded record.EditID, status string) bool {
	edit, _ := v.Store.Edit(id) // without it, the next step is a conflict of its own
	return edit != nil && slices.ContainsFunc(edit.Mutations, func(m record.Mutation) bool {
		return m.Op == record.OpTransition && m.Value.AsText() == status && slices.Contains(m.Seen, downloaded)
	})
}

// UnappliedDecisions returns the actor's tentative and parked changes of status from a phone that precede an action on their record.
func UnappliedDecisions(ctx context.Context, v *site.Services, action Action) (ids []record.EditID, err error) {
	edits := slices.Clone(v.Store.PendingOf(action.Record)) // first, so that one which is parked in between is found
	open, err := v.Parked().Open(ctx)
	for _, other := range open {
		edits = append(edits, other.Edits()...)
	}
	for _, e := range slices.Backward(edits) {
		if e.ID.HoldsClientActions() && !e.Time.Time().After(action.At) && offline.ChoosesStatus(e, v.Actor.Person, action.Record) {
			ids = append(ids, e.ID)
		}
	}
	return ids, err
}

// loadPhoneRecord returns an action's record and its kind. It fails if the record is missing or hidden from the phone.
func loadPhoneRecord(v *site.Services, action Action) (*record.State, *record.Kind, error) {
	const op = "api.phoneAction"
	state, err := v.Desk.Find(op, action.Record)
	if err != nil {
		return nil, nil, err
	}
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		return nil, nil, ErrNotOnPhone()
	}
	return state, kind, site.CheckReadable(v, op, state)
}

// ErrNotOnPhone is the error for a route or a field that the phone app may not use.
func ErrNotOnPhone() error {
	return fault.New(
		fault.Forbidden, "api.phone", i18n.T("api.notOnPhone", "This is not available in the phone app. Use Holdfast on a computer."),
	)
}
