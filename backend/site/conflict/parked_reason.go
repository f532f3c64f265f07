package conflict

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/workflow"
)

// personalRefusals are the messages that address an edit's author, as those about a missing permission do.
var personalRefusals = []string{"desk.accountInactive", "desk.ownRequest", "desk.notApprover"}

// unconfirmedApprover is the one message with the code of a missing permission that addresses every reader.
const unconfirmedApprover = "integration.unconfirmedApprover"

// reasonView tells the reader why the leader parked an edit.
func reasonView(v *Reviewer, p store.ParkedEdit) ReasonView {
	reason := p.Outcome.Reason
	if reason == nil {
		return ReasonView{}
	}
	isPersonal := reason.Code == string(fault.Forbidden) && reason.Message().ID() != unconfirmedApprover ||
		slices.Contains(personalRefusals, reason.Message().ID())
	if author := v.Ref(p.Edit.Author).TitleOrEmpty(); isPersonal && author != "" && p.Edit.Author != v.Actor.Person {
		return ReasonView{reason.Code, i18n.T(
			"api.authorNotPermitted", "{{.person}} did not have permission for this edit when it was synced.", "person", author,
		)}
	}
	if reason.Message().ID() == "desk.staleTransition" {
		if sentence, wasRemoved := removedFromWorkflow(v, p.Edit); wasRemoved {
			return ReasonView{reason.Code, sentence}
		}
	}
	if reason.Message().ID() == record.ExistsMessage.ID() {
		sentence := record.ExistsMessage // The stored reason may hold advice that suits only the importer.
		if p.Edit.Action == desk.ActionImport && p.Edit.Author == v.Actor.Person {
			sentence = i18n.Join(" ", sentence, i18n.T("api.importAgain", "You can also import your file again."))
		}
		return ReasonView{reason.Code, sentence}
	}
	label := func(transition *record.Mutation) string { return targetLabel(v, p.Edit, transition) }
	return ReasonView{reason.Code, desk.ParkedMessage(p.Edit, reason, label)}
}

// removedFromWorkflow names a status or transition that an edit uses and that the workflow no longer has, if there is one.
func removedFromWorkflow(v *Reviewer, edit *record.Edit) (i18n.Text, bool) {
	for _, m := range slices.Backward(edit.Mutations) {
		state, _ := v.Store.View(m.Record) // without it, the leader's reason is shown
		if m.Op != record.OpTransition || state == nil {
			continue
		}
		machine, hasWorkflow := v.Desk.WorkflowOf(state)
		switch to := m.Value.AsText(); {
		case !hasWorkflow:
		case !slices.ContainsFunc(machine.States(), func(s workflow.State) bool { return s.Key == to }):
			return i18n.T("api.statusRemoved", "The chosen status has been removed from the workflow."), true
		case edit.Action != desk.ActionUndo && m.From != to && machine.Allowed(m.From, to) != nil:
			return i18n.T(
				"api.transitionRemoved", "The transition from “{{.from}}” to “{{.to}}” has been removed from the workflow.",
				"from", i18n.Term(machine.Label(m.From)), "to", i18n.Term(machine.Label(to)),
			), true
		}
	}
	return i18n.Text{}, false
}

// ReasonView says why something was not applied.
type ReasonView struct {
	Code     string    `json:"code"`
	Sentence i18n.Text `json:"sentence"`
}

// targetLabel returns the label of the state to which one of an edit's transitions leads.
func targetLabel(v *Reviewer, edit *record.Edit, transition *record.Mutation) string {
	kind := v.mutationKind(edit, transition)
	if kind == nil {
		return transition.Value.AsText()
	}
	return v.Label(kind.Name, transition.Field, transition.Value.AsText())
}
