package conflict

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
	"holdfast/backend/site/parked"
)

// ParkedEdit is a business action that could not be applied. It is named by its first edit, and has all that its author typed.
type ParkedEdit struct {
	Edit   string      `json:"edit"`
	Record site.Ref    `json:"record"`
	Action string      `json:"action"`
	Reason ReasonView  `json:"reason"`
	By     *site.Ref   `json:"by"`
	At     time.Time   `json:"at"`
	Device string      `json:"device"`
	Texts  []TypedText `json:"texts"`
	Kept   bool        `json:"kept" doc:"the typed text was already saved as a note on the record"`
	Mine   bool        `json:"mine"`
	// Proposed lets a reviewer see what applying the edit would do.
	Proposed []ProposedValue `json:"proposed,omitempty" doc:"every field that the edit would change"`
	// Changed is set for a decision that was parked because the record changed concurrently.
	Changed []site.DifferenceView `json:"changed,omitempty" doc:"the field changes that its author had not seen"`

	FromPhone bool `json:"fromPhone,omitempty" doc:"it was entered on a phone, and device is the node that received it"`

	Decision *DecisionConflict `json:"decision,omitempty" doc:"set if it met a decision that somebody else made meanwhile"`

	Edits     []string       `json:"edits,omitempty" doc:"all edits of the action, which are applied or dismissed together"`
	Files     []ParkedFile   `json:"files,omitempty"`
	Options   *ParkedOptions `json:"options,omitempty" doc:"what the reader can do; absent once it is settled"`
	Settled   *Settlement    `json:"settled,omitempty"`
	Escalated bool           `json:"escalated,omitempty" doc:"it has been open for a day, and has passed to the reader"`
}

// ParkedEdits returns the open parked actions of a record, except quarantined ones.
func ParkedEdits(ctx context.Context, v *Reviewer, id record.ID) ([]ParkedEdit, error) {
	actions, err := v.Parked.OpenOn(ctx, id)
	views := make([]ParkedEdit, len(actions))
	for i := 0; i < len(actions) && err == nil; i++ {
		views[i], err = OpenActionView(ctx, v, actions[i])
	}
	return views, err
}

// OpenActionView adds to actionView what the reader needs in order to decide.
func OpenActionView(ctx context.Context, v *Reviewer, action parked.Action) (ParkedEdit, error) {
	view, err := actionView(v, action)
	if err != nil {
		return view, err
	}
	if view.Options, err = parkedOptions(ctx, v, action); err != nil {
		return view, err
	}
	if erasure.MayRepeatErased(v.Desk, action.Edits()...) { // until the leader has erased that copy too
		view.Texts, view.Proposed, view.Options.Form, view.Options.Replies = []TypedText{}, nil, nil, nil
		return view, nil
	}
	if view.Reason.Code == string(desk.SubjectChanged) || view.Reason.Code == string(approvals.RoundClosed) {
		view.Changed, err = v.EditsSinceDecision(ctx, action.Subject(), view.Record.Kind, action.Cause().Edit)
		return view, err
	}
	if err := previewWhereItApplies(v, action, &view); err != nil {
		return view, err
	}
	met, err := decisionMetBy(v, action)
	if met != nil {
		met.describe(v, &view)
		namePublishedFiles(ctx, v, action.Cause().Edit, &view)
	}
	return view, err
}

// previewWhereItApplies compares the proposed values with a moved ticket at its new site, and adds the merge or archiving that applying
// the action would undo, and the reasons that it would clear.
func previewWhereItApplies(v *Reviewer, action parked.Action, view *ParkedEdit) error {
	old, err := v.Store.View(action.Subject())
	if old == nil {
		return err
	}
	state, whole, err := offline.FollowRecord(v.Desk, old, action.AsOneEdit())
	lasting := offline.WithoutDocuments(v.Desk, whole.Mutations)
	// A documented action, such as a check-out, is taken again on the record that a merge has kept.
	if kept, _ := lineage.Kept(v.Desk.Views(), state); kept != nil && len(lasting) < len(whole.Mutations) {
		for i := range lasting {
			if lasting[i].Record == state.ID {
				lasting[i].Record = kept.ID
			}
		}
		state = kept
	}
	lasting = offline.WithoutExpiredReasons(v.Desk, lasting)
	undone, cleared := offline.Reinstatement(v.Desk, state, whole), offline.ReasonsClearedBy(v.Desk, state, lasting)
	if err == nil && (state != old || len(undone)+len(cleared) > 0) {
		whole.Mutations = slices.Concat(undone, lasting, cleared)
		view.Proposed, err = proposedValues(v, whole, false)
	}
	return err
}

// actionView returns the JSON form of a parked action with its reason, values, texts and files.
func actionView(v *Reviewer, action parked.Action) (view ParkedEdit, err error) {
	first, whole := action.Parts[0].Edit, action.AsOneEdit()
	whole.Mutations = offline.WithoutDocuments(v.Desk, whole.Mutations)
	typed := first
	if delivery, delivered := record.DeliveryIn(typed.Mutations); delivered { // a node has only saved it again
		typed = delivery.AsOriginal(typed)
	}
	view = ParkedEdit{
		Edit: first.ID.String(), Record: *refInEdit(v, whole, action.Subject()), Action: first.Action,
		By: v.Ref(first.Author), At: typed.Time.Time(), Device: v.DeviceName(typed.ID.Device).Name,
		Texts: typedTexts(v, whole), Mine: first.Author == v.Actor.Person, FromPhone: typed.ID.HoldsClientActions(),
		Reason: reasonView(v, action.Cause()), Files: parkedFileViews(v, action),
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
	state, err := v.Store.View(action.Subject())
	if err != nil {
		return view, err
	}
	view.Kept = markKeptTexts(state, view.Texts) || view.Kept
	for _, edit := range action.AllEdits() {
		view.Edits = append(view.Edits, edit.ID.String())
	}
	if view.Kept { // the record's notes have the texts that are left out
		whole.Mutations = offline.WithoutExpiredReasons(v.Desk, whole.Mutations)
		view.Texts = typedTexts(v, whole)
		markKeptTexts(state, view.Texts)
	}
	view.Proposed, err = proposedValues(v, whole, false)
	return view, err
}

// refInEdit is like Records.Ref, but a record that does not exist has the title that an edit would give it.
func refInEdit(v *Reviewer, edit *record.Edit, id record.ID) *site.Ref {
	ref := v.Ref(id)
	if ref != nil && (ref.Kind == "" || ref.Placeholder) {
		ref.Title = cmp.Or(desk.ValuesSetBy(edit.Mutations)[id][trait.FieldTitle].AsText(), ref.Title)
	}
	return ref
}
