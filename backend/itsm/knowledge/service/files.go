package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
)

// PublishedFiles returns the attachments of an article that requesters get. If its history cannot be read, those are only the ones that
// its text shows.
func PublishedFiles(d *desk.Desk, article *record.State) []attachment.File {
	files := attachment.Of(article)
	if len(files) == 0 {
		return nil
	}
	history, isRead := d.History(article.ID)
	if !isRead {
		return attachment.Embedded(article.ID, files, article.Text(knowledge.FieldBody))
	}
	return knowledge.PublishedFiles(article, history)
}

// FilesUnderReview returns the attachments that an approver decides on: the published ones, and those of the draft.
func FilesUnderReview(d *desk.Desk, article *record.State) []attachment.File {
	unpublished := slices.DeleteFunc(attachment.Of(article), func(file attachment.File) bool {
		return !slices.Contains(article.Texts(knowledge.FieldUnpublishedFiles), file.ID.String())
	})
	return slices.Concat(PublishedFiles(d, article), knowledge.FilesInTexts(article), unpublished)
}

// trackFiles records which attachments belong to an article's text, and which wait for its draft. The history alone would not do, because
// an erasure or an export loses it.
func trackFiles(c *desk.EffectContext) (derived []record.Mutation) {
	article := c.State
	if article.Kind != knowledge.Article || len(article.Fields[attachment.Field].Items) == 0 {
		return nil
	}
	mark := func(op record.Op, field, file string) {
		m := record.Mutation{Op: op, Record: article.ID, Field: field, Value: record.Text(file)}
		isRepeated := slices.ContainsFunc(derived, func(other record.Mutation) bool {
			return other.Field == field && other.Value.Equal(m.Value)
		})
		if article.FillSeen(&m); !isRepeated && slices.Contains(article.Texts(field), file) == (op == record.OpRemove) {
			derived = append(derived, m)
		}
	}
	inTexts := knowledge.FilesInTexts(article)
	before, err := c.Reader.Committed(article.ID)
	if err != nil || before == nil {
		before = &record.State{}
	} else if !before.Shown(knowledge.FieldBody).Equal(article.Shown(knowledge.FieldBody)) {
		history, _ := c.Desk.History(article.ID) // Requesters get nothing but the text's files while it cannot be read.
		inTexts = slices.Concat(inTexts, knowledge.FilesInTexts(before), knowledge.FilesInHistory(article, history))
	}
	for _, file := range inTexts {
		mark(record.OpAdd, knowledge.FieldTextFiles, file.ID.String())
	}
	status, hasDraft := statusAfter(c), knowledge.HasDraft(article)
	publishes := c.Edit.Action == actionPublish ||
		c.Edit.Action != actionDiscard && status == knowledge.Published && before.Text(knowledge.FieldStatus) != status
	isApproved := publishes && article.Text(knowledge.FieldStatus) != status // The leader publishes the draft with this edit.
	switch {
	case isApproved, !hasDraft && (publishes || knowledge.HasDraft(before)):
		for _, file := range article.Texts(knowledge.FieldUnpublishedFiles) {
			if mark(record.OpRemove, knowledge.FieldUnpublishedFiles, file); !publishes {
				mark(record.OpAdd, knowledge.FieldTextFiles, file) // It is discarded with its draft.
			}
		}
	case knowledge.IsPublished(before):
		for _, file := range attachment.Of(article) {
			switch {
			case file.Origin.Edit != c.Edit.ID || file.Inline:
			case !hasDraft && knowledge.WasDraftDiscardedAfter(article, c.Edit.Time):
				mark(record.OpAdd, knowledge.FieldTextFiles, file.ID.String())
			case hasDraft || status != knowledge.Published || !publishesAlone(c):
				mark(record.OpAdd, knowledge.FieldUnpublishedFiles, file.ID.String())
			}
		}
	}
	return derived
}

// publishesAlone reports whether an edit is the system's, or its author could publish a draft of the article without anybody else.
func publishesAlone(c *desk.EffectContext) bool {
	roles, err := desk.RolesOf(c.Reader, c.Edit.Author)
	return c.Edit.Author == record.ID{} ||
		err == nil && c.Desk.Rulebook().Policy.May(roles, policy.ArticlePublish).Allowed && !reviewPathOf(c.Desk, c.State).isApproval
}
