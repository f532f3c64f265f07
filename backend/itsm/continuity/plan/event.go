package plan

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/bia"
)

// defaultAcknowledgeTimeout applies if a plan does not say when a step passes to the deputy.
const defaultAcknowledgeTimeout = 15 * time.Minute

// AcknowledgeTimeoutOf returns how long a step of a plan or an event may be ready before it passes to the deputy.
func AcknowledgeTimeoutOf(state *record.State) time.Duration {
	return cmp.Or(time.Duration(boundedMinutes(state.Shown(FieldAcknowledgeMinutes)))*time.Minute, defaultAcknowledgeTimeout)
}

// Event is one activation of a plan. People who cannot reach each other may each activate the plan, so an event can consist of several
// records.
type Event struct {
	Records            []*record.State // oldest first
	Start              time.Time       // when the outage began
	Declared           time.Time       // when the plan was activated
	Ended              time.Time       // zero while the event is active
	LastBackup         time.Time
	AcknowledgeTimeout time.Duration
	RTO                int // in minutes; 0 if there is none
	Steps              []Step
	Services           map[record.ID]bia.Objective
	Timeline           []TimelineEntry // oldest first
}

// GroupEventRecords groups a plan's event records, given oldest first, into events. People who activate a plan while disconnected each
// create a record. A record joins an event if both are exercises or both real emergencies, and it was created before that event ended.
func GroupEventRecords(states []*record.State) (events [][]*record.State) {
	for _, state := range states {
		at := slices.IndexFunc(events, func(event []*record.State) bool {
			first := max(slices.IndexFunc(event, isNotCancelled), 0)
			ended := cmp.Or(EndOf(event), EndOf(event[first:first+1]))
			return event[0].Shown(FieldOccasion).Equal(state.Shown(FieldOccasion)) &&
				(ended.IsZero() || state.Created.When().Time().Before(ended))
		})
		if at < 0 {
			events = append(events, []*record.State{state})
		} else {
			events[at] = append(events[at], state)
		}
	}
	return events
}

// isNotCancelled reports whether an event record has not been cancelled.
func isNotCancelled(state *record.State) bool {
	return state.Shown(trait.FieldStatus).AsText() != Cancelled
}

// IsCancelled reports whether all records of an event are cancelled.
func IsCancelled(states []*record.State) bool { return !slices.ContainsFunc(states, isNotCancelled) }

// IsRestored reports whether a person has marked an event record as restored, or closed it.
func IsRestored(state *record.State) bool {
	status := state.Text(trait.FieldStatus)
	return (status == Validated || status == Closed) && state.Origin(trait.FieldStatus).Author != (record.ID{})
}

// EndOf returns when the last of an event's records ended, or zero if one is still active. Once one is restored, those that people have
// only activated or have cancelled no longer count.
func EndOf(states []*record.State) (ended time.Time) {
	isRestored := slices.ContainsFunc(states, IsRestored)
	for _, state := range states {
		by := state.Origin(trait.FieldStatus)
		if isRestored && !IsRestored(state) && (by.Edit == state.Created.Edit || by.Author == record.ID{} || !isNotCancelled(state)) {
			continue
		}
		status := state.Fields[trait.FieldStatus].Values
		if len(status) == 0 || status[0].Value.AsText() == Active {
			return time.Time{}
		}
		at := status[0].When().Time()
		if status[0].Value.AsText() == Closed {
			at = cmp.Or(state.Time(trait.FieldResolvedAt), at)
		}
		ended = clock.Later(ended, at)
	}
	return ended
}

// RecordsOf returns all records of the event to which a record belongs.
func RecordsOf(records Records, state *record.State) []*record.State {
	for _, event := range GroupEventRecords(records.Referring(KindEvent, FieldPlan, state.Shown(FieldPlan).AsRef())) {
		if slices.ContainsFunc(event, func(other *record.State) bool { return other.ID == state.ID }) {
			return event
		}
	}
	return []*record.State{state}
}

