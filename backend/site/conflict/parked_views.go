package site

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/trait"
)

// ParkedEdits returns the open parked actions of a record, except quarantined ones.
func (se *Services) ParkedEdits(ctx context.Context, id record.ID) ([]ParkedEdit, error) {
	return parkedViews(ctx, se, func(p store.ParkedEdit) bool { return !isQuarantined(p) && slices.Contains(editedRecords(p.Edit), id) })
}

// ProposedValues returns, by record, the single values in the open parked actions that the reader can see.
func (se *Services) ProposedValues(ctx context.Context) (map[record.ID][]record.Pair, error) {
	actions, err := OpenActions(ctx, se)
	values := map[record.ID][]record.Pair{}
	for _, action := range actions {
		for _, part := range action.Parts {
			if isQuarantined(part) || se.Desk.MayRepeatErased(part.Edit) {
				continue
			}
			for _, m := range part.Edit.Mutations {
				if m.Op == record.OpSet || m.Op == record.OpText {
					values[m.Record] = append(values[m.Record], record.Pair{Field: m.Field, Value: m.Value})
				}
			}
		}
	}
	return values, err
}

// parkedViews returns views of the open actions of which keep accepts an edit.
func parkedViews(ctx context.Context, v *Services, keep func(store.ParkedEdit) bool) ([]ParkedEdit, error) {
	actions, err := OpenActions(ctx, v)
	views := []ParkedEdit{}
	for _, action := range actions {
		if slices.ContainsFunc(action.Parts, keep) {
			view, err := OpenActionView(ctx, v, action)
			if err != nil {
				return nil, err
			}
			views = append(views, view)
		}
	}
	return views, err
}

// OpenActionView adds to ActionView what the reader needs in order to decide.
func OpenActionView(ctx context.Context, v *Services, action ParkedAction) (ParkedEdit, error) {
	view, err := ActionView(v, action)
	if err != nil {
		return view, err
	}
	if view.Options, err = parkedOptions(ctx, v, action); err != nil {
		return view, err
	}
	if slices.ContainsFunc(action.edits(), v.Desk.MayRepeatErased) { // until the leader has erased that copy too
		view.Texts, view.Proposed, view.Options.Form, view.Options.Replies = []TypedText{}, nil, nil, nil
		return view, nil
	}
	if view.Reason.Code == string(desk.SubjectChanged) || view.Reason.Code == string(desk.RoundClosed) {
		view.Changed, err = v.EditsSinceDecision(ctx, action.subject(), view.Record.Kind, action.cause().Edit)
		return view, err
	}
	if err := previewWhereItApplies(v, action, &view); err != nil {
		return view, err
	}
	met, err := decisionMetBy(v, action)
	if met != nil {
		met.describe(v, &view)
		namePublishedFiles(ctx, v, action.cause().Edit, &view)
	}
	return view, err
}

// previewWhereItApplies compares the proposed values with a moved ticket at its new site, and adds the merge or archiving that applying
// the action would undo, and the reasons that it would clear.
func previewWhereItApplies(v *Services, action ParkedAction, view *ParkedEdit) error {
	old, err := v.Store.View(action.subject())
	if old == nil {
		return err
	}
	state, whole, err := v.Desk.FollowMove(old, action.asOneEdit())
	lasting := v.Desk.WithoutExpiredReasons(v.Desk.WithoutDocuments(whole.Mutations))
	undone, cleared := v.Desk.Reinstatement(state, whole), v.Desk.ReasonsClearedBy(state, lasting)
	if err == nil && (state != old || len(undone)+len(cleared) > 0) {
		whole.Mutations = slices.Concat(undone, lasting, cleared)
		view.Proposed, err = ProposedValues(v, whole, false)
	}
	return err
}

// ActionView returns the JSON form of a parked action with its reason, values, texts and files.
func ActionView(v *Services, action ParkedAction) (view ParkedEdit, err error) {
	first, whole := action.Parts[0].Edit, action.asOneEdit()
	whole.Mutations = v.Desk.WithoutDocuments(whole.Mutations)
	typed := first
	if delivery, delivered := record.DeliveryIn(typed.Mutations); delivered { // a node has only saved it again
		typed = delivery.AsOriginal(typed)
	}
	view = ParkedEdit{
		Edit: first.ID.String(), Record: *refInEdit(v, whole, action.subject()), Action: first.Action,
		By: v.Ref(first.Author), At: typed.Time.Time(), Device: v.DeviceName(typed.ID.Device).Name,
		Texts: typedTexts(v, whole), Mine: first.Author == v.Actor.Person, FromPhone: typed.ID.HoldsClientActions(),
		Reason: reasonView(v, action.cause()), Files: parkedFileViews(v, action),
	}
	if view.Reason.Code == desk.ReasonTeamReviews { // Its only value is the title that stands for the record.
		view.Texts, view.Proposed, view.Edits = []TypedText{}, nil, []string{view.Edit}
		return view, nil
	}
	lacksNote := false
	for _, p := range action.Parts {
		isKept := slices.ContainsFunc(p.Outcome.Writes, func(w record.Write) bool { return w.Field == record.FieldNotes })
		lacksNote = lacksNote || !isKept && len(typedTexts(v, p.Edit)) > 0
		view.Kept = (view.Kept || isKept) && !lacksNote
	}
	state, err := v.Store.View(action.subject())
	if err != nil {
		return view, err
	}
	view.Kept = markKeptTexts(state, view.Texts) || view.Kept
	for _, edit := range action.AllEdits() {
		view.Edits = append(view.Edits, edit.ID.String())
	}
	if view.Kept { // the record's notes have the texts that are left out
		whole.Mutations = v.Desk.WithoutExpiredReasons(whole.Mutations)
		view.Texts = typedTexts(v, whole)
		markKeptTexts(state, view.Texts)
	}
	view.Proposed, err = ProposedValues(v, whole, false)
	return view, err
}

// refInEdit is like Services.Ref, but a record that does not exist has the title that an edit would give it.
func refInEdit(v *Services, edit *record.Edit, id record.ID) *Ref {
	ref := v.Ref(id)
	if ref != nil && (ref.Kind == "" || ref.Placeholder) {
		ref.Title = cmp.Or(desk.ValuesSetBy(edit.Mutations)[id][trait.FieldTitle].AsText(), ref.Title)
	}
	return ref
}
