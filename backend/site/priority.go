package site

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// PriorityView is a priority with the reason for it.
type PriorityView struct {
	Key        string    `json:"key"`
	Label      string    `json:"label"`
	Reason     i18n.Text `json:"reason"`
	Overridden bool      `json:"overridden" doc:"set manually with a reason, instead of derived from impact and urgency"`
}

// PriorityView returns a ticket's priority and how it was determined.
func (se *Services) PriorityView(state *record.State) PriorityView {
	key := state.Shown(trait.FieldPriority).AsText()
	view := PriorityView{
		Key: key, Label: se.Label(state.Kind, trait.FieldPriority, key),
		Reason: i18n.Verbatim(state.Shown(trait.FieldPriorityReason).AsText()),
	}
	if view.Overridden = !view.Reason.IsZero(); !view.Overridden {
		view.Reason = priorityReason(se, state)
	}
	return view
}

// priorityReason explains a priority by its impact and urgency, or says that it was imported.
func priorityReason(v *Services, state *record.State) i18n.Text {
	impact, urgency := state.Shown(trait.FieldImpact).AsText(), state.Shown(trait.FieldUrgency).AsText()
	if impact == "" || urgency == "" {
		if len(state.Shown(trait.FieldPriority)) > 0 && len(state.Shown(trait.FieldSource)) > 0 {
			return i18n.T("api.priorityImported", "The priority was imported.")
		}
		return i18n.T("api.priorityIncomplete", "The priority is derived from impact and urgency, and one of them is missing.")
	}
	return i18n.T("api.priorityDerived", "Impact {{.impact}}, urgency {{.urgency}}.",
		"impact", i18n.Term(v.Label(state.Kind, trait.FieldImpact, impact)), "urgency",
		i18n.Term(v.Label(state.Kind, trait.FieldUrgency, urgency)),
	)
}
