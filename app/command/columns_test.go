package command

import (
	"os"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
)

func TestListsKeepTheirColumns(t *testing.T) {
	testtier.Slow(t)
	text, err := os.ReadFile("testdata/list-columns.csv")
	if err != nil {
		t.Fatal(err)
	}
	transport := inProcessTransport{apptest.New(t).Handler()}
	for line := range strings.Lines(string(text)) {
		kind, want, _ := strings.Cut(strings.TrimSpace(line), ",")
		if strings.HasPrefix(kind, "#") {
			continue
		}
		var output strings.Builder
		e := &environment{Program: Program{Stdout: &output, Stderr: &output}, asCSV: true}
		if err := e.listRecords(t.Context(), e.newClient(transport, nil), kind, listFlags{}); err != nil {
			t.Fatal(err)
		}
		if got, _, _ := strings.Cut(output.String(), "\n"); !strings.HasPrefix(got+",", want+",") {
			t.Errorf("the columns of %s are %s, and must begin with %s", kind, got, want)
		}
	}
}
