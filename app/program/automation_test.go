package program

import (
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

const routing = `label: Signal troubles go to the network
when: [created, changed]
if: {title: [zweitschlüssel]}
then:
  fields: {category: network}
  note: Sorted by {title}.
`

func TestAPublishedRuleActsOnceAndIsRehearsedOnWhatWasThere(t *testing.T) {
	p, clock := dated(t)
	defer shutAt(t, p)
	before := report(t, p)
	followed(t, p)
	const file = "automation/signal.yaml"
	rehearsed, err := p.Services().Config.Rehearse(t.Context(), file, routing, false)
	if err != nil || rehearsed.Records != 1 || rehearsed.Met != 1 || rehearsed.Examples[0].ID != before.String() {
		t.Errorf("the ticket from before is met %+v, %v; want once", rehearsed, err)
	}
	writeConfig(t, p, file, routing)
	clock.pass(time.Minute)
	after := report(t, p)
	categoryOf := func(id record.ID) string {
		state, err := p.site.store.Committed(id)
		if err != nil || state == nil {
			return ""
		}
		return state.Shown(ticket.FieldCategory).AsText()
	}
	until(t, p, func() bool { return categoryOf(after) == "network" })
	if got := categoryOf(before); got != "" {
		t.Errorf("a ticket from before the rule is changed to %q", got)
	}
	state, err := p.site.store.Committed(after)
	if err != nil || len(state.Fields[trait.FieldNotes].Items) != 1 {
		t.Errorf("%d notes are written, want one; %v", len(state.Fields[trait.FieldNotes].Items), err)
	}
}

const tapes = `label: Change the backup tapes
every: day
at: "08:00"
calendar: always
fields: {title: Change the backup tapes, category: hardware}
tags: [backup]
`

func TestARecurringTicketComesOnceADayFromItsPublicationOn(t *testing.T) {
	p, clock := dated(t)
	defer shutAt(t, p)
	writeConfig(t, p, "recurring/tapes.yaml", tapes)
	count := func() int {
		t.Helper()
		for range 2 { // two leaders, or one that is asked twice
			if err := p.site.sharing.makeRecurring(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		until(t, p, func() bool { return p.site.store.PendingCount() == 0 })
		followed(t, p)
		return len(p.site.tables.For(ticket.Request).Having(map[string][]string{"tags": {"backup"}}))
	}
	if made := count(); made != 0 {
		t.Errorf("%d tickets are made for the time before the file was published", made)
	}
	for day, want := range []int{1, 2} {
		clock.pass(24 * time.Hour)
		if made := count(); made != want {
			t.Errorf("after %d days there are %d tickets, want %d", day+1, made, want)
		}
	}
}
