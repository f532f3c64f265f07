package conflict

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/site"
	"holdfast/backend/site/parked"
)

// ParkedOptions says what the reader can do with a parked action, according to a dry run.
type ParkedOptions struct {
	Keep        bool                  `json:"keep" doc:"it can be dismissed, which keeps the records as they are"`
	Apply       bool                  `json:"apply" doc:"it can be applied as it is"`
	Refusal     i18n.Text             `json:"refusal,omitzero" doc:"why it cannot be applied as it is"`
	Form        []CorrectableField    `json:"form,omitempty" doc:"the values that can be corrected when it is applied"`
	Replies     []parked.WaitingReply `json:"replies,omitempty" doc:"the replies that applying it would send"`
	Kind        string                `json:"kind,omitempty" doc:"the kind of the record that the form belongs to"`
	Recommended string                `json:"recommended,omitempty" enum:"keep,apply,edit" doc:"absent if the choice is open"`
	Untrusted   bool                  `json:"untrusted,omitempty" doc:"it comes from a compromised device, and is applied only on its own"`
}

// CorrectableField is an input of the form for applying a parked action. Its default is the action's value.
type CorrectableField struct {
	site.FormField
	Display string `json:"display,omitempty"`
}

// finalReasons are those which only the leader checks, and for which it would park an edit again.
var finalReasons = []string{
	record.ReasonPoison, record.ReasonMisfit, record.ReasonExists, record.ReasonWrongSpace, record.ReasonNothing,
	string(approvals.RoundClosed), offline.ReasonApplied, "not_a_move", "not_system",
}

// correctableRefusals are those that other values can overcome.
var correctableRefusals = []fault.Code{workflow.FieldMissing, desk.NotAChoice, fault.Invalid}

// dryRunApply returns the reason why an action's first edit and its effects cannot be applied, or nil.
func dryRunApply(ctx context.Context, v *Reviewer, action parked.Action, corrections ...record.Pair) error {
	const op = "api.apply"
	if cause := action.Cause(); parked.ReasonCode(cause) == desk.ReasonTeamReviews {
		return fault.New(fault.Conflict, op, reasonView(v, cause).Sentence)
	}
	drafts, err := offline.RetryDrafts(v.Desk, v.Actor, action.Edits(), corrections...)
	if err != nil {
		return err
	}
	cause := action.Cause()
	if slices.Contains(finalReasons, parked.ReasonCode(cause)) {
		return fault.New(fault.Conflict, op, reasonView(v, cause).Sentence)
	}
	if first, waits := offline.WaitsWith(cause.Outcome.Reason); waits {
		if edit, _ := v.Store.Edit(first); edit == nil { // an erased edit cannot be decoded
			return fault.New(fault.Conflict, op, i18n.T(
				"api.actionIncomplete", "Another part of this action is not available here. Ask its author to apply it.",
			))
		}
	}
	return v.ValidateInput(ctx, drafts...)
}

// parkedOptions tries each way of settling an action. It recommends neither of two people's decisions, and dismissing only for what a
// compromised device has sent.
func parkedOptions(ctx context.Context, v *Reviewer, action parked.Action) (*ParkedOptions, error) {
	_, keepRefusal := offline.DismissDrafts(v.Desk, v.Actor, action.AllEdits())
	refusal := dryRunApply(ctx, v, action)
	options := &ParkedOptions{Keep: keepRefusal == nil, Apply: refusal == nil, Untrusted: parked.IsQuarantined(action.Cause())}
	if refusal != nil {
		options.Refusal = fault.MessageOf(refusal)
	}
	state, kind, err := subjectOf(v, action)
	if kind != nil && (options.Apply || options.Keep && slices.Contains(correctableRefusals, fault.CodeOf(refusal))) {
		options.Kind, options.Form = kind.Name, correctionForm(v, action, state, kind, refusal)
		options.Replies = action.WaitingReplies(state)
	}
	switch {
	case options.Untrusted:
		options.Recommended = "keep"
	case offline.IsConcurrentDecision(action.Cause().Outcome.Reason), parked.ReasonCode(action.Cause()) == offline.ReasonDismissed:
	case parked.ReasonCode(action.Cause()) == record.ReasonLifted, parked.ReasonCode(action.Cause()) == offline.ReasonUnseenEntries:
	case options.Apply:
		options.Recommended = "apply"
	case len(options.Form) > 0:
		options.Recommended = "edit"
	}
	return options, err
}

// subjectOf returns an action's first record as it is now, or as the action would create it. The kind is nil if it is unknown.
func subjectOf(v *Reviewer, action parked.Action) (*record.State, *record.Kind, error) {
	state, err := v.Store.View(action.Subject())
	if state == nil || state.IsPlaceholder() {
		state = record.Fold(action.Subject(), nil, action.Edits()[:1])
	}
	if state == nil || err != nil {
		return nil, nil, err
	}
	kind, _ := v.Kinds.Kind(state.Kind)
	return state, kind, nil
}

// correctionForm returns the fields that an action sets in its record, with their final values, and those that it now lacks.
func correctionForm(v *Reviewer, action parked.Action, state *record.State, kind *record.Kind, refusal error) []CorrectableField {
	first := action.Parts[0].Edit
	values := desk.ValuesSetBy(offline.WithShownAmounts(v.Desk, state, action.AsOneEdit().Mutations))[state.ID]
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
		lasting = desk.ValuesSetBy(offline.WithoutExpiredReasons(v.Desk, action.AsOneEdit().Mutations))[state.ID]
	}
	_, otherEnd := offline.ReversedFields(action.Cause().Outcome.Reason)
	var form []CorrectableField
	for _, field := range kind.Fields {
		_, isSet := lasting[field.Name]
		value := valueOf(field.Name)
		isRequired := slices.Contains(required, field.Name) || field.Required && field.Shown(valueOf) && (isSet || first.Creates(state.ID))
		isRequired = isRequired && len(valueOf(trait.SubstituteField(field.Name))) == 0
		if (isSet || field.Name == otherEnd || isRequired && len(value) == 0) && v.IsCorrectable(kind, field) {
			input := CorrectableField{v.FormField(kind.Name, field, isRequired), v.Display(kind.Name, field, value)}
			input.Default = site.JSONValue(field.Type, value)
			form = append(form, input)
		}
	}
	return form
}
