package api

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// PriorityView is a priority with the reason for it.
type PriorityView struct {
	Key        string `json:"key"`
	Label      string `json:"label"`
	Reason     string `json:"reason"`
	Overridden bool   `json:"overridden" doc:"somebody chose it and said why; otherwise it follows from impact and urgency"`
}

// PriorityView gives a ticket's priority with how it came about.
func (v *Services) PriorityView(state *record.State) PriorityView {
	key := state.Shown(trait.FieldPriority).AsText()
	view := PriorityView{Key: key, Label: v.Label(state.Kind, trait.FieldPriority, key), Reason: state.Shown(trait.FieldPriorityReason).AsText()}
	if view.Overridden = view.Reason != ""; !view.Overridden {
		view.Reason = priorityReason(v, state)
	}
	return view
}

// priorityReason says what impact and urgency a priority follows from, or that another tool gave it.
func priorityReason(v *Services, state *record.State) string {
	impact, urgency := state.Shown(trait.FieldImpact).AsText(), state.Shown(trait.FieldUrgency).AsText()
	if impact == "" || urgency == "" {
		if len(state.Shown(trait.FieldPriority)) > 0 && len(state.Shown(trait.FieldSource)) > 0 {
			return "It came with the import."
		}
		return "It follows from impact and urgency, and one of them is missing."
	}
	return "Impact " + v.Label(state.Kind, trait.FieldImpact, impact) + ", urgency " + v.Label(state.Kind, trait.FieldUrgency, urgency) + "."
}
