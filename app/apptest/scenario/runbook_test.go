package scenario

import (
	"bufio"
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// runbook executes a page of build/docs/runbooks command by command. The page's $NAME variables come from vars, and HF1-… stands for
// the latest invite.
type runbook struct {
	page    string
	vars    map[string]string
	nodes   []*device          // if set, a membership change on one of them goes to whichever of them leads
	devices map[string]*device // those that the page starts, by their folder's variable name
	outputs map[string]string  // each command's output, by its first words
	invite  string
}

var (
	variable  = regexp.MustCompile(`\$[A-Z0-9]+`)
	shellWord = regexp.MustCompile(`"[^"]*"|\S+`) // one word as a shell splits it
)

// commands returns the lines of the page's code blocks.
func (r *runbook) commands(t *testing.T) []string {
	t.Helper()
	var all []string
	inside := false
	lines := bufio.NewScanner(bytes.NewReader(readFile(t, filepath.Join(moduleRoot, "build", "docs", "runbooks", r.page))))
	for lines.Scan() {
		line := strings.TrimSpace(lines.Text())
		switch {
		case strings.HasPrefix(line, "```"):
			inside = !inside
		case inside && line != "":
			all = append(all, line)
		}
	}
	if len(all) == 0 {
		t.Fatalf("%s has no commands", r.page)
	}
	return all
}

// follow runs all commands of the page.
func (r *runbook) follow(t *testing.T) {
	t.Helper()
	r.devices, r.outputs = map[string]*device{}, map[string]string{}
	for _, line := range r.commands(t) {
		r.run(t, line)
	}
}

func (r *runbook) run(t *testing.T, line string) {
	t.Helper()
	words := r.words(t, line)
	if len(words) > 3 && words[0] == "members" && words[1] == "--data" { // Any further flag changes the membership.
		if i := slices.IndexFunc(r.nodes, func(node *device) bool { return node.folder == words[2] }); i >= 0 {
			changeMembers(t, r.nodes[i], slices.Concat(r.nodes[:i], r.nodes[i+1:]), words[3:]...)
			return
		}
	}
	if words[0] != "node" && words[0] != "serve" {
		said := mustRun(t, words...)
		if r.outputs[words[0]] = said; words[0] == "invite" {
			r.invite, _, _ = strings.Cut(said, "\n")
		}
		return
	}
	name := regexp.MustCompile(`--data "\$([A-Z0-9]+)"`).FindStringSubmatch(line)
	if name == nil {
		t.Fatalf("%s: %q names no folder", r.page, line)
	}
	d := &device{name: name[1], folder: r.vars[name[1]]}
	for i := 0; i < len(words); i++ {
		if words[i] == "--data" {
			i++ // device.start supplies the folder.
			continue
		}
		d.args = append(d.args, words[i])
	}
	d.start(t)
	r.devices[d.name] = d
}

// words splits a command as a shell does, without the program's name.
func (r *runbook) words(t *testing.T, line string) []string {
	t.Helper()
	rest, found := strings.CutPrefix(line, "holdfast ")
	if !found {
		t.Fatalf("%s: the test cannot follow %q", r.page, line)
	}
	var words []string
	for _, word := range shellWord.FindAllString(rest, -1) {
		word = strings.ReplaceAll(strings.Trim(word, `"`), "HF1-…", r.invite)
		words = append(words, variable.ReplaceAllStringFunc(word, func(name string) string {
			value, known := r.vars[name[1:]]
			if !known {
				t.Fatalf("%s: nobody says what %s is", r.page, name)
			}
			return value
		}))
	}
	return words
}

// TestRunbooksNameCommandsThatExist checks that every command and flag in the runbooks exists.
func TestRunbooksNameCommandsThatExist(t *testing.T) {
	t.Parallel()
	pages, err := os.ReadDir(filepath.Join(moduleRoot, "build", "docs", "runbooks"))
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range pages {
		r := &runbook{page: page.Name()}
		for _, line := range r.commands(t) {
			rest, _ := strings.CutPrefix(line, "holdfast ")
			command, _, _ := strings.Cut(rest, " --") // with its subcommand, which has its own flags
			help := mustRun(t, append(strings.Fields(command), "--help")...)
			for _, word := range strings.Fields(rest)[1:] {
				if strings.HasPrefix(word, "--") && !strings.Contains(help, word+" ") {
					t.Errorf("%s: %q: there is no flag %s", page.Name(), line, word)
				}
			}
		}
	}
}
