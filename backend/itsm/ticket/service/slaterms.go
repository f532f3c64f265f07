package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/branch"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// slaChoice determines a ticket's SLA targets: the name of its SLA, and its priority.
type slaChoice struct{ level, priority string }

// slaChoiceOf returns the SLA name and the priority that select a ticket's SLA targets.
func slaChoiceOf(r record.Reader, value func(field string) record.Value) slaChoice {
	return slaChoice{slaNameOf(r, value), value(trait.FieldPriority).AsText()}
}

// targetEvents returns the SLA events that do not come from phases or replies: each set of targets that applied, a response in person,
// a manual due time, and team and approval periods. It reports false if no SLA ever applied.
func targetEvents(d *desk.Desk, r record.Reader, state *record.State) (events []sla.Event, hasSLA bool) {
	former, teamSince := ticket.PastTerms(state)
	kind, choice := state.Kind, slaChoiceOf(r, state.Shown)
	add := func(from sla.Event) {
		from.Targets, from.Policy, from.OnChange = targetsFor(d, state, kind, choice, time.Time{})
		from.TargetsAt = historicTargets(d, state, kind, choice)
		hasSLA = hasSLA || from.Targets != nil
		events = append(events, from)
	}
	for _, terms := range slices.Backward(former) { // each entry says what differed before it
		if terms.Chosen || terms.Kind != "" {
			add(sla.Event{At: terms.Until, Tie: terms.Edit, Type: sla.Retargeted})
		}
		if kind = cmp.Or(terms.Kind, kind); terms.Chosen {
			choice = slaChoice{terms.Level, terms.Priority}
		}
	}
	add(sla.Event{At: state.Created.When().Time(), Tie: state.Created.Edit.String(), Type: sla.Created})
	slices.Reverse(events)
	if !hasSLA {
		return nil, false
	}
	if wasAnsweredInPerson(state) { // sorts after the creation, which has the same time
		events = append(events, sla.Event{
			At: state.Created.When().Time(), Tie: state.Created.Edit.String() + " spoken", Type: sla.Answered,
		})
	}
	if due := state.Shown(ticket.FieldDueOverride); len(due) > 0 {
		set := state.Fields[ticket.FieldDueOverride].Values[0]
		events = append(events, sla.Event{
			At: set.When().Time(), Tie: set.Edit.String(), Type: sla.DueOverridden, Due: due.AsInstant().Time(),
			Reason: state.Shown(ticket.FieldDueReason).AsText(),
		})
	}
	if current := events[len(events)-1].Targets; current == nil || len(current.Agreements) > 0 || !current.Approval.IsZero() {
		events = append(events, handlingEvents(d, r, state, former, teamSince)...)
	}
	return events, true
}

// targetsFor returns a ticket's targets at an instant, or under the desk's own rulebook if that is zero. It passes over the versions of
// a policy that are only for newer tickets.
func targetsFor(d *desk.Desk, state *record.State, kind string, c slaChoice, at time.Time) (*sla.TargetSet, string, sla.ChangeRule) {
	rules := d.Rulebook()
	if !at.IsZero() {
		rules = rules.At(at)
	}
	targets, policy, onChange := targetsAtSite(d, rules, state, kind, c)
	if targets == nil || !targets.IsForNewTickets || d.Rulebook().Published == nil {
		return targets, policy, onChange
	}
	for published, load := range d.Rulebook().Published {
		if !at.IsZero() && published.Time().After(at) || load() == nil {
			continue
		}
		targets, policy, onChange = targetsAtSite(d, load(), state, kind, c)
		if targets == nil || !targets.IsForNewTickets || published <= state.Created.At {
			break
		}
	}
	return targets, policy, onChange
}

// targetsAtSite returns a ticket's targets under one rulebook, by its site's policy and in the business hours that the site had when it
// got the ticket.
func targetsAtSite(
	d *desk.Desk, rules *desk.Rulebook, state *record.State, kind string, c slaChoice,
) (*sla.TargetSet, string, sla.ChangeRule) {
	code := state.Space.Site()
	if rules.Configuration == nil {
		return rules.SLATargets(kind, c.level, c.priority)
	}
	named := rules.Configuration.SLA.AtSite(kind, c.level, func(p *sla.Policy) bool { return d.IsAmongSites(code, p.File, p.Sites) })
	targets, policy, onChange := rules.SLATargets(kind, named, c.priority)
	if targets != nil && targets.HasStandardHours {
		own := branch.CalendarAt(d.Records().Site(code), state.Created.At, targets.Calendar, rules.Configuration.Calendars)
		if own != targets.Calendar {
			targets = new(*targets)
			targets.Calendar = own
		}
	}
	return targets, policy, onChange
}

// inPersonChannels are the channels on which an agent talks with the requester while entering the ticket.
var inPersonChannels = []string{"phone", "walk_in"}

// wasAnsweredInPerson reports whether a person other than the requester entered the ticket with the channel phone or walk-in. That counts
// as the first response. It is false for a ticket from another tool.
func wasAnsweredInPerson(state *record.State) bool {
	author := state.Created.Author
	return ticket.IsNative(state) && author != (record.ID{}) && author != state.Shown(trait.FieldCaller).AsRef() &&
		slices.Contains(inPersonChannels, state.Shown(ticket.FieldChannel).AsText())
}

// historicTargets returns a function that looks up the SLA targets and their policy in force at an instant, or nil if the rulebook has
// no history. An imported ticket is never under an older version than that of its import.
func historicTargets(d *desk.Desk, state *record.State, kind string, c slaChoice) func(time.Time) (*sla.TargetSet, string) {
	if d.Rulebook().At == nil {
		return nil
	}
	return func(at time.Time) (*sla.TargetSet, string) {
		if createdAt := state.Created.At.Time(); at.Before(createdAt) {
			at = createdAt
		}
		targets, policy, _ := targetsFor(d, state, kind, c, at)
		return targets, policy
	}
}

