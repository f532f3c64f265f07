package module_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestReplayUsesOnlyEarlierTicketsThatTheReaderMaySee(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	const path = "/ticket-suggestions/accuracy"
	apptest.AssertContains(t, ana.Body(t, path), `"replayed":0`)
	hr := ana.CreateTeam(t, "HR", ana)
	for _, fields := range []apptest.Fields{
		{"title": "Payslip wrong", "category": "other", "restricted_to": hr, "team": hr},
		{"title": "Kiosk fault 691", "category": "hardware"},
		{"title": "Kiosk fault 691", "category": "hardware"},
		{"title": "Kiosk fault 691", "category": "hardware"},
		{"title": "VPN drops", "category": "network"},
		{"title": "VPN drops", "category": "software"},
		{"title": "Badge lost"},
		{"title": "Payslip wrong", "category": "other", "team": hr},
	} {
		ana.CreateIncident(t, fields)
		ana.Settle(t)
	}
	ana.WaitForText(t, path, `"replayed":8,"fields":[{"field":"category","evaluated":7,"suggested":4,"correct":3,`+
		`"baselineGuessed":6,"baselineCorrect":1,"baselineCorrectWhenSuggested":1}`)
	apptest.AssertContains(
		t, ana.Body(t, path+"?limit=1"), `"team","evaluated":1,"suggested":1,"correct":1,"baselineGuessed":1,"baselineCorrect":1`,
	)
	outsider := ana.InBrowser(ben.Actor().Person.String()).Body(t, path)
	apptest.AssertContains(t, outsider, `"replayed":7,"fields":[{"field":"category","evaluated":6,"suggested":3,"correct":2,`+
		`"baselineGuessed":5,"baselineCorrect":2,"baselineCorrectWhenSuggested":2}`)
	apptest.AssertContains(t, outsider, `"team","evaluated":1,"suggested":0,"correct":0,"baselineGuessed":0`)
}
