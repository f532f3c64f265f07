// Package knowledge defines knowledge base articles, their workflow and reader feedback.
//
// It is the root of the knowledge area. Operations are in service, routes in httpapi, and module registers the area.
package knowledge

import (
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Article is the record kind.
const Article = "article"

// AddressPrefix is followed by an article's id in a link to it. Unlike its number, the id is known offline.
const AddressPrefix = "/knowledge/"

// Field names.
const (
	FieldTitle  = "title"
	FieldBody   = "body"
	FieldStatus = "status"

	FieldReviewOn   = "review_on"
	FieldInPortal   = "in_portal"
	FieldHelpful    = "helpful"
	FieldNotHelpful = "not_helpful"
	FieldFeedback   = "feedback" // readers' feedback and the answers to it

	FieldDraftTitle     = "draft_title"
	FieldDraftBody      = "draft_body"
	FieldStaysPublished = "stays_published" // readers keep the article although its status has left Published

	FieldTextFiles        = "draft_files"       // the ids of the attachments that readers get only while the text shows them
	FieldUnpublishedFiles = "unpublished_files" // the ids of those that were attached beside the draft, until that is published
)

// States of an article.
const (
	Draft     = "draft"
	Review    = "review"
	Published = "published"
	Retired   = "retired"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	kind := record.Kind{
		Name: Article, Label: "Article", Prefix: "KB", Shared: true, Title: FieldTitle,
		LinkedAs: map[string]string{"incident": link.Explains, "request": link.Explains},
		Traits:   []record.Trait{trait.Numbered, trait.Titled, trait.Owned, trait.Linked},
		// A review returns only the revision of a published article.
		StatusAlias: record.StatusAlias{Stored: Draft, Listed: Published, While: FieldStaysPublished},
		Fields: []record.Definition{
			{Name: "number", Label: "Number", Rule: record.RuleNumber, Type: record.TypeText, Searchable: true},
			{Name: record.FieldFormerNumbers, Label: "Former numbers", Rule: record.RuleSet, Type: record.TypeText, Searchable: true},
			{Name: FieldTitle, Label: "Title", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldBody, Label: "Text", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			{Name: FieldStatus, Label: "Status", Rule: record.RuleState, Type: record.TypeChoice, Facet: true},
			{Name: "owner", Label: "Owner", Rule: record.RuleRegister, Type: record.TypeRef, Target: "person", Facet: true},
			{Name: FieldReviewOn, Label: "Review date", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true},
			{Name: "category", Label: "Category", Rule: record.RuleRegister, Type: record.TypeText, Facet: true},
			{Name: "services", Label: "Services", Rule: record.RuleSet, Type: record.TypeRef, Target: "service"},
			{Name: "tags", Label: "Tags", Rule: record.RuleSet, Type: record.TypeText, Facet: true, Searchable: true},
			{Name: FieldInPortal, Label: "Visible in the portal", Rule: record.RuleRegister, Type: record.TypeFlag, Filter: true},
			attachment.Definition(),
			trait.Links(),
			{Name: FieldHelpful, Label: "Helpful", Rule: record.RuleCounter, Type: record.TypeInteger},
			{Name: FieldNotHelpful, Label: "Not helpful", Rule: record.RuleCounter, Type: record.TypeInteger},
			{Name: FieldFeedback, Label: "Feedback", Rule: record.RuleList, Type: record.TypeEntry},
			{Name: FieldDraftTitle, Label: "Draft title", Rule: record.RuleRegister, Type: record.TypeText, Judged: true, Appended: true},
			{Name: FieldDraftBody, Label: "Draft text", Rule: record.RuleText, Type: record.TypeMarkdown, Judged: true, Appended: true},
			{Name: FieldTextFiles, Label: "Attachments", Rule: record.RuleSet, Type: record.TypeText, Hidden: true},
			{Name: FieldUnpublishedFiles, Label: "Unpublished files", Rule: record.RuleSet, Type: record.TypeText, Hidden: true},
			{Name: FieldStaysPublished, Label: "Published", Rule: record.RuleRegister, Type: record.TypeFlag, Hidden: true, Filter: true},
		},
	}
	return []record.Kind{trait.WithApprovedFields(trait.Extend(kind, trait.HasApprovals), FieldTitle, FieldBody)}
}

// Workflows returns the workflow of an article.
func Workflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: Article,
		States: []workflow.State{
			{Key: Draft, Label: "Draft", Phase: workflow.Open, Initial: true},
			{Key: Review, Label: "In review", Phase: workflow.Open},
			{Key: Published, Label: "Published", Phase: workflow.Open},
			{Key: Retired, Label: "Retired", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Draft, To: Review, Label: "Submit for review", Required: []string{FieldBody}},
			{From: Draft, To: Published, Label: "Publish", Required: []string{FieldBody}},
			{From: Draft, To: Retired, Label: "Retire"},
			{From: Review, To: Published, Label: "Publish", Required: []string{FieldBody}},
			{From: Review, To: Draft, Label: "Return to draft"},
			{From: Published, To: Review, Label: "Review again"},
			{From: Published, To: Retired, Label: "Retire"},
			{From: Retired, To: Draft, Label: "Reopen"},
		},
	}}
}

// IsInPortal reports whether an article is offered to requesters.
func IsInPortal(article *record.State) bool {
	return IsPublished(article) && article.Shown(FieldInPortal).AsFlag()
}
