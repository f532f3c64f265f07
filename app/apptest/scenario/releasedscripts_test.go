package scenario

import (
	"cmp"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const scriptsFolder = "testdata/scripts"

// scriptStep is a command or a GET request, with the exit code or status that the release gives.
type scriptStep struct {
	code  int
	words []string
}

// hasOutput reports whether the step must give JSON or a table, so that an empty comparison does not pass unnoticed.
func (s scriptStep) hasOutput() bool {
	isFormat := func(word string) bool { return slices.Contains([]string{"--json", "--csv", "--out", "-"}, word) }
	return s.words[0] == http.MethodGet || s.code == 0 && slices.ContainsFunc(s.words, isFormat)
}

// retiredKeys lists the JSON keys of a release that this version may lack.
var retiredKeys = map[string][]string{secondRelease: {
	".plan.lacking.caller", ".result.lacking.caller", // 0.3 calls it requester, and both together would list the field twice.
	".table.tool", // 0.2 took an inventory with an asset tag for a file of Snipe-IT.
}}

func TestScriptsForTheLatestReleaseGetTheSameOutput(t *testing.T) {
	compareWithRelease(t, latestRelease, readScript(t, "0.2", "0.3"))
}

func TestScriptsForTheSecondReleaseGetTheSameOutput(t *testing.T) {
	compareWithRelease(t, secondRelease, readScript(t, "0.2", "0.2-only"))
}

// readScript returns the steps that are marked with one of the versions.
func readScript(t *testing.T, versions ...string) (steps []scriptStep) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(scriptsFolder, "commands.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 0 && slices.Contains(versions, words[0]) {
			code, err := strconv.Atoi(words[1])
			if err != nil {
				t.Fatal(err)
			}
			steps = append(steps, scriptStep{code, words[2:]})
		}
	}
	return steps
}

// compareWithRelease runs the steps with a release and with this version, each on its own copy of a site that the release created.
func compareWithRelease(t *testing.T, commit string, steps []scriptStep) {
	t.Parallel()
	old, current := newDesktop(commit, filepath.Join(t.TempDir(), "data")), newDesktop("current", filepath.Join(t.TempDir(), "data"))
	if old.program = releasedProgram(t, commit); old.program == "" {
		return
	}
	old.run(t, "init", "--data", old.folder, "--site", "LYO", "--name", "Lyon", "--person", "Ada Lovelace", "--sample")
	if err := os.CopyFS(current.folder, os.DirFS(old.folder)); err != nil {
		t.Fatal(err)
	}
	before, now := old.runScript(t, steps), current.runScript(t, steps)
	for i, step := range steps {
		if before[i].code != step.code {
			t.Errorf("%s: the release gives %d instead of %d: %.300s", step.words, before[i].code, step.code, before[i].message)
		}
		if !step.hasOutput() {
			clear(before[i].columns) // Sentences for people may change.
		} else if len(before[i].keys)+len(before[i].columns) == 0 {
			t.Errorf("%s: the release gives neither JSON nor a table", step.words)
		}
		maps.DeleteFunc(before[i].keys, func(key string, _ bool) bool {
			path, _, _ := strings.Cut(key, " as ")
			return slices.Contains(retiredKeys[commit], path)
		})
		for _, difference := range now[i].breaks(before[i]) {
			t.Errorf("%s: %s", step.words, difference)
		}
	}
}

// runScript starts the device, runs the steps and stops it, so that two copies of a device never run together.
func (d *device) runScript(t *testing.T, steps []scriptStep) (shapes []outputShape) {
	t.Helper()
	d.start(t)
	folders := strings.NewReplacer("$IN", scriptsFolder, "$OUT", t.TempDir())
	for _, step := range steps {
		if step.words[0] == http.MethodGet {
			shapes = append(shapes, d.responseShape(t, step.words[1]))
			continue
		}
		var args []string
		for _, word := range step.words {
			args = append(args, folders.Replace(word))
		}
		shapes = append(shapes, d.commandShape(t, args))
	}
	d.running.stop(t)
	return shapes
}

// commandShape describes the file that a command writes with --out, or else what it prints.
func (d *device) commandShape(t *testing.T, args []string) outputShape {
	t.Helper()
	end := runHoldfastWith(t, d.commandPrefix(), append(args, "--data", d.folder)...)
	output := []byte(end.stdout)
	if at := slices.Index(args, "--out"); at >= 0 && end.code == 0 {
		var err error
		if output, err = os.ReadFile(args[at+1]); err != nil {
			t.Fatal(err)
		}
	}
	shape := shapeOf(end.code, output)
	shape.message = cmp.Or(end.stderr, shape.message)
	return shape
}

func (d *device) responseShape(t *testing.T, path string) outputShape {
	t.Helper()
	return shapeOf(d.getResponse(t, path))
}
