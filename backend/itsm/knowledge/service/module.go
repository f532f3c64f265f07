// Package service holds the permissions and approval rules of knowledge articles.
// It also computes the area's views and documents.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/site"
)

// Module returns what the knowledge area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     knowledge.Kinds(),
		Workflows: knowledge.Workflows(),
		Rules: map[string]desk.KindRules{knowledge.Article: {
			Permission:     articlePermission,
			IsUnrestricted: knowledge.IsRating,
			Approval:       desk.ApprovalRules{RefusalList: knowledge.FieldFeedback},
			Drafts:         knowledge.DraftOf,
			SearchedFiles:  knowledge.CurrentFiles,
			InitialValues:  ownerAndReviewDate,
			Complete:       completeEdit,
			Reconcile:      reconcileEdit,
		}},
		Effects: []desk.Effect{
			{Stage: desk.BeforeApproval, Derive: reopenApproval}, {Stage: desk.AfterApproval, Derive: maintainVersions},
			{Stage: desk.AfterApproval, Derive: trackFiles},
		},
	}
}

// Extension keeps an article's draft and its pictures out of PDFs.
func Extension() site.Extension {
	return site.Extension{
		Kinds:  map[string]site.Presenter{knowledge.Article: {PDFFiles: knowledge.CurrentFiles, PublishedFiles: PublishedFiles}},
		Fields: map[string]site.FieldOptions{knowledge.FieldDraftTitle: site.Internal, knowledge.FieldDraftBody: site.Internal},
	}
}

// articlePermission returns the permission to publish articles if the mutation publishes one, and otherwise "".
func articlePermission(m *record.Mutation) string {
	if m.Field == knowledge.FieldStatus && m.Value.AsText() == knowledge.Published {
		return policy.ArticlePublish
	}
	return ""
}
