package importtest

import (
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
)

func TestRepairsAndOmissionsAreAnnounced(t *testing.T) {
	wantProposals(t, [][3]string{
		{"assets.csv", "Name,Asset tag,Colour\nAda,A-1,Red\nBo,A-2,N/A\nCy,A-3,-\n", "count as empty: N/A (Colour)."},
	})
}

func TestMisleadingWordsAreNotFollowed(t *testing.T) {
	wantProposals(t, [][3]string{
		{"assets.csv", "Name,Asset tag,Status\nAda,A-1,Retirement planned\n", `"in_use"|!"ordered"|no exact equivalent`},
		{"assets.csv", "Name,Asset tag,Status\nAda,A-1,Planned\n", `"ordered"`},
		{"tickets.csv", "Subject,Status,Assignee\nJam,Open,Technician on call\nHum,Open,Technician\n", "!warns unresolved"},
		{"tickets.csv", "Subject,Status,Assignee\nJam,Open,Anna Holt\nHum,Open,Technician\n", "warns unresolved"},
		{"tickets.csv", "subject,status,custom_fields_cf_vp\nJam,Open,Anna Holt\nHum,Open,Peter Roy\n", "!caller:|!assignee:"},
		{"sedes.csv", "Nombre_Sd,Descrip_Sd,Estado_Sd\nNorte,Junto al rio,Activo\nSur,En el puerto,Inactivo\n", "location Norte|!address:"},
	})
}

func TestCommentsOfTheSameMinuteKeepTheirOrder(t *testing.T) {
	const table = "Summary,Issue key,Status,Comment,Comment,Comment\n" +
		"Jam,IT-1,Open,2026-02-03 09:15;bo;First,2026-02-03 09:15;bo;Second,2026-02-03 09:15;bo;Third\n"
	items, _ := newTableFixture(t, nil).read(t, table, exchange.TableMapping{Kind: "incident"})
	var stamps []clock.Stamp
	for _, m := range items[len(items)-1].Mutations {
		if m.Field == trait.FieldReplies || m.Field == trait.FieldNotes {
			stamps = append(stamps, m.On)
		}
	}
	if len(stamps) != 3 || stamps[0] >= stamps[1] || stamps[1] >= stamps[2] || !stamps[0].Time().Equal(stamps[2].Time()) {
		t.Errorf("the comments have the stamps %v", stamps)
	}
}
