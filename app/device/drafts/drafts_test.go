package drafts_test

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/device/drafts"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
)

var (
	noon = time.Date(2026, 3, 10, 12, 0, 0, 0, time.UTC)
	key  = bytes.Repeat([]byte{7}, 32)
)

func openDrafts(folder string, key []byte) *drafts.Drafts {
	return drafts.New(drafts.Config{Dir: folder, Key: key, Random: rand.Reader, Log: slog.New(slog.DiscardHandler)})
}

// saveDrafts saves pairs of key and text, each later than the one before.
func saveDrafts(t *testing.T, d *drafts.Drafts, pairs ...string) {
	t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		raw, err := json.Marshal(pairs[i+1])
		if err == nil {
			err = d.Save(
				drafts.Draft{Key: pairs[i], At: noon.Add(time.Duration(i) * time.Minute), Value: raw},
				drafts.Sequence{Page: rand.Text(), Number: 1},
			)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// listDrafts returns the drafts as "key=value".
func listDrafts(t *testing.T, d *drafts.Drafts) []string {
	t.Helper()
	all, err := d.All()
	if err != nil {
		t.Fatal(err)
	}
	list := []string{}
	for _, one := range all {
		list = append(list, one.Key+"="+string(one.Value))
	}
	return list
}

func expectDrafts(t *testing.T, d *drafts.Drafts, want ...string) {
	t.Helper()
	if got := listDrafts(t, d); !slices.Equal(got, want) {
		t.Errorf("the drafts are %q, want %q", got, want)
	}
}

// Nothing is closed before the folder is reopened, as after a kill.
func TestDraftsSurviveTheProgram(t *testing.T) {
	for name, key := range map[string][]byte{"plain": nil, "encrypted": key} {
		folder := filepath.Join(t.TempDir(), "drafts")
		first := openDrafts(folder, key)
		expectDrafts(t, first)
		saveDrafts(t, first, "t1/note", "half a sen", "new-incident", "VPN", "t1/note", "half a sentence", "t2/title", "x")
		if err := first.Delete("t2/title", drafts.Sequence{Page: "p", Number: 1}); err != nil {
			t.Error(name, err)
		}
		expectDrafts(t, first, `t1/note="half a sentence"`, `new-incident="VPN"`)
		expectDrafts(t, openDrafts(folder, key), `t1/note="half a sentence"`, `new-incident="VPN"`)
	}
}

func TestOutOfOrderUpdatesAreIgnored(t *testing.T) {
	d := openDrafts(t.TempDir(), nil)
	keep := func(page string, number int64, text string) {
		t.Helper()
		if err := d.Save(
			drafts.Draft{Key: "note", At: noon, Value: json.RawMessage(text)}, drafts.Sequence{Page: page, Number: number},
		); err != nil {
			t.Fatal(err)
		}
	}
	keep("a", 2, `"new"`)
	keep("a", 1, `"old"`)
	expectDrafts(t, d, `note="new"`)
	if err := d.Delete("note", drafts.Sequence{Page: "a", Number: 4}); err != nil {
		t.Fatal(err)
	}
	keep("a", 3, `"late"`)
	expectDrafts(t, d)
	keep("b", 1, `"another page"`)
	expectDrafts(t, d, `note="another page"`)
}

func TestADraftThatCannotBeWrittenIsReportedAndWrittenLater(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "drafts")
	d := openDrafts(folder, key)
	expectDrafts(t, d)
	if err := os.WriteFile(folder, nil, 0o600); err != nil { // a file in the folder's place makes every write fail
		t.Fatal(err)
	}
	for attempt, name := range []string{"note", "note", "discarded"} {
		if d.Save(drafts.Draft{Key: name, At: noon, Value: json.RawMessage(`"typed"`)}, drafts.Sequence{Page: "p", Number: 1}) == nil {
			t.Errorf("attempt %d is reported as saved", attempt)
		}
	}
	expectDrafts(t, d, `discarded="typed"`, `note="typed"`)
	if remaining := d.WriteUnsaved(); remaining != 2 || d.Unsaved()["note"] == "" {
		t.Errorf("%d drafts remain unsaved: %v", remaining, d.Unsaved())
	}

	if err := errors.Join(os.Remove(folder), d.Delete("discarded", drafts.Sequence{Page: "p", Number: 2})); err != nil {
		t.Fatal(err)
	}
	if remaining := d.WriteUnsaved(); remaining != 0 || len(d.Unsaved()) != 0 {
		t.Errorf("%d drafts remain unsaved: %v", remaining, d.Unsaved())
	}
	expectDrafts(t, openDrafts(folder, key), `note="typed"`)
}

// A first run starts unencrypted and may end with an encrypted folder.
func TestAnEncryptedFolderHoldsNoDraftInTheClear(t *testing.T) {
	folder := t.TempDir()
	d := openDrafts(folder, nil)
	saveDrafts(t, d, "setup-join", "Fussmatte")
	if !folderContains(t, folder, "Fussmatte") {
		t.Error("a plain folder does not say it either: this test would not notice")
	}
	if err := d.Reopen(key); err != nil {
		t.Fatal(err)
	}
	saveDrafts(t, d, "Fussmatte/note", "under the Fussmatte")
	if err := d.AddRecentRecord("Fussmatte", noon); err != nil {
		t.Fatal(err)
	}
	if folderContains(t, folder, "Fussmatte") {
		t.Error("it stands in the clear")
	}
	want := []string{`Fussmatte/note="under the Fussmatte"`, `setup-join="Fussmatte"`}
	expectDrafts(t, d, want...)
	expectDrafts(t, openDrafts(folder, key), want...)
	expectDrafts(t, openDrafts(folder, nil))
}

func folderContains(t *testing.T, folder, text string) (contains bool) {
	t.Helper()
	err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		raw, err := os.ReadFile(path)
		contains = contains || strings.Contains(path+string(raw), text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return contains
}

func TestDamagedDraftDoesNotAffectOthers(t *testing.T) {
	folder := t.TempDir()
	saveDrafts(t, openDrafts(folder, key), "a", "1")
	files, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	damaged := filepath.Join(folder, files[0].Name())
	if err := errors.Join(
		os.WriteFile(damaged, []byte("torn"), 0o600), os.WriteFile(filepath.Join(folder, ".left.123"), nil, 0o600),
	); err != nil {
		t.Fatal(err)
	}
	saveDrafts(t, openDrafts(folder, key), "b", "2")
	expectDrafts(t, openDrafts(folder, key), `b="2"`)
	if _, err := os.Stat(damaged + ".damaged"); err != nil {
		t.Errorf("the damaged one was not set aside: %v", err)
	}
}

func TestOpenedRecords(t *testing.T) {
	folder := t.TempDir()
	d := openDrafts(folder, nil)
	for _, id := range strings.Split("a b c d e f g h i b", " ") {
		if err := d.AddRecentRecord(id, noon); err != nil {
			t.Fatal(err)
		}
	}
	for _, d := range []*drafts.Drafts{d, openDrafts(folder, nil)} {
		if ids, err := d.RecentRecords(); err != nil || strings.Join(ids, " ") != "b i h g f e d c" {
			t.Errorf("opened were %q, %v", ids, err)
		}
		expectDrafts(t, d)
	}
}

func TestDraftsAreBounded(t *testing.T) {
	d := openDrafts(t.TempDir(), nil)
	for name, draft := range map[string]drafts.Draft{
		"no key":      {Value: json.RawMessage(`1`)},
		"a long key":  {Key: strings.Repeat("k", limit.DraftKeyBytesMax+1), Value: json.RawMessage(`1`)},
		"a long text": {Key: "k", Value: json.RawMessage(`"` + strings.Repeat("x", limit.DraftBytesMax) + `"`)},
	} {
		if err := d.Save(draft, drafts.Sequence{Page: "p", Number: 1}); !fault.Is(err, fault.Invalid) {
			t.Errorf("%s: %v", name, err)
		}
	}
	large := json.RawMessage(`"` + strings.Repeat("x", limit.DraftBytesMax-2) + `"`)
	var err error
	for i := range limit.DraftsBytesMax/limit.DraftBytesMax + 1 {
		if err = d.Save(drafts.Draft{Key: "k" + string(rune('0'+i)), Value: large}, drafts.Sequence{Page: "p", Number: 1}); err != nil {
			break
		}
	}
	if !fault.Is(err, fault.Invalid) || len(listDrafts(t, d)) != limit.DraftsBytesMax/limit.DraftBytesMax {
		t.Errorf("%d drafts are kept: %v", len(listDrafts(t, d)), err)
	}
}
