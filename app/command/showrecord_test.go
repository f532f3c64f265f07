package command

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// Links made from the other record are shown too, and flags read "yes" and not "true".
func TestARecordIsShownWithAllItsLinks(t *testing.T) {
	number := "PRB-LYO-00001"
	found := &site.RecordDetail{}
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
	found := &site.RecordDetail{Conversation: []site.ConversationEntry{
		{Kind: "reply", Text: "It is fixed", TakenBack: true}, {Kind: "reply", Text: "It is not"},
	}}
	var out strings.Builder
	writeRecord(printer{Writer: &out}, found, nil, time.UTC)
	if shown := out.String(); !strings.Contains(shown, "(withdrawn): It is fixed") || strings.Count(shown, "withdrawn") != 1 {
		t.Errorf("shown is\n%s", shown)
	}
}
