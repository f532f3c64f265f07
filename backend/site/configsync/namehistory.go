package configsync

import (
	"context"
	"math"
	"slices"
	"sync"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/reference"
)

// NameHistory derives former names from the records' histories, so it covers renames made offline, by an import or by an older release.
// It stores nothing, and reads a kind only once the configuration names one of its records.
type NameHistory struct {
	service *Service

	kinds     sync.Map // kind -> *kindNames
	renamed   sync.Map // record.ID -> renamedRecord
	published sync.Map // reference.Name -> publishedName
}

// kindNames holds the names of a kind's records at one version of its list. It is replaced, never modified.
type kindNames struct {
	version query.Version
	records map[record.ID]listedNames
	holders sync.Map // key of a name -> []reference.Tenure
}

type listedNames struct {
	edited  clock.Stamp
	title   string
	tenures []reference.Tenure
}

type renamedRecord struct {
	edits   []record.EditID // of its name fields
	tenures []reference.Tenure
}

type publishedName struct {
	version config.Hash
	since   clock.Stamp
}

// OfRecord returns the current and former names of a record, each with the period in which it applied. For a renamed record it reads
// the history and caches the result.
func (h *NameHistory) OfRecord(state *record.State) []reference.Tenure {
	fields := h.service.env.Desk().NameFields(state.Kind)
	if !reference.Renamed(state, fields) {
		return reference.Tenures(state, fields, nil)
	}
	var edits []record.EditID
	for _, name := range fields {
		field := state.Fields[name]
		edits = append(edits, field.Seen()...)
	}
	if known, ok := cached[renamedRecord](&h.renamed, state.ID); ok && slices.Equal(known.edits, edits) {
		return known.tenures
	}
	history, err := h.service.env.Store.History(context.Background(), state.ID)
	tenures := reference.Tenures(state, fields, history)
	if err != nil {
		h.service.env.Log.Warn("the former names of a record could not be read", "error", err)
		return tenures
	}
	h.renamed.Store(state.ID, renamedRecord{edits, tenures})
	return tenures
}

// OfName returns which records of a kind have or had a name, and in which periods, and caches the result. Archived records are left out.
func (h *NameHistory) OfName(kind, name string) []reference.Tenure {
	if h.service.env.Tables() == nil || h.service.env.Tables().For(kind) == nil {
		return nil
	}
	names, key := h.namesOf(kind), reference.Key(name)
	holders, known := cached[[]reference.Tenure](&names.holders, key)
	if known {
		return holders
	}
	for _, listed := range names.records {
		for _, tenure := range listed.tenures {
			if tenure.Key == key {
				holders = append(holders, tenure)
			}
		}
	}
	names.holders.Store(key, holders)
	return holders
}

// namesOf returns the current and former names of all listed records of a kind. It caches the result, and rereads only the records whose
// list rows have changed.
func (h *NameHistory) namesOf(kind string) *kindNames {
	table := h.service.env.Tables().For(kind)
	names := &kindNames{version: table.Version(), records: map[record.ID]listedNames{}}
	before, known := cached[*kindNames](&h.kinds, kind)
	if !known {
		before = &kindNames{}
	}
	if before.version == names.version {
		return before
	}
	for _, id := range table.Matching(nil) {
		row, _ := table.Row(id)
		listed, known := before.records[id]
		if !known || listed.edited != row.Edited || listed.title != row.Title {
			state, err := h.service.env.Store.View(id)
			if err != nil || state == nil {
				continue // it is read again with the list's next version
			}
			listed = listedNames{row.Edited, row.Title, h.OfRecord(state)}
		}
		names.records[id] = listed
	}
	h.kinds.Store(kind, names)
	return names
}

// Published returns, and caches, since when a published configuration file has continuously referred to a record by a name; name
// identifies both. The time decides which record is meant after a rename. A name that only the draft contains counts as written now.
func (h *NameHistory) Published(name reference.Name) clock.Stamp {
	current := h.service.current.Load()
	if known, ok := cached[publishedName](&h.published, name); ok && known.version == current.Commit {
		return known.since
	}
	since, err := h.firstPublished(current, name)
	if err != nil {
		h.service.env.Log.Warn("an earlier configuration version could not be read", "error", err)
		return since
	}
	h.published.Store(name, publishedName{current.Commit, since})
	return since
}

// firstPublished searches the published versions backwards for the time since which a file has mentioned a name without interruption.
// It returns 0 if the starter configuration already did, and the maximum stamp if the current version does not.
func (h *NameHistory) firstPublished(current *Version, name reference.Name) (clock.Stamp, error) {
	since, checked := clock.Stamp(math.MaxInt64), current.Tree[name.File]
	if !config.Mentions(checked, name.Text) {
		return since, nil
	}
	for _, version := range slices.Backward(current.published()) {
		content, err := h.service.repository.ReadFile(version.commit, name.File)
		if err != nil || content != checked && !config.Mentions(content, name.Text) {
			return since, err
		}
		since, checked = version.stamp, content
	}
	starter, err := config.FirstCommit()
	if err != nil || !config.Mentions(starter[name.File], name.Text) {
		return since, err
	}
	return 0, nil
}

// cached returns the value under key, and whether there is one of type T.
func cached[T any](cache *sync.Map, key any) (T, bool) {
	stored, _ := cache.Load(key)
	value, ok := stored.(T)
	return value, ok
}

// NameHistory returns the source of former names, with which the desk resolves the names of records in the configuration.
func (se *Service) NameHistory() *NameHistory {
	return &NameHistory{service: se}
}
