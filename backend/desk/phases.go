package desk

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/workflow"
)

func IsFinalPhaseName(phase string) bool {
	return phase == string(workflow.Resolved) || phase == string(workflow.Closed)
}

func (d *Desk) IsFinished(one *record.State) bool {
	phase := d.PhaseOf(one)
	return phase == string(workflow.Closed) || phase == string(workflow.Resolved)
}

// PhaseMerged is what a ticket is in that stands in another one. It is done with there, whatever its own status says.
const PhaseMerged = "merged"

// MergedInto gives the ticket that one stands in, or the zero id.
func (d *Desk) MergedInto(state *record.State) record.ID {
	return d.MergedIntoBy(d.Views(), state)
}

// MergedIntoBy is MergedInto for the records of one reader, such as committed state.
func (d *Desk) MergedIntoBy(r record.Reader, state *record.State) record.ID {
	if mergedInto := d.RulesOf(state.Kind).MergedInto; mergedInto != nil {
		return mergedInto(r, state)
	}
	return record.ID{}
}

// IsWorkedOnElsewhere reports whether the work on a record goes on at another site or in another ticket.
func (d *Desk) IsWorkedOnElsewhere(r record.Reader, state *record.State) bool {
	return sitemove.MovedTo(state) != "" || d.MergedIntoBy(r, state) != (record.ID{})
}

// IsActive reports whether the work on a record is not over.
func (d *Desk) IsActive(state *record.State) bool {
	phase := d.PhaseOf(state)
	return phase == string(workflow.Open) || phase == string(workflow.Paused)
}

// MergedFrom returns the records that were merged into one, directly or through others, oldest first.
func (d *Desk) MergedFrom(state *record.State) ([]*record.State, error) {
	if mergedFrom := d.RulesOf(state.Kind).MergedFrom; mergedFrom != nil {
		return mergedFrom(d, state)
	}
	return nil, nil
}

// Due returns a record's next deadline, or zero if it has none.
func (d *Desk) Due(state *record.State) clock.Stamp {
	if due := d.RulesOf(state.Kind).Due; due != nil {
		return due(d, state)
	}
	return 0
}
