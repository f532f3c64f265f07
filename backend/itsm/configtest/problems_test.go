package configtest_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm"
)

// formatProblems returns the problems of a file as "line: message", with the suggested value.
func formatProblems(mistakes []config.Problem, file string) []string {
	var all []string
	for _, m := range mistakes {
		if m.File != file {
			continue
		}
		text := fmt.Sprintf("%d: %s", m.Line, m.What.String())
		if m.Meant != "" {
			text += " Did you mean " + m.Meant + "?"
		}
		all = append(all, text)
	}
	return all
}

// One run reports everything about a file: invalid values, broken rules and ignored entries.
func TestAllProblemsOfAFileAreReportedAtOnce(t *testing.T) {
	tree := starter(t)
	const file = "fields/shop.yaml"
	tree[file] = `kinds: [asset, problm]
fields:
  - {key: Floor, label: Floor, type: text}
  - {key: size, label: Size, type: nummer}
  - {key: colour, label: Colour, type: choice}
  - {key: shelf, lable: Shelf, type: text}
  - {key: since, label: Since, type: date, requried: true, unique: yess}
  - {key: owner, label: Owner, type: record, record: persn}
`
	_, mistakes, notices := itsm.ConfigSchema().Check(tree)
	want := []string{
		`3: “Floor” is not a valid key. Use lowercase letters, digits and _, and start with a letter.`,
		"4: “type” must be one of: text, long_text, number, money, date, choice, person, record, yes_no. Did you mean number?",
		"5: A choice field needs at least one choice.",
		`6: Fill in “label”, which is required.`,
		"7: “unique” must be true or false.",
		`8: There is no record type “persn”. Did you mean person?`,
	}
	if got := formatProblems(mistakes, file); !slices.Equal(got, want) {
		t.Errorf("mistakes:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	want = []string{
		`1: There is no record type “problm”. It is ignored. Did you mean problem?`,
		`6: “lable” is not recognised here and is ignored. Did you mean label?`,
		`7: “requried” is not recognised here and is ignored. Did you mean required?`,
	}
	if got := formatProblems(notices, file); !slices.Equal(got, want) {
		t.Errorf("notices:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// Follow-on errors are not reported, such as the transitions of a state with a misspelt key, or the files that name an unreadable role.
func TestFollowOnProblemsAreSuppressed(t *testing.T) {
	for _, c := range []struct{ file, text, written, want string }{
		{"workflows/incident.yaml", "key: assigned", "kee: assigned", `Fill in “key”, which is required.`},
		{"workflows/incident.yaml", "initial: true", "initial: yess", "“initial” must be true or false."},
		{"workflows/incident.yaml", "transitions:", "transition:", `Fill in “transitions”, which is required.`},
		{"roles.yaml", "key: technician", "key: [technician]", "“key” must be text."},
		{"priorities.yaml", "matrix:", "matrx:", `Fill in “matrix”, which is required.`},
		{"categories.yaml", "key:", "kye:", `Fill in “key”, which is required.`},
	} {
		tree := starter(t)
		if !strings.Contains(tree[c.file], c.text) {
			t.Fatalf("%s does not say %q", c.file, c.text)
		}
		tree[c.file] = strings.Replace(tree[c.file], c.text, c.written, 1)
		_, mistakes := itsm.ConfigSchema().Load(tree)
		if len(mistakes) != 1 || mistakes[0].File != c.file || mistakes[0].What.String() != c.want {
			t.Errorf("%s with %q: %+v", c.file, c.written, mistakes)
		}
	}
}

// However a line of the starter configuration is corrupted, loading reports problems and does not crash. No check relies on an earlier
// one having rejected the input.
func TestCorruptedLinesDoNotCrashLoading(t *testing.T) {
	testtier.Slow(t)
	whole := starter(t)
	const every = 53 // only a sample, because all lines would take minutes
	for at, file := range slices.Sorted(maps.Keys(whole)) {
		lines := strings.Split(whole[file], "\n")
		for i := at % every; i < len(lines); i += every {
			name, _, isEntry := strings.Cut(lines[i], ":")
			for _, spoilt := range []string{"", name + ":", name + ": {a: 1}", name + ": [x]", name + ": -1"} {
				if !isEntry && spoilt != "" {
					continue
				}
				tree := maps.Clone(whole)
				tree[file] = strings.Join(slices.Concat(lines[:i], []string{spoilt}, lines[i+1:]), "\n")
				if made, mistakes := itsm.ConfigSchema().Load(tree); (made == nil) != (len(mistakes) > 0) {
					t.Errorf("%s:%d as %q: %v, %v", file, i+1, spoilt, made != nil, mistakes)
				}
			}
		}
	}
}
