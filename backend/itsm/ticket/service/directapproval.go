package service

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

// exampleApproversMax limits the people whom a ticket's page suggests asking.
const exampleApproversMax = 3

// DirectApproval tells an agent how a ticket without configured approvers gets its approval.
type DirectApproval struct {
	Request    string      `json:"request,omitempty" doc:"the label of the transition that requests it, unless that has been taken"`
	Approve    string      `json:"approve" doc:"the label of the transition that gives it"`
	ApproveTo  string      `json:"approveTo" doc:"the status that follows the approval"`
	RejectTo   string      `json:"rejectTo,omitempty" doc:"the status that follows a rejection, once the approval has been requested"`
	MayApprove bool        `json:"mayApprove" doc:"you have one of the roles"`
	Roles      []i18n.Text `json:"roles" doc:"the roles that may approve"`
	People     []string    `json:"people,omitempty" doc:"the names of up to three people with one of the roles"`
}

// BuildDirectApproval returns the direct approval that a ticket still needs, or nil.
func BuildDirectApproval(v *site.Services, state *record.State) *DirectApproval {
	direct := v.Desk.DirectApprovalOf(state)
	if direct == nil {
		return nil
	}
	view := &DirectApproval{
		Approve:    cmp.Or(direct.Approve.Label, v.Label(state.Kind, trait.FieldStatus, direct.Approve.To)),
		ApproveTo:  direct.Approve.To,
		RejectTo:   direct.Reject.To,
		MayApprove: slices.Contains(direct.People, v.Actor.Person),
		Roles:      i18n.Each(v.Desk.Rulebook().Policy.RoleLabel, direct.Approve.Roles),
	}
	if direct.Request.To != "" {
		view.Request = cmp.Or(direct.Request.Label, v.Label(state.Kind, trait.FieldStatus, direct.Request.To))
	}
	for _, person := range direct.People[:min(len(direct.People), exampleApproversMax)] {
		view.People = append(view.People, v.Desk.NameOf(person))
	}
	return view
}
