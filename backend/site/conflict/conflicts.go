package conflict

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/site"
	"holdfast/backend/site/parked"
)

// ConflictView is a field with conflicting concurrent values.
type ConflictView struct {
	Record site.Ref               `json:"record"`
	Field  string                 `json:"field"`
	Label  string                 `json:"label"`
	Type   string                 `json:"type" enum:"text,markdown,choice,ref,instant,integer,flag,money,entry,link"`
	Rule   string                 `json:"rule" enum:"register,text,set,list,counter,state,number,unique"`
	Shown  site.ConcurrentValue   `json:"shown"`
	Others []site.ConcurrentValue `json:"others"`
	Seen   []string               `json:"seen" doc:"send it back with the edit that resolves the conflict"`
	Mine   bool                   `json:"mine"`

	Day       bool      `json:"day,omitempty" doc:"the values are dates without a time"`
	Refusal   i18n.Text `json:"refusal,omitzero" doc:"why the reader cannot settle it"`
	Escalated bool      `json:"escalated,omitempty" doc:"it has been open for a day, and has passed to the reader"`
}

// conflictedField is a field of a record with conflicting values.
type conflictedField struct {
	state      *record.State
	definition record.Definition
}

// Open returns the conflicting fields and the parked actions that the actor can review.
func Open(ctx context.Context, v *Reviewer) (fields []conflictedField, actions []parked.Action, err error) {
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
	actions, err = v.Parked.Reviewable(ctx)
	return fields, actions, err
}

// conflictsOf returns the conflicting fields of a record. One of an unknown kind and the stub of a moved ticket need no decision, and
// the conflict of a merged duplicate is decided on the record that was kept.
func conflictsOf(v *Reviewer, id record.ID) (all []conflictedField, err error) {
	state, err := v.Store.View(id)
	if state == nil || sitemove.MovedTo(state) != "" || succession.MergedInto(state) != (record.ID{}) {
		return nil, err
	}
	if kind, known := v.Kinds.Kind(state.Kind); known {
		shown, fields := v.ConflictedFields(kind, state)
		for _, definition := range fields {
			all = append(all, conflictedField{shown, definition})
		}
	}
	return all, nil
}

// conflictView returns the JSON form of a conflicting field: the value shown, the concurrent values, and whether the actor wrote any
// of them.
func conflictView(v *Reviewer, conflict conflictedField) ConflictView {
	state, definition := conflict.state, conflict.definition
	field := state.Fields[definition.Name]
	view := ConflictView{
		Record: *v.Ref(state.ID), Field: definition.Name, Label: definition.Label, Type: string(definition.Type),
		Rule: string(definition.Rule), Shown: v.ConcurrentValue(state.Kind, definition, field.Values[0]),
		Seen: site.FormatEditIDs(field.Seen()),
		Day:  definition.Day,
	}
	if _, err := conflict.settlementDrafts(v, field.Values[0].Value); fault.Is(err, fault.Forbidden) {
		view.Refusal = fault.MessageOf(err)
	}
	for _, value := range field.Values {
		view.Mine = view.Mine || v.ResolveOrigin(value).Author == v.Actor.Person
	}
	for _, other := range field.Conflicts() {
		view.Others = append(view.Others, v.ConcurrentValue(state.Kind, definition, other))
	}
	if definition.Type == record.TypeMoney {
		view.Shown.Currency = v.AmountOf(state, definition.Name).Currency
		site.Denominate(view.Others, view.Shown.Currency)
	}
	return view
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

// List returns the conflicting fields and the parked edits that the actor can review. With in.Mine it keeps only those
// that involve the actor or have been escalated to them.
func List(ctx context.Context, r *Reviewer, in *ReviewInput) (ConflictReview, error) {
	review := ConflictReview{Conflicts: []ConflictView{}, Parked: []ParkedEdit{}}
	fields, actions, err := Open(ctx, r)
	if err != nil {
		return ConflictReview{}, err
	}
	records, now := r.Desk.Records(), r.Now()
	for _, conflict := range fields {
		if delivery := partiesToField(r, conflict).deliveryAt(r, records, now); delivery.IsDue || !in.Mine {
			view := conflictView(r, conflict)
			view.Escalated = delivery.IsEscalated
			review.Conflicts = append(review.Conflicts, view)
		}
	}
	for _, action := range actions {
		if delivery := partiesToAction(r, records, action).deliveryAt(r, records, now); delivery.IsDue || !in.Mine {
			view, err := OpenActionView(ctx, r, action)
			if err != nil {
				return ConflictReview{}, err
			}
			view.Escalated = delivery.IsEscalated
			review.Parked = append(review.Parked, view)
		}
	}
	if review.DoubleWork, err = FindDoubleWork(r); err != nil {
		return ConflictReview{}, err
	}
	review.DoubleWork = slices.DeleteFunc(review.DoubleWork, func(w DoubleWork) bool { return in.Mine && !w.Mine && !w.Escalated })
	review.Total = len(review.Conflicts) + len(review.Parked) + len(review.DoubleWork)
	return review, records.Err()
}

// CountDecisions counts the conflicting fields, double work and parked actions that the actor can review. A record with two conflicting
// fields counts twice.
func CountDecisions(ctx context.Context, v *Reviewer) (int, error) {
	conflicts, actions, err := Open(ctx, v)
	if err != nil {
		return 0, err
	}
	doubleWork, err := FindDoubleWork(v)
	return len(conflicts) + len(doubleWork) + len(actions), err
}
