package importtest

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

var rewrite = flag.Bool("rewrite", false, "write what tables become beside them, to be read before it is kept")

func TestTablesOfOtherToolsNeedNoMapping(t *testing.T) {
	files, err := filepath.Glob("testdata/tables/*.csv")
	if err != nil || len(files) < 6 {
		t.Fatalf("%d tables are there (%v)", len(files), err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			raw, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			items, layout := newTableFixture(t, nil).read(t, string(raw), exchange.TableMapping{})
			if len(openQuestions(layout)) > 0 {
				t.Fatalf("it asks %+v", layout.Questions)
			}
			wanted := strings.TrimSuffix(file, ".csv") + ".txt"
			got := formatItems(items)
			if *rewrite {
				if err := os.WriteFile(wanted, []byte(got), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(wanted)
			if err != nil {
				t.Fatal(err)
			}
			if got != string(want) {
				t.Errorf("it became\n%s\nwant\n%s", got, want)
			}
		})
	}
}
