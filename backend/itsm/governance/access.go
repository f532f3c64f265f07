package governance

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/service/approval"
)

// Record kinds: an access right, its grant to one person, and an access review campaign.
const (
	KindRight    = "access_right"
	KindGrant    = "access"
	KindCampaign = "access_review"
)

// Fields of these kinds.
const (
	FieldExcludes    = "excludes"
	FieldHolder      = "access_holder"
	FieldRight       = "of_right"
	FieldGrantProof  = "grant_proof"
	FieldRevokeProof = "revoke_proof"
	FieldEndReason   = "access_ending"
	FieldCampaigns   = "access_reviews"
	FieldAnswers     = "review_answers"
)

// States of a grant.
const (
	Requested = "requested"
	Approved  = "approved"
	Rejected  = "rejected"
	Granted   = "granted"
	Revoking  = "revoking"
	Revoked   = "revoked"
)

// Answers in an access review, followed by the other reasons for ending a grant.
const (
	Keep       = "keep"
	Change     = "change"
	Revoke     = "take_away"
	Unanswered = "unanswered"
	Expired    = "expired"
	HolderLeft = "left"
)

// accessKinds returns the record kinds for access rights, grants and access review campaigns.
func accessKinds() []record.Kind {
	return []record.Kind{
		ownedKind(record.Kind{Name: KindRight, Label: "Access right", Fields: []record.Definition{
			{
				Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service,
				Facet: true,
			},
			{Name: FieldAsset, Label: "Asset", Rule: record.RuleRegister, Type: record.TypeRef, Target: asset.Asset, Facet: true},
			{Name: trait.FieldTeam, Label: "Team", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team},
			{Name: FieldExcludes, Label: "Conflicts with", Rule: record.RuleSet, Type: record.TypeRef, Target: KindRight},
		}}),
		trait.Compose(record.Kind{Name: KindGrant, Label: "Access grant", Prefix: "ACC", Like: likeTickets, Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: trait.FieldDescription, Label: "Description", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
			{
				Name: FieldHolder, Label: "Person", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Person,
				Required: true, Facet: true,
			},
			{
				Name: FieldRight, Label: "Access right", Rule: record.RuleRegister, Type: record.TypeRef, Target: KindRight, Required: true,
				Facet: true,
			},
			{Name: FieldValidUntil, Label: "Valid until", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Judged: true},
			{Name: trait.FieldRejectReason, Label: "Rejection reason", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldGrantProof, Label: "Evidence of granting", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldRevokeProof, Label: "Evidence of revocation", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldEndReason, Label: "Revocation reason", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: []record.Choice{
				{Key: Expired, Label: "Expired"},
				{Key: HolderLeft, Label: "Person has left"},
				{Key: Revoke, Label: "Revoked in a review"},
				{Key: Unanswered, Label: "Not confirmed in a review"},
			}},
			{Name: FieldCampaigns, Label: "Access reviews", Rule: record.RuleSet, Type: record.TypeRef, Target: KindCampaign, Filter: true},
			{Name: FieldAnswers, Label: "Review decisions", Rule: record.RuleList, Type: record.TypeEntry},
		}}, trait.Numbered, trait.HasWorkflow, trait.HasComments, trait.HasApprovals, trait.Linked),
		ownedKind(record.Kind{Name: KindCampaign, Label: "Access review", Fields: []record.Definition{
			{
				Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service,
				Facet: true,
			},
			{Name: trait.FieldDueOn, Label: "Due date", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true, Required: true},
		}}, trait.HasWorkflow, trait.Finishable),
	}
}

// DefaultApproval returns the approval policy for access requests that applies if none is configured: the owner of the right decides.
func DefaultApproval() *approval.Policy {
	return &approval.Policy{Groups: []approval.GroupRule{{Label: "Owner of the right", Owner: true, Quorum: approval.Any}}}
}

// accessWorkflows returns the workflows of an access grant and of an access review campaign.
func accessWorkflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: KindGrant,
		States: []workflow.State{
			{Key: Requested, Label: "Requested", Phase: workflow.Open, Initial: true},
			{Key: Approved, Label: "To be granted", Phase: workflow.Open},
			{Key: Granted, Label: "Granted", Phase: workflow.Open},
			{Key: Revoking, Label: "To be revoked", Phase: workflow.Open},
			{Key: Revoked, Label: "Access revoked", Phase: workflow.Closed, Required: []string{FieldRevokeProof}},
			{Key: Rejected, Label: "Rejected", Phase: workflow.Closed, Required: []string{trait.FieldRejectReason}},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Requested, To: Approved, Label: "Approve", Roles: approverRoles},
			{From: Requested, To: Rejected, Label: "Reject", Roles: approverRoles},
			{From: Requested, To: Cancelled, Label: "Cancel access request"},
			{From: Approved, To: Granted, Label: "Mark as granted", Required: []string{FieldGrantProof}},
			{From: Approved, To: Cancelled, Label: "Cancel access request"},
			{From: Granted, To: Revoking, Label: "Revoke access"},
			{From: Revoking, To: Revoked, Label: "Mark as revoked"},
			{From: Revoking, To: Granted, Label: "Keep access"},
		},
	}, {
		Kind: KindCampaign,
		States: []workflow.State{
			{Key: Planned, Label: "Planned", Phase: workflow.Open, Initial: true},
			{Key: UnderWay, Label: "In progress", Phase: workflow.Open, Required: []string{trait.FieldOwner}},
			{Key: Closed, Label: "Closed", Phase: workflow.Closed},
			{Key: Cancelled, Label: "Cancelled", Phase: workflow.Closed},
		},
		Transitions: []workflow.Transition{
			{From: Planned, To: UnderWay, Label: "Start review"},
			{From: Planned, To: Cancelled, Label: "Cancel access review"},
			{From: UnderWay, To: Closed, Label: "Close and revoke unconfirmed access", TakenAfter: trait.FieldDueOn},
			{From: UnderWay, To: Cancelled, Label: "Cancel access review"},
		},
	}}
}
