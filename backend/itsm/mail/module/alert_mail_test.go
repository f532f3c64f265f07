//holdfast:serial

package module_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/desk"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
)

func TestAnSLAMailNamesTheTargetAndTellsAWarningFromABreach(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hanna := connectiontest.AddAgent(t, o.App, "hanna")
	var policy strings.Builder
	policy.WriteString("label: Standard\nkind: incident\ndefault: true\npromises:\n")
	for _, priority := range "12345" {
		policy.WriteString(`  - {priority: "` + string(priority) + `", resolution: 1 hour}` + "\n")
	}
	o.PublishFile(t, "sla/standard.yaml", policy.String())
	o.PublishFile(t, "levels/standard.yaml", "steps: [{clock: resolution, at: [50%]}]\n")
	o.CreateIncident(t, apptest.Fields{"assignee": hanna})
	o.Sent(t, 1)
	o.Clock.Advance(30 * time.Minute)
	o.RunJobs(t, "sla-reminders")
	warning := o.Sent(t, 2)[0]
	apptest.AssertContains(t, warning.Subject+warning.Text, "SLA at risk: No connection", "SLA target: Resolution", "Due: ")

	o.PublishFile(t, "levels/standard.yaml", "steps: [{clock: resolution, at: [100%]}]\n")
	o.CreateIncident(t, apptest.Fields{"title": "Slow", "assignee": hanna})
	o.Sent(t, 3)
	o.Clock.Advance(time.Hour)
	o.RunJobs(t, "sla-reminders")
	breach := o.Sent(t, 4)[0]
	apptest.AssertContains(t, breach.Subject+breach.Text, "SLA breached: Slow", "has breached its SLA")
}

func TestTheSubjectOfAMailNamesAMentionOrAPage(t *testing.T) {
	o := mailtest.NewMailSite(t)
	hanna := connectiontest.AddAgent(t, o.App, "hanna")
	id := uuid.MustParse(o.CreateIncident(t, nil))
	o.Mutate(t, id, desk.SystemNote(id, uuid.New(), "@hanna", uuid.MustParse(hanna))...)
	apptest.AssertContains(t, o.Sent(t, 1)[0].Subject, "You were mentioned: No connection")

	o.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": []string{hanna}, "first_hand_over": o.Clock.Now().Add(-time.Hour), "zone": "UTC",
	})
	o.Clock.Advance(time.Second)
	o.CreateIncident(t, apptest.Fields{"title": "Outage", "impact": "1", "urgency": "1"})
	var subjects string
	for _, sent := range o.Sent(t, 2) {
		subjects += sent.Subject
	}
	apptest.AssertContains(t, subjects, "You are being paged: Outage")
}
