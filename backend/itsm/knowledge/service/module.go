// Package service holds the permissions and approval rules of knowledge articles.
// It also computes the area's views and documents.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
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
		}},
	}
}

// articlePermission returns the permission to publish articles if the mutation publishes one, and otherwise "".
func articlePermission(m *record.Mutation) string {
	if m.Field == knowledge.FieldStatus && m.Value.AsText() == knowledge.Published {
		return policy.ArticlePublish
	}
	return ""
}
