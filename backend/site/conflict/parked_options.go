package site

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// ParkedOptions says what the reader can do with a parked action, according to a dry run.
type ParkedOptions struct {
	Keep        bool               `json:"keep" doc:"it can be dismissed, which keeps the records as they are"`
	Apply       bool               `json:"apply" doc:"it can be applied as it is"`
	Refusal     i18n.Text          `json:"refusal,omitzero" doc:"why it cannot be applied as it is"`
	Form        []CorrectableField `json:"form,omitempty" doc:"the values that can be corrected when it is applied"`
	Replies     []WaitingReply     `json:"replies,omitempty" doc:"the replies that applying it would send"`
	Kind        string             `json:"kind,omitempty" doc:"the kind of the record that the form belongs to"`
	Recommended string             `json:"recommended,omitempty" enum:"keep,apply,edit" doc:"absent if the choice is open"`
	Untrusted   bool               `json:"untrusted,omitempty" doc:"it comes from a compromised device, and is applied only on its own"`
}

// CorrectableField is an input of the form for applying a parked action. Its default is the action's value.
type CorrectableField struct {
	FormField
	Display string `json:"display,omitempty"`
}

// finalReasons are those which only the leader checks, and for which it would park an edit again.
var finalReasons = []string{
	record.ReasonPoison, record.ReasonMisfit, record.ReasonExists, record.ReasonWrongSpace, record.ReasonNothing,
	string(desk.RoundClosed), desk.ReasonApplied, "not_a_move", "not_system",
}

// correctableRefusals are those that other values can overcome.
var correctableRefusals = []fault.Code{workflow.FieldMissing, desk.NotAChoice, fault.Invalid}

// dryRunApply returns the reason why an action's first edit and its effects cannot be applied, or nil.
func dryRunApply(ctx context.Context, v *Services, action ParkedAction, corrections ...record.Pair) error {
	const op = "api.apply"
	if cause := action.cause(); reasonCode(cause) == desk.ReasonTeamReviews {
		return fault.New(fault.Conflict, op, reasonView(v, cause).Sentence)
	}
	drafts, err := v.Desk.RetryDrafts(v.Actor, action.edits(), corrections...)
	if err != nil {
		return err
	}
	cause := action.cause()
	if slices.Contains(finalReasons, reasonCode(cause)) {
		return fault.New(fault.Conflict, op, reasonView(v, cause).Sentence)
	}
	if first, waits := desk.WaitsWith(cause.Outcome.Reason); waits {
		if edit, _ := v.Store.Edit(first); edit == nil { // an erased edit cannot be decoded
			return fault.New(fault.Conflict, op, i18n.T(
				"api.actionIncomplete", "Another part of this action is not available here. Ask its author to apply it.",
			))
		}
	}
	return ValidateInput(ctx, v, drafts...)
}

// parkedOptions tries each way of settling an action. It recommends neither of two people's decisions, and dismissing only for what a
// compromised device has sent.
func parkedOptions(ctx context.Context, v *Services, action ParkedAction) (*ParkedOptions, error) {
	_, keepRefusal := v.Desk.DismissDrafts(v.Actor, action.AllEdits())
	refusal := dryRunApply(ctx, v, action)
	options := &ParkedOptions{Keep: keepRefusal == nil, Apply: refusal == nil, Untrusted: isQuarantined(action.cause())}
	if refusal != nil {
		options.Refusal = fault.MessageOf(refusal)
	}
	state, kind, err := subjectOf(v, action)
	if kind != nil && (options.Apply || options.Keep && slices.Contains(correctableRefusals, fault.CodeOf(refusal))) {
		options.Kind, options.Form = kind.Name, correctionForm(v, action, state, kind, refusal)
		options.Replies = action.waitingReplies(state)
	}
	switch {
	case options.Untrusted:
		options.Recommended = "keep"
	case desk.IsConcurrentDecision(action.cause().Outcome.Reason), reasonCode(action.cause()) == desk.ReasonDismissed:
	case reasonCode(action.cause()) == record.ReasonLifted, reasonCode(action.cause()) == desk.ReasonUnseenEntries:
	case options.Apply:
		options.Recommended = "apply"
	case len(options.Form) > 0:
		options.Recommended = "edit"
	}
	return options, err
}

// subjectOf returns an action's first record as it is now, or as the action would create it. The kind is nil if it is unknown.
func subjectOf(v *Services, action ParkedAction) (*record.State, *record.Kind, error) {
	state, err := v.Store.View(action.subject())
	if state == nil || state.IsPlaceholder() {
		state = record.Fold(action.subject(), nil, action.edits()[:1])
	}
	if state == nil || err != nil {
		return nil, nil, err
	}
	kind, _ := v.Kinds.Kind(state.Kind)
	return state, kind, nil
}

// correctionForm returns the fields that an action sets in its record, with their final values, and those that it now lacks.
func correctionForm(v *Services, action ParkedAction, state *record.State, kind *record.Kind, refusal error) []CorrectableField {
	first := action.Parts[0].Edit
	values := desk.ValuesSetBy(v.Desk.WithShownAmounts(state, action.asOneEdit().Mutations))[state.ID]
	valueOf := func(name string) record.Value {
		if value, isSet := values[name]; value.IsErased() {
			return nil
		} else if isSet {
			return value
		}
		return state.Shown(name)
	}
	required := append(v.Desk.RequiredByTransitions(state, first, valueOf), desk.MissingFieldsOf(refusal)...)
	lasting := values
	if !fault.Is(refusal, desk.NotAChoice) { // an invalid value has to be corrected even if the action clears it again
		lasting = desk.ValuesSetBy(v.Desk.WithoutExpiredReasons(action.asOneEdit().Mutations))[state.ID]
	}
	_, otherEnd := desk.ReversedFields(action.cause().Outcome.Reason)
	var form []CorrectableField
	for _, field := range kind.Fields {
		_, isSet := lasting[field.Name]
		value := valueOf(field.Name)
		isRequired := slices.Contains(required, field.Name) || field.Required && field.Shown(valueOf) && (isSet || first.Creates(state.ID))
		isRequired = isRequired && len(valueOf(trait.SubstituteField(field.Name))) == 0
		if (isSet || field.Name == otherEnd || isRequired && len(value) == 0) && isCorrectable(v, kind, field) {
			input := CorrectableField{v.FormField(kind.Name, field, isRequired), v.display(kind.Name, field, value)}
			input.Default = jsonValue(field.Type, value)
			form = append(form, input)
		}
	}
	return form
}

// isCorrectable reports whether a field holds a single value that people enter.
func isCorrectable(v *Services, kind *record.Kind, field record.Definition) bool {
	return slices.Contains([]record.Rule{record.RuleRegister, record.RuleUnique, record.RuleText}, field.Rule) &&
		field.Type != record.TypeEntry && field.Name != record.FieldRestrictedTo && !field.Hidden && !v.IsReadOnly(kind.Name, field)
}
