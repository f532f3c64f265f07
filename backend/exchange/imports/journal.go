package imports

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/migration"
)

// editRange is a sequence of consecutive edits.
type editRange struct {
	First record.EditID `json:"first"`
	Count uint64        `json:"count"`
}

func (r editRange) at(n uint64) record.EditID {
	return record.EditID{Incarnation: r.First.Incarnation, Sequence: r.First.Sequence + n}
}

// editSet is a set of edits. Those of an import are mostly consecutive, so it stays small.
type editSet []editRange

func (s editSet) has(id record.EditID) bool {
	return slices.ContainsFunc(s, func(r editRange) bool {
		return id.Sequence >= r.First.Sequence && id.Sequence-r.First.Sequence < r.Count && id.Incarnation == r.First.Incarnation
	})
}

// with returns a copy of the set with more edits.
func (s editSet) with(ids ...record.EditID) editSet {
	s = slices.Clone(s)
	for _, id := range ids {
		if at := slices.IndexFunc(s, func(r editRange) bool { return r.at(r.Count) == id }); at >= 0 {
			s[at].Count++
		} else {
			s = append(s, editRange{id, 1})
		}
	}
	return s
}

// PastImport is a file import that stored something on this device, or an API import.
type PastImport struct {
	ID       string     `json:"id"`
	Name     string     `json:"name" doc:"the file's name; an encrypted data folder forgets it when the program exits"`
	At       time.Time  `json:"at"`
	Created  int        `json:"created"`
	Changed  int        `json:"changed"`
	Ended    bool       `json:"ended" doc:"false after a crash; the counts are then those of what it had stored"`
	UndoneAt *time.Time `json:"undoneAt,omitempty"`

	ByAPI        bool                `json:"byApi,omitempty" doc:"the time and the counts are those of its last run, but an undo covers all runs"`
	PartlyUndone bool                `json:"partlyUndone,omitempty" doc:"an undo is under way or was interrupted; repeating it does the rest"`
	Undoing      *ImportUndoProgress `json:"undoing,omitempty" doc:"set while this device is undoing it"`
}

// run is what the journal knows of an import. Everything else is in the history of its records.
type run struct {
	PastImport
	Person record.ID   `json:"person"`
	Edits  editSet     `json:"edits"`
	Undo   editSet     `json:"undo,omitempty"`
	Until  clock.Stamp `json:"until,omitempty"` // the time of the last of Edits

	Pending     []record.ID `json:"pending,omitempty"`   // the records of the batch that is being stored
	IsRecovered bool        `json:"recovered,omitempty"` // see recoverInterrupted
	InUse       []record.ID `json:"inUse,omitempty"`     // see undoPlan.leftovers

	Runbooks    []importedRunbook `json:"runbooks,omitempty"`
	DraftBefore string            `json:"draftBefore,omitempty"` // the configuration's commit before the runbooks were written

	PageAnswers map[string]rememberedAnswers `json:"pageAnswers,omitempty"` // by sourceKey

	settings *migration.Settings // of an API import
}

func (r run) isEmpty() bool { return len(r.Edits)+len(r.Runbooks) == 0 }

// count adds the records of an edit to the totals, unless they are counted already.
func (r *run) count(mutations []record.Mutation, counted map[record.ID]bool) {
	for _, m := range mutations {
		if counted[m.Record] || m.Record == (record.ID{}) {
			continue
		}
		if counted[m.Record] = true; m.Op == record.OpCreate {
			r.Created++
		} else {
			r.Changed++
		}
	}
}

// created reports whether the import created a record or its placeholder. That is reserved by an edit of its own, which is not in Edits.
func (r run) created(state *record.State) bool {
	by := state.Created
	return r.Edits.has(by.Edit) || state.IsPlaceholder() && by.Author == r.Person && by.At >= clock.At(r.At) && by.At <= r.Until
}

// runsMax bounds the journal; the oldest import is forgotten first.
const runsMax = 100

// journal holds this device's imports, oldest first. Its file has a line for each version of a run, and the last one counts.
type journal struct {
	path       string
	omitsNames bool
	mu         sync.Mutex
	runs       []run
}

// load reads the file, and skips a line that a crash has cut short.
func (j *journal) load() error {
	raw, err := os.ReadFile(j.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for line := range bytes.Lines(raw) {
		var r run
		if json.Unmarshal(line, &r) == nil {
			j.put(r)
		}
	}
	return err
}

// CopyJournalWithoutNames writes the list of past imports to another file, in the form that an encrypted data folder keeps.
func CopyJournalWithoutNames(from, to string) error {
	j := &journal{path: from, omitsNames: true}
	if err := j.load(); err != nil {
		return journalError(err)
	}
	return journalError(diskfile.Write(to, 0o600, func(w io.Writer) error { return j.write(w, j.runs...) }))
}

// put adds or replaces a run, and forgets one that has turned out to store nothing.
func (j *journal) put(r run) {
	isSame := func(other run) bool { return other.ID == r.ID }
	if r.isEmpty() && len(r.Pending) == 0 {
		j.runs = slices.DeleteFunc(j.runs, isSame)
	} else if at := slices.IndexFunc(j.runs, isSame); at >= 0 {
		j.runs[at] = r
	} else {
		j.runs = append(j.runs[max(0, len(j.runs)+1-runsMax):], r)
	}
}

func (j *journal) all() []run {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clone(j.runs)
}

// checkpoint appends a run's progress without waiting for the disk, so that it does not slow the import.
func (j *journal) checkpoint(r run) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.put(r)
	file, err := os.OpenFile(j.path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	if err != nil {
		return journalError(err)
	}
	return journalError(errors.Join(j.write(file, r), file.Close()))
}

// save stores a run durably, and drops the checkpoints.
func (j *journal) save(r run) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.put(r)
	return journalError(diskfile.Write(j.path, 0o600, func(w io.Writer) error { return j.write(w, j.runs...) }))
}

// write begins each run with a line break, because the previous line may have been cut short.
func (j *journal) write(w io.Writer, runs ...run) error {
	for _, r := range runs {
		if j.omitsNames {
			r.Name = ""
		}
		line, err := json.Marshal(r)
		if err != nil {
			return err
		}
		if _, err := w.Write(append([]byte{'\n'}, line...)); err != nil {
			return err
		}
	}
	return nil
}

func journalError(err error) error {
	if err == nil {
		return nil
	}
	return diskfile.Wrap(err, "imports.journal", i18n.T(
		"imports.journalFailed", "The list of past imports cannot be accessed. Check the data folder's permissions and free space.",
	))
}
