package module_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

const routingRule = `label: Signal troubles go to the network
when: [created, changed]
if: {title: [zweitschlüssel]}
then:
  fields: {category: network}
  note: Sorted by {title}.
`

func TestRuleDryRunsOnOldTicketsAndActsOnceOnNewOnes(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	before := p.ReportIncident(t)
	p.AwaitLists(t.Context())
	const file = "automation/signal.yaml"
	dryRun, err := p.Parts().Config.DryRunRule(t.Context(), file, routingRule, false)
	if err != nil || dryRun.Records != 1 || dryRun.Matched != 1 || dryRun.Examples[0].ID != before.String() {
		t.Errorf("the ticket from before is met %+v, %v; want once", dryRun, err)
	}
	p.PublishFile(t, file, routingRule)
	p.Clock.Advance(time.Minute)
	after := p.ReportIncident(t)
	categoryOf := func(id record.ID) string {
		state, err := p.Store().Committed(id)
		if err != nil || state == nil {
			return ""
		}
		return state.Shown(ticket.FieldCategory).AsText()
	}
	waittest.Equal(t, "the category", "network", func() string { return categoryOf(after) })
	if got := categoryOf(before); got != "" {
		t.Errorf("a ticket from before the rule is changed to %q", got)
	}
	state, err := p.Store().Committed(after)
	if err != nil || len(state.Fields[trait.FieldNotes].Items) != 1 {
		t.Errorf("%d notes are written, want one; %v", len(state.Fields[trait.FieldNotes].Items), err)
	}
}

const recurringTicket = `label: Change the backup tapes
every: day
at: "08:00"
calendar: always
fields: {title: Change the backup tapes, category: hardware}
tags: [backup]
`

func TestRecurringTicketIsCreatedOnceADayAfterPublication(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.PublishFile(t, "recurring/tapes.yaml", recurringTicket)
	count := func() int {
		t.Helper()
		p.RunJobs(t)
		return len(p.Tables().For(ticket.Request).Matching(map[string][]string{"tags": {"backup"}}))
	}
	if created := count(); created != 0 {
		t.Errorf("%d tickets are made for the time before the file was published", created)
	}
	for day, want := range []int{1, 2} {
		p.Clock.Advance(24 * time.Hour)
		if created := count(); created != want {
			t.Errorf("after %d days there are %d tickets, want %d", day+1, created, want)
		}
	}
}
