package imports

import (
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/vocabulary"
)

// savedMappingsMax bounds the saved mappings; the least recently used is dropped first.
const savedMappingsMax = 100

// savedMapping is the mapping last used for tables with certain headings.
type savedMapping struct {
	Used    time.Time             `json:"used"`
	Mapping exchange.TableMapping `json:"mapping"`
	// KindChecked is false in mappings of releases that guessed the kind without asking.
	KindChecked bool `json:"kindChecked,omitempty"`
	// Import is the id of the import that introduced the mapping. It is "" once another has used it too.
	Import string `json:"import,omitempty"`
	// CustomFields are those that the kind had at the time. It is nil in mappings of releases that did not note them.
	CustomFields []string `json:"customFields"`

	site config.TableMapping // where it is from, if the site has saved it
}

func customFieldsOf(kind *record.Kind) []string {
	names := []string{}
	for _, field := range kind.Fields {
		if strings.HasPrefix(field.Name, record.CustomFieldPrefix) {
			names = append(names, field.Name)
		}
	}
	return names
}

// followCustomFields unmaps the columns of fields that the kind has lost, and maps those without a field that are named after one that it
// has gained.
func (s *savedMapping) followCustomFields(headings []string, kind *record.Kind) {
	s.Mapping.Fields = maps.Clone(s.Mapping.Fields)
	maps.DeleteFunc(s.Mapping.Fields, func(_, field string) bool {
		return strings.HasPrefix(field, record.CustomFieldPrefix) && !slices.Contains(exchange.TableFields(kind), field)
	})
	if s.CustomFields == nil || s.Mapping.Fields == nil {
		return
	}
	for column, field := range exchange.SuggestTable(headings, kind).Fields {
		earlier := s.Mapping.Fields[column]
		if strings.HasPrefix(field, record.CustomFieldPrefix) && !slices.Contains(s.CustomFields, field) &&
			(earlier == "" || earlier == trait.FieldOtherDetails || earlier == trait.FieldNotes) {
			s.Mapping.Fields[column] = field
		}
	}
}

// savedMappings holds this device's mappings by table headings, in one file.
type savedMappings struct {
	path       string
	mu         sync.Mutex
	byHeadings map[string]savedMapping
}

// loadMappings reads the column mappings of earlier table imports from path. An empty path or a missing file yields none. A corrupt file
// is renamed and ignored, because mappings can be entered again.
func loadMappings(path string) (*savedMappings, error) {
	k := &savedMappings{path: path, byHeadings: map[string]savedMapping{}}
	if path == "" {
		return k, nil
	}
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return k, nil
	}
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(raw, &k.byHeadings); err != nil || k.byHeadings == nil {
		k.byHeadings = map[string]savedMapping{}
		return k, diskfile.Rename(path, path+".damaged")
	}
	return k, nil
}

// headingsKey returns a key that is the same for the same headings in any order and letter case.
func headingsKey(headings []string) string {
	plain := make([]string, 0, len(headings))
	for _, heading := range headings {
		plain = append(plain, vocabulary.Normalise(heading))
	}
	slices.Sort(plain)
	return strings.Join(slices.Compact(plain), "|")
}

// find returns the mapping saved for these headings, or the zero value.
func (m *savedMappings) find(headings []string) savedMapping {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.byHeadings[headingsKey(headings)]
}

// forNextFile returns a mapping without what is decided anew for each file: where and how it holds its table, the record that it is about,
// and what becomes of manual edits, unknown values and changed rows.
func forNextFile(mapping exchange.TableMapping) exchange.TableMapping {
	mapping.Encoding, mapping.Separator, mapping.Sheet, mapping.Item, mapping.Edited, mapping.Values = "", "", "", "", "", ""
	mapping.Changed = ""
	if mapping.HeaderLine() != 0 {
		mapping.Headings = ""
	}
	return mapping
}

// save stores the mapping for the next table with these headings, and drops the least recently used beyond savedMappingsMax.
func (m *savedMappings) save(headings []string, mapping exchange.TableMapping, custom []string, id string, now time.Time) error {
	mapping = forNextFile(mapping)
	mapping.Status = "" // Nobody has asked for it to be remembered.
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, isKnown := m.byHeadings[headingsKey(headings)]; isKnown {
		id = ""
	}
	m.byHeadings[headingsKey(headings)] = savedMapping{Used: now, Mapping: mapping, KindChecked: true, Import: id, CustomFields: custom}
	for len(m.byHeadings) > savedMappingsMax {
		oldest := slices.MinFunc(slices.Collect(maps.Keys(m.byHeadings)), func(a, b string) int {
			return m.byHeadings[a].Used.Compare(m.byHeadings[b].Used)
		})
		delete(m.byHeadings, oldest)
	}
	return m.write()
}

// forget drops the mapping that only one import has used, because a wrong mapping is a common reason for undoing it.
func (m *savedMappings) forget(id string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	maps.DeleteFunc(m.byHeadings, func(_ string, saved savedMapping) bool { return saved.Import == id })
	return m.write()
}

func (m *savedMappings) write() error {
	if m.path == "" {
		return nil
	}
	raw, err := json.MarshalIndent(m.byHeadings, "", "  ")
	if err != nil {
		return err
	}
	return diskfile.Replace(m.path, raw, 0o600)
}

// saveMapping remembers the column mapping of a table that is about to be imported, for the next table with the same headings. It does
// nothing for other formats.
func (im *Imports) saveMapping(s *source, id string) error {
	if s.view == nil || !s.view.Reusable {
		return nil
	}
	mapping, err := parseMapping(s.mapping)
	if err != nil {
		return err
	}
	var custom []string
	if kind, isKnown := im.config.Kinds().Kind(mapping.Kind); isKnown {
		custom = customFieldsOf(kind)
	}
	return im.mappings.save(s.columns, mapping, custom, id, im.config.Wall())
}

// savedMappingFor returns the site's mapping for the headings of the table in s, or else this device's, or else the zero value. It reports
// whether the headings could be read.
func (im *Imports) savedMappingFor(s *source, answers map[string]string) (found savedMapping, hasHeadings bool, err error) {
	site := im.siteMappingFor(s, answers)
	headings := site.Headings
	if site.Path != "" {
		found = savedMapping{KindChecked: true, site: site}
		found.Mapping, err = parseMapping(site.Text)
	} else if table, err := openUsualList(s.content, s.columns); err == nil && table.Question == nil {
		found, headings = im.mappings.find(table.Headings), table.Headings
	} else {
		return found, false, nil
	}
	if kind, isKnown := im.config.Kinds().Kind(found.Mapping.Kind); isKnown {
		found.followCustomFields(headings, kind)
	}
	return found, true, blameSiteMapping(err, site)
}

// describe returns what the user is told about a mapping that was looked up, or nil.
func (s *savedMapping) describe(isDeclined, isUsed bool) *ImportSavedMapping {
	switch {
	case s.Mapping.Kind == "" && s.site.Path == "":
	case isDeclined:
		return &ImportSavedMapping{s.site.Label, savedDeclined}
	case isUsed:
		return &ImportSavedMapping{s.site.Label, SavedUsed}
	case s.site.Path != "":
		return &ImportSavedMapping{s.site.Label, savedOtherKind}
	}
	return nil
}
