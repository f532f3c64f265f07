package scenario

import (
	"fmt"
	"log/slog"
	"math"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/google/uuid"

	"holdfast/backend/engine/config"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

// publisher records a user's edits of the configuration.
type publisher struct {
	lines  []configLine
	swaps  []publication
	looked []configRead
}

// configLine is a line that a user wrote into a configuration file.
type configLine struct {
	file, text string
	saved      bool // the draft was acknowledged
	dropped    bool // the user discarded the draft after a conflict
}

// publication is an attempt to move the published branch from one version to another.
type publication struct {
	call   time.Time
	answer time.Time // zero if it was never acknowledged
	to     string    // the new version, when it was acknowledged
}

// configRead is a published version that a user saw.
type configRead struct {
	call, answer time.Time
	at           string
}

// contestedFile is a file in which all users edit the same line.
const contestedFile = "runbooks/contested.md"

const contestedText = "---\ntitle: Contested\n---\n\nLast looked through: never\n"

// preparePublishing makes every user an administrator and publishes the contested file.
func (s *storm) preparePublishing(t *testing.T) {
	t.Helper()
	first := s.desktops[0]
	for _, d := range s.desktops[1:] {
		await(t, "the first administrator knows "+d.name, syncTimeout, func() bool { return first.hasRecord(d.personID) })
		first.edit(t, d.personID, site.MutationRequest{Op: "add", Field: "roles", Value: "administrator"})
	}
	if err := first.tryBetweenRestarts(
		http.MethodPut, configFilePath(contestedFile), map[string]any{"text": contestedText, "base": ""}, nil,
	); err != nil {
		t.Fatal(err)
	}
	var published configedit.Publication
	first.call(t, http.MethodPost, "/config/publish", map[string]any{"message": "Something to quarrel over"}, &published)
	for _, d := range s.allDevices() {
		await(t, d.name+" has the first publication", syncTimeout, func() bool {
			return get[configedit.ConfigStatus](t, d, "/config").Commit == published.Commit
		})
	}
}

func configFilePath(path string) string { return "/config/file?path=" + url.QueryEscape(path) }

// publish adds a line to the user's own runbook or replaces the contested line, and publishes the draft.
func (w *worker) publish() {
	l := configLine{file: fmt.Sprintf("runbooks/by-%d.md", w.number), text: "Step " + uuid.NewString()}
	write := func(before string) string { return before + l.text + "\n" }
	if w.random.IntN(4) == 0 {
		l.file = contestedFile
		write = func(before string) string {
			head, _, _ := strings.Cut(before, "Last looked through:")
			return head + "Last looked through: " + l.text + "\n"
		}
	}
	var file site.ConfigFile
	if w.desktop.tryBetweenRestarts(http.MethodGet, configFilePath(l.file), nil, &file) != nil {
		file.Text = fmt.Sprintf("---\ntitle: Of person %d\n---\n\n", w.number)
	}
	l.saved = w.desktop.tryBetweenRestarts(
		http.MethodPut, configFilePath(l.file), map[string]any{"text": write(file.Text), "base": file.Commit}, nil,
	) == nil
	w.lines = append(w.lines, l)
	w.publishDraft()
	w.readPublishedVersion()
}

// publishDraft publishes the draft, and discards it if it conflicts with another user's edit.
func (w *worker) publishDraft() configedit.Publication {
	p := publication{call: time.Now()}
	var said configedit.Publication
	err := w.desktop.tryBetweenRestarts(
		http.MethodPost, "/config/publish", map[string]any{"message": fmt.Sprintf("By person %d", w.number)}, &said,
	)
	switch {
	case err == nil && (said.State == "published" || said.State == "merged"):
		p.answer, p.to = time.Now(), said.Commit
	case err == nil && said.State == "conflict":
		for i := range w.lines {
			w.lines[i].dropped = true // For lines that are already published, the file says more.
		}
		_ = w.desktop.tryBetweenRestarts(http.MethodPost, "/config/discard", nil, nil) // The next attempt reveals any failure.
	}
	w.swaps = append(w.swaps, p)
	return said
}

func (w *worker) readPublishedVersion() {
	seen := configRead{call: time.Now()}
	var status configedit.ConfigStatus
	if w.desktop.tryBetweenRestarts(http.MethodGet, "/config", nil, &status) == nil {
		seen.answer, seen.at = time.Now(), status.Commit
		w.looked = append(w.looked, seen)
	}
}

// publishRemainingDrafts lets the users publish in turn until their drafts are empty.
func (s *storm) publishRemainingDrafts(t *testing.T) {
	t.Helper()
	for _, w := range s.workers {
		await(t, w.desktop.name+" has nothing left to publish", syncTimeout, func() bool {
			status := get[configedit.ConfigStatus](t, w.desktop.device, "/config")
			return status.Draft.Changed == 0 && !status.Draft.Waiting || w.publishDraft().State == "nothing"
		})
	}
	awaitConvergedWithin(t, convergeTimeout, s.allDevices()...)
	last := ""
	await(t, "everybody has the same configuration in force", syncTimeout, func() bool {
		in := map[string]bool{}
		for _, d := range s.allDevices() {
			last = get[configedit.ConfigStatus](t, d, "/config").Commit
			in[last] = true
		}
		return len(in) == 1
	})
	for _, w := range s.workers {
		w.readPublishedVersion()
	}
}

// checkPublished compares the configuration's versions with what the users recorded, and returns their number.
func (s *storm) checkPublished(t *testing.T) int {
	t.Helper()
	for _, w := range s.workers {
		w.checkLines(t)
	}
	history := s.versions(t)
	position := map[string]int{}
	for i, v := range history {
		position[string(v.Hash)] = i
	}
	checkLinearizable(t, "publications and looks at them", branchModel(s.initialConfig, position), s.publications(t, history, position))
	return len(history) - 1
}

// checkLines fails if an acknowledged line is not published. A replaced line of the contested file must be in an earlier version.
func (w *worker) checkLines(t *testing.T) {
	t.Helper()
	inForce := map[string]string{}
	for _, l := range w.lines {
		if l.file == contestedFile || !l.saved || l.dropped {
			continue
		}
		if _, read := inForce[l.file]; !read {
			inForce[l.file] = get[site.ConfigFile](t, w.desktop.device, configFilePath(l.file)+"&commit=main").Text
		}
		if n := strings.Count(inForce[l.file], l.text); n != 1 {
			t.Errorf("%s: the acknowledged line %q stands %d times in %s", w.desktop.name, l.text, n, l.file)
		}
	}
}

// versions returns a node's published versions, starting with the one before the storm. It reads a copy, as git would.
func (s *storm) versions(t *testing.T) []config.Version {
	t.Helper()
	const name = "configuration.git"
	node := s.nodes[0].device
	copied := filepath.Join(t.TempDir(), name)
	if err := os.CopyFS(copied, os.DirFS(filepath.Join(node.folder, name))); err != nil {
		t.Fatal(err)
	}
	repository, err := config.Open(t.Context(), copied, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	var history []config.Version
	for at := config.Hash(get[configedit.ConfigStatus](t, node, "/config").Commit); ; {
		v, err := repository.Version(at)
		if err != nil {
			t.Fatalf("a version that was published cannot be read: %v", err)
		}
		history = append(history, v)
		if string(at) == s.initialConfig {
			slices.Reverse(history)
			return history
		}
		if len(v.Parents) == 0 {
			t.Fatalf("the version before the storm, %s, is no longer behind the one in force", s.initialConfig)
		}
		at = v.Parents[0] // The first parent is the previous publication; the second is the merged draft.
	}
}

// branchMoved and branchSeen are Porcupine's inputs: the branch moved, or was seen at a current or earlier version.
type branchMoved struct{ from, to string }
type branchSeen struct{ at string }

// publications returns the published branch's history as Porcupine operations. An unacknowledged publication happened at some time
// after its author began an attempt that got no response.
func (s *storm) publications(t *testing.T, history []config.Version, position map[string]int) []porcupine.Operation {
	t.Helper()
	before := func(to string) string {
		i, there := position[to]
		if !there || i == 0 {
			t.Errorf("the version %s was acknowledged as published, and it is not", to)
			return ""
		}
		return string(history[i-1].Hash)
	}
	var all []porcupine.Operation
	told := map[string]bool{}
	unanswered := map[string]int64{} // by author
	for _, w := range s.workers {
		for _, p := range w.swaps {
			if p.to == "" {
				author := "Person " + w.desktop.name
				if _, earlier := unanswered[author]; !earlier {
					unanswered[author] = p.call.UnixNano()
				}
				continue
			}
			told[p.to] = true
			all = append(all, porcupine.Operation{
				ClientId: w.number, Call: p.call.UnixNano(), Return: p.answer.UnixNano(), Input: branchMoved{before(p.to), p.to},
			})
		}
		for _, l := range w.looked {
			all = append(all, porcupine.Operation{
				ClientId: w.number, Call: l.call.UnixNano(), Return: l.answer.UnixNano(), Input: branchSeen{l.at},
			})
		}
	}
	for _, v := range history[1:] {
		if to := string(v.Hash); !told[to] {
			call, asked := unanswered[v.Author]
			if !asked {
				t.Errorf("nobody asked for the version %s by %s", to, v.Author)
			}
			all = append(all, porcupine.Operation{
				ClientId: len(s.workers), Call: call, Return: math.MaxInt64, Input: branchMoved{before(to), to},
			})
		}
	}
	return all
}

// branchModel models a branch that moves by compare-and-swap. A local read may return an earlier version but never a future one.
func branchModel(begin string, position map[string]int) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return begin },
		Step: func(state, input, _ any) (bool, any) {
			at := state.(string)
			switch in := input.(type) {
			case branchMoved:
				return in.from == at, in.to
			case branchSeen:
				i, published := position[in.at]
				return published && i <= position[at], at
			}
			return false, at
		},
	}
}
