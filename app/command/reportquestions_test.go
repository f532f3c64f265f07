package command_test

import (
	"encoding/csv"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"holdfast/backend/core/testtier"
)

func TestTheManualsCommonQuestionsAreAnswered(t *testing.T) {
	testtier.Slow(t)
	data := filepath.Join(t.TempDir(), "data")
	expectOutput(t, 0, "", "init", "--site", "LYO", "--name", "Lyon", "--person", "Ana", "--tickets", "100", "--data", data,
		"--recovery-key", filepath.Join(t.TempDir(), "key"))
	report := func(want, line string) {
		words := csv.NewReader(strings.NewReader(line))
		words.Comma = ' '
		arguments, err := words.Read()
		must(t, err)
		expectOutput(t, 0, want, append([]string{"report", "--data", data}, arguments...)...)
	}
	page, err := os.ReadFile("../../build/docs/reference/report-builder.md")
	must(t, err)
	commands := regexp.MustCompile("(?m)^\\| .* \\| `(\\w+ --.*)` \\|$").FindAllStringSubmatch(string(page), -1)
	if len(commands) < 12 {
		t.Fatalf("the manual has %d commands", len(commands))
	}
	for _, command := range commands {
		report("Days and times are in", strings.Replace(command[1], "cost_centre", "location", 1)) // the sample has no custom field
	}
	report("key,label,value,key1,label1,key2,label2,count\nin_use|laptop,", "count --kind asset --by status --by class --csv")
	report(`"keys"`, "count --kind asset --by status --json")
	report("user.department", "count --kind asset --fields")
}
