// Package service holds the guards of risks, audits and attestations, and the system edits that keep access grants current.
// It also computes the area's views and documents.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
)

// Module returns what the governance area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     governance.Kinds(),
		Workflows: governance.Workflows(),
		Rules: map[string]desk.KindRules{
			governance.KindRisk: {Objection: riskObjection, Protects: desk.FactAttestations},
			governance.KindAudit: {
				Objection: recordObjection, Starts: map[string]string{governance.Planned: governance.UnderWay},
				OpenWhenFinal: []string{trait.FieldReviewOn},
			},
			governance.KindCampaign: {
				Starts: map[string]string{governance.Planned: governance.UnderWay}, PreviewTransition: askForDueDate,
				Complete: requireDueDate,
			},
			governance.KindPolicy:   {Permission: participantPermission(governance.KindPolicy)},
			governance.KindEvidence: {Protects: desk.FactAttestations},
			governance.KindFinding:  {Protects: desk.FactAttestations},
			governance.KindGrant: {
				Protects:        desk.FactAccessGrants,
				PrepareCreation: titleGrant,
				Objection:       recordObjection,
				Permission:      participantPermission(governance.KindGrant),
				Approval: desk.ApprovalRules{
					Default: governance.DefaultApproval, RequesterField: governance.FieldHolder, SubjectField: governance.FieldRight,
				},
			},
			governance.KindPrivacyRequest: {Permission: func(*record.Mutation) string { return policy.PrivacySearch }},
			governance.KindPrivacyTask:    {Permission: func(*record.Mutation) string { return policy.TicketCreate }},
			governance.KindBreach: {
				Derived:        governance.BreachDerivedFields,
				Objection:      breachObjection,
				TransitionForm: governance.BreachTransitionFields,
				OpenWhenFinal:  []string{governance.FieldSubjectsNotifiedAt},
				Approval:       desk.ApprovalRules{OwnerRequests: true},
			},
		},
		Fields: desk.FieldRules{Personal: []string{governance.FieldAcknowledgements, governance.FieldAnswers}},
		Guards: []desk.Guard{
			{Stage: desk.Ownership, Check: guardAttestation}, {Stage: desk.EachMutation, Check: guardValues},
			{Stage: desk.ProtectedFacts, Check: guardOwnAccess}, {Stage: desk.ProtectedFacts, Check: guardOwnAccessTasks},
			{Stage: desk.EachMutation, Check: guardSoARecords}, {Stage: desk.ProtectedFacts, Check: guardPrivacy},
			{Stage: desk.AuthorsDevice, Check: guardPartsOfFinal}, {Stage: desk.OnLeader, Check: guardPartsOfFinal},
		},
		Actions:     map[string]desk.SystemAction{actionPrivacy: {SkipsWorkflow: true}},
		IsRedundant: repeatsSoACreation,
	}
}
