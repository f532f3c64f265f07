// Package drafts stores in the data folder what people have typed but not saved, the records that they opened last, and the secrets
// that they have not written down yet. That way these survive a restart and a change of browser or port. They are encrypted if the data
// folder is. The device's owner has the folder itself, and everybody else a store of their own; see For.
package drafts

import (
	"encoding/json"
	"io"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
)

// Draft is a text or a form that was typed and is not saved yet.
type Draft struct {
	Key   string          `json:"key"` // what the draft is for, as the interface names it: a record's field or a form
	At    time.Time       `json:"at"`  // when it was last changed
	Value json.RawMessage `json:"value"`
}

// Sequence orders the updates that one page sends. Requests from a page that is closing may arrive out of order.
type Sequence struct {
	Page   string
	Number int64
}

// Config says where and how drafts are stored.
type Config struct {
	Dir    string // created with the first draft
	Key    []byte // the key of an encrypted data folder, or nil
	Random io.Reader
	Log    *slog.Logger
}

// Drafts holds the drafts of one data folder, which it loads on first use. It is safe for concurrent use.
type Drafts struct {
	config Config

	mu        sync.Mutex
	files     *fileStore // nil until the drafts are loaded
	drafts    map[string]Draft
	bytes     int
	sequences map[string]Sequence // the latest update of each draft, including deleted ones
	unsaved   map[string]error    // the drafts that are only in memory, each with the reason why it could not be written
	people    map[uuid.UUID]*Drafts
}

// The reserved keys under which the recently opened records, the unconfirmed secrets, the preferences and the notices of erased team
// records are stored. No draft may use them.
const (
	recentRecordsKey      = ""
	unconfirmedSecretsKey = "\x00unwritten"
	preferencesKey        = "\x00preferences"
	teamRemovalsKey       = "\x00team-removals"
)

// isReservedKey reports whether a key holds something that is stored like a draft but is none.
func isReservedKey(key string) bool {
	return key == recentRecordsKey || key == unconfirmedSecretsKey || key == preferencesKey || key == teamRemovalsKey
}

// New returns the drafts of a folder, without reading it yet.
func New(c Config) *Drafts { return &Drafts{config: c, people: map[uuid.UUID]*Drafts{}} }

// ensureLoaded reads the folder unless that has been done. The caller holds mu.
func (d *Drafts) ensureLoaded() error {
	if d.files != nil {
		return nil
	}
	files, err := newFileStore(d.config)
	if err != nil {
		return err
	}
	found, err := files.readAll()
	if err != nil {
		return err
	}
	d.files, d.drafts, d.bytes, d.sequences = files, map[string]Draft{}, 0, map[string]Sequence{}
	d.unsaved = map[string]error{}
	for _, draft := range found {
		d.cache(draft)
	}
	return nil
}

// All returns the drafts, most recently changed first. It loads them on first use.
func (d *Drafts) All() ([]Draft, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := d.ensureLoaded(); err != nil {
		return nil, err
	}
	all := []Draft{}
	for key, draft := range d.drafts {
		if !isReservedKey(key) {
			all = append(all, draft)
		}
	}
	slices.SortFunc(all, func(a, b Draft) int {
		if a.At.Equal(b.At) {
			return strings.Compare(a.Key, b.Key)
		}
		return b.At.Compare(a.At)
	})
	return all, nil
}

