package importtests_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestContradictoryTimesChangeNothingWhenImportedAgain(t *testing.T) {
	p := apptest.New(t)
	const table = "ID,Subject,Status,Created,Resolved,Closed\nT-1,Jam,Closed,2026-01-02 08:00,2026-01-09 08:00,2026-01-05 08:00\n" +
		"T-2,Hum,Open,2026-01-02 08:00,,2026-01-05 08:00\n"
	importSettled(t, p, "incident", table)
	if again := importSettled(t, p, "incident", table); again.Plan.Change != 0 {
		t.Errorf("the second import changes %+v", again.Plan.Differences)
	}
}
