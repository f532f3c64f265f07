package command

import (
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// Links made from the other record are shown too, and flags read "yes" and not "true".
func TestARecordIsShownWithAllItsLinks(t *testing.T) {
	number := "PRB-LYO-00001"
	found := &api.RecordDetail{}
	found.Number, found.Title = &number, "VPN closes"
	found.Fields = []site.FieldView{
		{Name: "known_error", Label: "Known error", Type: string(record.TypeFlag), Value: true, Display: "true"},
		{Name: "links", Label: "Links", Type: string(record.TypeLink), Value: []any{"x"}, Display: "is explained in KB-00003"},
	}
	found.DuplicateOf = []site.Ref{{Number: "PRB-LYO-00007", Title: "VPN slow"}}
	found.CreatedAt = time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)
	found.ChangedAt, found.CreatedBy = found.CreatedAt.Add(time.Hour), &site.Ref{Title: "Ana"}
	links := []site.LinkView{
		{As: "causes", Label: "causes", Record: site.RecordSummary{Number: "INC-LYO-00002", Title: "VPN drops"}},
		{As: "explained_in", Label: "is explained in", Record: site.RecordSummary{Number: "KB-00003", Title: "VPN"}},
	}
	var out strings.Builder
	writeRecord(printer{Writer: &out}, found, links, time.UTC)
	want := `PRB-LYO-00001  VPN closes
  Opened                 2026-03-02 08:00 by Ana
  Updated                2026-03-02 09:00
  Known error            yes
  Links                  causes INC-LYO-00002 VPN drops
  Links                  is explained in KB-00003 VPN
  Possible duplicate of  PRB-LYO-00007 VPN slow
  Time zone              UTC
`
	if out.String() != want {
		t.Errorf("shown is\n%s", out.String())
	}
	out.Reset()
	writeRecord(printer{&out, i18n.For("de")}, found, links, time.UTC)
	want = `PRB-LYO-00001  VPN closes
  Erstellt                02.03.2026 08:00 von Ana
  Geändert                02.03.2026 09:00
  Bekannter Fehler        ja
  Verknüpfungen           verursacht INC-LYO-00002 VPN drops
  Verknüpfungen           wird erklärt in KB-00003 VPN
  Mögliches Duplikat von  PRB-LYO-00007 VPN slow
  Zeitzone                UTC
`
	if out.String() != want {
		t.Errorf("in German, shown is\n%s", out.String())
	}
}

func TestAWithdrawnReplyIsMarked(t *testing.T) {
	found := &api.RecordDetail{Conversation: []site.ConversationEntry{
		{Kind: "reply", Text: "It is fixed", TakenBack: true}, {Kind: "reply", Text: "It is not"},
	}}
	var out strings.Builder
	writeRecord(printer{Writer: &out}, found, nil, time.UTC)
	if shown := out.String(); !strings.Contains(shown, "(withdrawn): It is fixed") || strings.Count(shown, "withdrawn") != 1 {
		t.Errorf("shown is\n%s", shown)
	}
}

func TestARecordIsShownWithItsRemovedFields(t *testing.T) {
	found := &api.RecordDetail{}
	found.RemovedFields = []site.FieldView{{Label: "Damage", Type: string(record.TypeMoney), Display: "2.50", Currency: "EUR"}}
	var out strings.Builder
	writeRecord(printer{Writer: &out}, found, nil, time.UTC)
	if !strings.Contains(out.String(), "Damage (removed field)  2.50 EUR") {
		t.Errorf("shown is\n%s", out.String())
	}
}

func TestASiteIsShownWithOneTimeZoneRow(t *testing.T) {
	for zone, want := range map[string]string{"UTC": "Time zone UTC", "Asia/Tokyo": "Time zone Asia/Tokyo Times shown in UTC"} {
		found := &api.RecordDetail{}
		found.Fields = []site.FieldView{{Name: "zone", Label: "Time zone", Type: string(record.TypeText), Value: zone}}
		var out strings.Builder
		writeRecord(printer{Writer: &out}, found, nil, time.UTC)
		if got := strings.Join(strings.Fields(out.String()), " "); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestListsShowThatARecordWasMovedOrMerged(t *testing.T) {
	columns := []column{{name: "status", label: i18n.Verbatim("Status"), choice: true}}
	for phase, want := range map[string]string{"new": "New", "moved": "Moved", "merged": "Merged"} {
		rows := []site.RecordRow{{Values: map[string]any{"status": "new"}, Display: map[string]string{"status": "New"}}}
		rows[0].Kind, rows[0].StatusPhase = "incident", phase
		var out strings.Builder
		writeTable(printer{Writer: &out}, columns, rows, time.UTC, nil)
		if err := writeCSV(&out, columns, rows, time.UTC); err != nil || out.String() != "STATUS\n"+want+"\nstatus\n"+want+"\n" {
			t.Errorf("%s: got %q, %v", phase, out.String(), err)
		}
	}
}

func TestARecordIsShownWithItsConflictingValues(t *testing.T) {
	found := &api.RecordDetail{}
	others := []site.ConcurrentValue{{Display: "260.00", By: &site.Ref{Title: "Ben"}}, {}}
	found.Fields = []site.FieldView{{Label: "Cost", Type: string(record.TypeMoney), Display: "250.00", Currency: "EUR", Conflicts: others}}
	found.RemovedFields = []site.FieldView{{Label: "Size", Conflicts: []site.ConcurrentValue{{Display: "big"}}}}
	var out strings.Builder
	writeRecord(printer{Writer: &out}, found, nil, time.UTC)
	want := "Cost 250.00 EUR Cost (sync conflict) 260.00 EUR · Ben Cost (sync conflict) – Size (removed field) Size (sync conflict) big"
	if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), want) {
		t.Errorf("shown is\n%s", out.String())
	}
}