// EventOf combines the records of one event. If they were created from different versions of the plan, the event has the steps of all
// versions.
func EventOf(states []*record.State) *Event {
	first := states[0]
	e := &Event{
		Records: states, Declared: first.Created.When().Time(), Ended: EndOf(states), RTO: boundedMinutes(first.Shown(bia.FieldRTO)),
		AcknowledgeTimeout: AcknowledgeTimeoutOf(first),
		Services:           map[record.ID]bia.Objective{},
	}
	e.Start = e.Declared
	known := map[string]bool{}
	for _, state := range states {
		if start := state.Time(trait.FieldStart); !start.IsZero() && start.Before(e.Start) {
			e.Start = start
		}
		e.LastBackup = cmp.Or(e.LastBackup, state.Time(FieldLastBackup))
		for _, step := range decodeSteps(state) {
			if !known[step.Key] {
				known[step.Key] = true
				e.Steps = append(e.Steps, step)
			}
		}
		for _, item := range state.Fields[FieldObjectives].Items {
			service, objective := decodeObjective(item.Value)
			e.Services[service] = cmp.Or(e.Services[service], objective)
		}
		for _, item := range state.Fields[FieldTimeline].Items {
			e.Timeline = append(e.Timeline, decodeTimelineEntry(item))
		}
	}
	slices.SortStableFunc(e.Timeline, func(a, b TimelineEntry) int { return a.At.Compare(b.At) })
	if start, at := lastCorrection(states, trait.FieldStart); !start.IsZero() && !start.After(at) && !start.After(cmp.Or(e.Ended, at)) {
		e.Start = start
	}
	backup, _ := lastCorrection(states, FieldLastBackup)
	e.LastBackup = cmp.Or(backup, e.LastBackup)
	return e
}

// lastCorrection returns the time that was last entered in a field of any of an event's records after its creation, and when that was.
func lastCorrection(states []*record.State, field string) (value, at time.Time) {
	for _, state := range states {
		if by := state.Origin(field); !by.Edit.IsZero() && by.Edit != state.Created.Edit && by.When().Time().After(at) {
			value, at = state.Time(field), by.When().Time()
		}
	}
	return value, at
}

// LeadingRecord returns the record that stands for an event: the first that is active while it runs, and otherwise the first restored one.
func LeadingRecord(states []*record.State) *record.State {
	isLeading := IsRestored
	if EndOf(states).IsZero() {
		isLeading = func(state *record.State) bool { return EndOf([]*record.State{state}).IsZero() }
	}
	return states[max(slices.IndexFunc(states, isLeading), 0)]
}

// ProgressEntries returns, by step key, the begun, done and skipped entries that have not been undone.
func (e *Event) ProgressEntries() map[string][]TimelineEntry {
	undone := map[record.ID]bool{}
	for _, entry := range e.Timeline {
		for _, id := range entry.Undoes {
			undone[id] = true
		}
	}
	byStep := map[string][]TimelineEntry{}
	for _, entry := range e.Timeline {
		if !undone[entry.ID] && (entry.Action == Begun || entry.Action == Done || entry.Action == Skipped) {
			byStep[entry.Step] = append(byStep[entry.Step], entry)
		}
	}
	return byStep
}

// PrepareEntry returns why a new timeline entry is refused, or "": its time is before the event or in the future, its note is empty, its
// step is unknown, or it completes a decision without a valid answer. It clears an answer that does not apply. An entry that reopens a step
// is made to list the entries that it undoes, unless its author has listed them, so that concurrent entries by others survive.
func (e *Event) PrepareEntry(entry *TimelineEntry, now time.Time) i18n.Text {
	at := slices.IndexFunc(e.Steps, func(s Step) bool { return s.Key == entry.Step })
	switch {
	case !entry.At.IsZero() && (entry.At.Before(e.Start.Truncate(time.Minute)) || entry.At.After(now)):
		return i18n.T(
			"continuity.entryTimeOutOfRange",
			"This time is before the start of the event or in the future. Correct the time or the event's start.",
		)
	case entry.Action == Noted && entry.Text == "":
		return i18n.T("continuity.emptyNote", "Enter a note about what happened.")
	case at < 0 && (entry.Step != "" || entry.Action != Noted):
		return i18n.T("continuity.unknownStep", "This event has no such step.")
	case entry.Action != Done || len(e.Steps[at].Answers) == 0:
		entry.Answer = ""
	case !slices.Contains(e.Steps[at].Answers, entry.Answer):
		return i18n.T("continuity.answerRequired", "This step is a decision. Choose one of its answers.")
	}
	if entry.Action == Reopened && entry.Undoes == nil {
		for _, seen := range e.ProgressEntries()[entry.Step] {
			entry.Undoes = append(entry.Undoes, seen.ID)
		}
	}
	return i18n.Text{}
}

// IsParticipantMutation reports whether a mutation only appends to an event's timeline, drill log or attachments, as participants may.
func IsParticipantMutation(kind string, m *record.Mutation) bool {
	return kind == KindEvent && m.Op == record.OpAppend && slices.Contains([]string{FieldTimeline, FieldDrill, attachment.Field}, m.Field)
}

// RTO returns a plan's recovery time objective in minutes: its own, or else the longest of its services. It is 0 if there is none.
func RTO(plan *record.State, services []record.ID, objectives map[record.ID]bia.Objective) int {
	longest := 0
	for _, service := range services {
		longest = max(longest, objectives[service].RTO)
	}
	return cmp.Or(boundedMinutes(plan.Shown(bia.FieldRTO)), longest)
}
