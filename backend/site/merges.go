package site

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/merging"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// MergeRequest names the record to keep.
type MergeRequest struct {
	Into string   `json:"into" format:"uuid" doc:"the record that is kept"`
	Take []string `json:"take,omitempty" doc:"the fields in which the duplicate's value replaces that of the kept record"`
}

// MergePreview says what merging a duplicate would do.
type MergePreview struct {
	Duplicate RecordSummary     `json:"duplicate"`
	Into      RecordSummary     `json:"into"`
	Refusal   *i18n.Text        `json:"refusal,omitempty" doc:"why the records cannot be merged"`
	Fields    []MergeDifference `json:"fields"`
	Moves     []MergeMove       `json:"moves" doc:"what belongs to the duplicate, among the records that the reader may see"`
}

// MergeDifference is a field in which a duplicate has a value that the kept record has not.
type MergeDifference struct {
	Name      string `json:"name"`
	Label     string `json:"label"`
	Duplicate string `json:"duplicate"`
	Kept      string `json:"kept"`
	Outcome   string `json:"outcome" enum:"added,choice,former,left" doc:"choice: only if the merge takes it; former: a former address"`
}

// MergeMove counts the notes, the files, or the records that refer to a duplicate in one field.
type MergeMove struct {
	Label i18n.Text `json:"label"`
	Count int       `json:"count"`
	Stays bool      `json:"stays,omitempty" doc:"these carry authority, and stay with the duplicate"`
}

// RecordMerges names the merges in which a record takes part.
type RecordMerges struct {
	Into *RecordSummary  `json:"into,omitempty" doc:"the record into which this one was merged"`
	From []RecordSummary `json:"from" doc:"the duplicates that were merged into this one"`
}

// mergeOf completes a request. Its note has the duplicate's identifiers, so that a search for any of them finds the kept record.
func mergeOf(ctx context.Context, r *ReadContext, duplicate *record.State, in MergeRequest, language string) (merging.Merge, error) {
	survivor, err := r.FindAny(ctx, in.Into)
	identifiers := []string{r.NumberOf(duplicate)}
	if kind, known := r.Kinds.Kind(duplicate.Kind); known {
		for _, field := range kind.Fields {
			if field.Name == kind.Title || field.Rule == record.RuleUnique {
				identifiers = append(identifiers, duplicate.Text(field.Name))
			}
		}
	}
	note := i18n.T("merge.note", "Merged with a duplicate record: {{.record}}", "record", JoinNonEmpty(" · ", identifiers...))
	return merging.Merge{
		Actor: r.Actor, Duplicate: duplicate, Survivor: survivor, Take: in.Take, Note: i18n.For(language).Text(note),
	}, err
}

// PreviewMerge compares a duplicate with the record to keep, and counts what would move. It saves nothing.
func PreviewMerge(ctx context.Context, r *ReadContext, duplicate *record.State, into string, locale LocaleParams) (MergePreview, error) {
	localizer, err := locale.Localizer(r.Services)
	if err != nil {
		return MergePreview{}, err
	}
	merge, err := mergeOf(ctx, r, duplicate, MergeRequest{Into: into}, locale.Language)
	if err != nil {
		return MergePreview{}, err
	}
	preview := MergePreview{
		Duplicate: r.RecordSummary(duplicate.ID), Into: r.RecordSummary(merge.Survivor.ID), Fields: []MergeDifference{},
		Moves: mergeMoves(r, duplicate),
	}
	if _, err := merging.MergeDrafts(r.Desk, merge); err != nil {
		preview.Refusal = new(fault.MessageOf(err))
	}
	for _, merged := range merging.MergedFields(r.Desk, merge) {
		field := merged.Field
		shown := func(state *record.State) string {
			switch {
			case merged.IsAllAmounts:
				return merging.DescribeAmounts(r.Desk, state.Kind, state.Shown, localizer.Locale)
			case field.Type == record.TypeMoney && len(state.Shown(field.Name)) > 0:
				return r.AmountOf(state, field.Name).Format(localizer.Locale)
			}
			return localizer.FieldValue(field, new(r.fieldView(state.Kind, field, new(state.Fields[field.Name]))))
		}
		if !field.Hidden && field.Type != record.TypeEntry {
			preview.Fields = append(
				preview.Fields, MergeDifference{field.Name, field.Label, shown(duplicate), shown(merge.Survivor), string(merged.Outcome)},
			)
		}
	}
	return preview, nil
}

func mergeMoves(r *ReadContext, duplicate *record.State) []MergeMove {
	moves := []MergeMove{}
	for _, use := range append(r.Desk.UsesOf(duplicate, succession.Everything), filterUses(r, duplicate)...) {
		if !use.Kind.Has(trait.Internal) && !use.Field.Hidden {
			label := i18n.Join(" · ", i18n.Term(use.Kind.Label), i18n.Term(use.Field.Label))
			moves = append(moves, MergeMove{label, len(use.Records), use.Field.Meaning == record.Binding})
		}
	}
	if count := len(r.Conversation(duplicate)); count > 0 {
		moves = append(moves, MergeMove{Label: i18n.T("merge.notes", "Notes"), Count: count})
	}
	if count := len(attachment.Of(duplicate)); count > 0 {
		moves = append(moves, MergeMove{Label: i18n.Term(attachment.Definition().Label), Count: count})
	}
	return moves
}

// MergeRecords merges a duplicate into another record, and returns that one. language is that of the note which it gets.
func MergeRecords(ctx context.Context, r *ReadContext, duplicate *record.State, in MergeRequest, language string) (RecordView, error) {
	merge, err := mergeOf(ctx, r, duplicate, in, language)
	if err != nil {
		return RecordView{}, err
	}
	drafts, err := merging.MergeDrafts(r.Desk, merge)
	if err == nil {
		_, err = r.Desk.Store().Append(ctx, drafts...)
	}
	if err != nil {
		return RecordView{}, err
	}
	return r.RecordResponse(r.Store.View(merge.Survivor.ID))
}

// UndoMerge restores a merged duplicate, and returns it.
func UndoMerge(ctx context.Context, r *ReadContext, duplicate *record.State) (RecordView, error) {
	drafts, err := merging.UnmergeDrafts(r.Desk, r.Actor, duplicate)
	if err == nil {
		_, err = r.Desk.Store().Append(ctx, drafts...)
	}
	if err != nil {
		return RecordView{}, err
	}
	return r.RecordResponse(r.Store.View(duplicate.ID))
}

// ListMerges returns the record into which one was merged, and those that were merged into it.
func ListMerges(_ context.Context, r *ReadContext, state *record.State) (RecordMerges, error) {
	merges := RecordMerges{From: r.RecordSummaries(r.Cache.Duplicates(state))}
	if into := succession.MergedInto(state); into != (record.ID{}) {
		merges.Into = new(r.RecordSummary(into))
	}
	return merges, nil
}
