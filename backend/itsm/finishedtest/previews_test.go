package finishedtest

import (
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/google/uuid"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

// dueDates returns the running targets of all incidents, by their ids and labels.
func (o *office) dueDates() map[string]time.Time {
	o.Settle(o.t)
	due := map[string]time.Time{}
	for _, state := range o.all("incident") {
		for _, c := range ticketservice.Clocks(o.Desk(), state, o.Clock.Now()) {
			if c.Status == sla.Running && !c.Deadline.Due.IsZero() {
				due[fmt.Sprint(state.ID, ticketservice.ClockLabels[string(c.Metric)])] = c.Deadline.Due
			}
		}
	}
	return due
}

func TestThePreviewOfAnSLAComesTrue(t *testing.T) {
	const file = "sla/standard.yaml"
	o, moved := newOffice(t), 0
	for round := range 8 {
		id, isForNew := o.CreateIncident(t, object{"channel": "email"}), round%3 == 2
		if round%2 == 0 {
			o.Comment(t, id, "replies", "We are on it")
		}
		o.Clock.Advance(time.Minute)
		policy := fmt.Sprintf("label: Standard\nkind: incident\ndefault: true\nnew_tickets_only: %t\npromises:\n", isForNew)
		for priority := 1; priority <= 5; priority++ {
			policy += fmt.Sprintf(
				"  - {priority: \"%d\", first_response: %d hours, resolution: %d hours}\n", priority, pick(o, 2, 4), 10+round,
			)
		}
		want := o.dueDates()
		preview, err := ticketservice.PreviewSLAs(t.Context(), o.Services(), o.Parts().Config, file, policy, true)
		if err != nil || isForNew && len(preview.Examples) > 0 {
			t.Fatalf("round %d: the preview is %+v, %v", round, preview, err)
		}
		for _, shift := range preview.Examples {
			if delete(want, fmt.Sprint(uuid.MustParse(shift.ID), shift.Target)); shift.After != nil {
				want[fmt.Sprint(uuid.MustParse(shift.ID), shift.Target)] = *shift.After
			}
			moved++
		}
		o.PublishFile(t, file, policy)
		if got := o.dueDates(); !maps.EqualFunc(got, want, time.Time.Equal) {
			t.Fatalf("round %d: the targets are due at %v, want %v", round, got, want)
		}
		o.Clock.Advance(time.Minute)
	}
	if moved < 20 {
		t.Errorf("only %d targets have moved", moved)
	}
}
