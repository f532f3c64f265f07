package importtests_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func TestACommentThatOnlyGainsLineBreaksIsNotRepeated(t *testing.T) {
	p := apptest.New(t)
	const start = "Number,Title,Comments\nINC7,Mail down,"
	for _, comment := range []string{"Called backno answer", "Called back\vno answer", "\"Called back_x000D_\nno answer\""} {
		p.ImportTable(t, "incident", start+comment+"\n", imports.ImportCorrections{})
	}
	if got := activeTitled(t, p, "Mail down").Fields["notes"].Items; len(got) != 1 {
		t.Errorf("the ticket has %d notes", len(got))
	}
}
