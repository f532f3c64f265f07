package module_test

import (
	"bytes"
	"encoding/csv"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/itsm/reporting"
)

func TestAScheduledReportOfAnyKindIsMailedWithItsOptions(t *testing.T) {
	o := mailtest.NewMailSite(t)
	apptest.AssertContains(t, o.Body(t, "/report-delivery"), `"canSend":true`)
	for _, asset := range [][3]string{
		{"Acme", "Slim", "2020-03-01"}, {"Acme", "Slim", "2020-03-31"}, {"Acme", "Wide", "2020-03-15"}, {"Acme", "Later", "2020-04-01"},
		{"Excluded", "Slim", "2020-03-15"},
	} {
		o.Create(t, "asset", apptest.Fields{
			"name": strings.Join(asset[:], " "), "class": "laptop",
			"manufacturer": asset[0], "model": asset[1], "warranty_until": asset[2] + "T12:00:00Z",
		})
	}
	o.Create(t, "report", apptest.Fields{
		"title": "Warranties", "figure": "count", "report_kind": "asset", "figure_by": "manufacturer,model",
		"figure_where": []string{"manufacturer!=Excluded"}, "report_date": "warranty_until", "report_from": "2020-03-01",
		"report_to": "2020-04-01", "report_schedule": "quarterly", "report_format": "csv",
		"watchers": []string{o.Create(t, "person", apptest.Fields{"title": "Lea", "email": "lea@northlake.example"})},
	})
	mails := o.Sent(t, 1)
	if len(mails) != 1 || len(mails[0].Files) != 1 {
		t.Fatalf("want one mail with the report, got %+v", mails)
	}
	rows, err := csv.NewReader(bytes.NewReader(mails[0].Files[0].Content)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, row := range rows[1:] {
		cell := func(heading string) string { return row[slices.Index(rows[0], heading)] }
		got = append(got, cell("Group")+"|"+cell("Second group")+"|"+cell("Value"))
	}
	if want := []string{"Acme|Slim|2", "Acme|Wide|1", "Total||3"}; !slices.Equal(got, want) {
		t.Errorf("the file has the rows %q, want %q", got, want)
	}
}

func TestAReportKeepsTheScheduleThatWasChosen(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	for schedule, period := range map[string]string{"last_month": "last_month", "monthly": "last_month", "weekly": "last_week"} {
		id := p.Create(t, "report", apptest.Fields{"title": schedule, "figure": "mttr", "report_top": 10, "report_schedule": schedule})
		state := p.Desk().Records().Get(uuid.MustParse(id))
		if got := state.Text(reporting.FieldSchedule); got != schedule || reporting.SchedulePeriod(state) != period {
			t.Errorf("%s is stored as %s, for the period %s", schedule, got, reporting.SchedulePeriod(state))
		}
	}
}

func TestAReportIsMailedInItsOwnLanguage(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.Create(t, "report", apptest.Fields{
		"title": "Tickets", "figure": "created", "report_schedule": "last_month", "report_format": "csv", "language": "de",
		"watchers": []string{o.Create(t, "person", apptest.Fields{"title": "Lea", "email": "lea@northlake.example"})},
	})
	apptest.AssertContains(t, o.Sent(t, 1)[0].Text, "Bericht")
}
