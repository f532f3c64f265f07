package site

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// ConflictView is a field with conflicting concurrent values.
type ConflictView struct {
	Record Ref               `json:"record"`
	Field  string            `json:"field"`
	Label  string            `json:"label"`
	Type   string            `json:"type" enum:"text,markdown,choice,ref,instant,integer,flag,money,entry,link"`
	Rule   string            `json:"rule" enum:"register,text,set,list,counter,state,number,unique"`
	Shown  ConcurrentValue   `json:"shown"`
	Others []ConcurrentValue `json:"others"`
	Seen   []string          `json:"seen" doc:"send it back with the edit that resolves the conflict"`
	Mine   bool              `json:"mine"`

	Day       bool      `json:"day,omitempty" doc:"the values are dates without a time"`
	Refusal   i18n.Text `json:"refusal,omitzero" doc:"why the reader cannot settle it"`
	Escalated bool      `json:"escalated,omitempty" doc:"it has been open for a day, and has passed to the reader"`
}

// conflictedField is a field of a record with conflicting values.
type conflictedField struct {
	state      *record.State
	definition record.Definition
}

// OpenConflicts returns the conflicting fields and the parked actions that the actor can review.
func OpenConflicts(ctx context.Context, v *Services) (fields []conflictedField, actions []ParkedAction, err error) {
	ids, err := v.Store.Conflicted(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, id := range ids {
		conflicts, err := conflictsOf(v, id)
		if err != nil {
			return nil, nil, err
		}
		fields = append(fields, conflicts...)
	}
	actions, err = reviewableActions(ctx, v)
	return fields, actions, err
}

// conflictsOf returns the conflicting fields of a record. One of an unknown kind and the stub of a moved ticket need no decision.
func conflictsOf(v *Services, id record.ID) (all []conflictedField, err error) {
	state, err := v.Store.View(id)
	if state == nil || sitemove.MovedTo(state) != "" {
		return nil, err
	}
	if kind, known := v.Kinds.Kind(state.Kind); known {
		state = withConvertedRivals(v, kind, state)
		for _, removed := range removedConflicts(v, kind, state) {
			all = append(all, conflictedField{state, removed.field})
		}
		for _, definition := range kind.ConflictedFields(state) {
			all = append(all, conflictedField{state, definition})
		}
	}
	return all, nil
}

// BuildConflictView returns the JSON form of a conflicting field: the value shown, the concurrent values, and whether the actor wrote any
// of them.
func BuildConflictView(v *Services, conflict conflictedField) ConflictView {
	state, definition := conflict.state, conflict.definition
	field := state.Fields[definition.Name]
	view := ConflictView{
		Record: *v.Ref(state.ID), Field: definition.Name, Label: definition.Label, Type: string(definition.Type),
		Rule: string(definition.Rule), Shown: v.concurrentValue(state.Kind, definition, field.Values[0]), Seen: formatEditIDs(field.Seen()),
		Day: definition.Day,
	}
	if _, err := conflict.settlementDrafts(v, field.Values[0].Value); fault.Is(err, fault.Forbidden) {
		view.Refusal = fault.MessageOf(err)
	}
	for _, value := range field.Values {
		view.Mine = view.Mine || v.resolveOrigin(value).Author == v.Actor.Person
	}
	for _, other := range field.Conflicts() {
		view.Others = append(view.Others, v.concurrentValue(state.Kind, definition, other))
	}
	if definition.Type == record.TypeMoney {
		view.Shown.Currency = v.AmountOf(state, definition.Name).Currency
		denominate(view.Others, view.Shown.Currency)
	}
	return view
}

// KindsHiddenFromActivity returns the kinds that the list of recent activity leaves out: internal kinds, the configuration repository,
// devices, invites and those that an area hides.
func KindsHiddenFromActivity(v *Services) []string {
	kinds := append(v.Kinds.Having(trait.Internal), desk.Repository, identity.Device, identity.Invite)
	for kind, presenter := range v.Extensions.kinds {
		if presenter.HiddenFromActivity {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// EditsSinceDecision returns the field changes that an approval decision on a record did not take into account. If decision is nil, it
// uses the last applied one. It returns nil for a kind without approval fields.
func (se *Services) EditsSinceDecision(ctx context.Context, id record.ID, kind string, decision *record.Edit) ([]DifferenceView, error) {
	if !se.Desk.Approvals().HasApprovalFields(kind) {
		return nil, nil
	}
	changes, err := se.Store.History(ctx, id)
	if err != nil {
		return nil, err
	}
	var views []DifferenceView
	for _, conflict := range se.Desk.Approvals().ChangesSinceDecision(kind, changes, decision) {
		views = append(
			views,
			DifferenceView{
				Field: conflict.Field.Name, Label: conflict.Field.Label, Day: conflict.Field.Day,
				Then: se.displayUnescaped(kind, conflict.Field, conflict.Then),
				Now:  se.displayUnescaped(kind, conflict.Field, conflict.Now),
			},
		)
	}
	return views, nil
}

// ConflictReview lists the sync conflicts and parked edits that need a decision.
type ConflictReview struct {
	Conflicts []ConflictView `json:"conflicts"`
	Parked    []ParkedEdit   `json:"parked"`
	Total     int            `json:"total"`

	DoubleWork []DoubleWork `json:"doubleWork,omitempty" doc:"what people did twice while apart; it counts towards the total"`
}

type ReviewInput struct {
	Mine bool `query:"mine"`
}

// ListConflicts returns the conflicting fields and the parked edits that the actor can review. With in.Mine it keeps only those
// that involve the actor or have been escalated to them.
func ListConflicts(ctx context.Context, r *ReadContext, in *ReviewInput) (ConflictReview, error) {
	review := ConflictReview{Conflicts: []ConflictView{}, Parked: []ParkedEdit{}}
	fields, actions, err := OpenConflicts(ctx, r.Services)
	if err != nil {
		return ConflictReview{}, err
	}
	for _, conflict := range fields {
		if delivery := PartiesToField(r.Services, conflict).DeliveryAt(r.Services, r.Cache, r.AsOf); delivery.IsDue || !in.Mine {
			view := BuildConflictView(r.Services, conflict)
			view.Escalated = delivery.IsEscalated
			review.Conflicts = append(review.Conflicts, view)
		}
	}
	for _, action := range actions {
		if delivery := PartiesToAction(r.Services, r.Cache, action).DeliveryAt(r.Services, r.Cache, r.AsOf); delivery.IsDue || !in.Mine {
			view, err := OpenActionView(ctx, r.Services, action)
			if err != nil {
				return ConflictReview{}, err
			}
			view.Escalated = delivery.IsEscalated
			review.Parked = append(review.Parked, view)
		}
	}
	if review.DoubleWork, err = FindDoubleWork(r.Services); err != nil {
		return ConflictReview{}, err
	}
	review.DoubleWork = slices.DeleteFunc(review.DoubleWork, func(w DoubleWork) bool { return in.Mine && !w.Mine && !w.Escalated })
	review.Total = len(review.Conflicts) + len(review.Parked) + len(review.DoubleWork)
	return review, nil
}