// handlingEvents returns the SLA events for the periods in which teams had a ticket, and in which it waited for approval. The periods that
// have ended come from former (see ticket.PastTerms), and the current ones from state.
func handlingEvents(d *desk.Desk, r record.Reader, state *record.State, former []ticket.Terms, teamSince time.Time) []sla.Event {
	var events []sla.Event
	add := func(at time.Time, tie string, what sla.EventType, team record.ID) {
		event := sla.Event{At: at, Tie: tie, Type: what}
		if team != (record.ID{}) {
			event.Party, event.MatchesParty = d.TitleLookup(r)(team), agreementMatcher(d, r, team)
		}
		events = append(events, event)
	}
	for _, terms := range former {
		if terms.Team != (record.ID{}) {
			add(terms.TeamSince, terms.Edit, sla.Assigned, terms.Team)
			add(terms.Until, terms.Edit, sla.Assigned, record.ID{})
		}
		if !terms.ApprovalSince.IsZero() {
			add(terms.ApprovalSince, terms.Edit, sla.Submitted, record.ID{})
			add(terms.Until, terms.Edit, sla.Decided, record.ID{})
		}
	}
	if team := state.Shown(trait.FieldTeam).AsRef(); team != (record.ID{}) {
		assignment := state.Fields[trait.FieldTeam].Values[0]
		add(teamSince, assignment.Edit.String()+" to", sla.Assigned, team) // sorts after it left the previous team
	}
	if since := awaitingApprovalSince(d, r, state); !since.IsZero() {
		add(since, state.Changed.Edit.String(), sla.Submitted, record.ID{})
	}
	return events
}

// agreementMatcher returns a function that reports whether an operational level agreement is with a team.
func agreementMatcher(d *desk.Desk, r record.Reader, team record.ID) func(*sla.PartyTarget) bool {
	state, err := r.Committed(team)
	return func(agreement *sla.PartyTarget) bool {
		return err == nil && d.Identifies(state, agreement.File, agreement.Party)
	}
}

// awaitingApprovalSince returns since when a ticket has waited for an approval that has an SLA target, or the zero time.
func awaitingApprovalSince(d *desk.Desk, r record.Reader, state *record.State) time.Time {
	targets := currentTargets(d, r, state)
	status := state.Fields[trait.FieldStatus].Values
	if targets == nil || targets.Approval.IsZero() || len(status) != 1 || status[0].Value.AsText() != targets.Options.ApprovalState {
		return time.Time{}
	}
	return status[0].When().Time()
}

// currentTargets returns the SLA targets that the configuration in force sets for a ticket's kind, SLA and priority, or nil.
func currentTargets(d *desk.Desk, r record.Reader, state *record.State) *sla.TargetSet {
	if d.Rulebook().SLATargets == nil {
		return nil
	}
	targets, _, _ := targetsFor(d, state, state.Kind, slaChoiceOf(r, state.Shown), time.Time{})
	return targets
}

// recordFormerTerms returns the mutation that records the SLA, priority, team or approval period that applied to a ticket until an edit
// changed it, so that its clocks can be computed from the record alone. A former team is recorded only if it had an agreed target. It
// returns nil for imports, new records and edits that change none of these.
func recordFormerTerms(c *desk.EffectContext) []record.Mutation {
	d, r, e, state, consequences := c.Desk, c.Reader, c.Edit, c.State, c.Derived
	if e.Action == desk.ActionImport || !d.Kinds().Has(state.Kind, trait.HasSLA) {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil || before == nil {
		return nil
	}
	terms := ticket.Terms{}
	past, teamSince := ticket.PastTerms(lineage.Whole(r, before))
	var derived []record.Pair
	for i := range consequences {
		if m := &consequences[i]; m.Record == state.ID && m.Op == record.OpSet {
			derived = append(derived, record.Pair{Field: m.Field, Value: m.Value})
		}
	}
	was, is := slaChoiceOf(r, before.Shown), slaChoiceOf(r, desk.ValuesAfter(state, derived))
	if was != is {
		terms.Chosen, terms.Level, terms.Priority = true, was.level, was.priority
	}
	targets := currentTargets(d, r, before)
	if team := before.Shown(trait.FieldTeam).AsRef(); targets != nil && len(targets.Agreements) > 0 &&
		team != state.Shown(trait.FieldTeam).AsRef() {
		agreed := agreementMatcher(d, r, team)
		if slices.ContainsFunc(targets.Agreements, func(agreement sla.PartyTarget) bool { return agreed(&agreement) }) {
			terms.Team, terms.TeamSince = team, teamSince
		}
	}
	if !before.Shown(trait.FieldStatus).Equal(state.Shown(trait.FieldStatus)) {
		terms.ApprovalSince = awaitingApprovalSince(d, r, before)
	}
	if e.Action == desk.ActionUndo && len(past) > 0 {
		last, team := past[len(past)-1], state.Ref(trait.FieldTeam)
		restoresChoice := last.Chosen == terms.Chosen && (!last.Chosen || is == slaChoice{last.Level, last.Priority})
		restoresTeam := last.Team == record.ID{} || last.Team == team && team != before.Ref(trait.FieldTeam)
		terms.IsUndo = restoresChoice && restoresTeam && last.Kind == "" && last.ApprovalSince.IsZero() &&
			last.By == e.Author && e.Time.Time().Sub(last.Until) <= desk.UndoWindow
	}
	if terms.Empty() {
		return nil
	}
	return []record.Mutation{terms.Mutation(state, e)}
}
