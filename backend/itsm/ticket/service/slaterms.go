package service

import (
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// slaChoice is what a ticket's promise follows from: its service level and its priority.
type slaChoice struct{ level, priority string }

func slaChoiceOf(r record.Reader, value func(field string) record.Value) slaChoice {
	return slaChoice{serviceLevel(r, value), value(trait.FieldPriority).AsText()}
}

// promises tells which promises a ticket was under, one after the other, and who had it; false when there never were any.
func promises(d *desk.Desk, r record.Reader, state *record.State) (events []sla.Event, promised bool) {
	former := ticket.TermsOf(state)
	holds := slaChoiceOf(r, state.Shown)
	from := sla.Event{At: state.Created.When().Time(), Tie: state.Created.Edit.String(), What: sla.Created}
	add := func(c slaChoice) {
		from.Promise, from.Policy, from.OnChange = d.Rulebook().Promise(state.Kind, c.level, c.priority)
		from.Then = promiseAt(d, state, c)
		promised = promised || from.Promise != nil
		events = append(events, from)
	}
	for _, terms := range former {
		if terms.Chosen {
			add(slaChoice{terms.Level, terms.Priority})
			from = sla.Event{At: terms.Until, Tie: terms.Edit, What: sla.Retargeted}
		}
	}
	add(holds)
	if !promised {
		return nil, false
	}
	if spokenTo(state) { // after it was made, where both are of one instant
		events = append(events, sla.Event{At: state.Created.When().Time(), Tie: state.Created.Edit.String() + " spoken", What: sla.Answered})
	}
	if due := state.Shown(ticket.FieldDueSet); len(due) > 0 {
		set := state.Fields[ticket.FieldDueSet].Values[0]
		events = append(events, sla.Event{
			At: set.When().Time(), Tie: set.Edit.String(), What: sla.Fixed, Due: due.AsInstant().Time(), Reason: state.Shown(ticket.FieldDueReason).AsText(),
		})
	}
	if current := events[len(events)-1].Promise; current == nil || len(current.Agreements) > 0 || !current.Approval.IsZero() {
		events = append(events, handlingEvents(d, r, state, former)...)
	}
	return events, true
}

// inPerson are the channels on which somebody talks with the caller while writing the ticket.
var inPerson = []string{"phone", "walk_in"}

// spokenTo reports whether somebody else than the caller wrote the ticket down while they talked: that is an answer.
func spokenTo(state *record.State) bool {
	author := state.Created.Author
	return state.Created.On == 0 && author != (record.ID{}) && author != state.Shown(trait.FieldCaller).AsRef() &&
		slices.Contains(inPerson, state.Shown(ticket.FieldChannel).AsText())
}

// promiseAt gives the promise as it was at an instant. A ticket that was brought from elsewhere was under no earlier version than the one that it came to.
func promiseAt(d *desk.Desk, state *record.State, c slaChoice) func(time.Time) (*sla.Promise, string) {
	rules := d.Rulebook()
	if rules.At == nil {
		return nil
	}
	return func(at time.Time) (*sla.Promise, string) {
		if came := state.Created.At.Time(); at.Before(came) {
			at = came
		}
		promise, policy, _ := rules.At(at).Promise(state.Kind, c.level, c.priority)
		return promise, policy
	}
}

// handlingEvents tells which teams had a ticket from when to when, and when it waited for a decision.
func handlingEvents(d *desk.Desk, r record.Reader, state *record.State, former []ticket.Terms) []sla.Event {
	var events []sla.Event
	add := func(at time.Time, tie string, what sla.Happening, team record.ID) {
		event := sla.Event{At: at, Tie: tie, What: what}
		if team != (record.ID{}) {
			event.Party, event.Agreed = d.TitleLookup(r)(team), agreedWith(d, r, team)
		}
		events = append(events, event)
	}
	for _, terms := range former {
		if terms.Team != (record.ID{}) {
			add(terms.TeamSince, terms.Edit, sla.Handed, terms.Team)
			add(terms.Until, terms.Edit, sla.Handed, record.ID{})
		}
		if !terms.ApprovalSince.IsZero() {
			add(terms.ApprovalSince, terms.Edit, sla.Submitted, record.ID{})
			add(terms.Until, terms.Edit, sla.Judged, record.ID{})
		}
	}
	if team := state.Shown(trait.FieldTeam).AsRef(); team != (record.ID{}) {
		given := state.Fields[trait.FieldTeam].Values[0]
		add(given.When().Time(), given.Edit.String()+" to", sla.Handed, team) // after it left the one before
	}
	if since := awaitingSince(d, r, state); !since.IsZero() {
		add(since, state.Changed.Edit.String(), sla.Submitted, record.ID{})
	}
	return events
}

// agreedWith tells the agreements that are with a team.
func agreedWith(d *desk.Desk, r record.Reader, team record.ID) func(*sla.PartyTarget) bool {
	state, err := r.Committed(team)
	return func(agreement *sla.PartyTarget) bool {
		return err == nil && d.Refers(state, agreement.File, agreement.Party)
	}
}

// awaitingSince gives since when a ticket waits for a decision that is promised; zero: it does not.
func awaitingSince(d *desk.Desk, r record.Reader, state *record.State) time.Time {
	promise := promiseOf(d, r, state)
	status := state.Fields[trait.FieldStatus].Values
	if promise == nil || promise.Approval.IsZero() || len(status) != 1 || status[0].Value.AsText() != promise.Manner.ApprovalState {
		return time.Time{}
	}
	return status[0].When().Time()
}

func promiseOf(d *desk.Desk, r record.Reader, state *record.State) *sla.Promise {
	if d.Rulebook().Promise == nil {
		return nil
	}
	c := slaChoiceOf(r, state.Shown)
	promise, _, _ := d.Rulebook().Promise(state.Kind, c.level, c.priority)
	return promise
}

// recordFormerTerms notes what held for a ticket's promises until an edit that changes it. follows are the fields that the edit brings about besides its own.
func recordFormerTerms(c *desk.EffectContext) []record.Mutation {
	d, r, e, state, follows := c.Desk, c.Reader, c.Edit, c.State, c.Derived
	if e.Action == desk.ActionImport || !d.Kinds().Has(state.Kind, trait.Promised) {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil || before == nil {
		return nil
	}
	terms := ticket.Terms{}
	var derived []record.Pair
	for i := range follows {
		if m := &follows[i]; m.Record == state.ID && m.Op == record.OpSet {
			derived = append(derived, record.Pair{Field: m.Field, Value: m.Value})
		}
	}
	was, is := slaChoiceOf(r, before.Shown), slaChoiceOf(r, desk.ValuesAfter(state, derived))
	if was != is {
		terms.Chosen, terms.Level, terms.Priority = true, was.level, was.priority
	}
	promise := promiseOf(d, r, before)
	if team := before.Shown(trait.FieldTeam).AsRef(); promise != nil && len(promise.Agreements) > 0 && team != state.Shown(trait.FieldTeam).AsRef() {
		agreed := agreedWith(d, r, team)
		if slices.ContainsFunc(promise.Agreements, func(one sla.PartyTarget) bool { return agreed(&one) }) {
			terms.Team, terms.TeamSince = team, before.Fields[trait.FieldTeam].Values[0].When().Time()
		}
	}
	if !before.Shown(trait.FieldStatus).Equal(state.Shown(trait.FieldStatus)) {
		terms.ApprovalSince = awaitingSince(d, r, before)
	}
	if terms.Empty() {
		return nil
	}
	return []record.Mutation{terms.Note(state, e)}
}
