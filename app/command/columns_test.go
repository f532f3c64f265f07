package command

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/site"
)

func TestCSVKeepsReleasedLabelsAndTheSitesOwn(t *testing.T) {
	for _, c := range []struct{ kind, key, label, want string }{
		{"plan", "in_force", "Active", "In force"},
		{"plan", "in_force", "In effect", "In force"},
		{"release", "test", "In testing", "In test"},
		{"task", "waiting", "Waiting", "Its turn comes later"},
		{"handover", "waiting", "Awaiting acknowledgement", "To be taken over"},
		{"release", "test", "With QA", "With QA"},
		{"incident", "assigned", "Zugewiesen", "Zugewiesen"},
	} {
		row := site.RecordRow{
			Row: site.Row{Kind: c.kind}, Values: map[string]any{"status": c.key}, Display: map[string]string{"status": c.label},
		}
		var out strings.Builder
		if err := writeCSV(&out, []column{{name: "status", choice: true}}, []site.RecordRow{row}, time.UTC); err != nil {
			t.Fatal(err)
		}
		if want := "status\n" + c.want + "\n"; out.String() != want {
			t.Errorf("%s %s: got %q, want %q", c.kind, c.key, out.String(), want)
		}
	}
}
