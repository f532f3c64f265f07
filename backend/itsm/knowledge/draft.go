package knowledge

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// DraftedFields are the fields that have a draft. They hold the published version themselves, so that whatever knows nothing of drafts,
// such as search and scripts, reads that one.
var DraftedFields = []string{FieldTitle, FieldBody}

// DraftOf maps each of DraftedFields to the field with its draft. Publishing leaves the text there, for late edits to merge with.
var DraftOf = map[string]string{FieldTitle: FieldDraftTitle, FieldBody: FieldDraftBody}

// IsPublished reports whether an article has a version for readers. That stays so while it is reviewed again.
func IsPublished(article *record.State) bool {
	status := article.Text(FieldStatus)
	return !article.Archived && (status == Published || status != Retired && article.Shown(FieldStaysPublished).AsFlag())
}

// Drafted returns the draft of one of DraftedFields, or nil if it has none that differs from the field.
func Drafted(article *record.State, field string) record.Value {
	draft := article.Shown(DraftOf[field])
	if article.Text(DraftOf[field]) != "" && !draft.IsErased() && !draft.Equal(article.Shown(field)) {
		return draft
	}
	return nil
}

// HasDraft reports whether an article has unpublished edits.
func HasDraft(article *record.State) bool {
	return Drafted(article, FieldTitle) != nil || Drafted(article, FieldBody) != nil || HasDraftConflict(article)
}

// WasDraftDiscardedAfter reports whether an article without a draft lost its last one after a time, and without publishing it.
func WasDraftDiscardedAfter(article *record.State, at clock.Stamp) bool {
	drafted := max(article.Origin(FieldDraftTitle).At, article.Origin(FieldDraftBody).At)
	return drafted > max(at, article.Origin(FieldTitle).At, article.Origin(FieldBody).At)
}

// HasDraftConflict reports whether edits of the draft overlap, and nobody has chosen between them yet.
func HasDraftConflict(article *record.State) bool {
	return slices.ContainsFunc(DraftedFields, func(field string) bool {
		draft := article.Fields[DraftOf[field]]
		return len(draft.Conflicts()) > 0
	})
}

// Write returns the mutation that replaces a title or text, or its draft.
func Write(article *record.State, field string, value record.Value) record.Mutation {
	m := article.SetMutation(field, value)
	if field == FieldBody || field == FieldDraftBody {
		m.Op, m.Base = record.OpText, article.Shown(field)
	}
	return m
}