// Save stores a draft durably, replacing the previous one, unless a later update from the same page has already arrived. A reserved key, or
// exceeding the limits on the size or number of drafts, is fault.Invalid. If writing fails, Save returns the error but keeps the draft in
// memory, where All finds it and WriteUnsaved retries it.
func (d *Drafts) Save(draft Draft, sequence Sequence) error {
	const op = "drafts.Keep"
	switch {
	case isReservedKey(draft.Key) || len(draft.Key) > limit.DraftKeyBytesMax:
		return fault.New(fault.Invalid, op, i18n.T("drafts.invalidKey", "A draft needs a short key that identifies it."))
	case len(draft.Value) > limit.DraftBytesMax:
		return fault.New(fault.Invalid, op, i18n.T("drafts.tooLong", "This text is too long to be kept as a draft. Save or shorten it."))
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := d.ensureLoaded(); err != nil || !d.acceptSequence(draft.Key, sequence) {
		return err
	}
	before, known := d.drafts[draft.Key]
	if !known && len(d.drafts) >= limit.DraftsMax || d.bytes-len(before.Value)+len(draft.Value) > limit.DraftsBytesMax {
		return fault.New(
			fault.Invalid, op,
			i18n.T("drafts.tooMany", "There are too many unsaved drafts to keep another one. Save or discard some of them."),
		)
	}
	d.cache(draft)
	return d.writeCached(draft.Key)
}

// Delete removes a draft that was saved or discarded. sequence orders the requests for a key: an outdated request is ignored, and so is
// a reserved key.
func (d *Drafts) Delete(key string, sequence Sequence) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := d.ensureLoaded(); err != nil || isReservedKey(key) || !d.acceptSequence(key, sequence) {
		return err
	}
	return d.remove(key)
}

// acceptSequence reports whether to apply a save or deletion of the draft with this key, and if so remembers its sequence number.
// Requests can overtake each other, so it refuses one whose number is below the last one from the same browser page. It accepts the same
// number again, because that is the retry of a request that may have failed.
func (d *Drafts) acceptSequence(key string, sequence Sequence) bool {
	if last := d.sequences[key]; last.Page == sequence.Page && last.Number > sequence.Number {
		return false
	}
	if len(d.sequences) > 2*limit.DraftsMax { // they only matter for the moments in which requests overtake each other
		clear(d.sequences)
	}
	d.sequences[key] = sequence
	return true
}

// put writes a draft to disk and then to the cache. The caller holds mu.
func (d *Drafts) put(draft Draft) error {
	if err := d.files.put(draft); err != nil {
		return err
	}
	d.cache(draft)
	return nil
}

// cache stores a draft in memory and updates the total size of all drafts.
func (d *Drafts) cache(draft Draft) {
	d.bytes += len(draft.Value) - len(d.drafts[draft.Key].Value)
	d.drafts[draft.Key] = draft
}

// remove deletes a draft from disk and from the cache, if it exists. The caller holds mu.
func (d *Drafts) remove(key string) error {
	draft, known := d.drafts[key]
	if !known {
		return nil
	}
	if err := d.files.remove(key); err != nil {
		return err
	}
	d.bytes -= len(draft.Value)
	delete(d.drafts, key)
	delete(d.unsaved, key)
	return nil
}

// DeleteFunc removes everybody's drafts for which isObsolete returns true.
func (d *Drafts) DeleteFunc(isObsolete func(*Draft) (bool, error)) error {
	people, err := d.allPeople()
	if err != nil {
		return err
	}
	for _, person := range people {
		if err := person.DeleteFunc(isObsolete); err != nil {
			return err
		}
	}
	all, err := d.All()
	if err != nil {
		return err
	}
	for i := range all {
		is, err := isObsolete(&all[i])
		if err != nil {
			return err
		}
		if is {
			d.mu.Lock()
			err = d.remove(all[i].Key)
			d.mu.Unlock()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// recentRecordsMax is how many opened records are remembered.
const recentRecordsMax = 8

// RecentRecords returns the ids of the records that were opened last, most recent first. On first use it loads the drafts into memory.
func (d *Drafts) RecentRecords() ([]string, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return readValue[[]string](d, recentRecordsKey)
}

// AddRecentRecord remembers that a record was opened.
func (d *Drafts) AddRecentRecord(id string, now time.Time) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	before, err := readValue[[]string](d, recentRecordsKey)
	if err != nil {
		return err
	}
	if len(before) > 0 && before[0] == id {
		return nil
	}
	ids := append([]string{id}, slices.DeleteFunc(before, func(other string) bool { return other == id })...)
	return d.putValue(recentRecordsKey, ids[:min(len(ids), recentRecordsMax)], now)
}

// Reopen reloads the folder with the data folder's current key, or nil. With a key, unencrypted drafts are encrypted. Drafts
// that are only in memory are dropped.
func (d *Drafts) Reopen(key []byte) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.config.Key, d.files, d.unsaved = key, nil, nil
	clear(d.people)
	return d.ensureLoaded()
}
