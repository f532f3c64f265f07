package service

import (
	"context"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/site"
)

// TicketCopy is the source and age of a read-only copy.
type TicketCopy struct {
	Tool        string            `json:"tool" doc:"the product's name"`
	Number      string            `json:"number"`
	URL         string            `json:"url"`
	CurrentAsOf time.Time         `json:"currentAsOf"`
	Outdated    bool              `json:"outdated" doc:"the last update failed, or the next one is overdue"`
	FollowUp    map[string]string `json:"followUp,omitempty" doc:"impact and urgency for a follow-up, if they differ from the copy's"`
}

func GetCopy(ctx context.Context, r *site.ReadContext, id string) (TicketCopy, error) {
	state, err := r.FindAny(ctx, id)
	if err != nil {
		return TicketCopy{}, err
	}
	from := migration.ProvenanceOf(state)
	if !from.IsCopy {
		return TicketCopy{}, fault.New(fault.NotFound, Op, i18n.T("migration.notACopy", "This record is not a read-only copy."))
	}
	run := Progress[migration.Run](r.Cache, from.Import, migration.RunJob)
	written := state.Origin(trait.FieldSource).At.Time()
	view := TicketCopy{Tool: migration.ToolName(from.Tool), Number: from.Number, URL: from.URL, CurrentAsOf: written, Outdated: true}
	if from.IsOpen { // most updates do not look at closed tickets
		view.CurrentAsOf = clock.Later(written, run.CurrentAsOf)
	}
	if source := r.Cache.Get(from.Import); source != nil {
		settings := migration.SettingsOf(source)
		view.Outdated = run.Error != migration.Message{} || r.AsOf.Sub(clock.Later(written, run.Finished)) > 2*settings.Interval()
	}
	view.FollowUp = priorityInputs(r, state)
	return view, nil
}

// priorityInputs returns an impact and an urgency from which a ticket's imported priority follows, or nil if its own already give it.
// Jira and Zammad have neither, and not every agent may override a priority.
func priorityInputs(r *site.ReadContext, state *record.State) (inputs map[string]string) {
	matrix := r.Desk.Rulebook().Priorities
	fits := func(impact, urgency string) bool {
		priority, _ := matrix.Priority(impact, urgency)
		return priority == state.Text(trait.FieldPriority)
	}
	if fits(state.Text(trait.FieldImpact), state.Text(trait.FieldUrgency)) {
		return nil
	}
	for _, impact := range matrix.Impacts() { // the last match has the lowest impact
		for _, urgency := range matrix.Urgencies() {
			if fits(impact.Key, urgency.Key) {
				inputs = map[string]string{trait.FieldImpact: impact.Key, trait.FieldUrgency: urgency.Key}
			}
		}
	}
	return inputs
}
