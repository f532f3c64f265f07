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

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/vocabulary"
)

// keptMax is how many mappings are kept; the one that was used longest ago goes first.
const keptMax = 100

// keptMapping is a mapping that people used for tables with certain headings.
type keptMapping struct {
	Used    time.Time             `json:"used"`
	Mapping exchange.TableMapping `json:"mapping"`
	// KindChecked is false in mappings of releases that guessed the kind without asking.
	KindChecked bool `json:"kindChecked,omitempty"`
}

// keptMappings are the mappings of this device, in one file, by the headings of their tables.
type keptMappings struct {
	path string
	mu   sync.Mutex
	of   map[string]keptMapping
}

// readKept reads the file. One that is damaged is set aside: it holds nothing that cannot be said again.
func readKept(path string) (*keptMappings, error) {
	k := &keptMappings{path: path, of: map[string]keptMapping{}}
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
	if err := json.Unmarshal(raw, &k.of); err != nil || k.of == nil {
		k.of = map[string]keptMapping{}
		return k, diskfile.Rename(path, path+".damaged")
	}
	return k, nil
}

// signature is the same for the same headings in any order and letter case.
func signature(headings []string) string {
	plain := make([]string, 0, len(headings))
	for _, heading := range headings {
		plain = append(plain, vocabulary.Plain(heading))
	}
	slices.Sort(plain)
	return strings.Join(slices.Compact(plain), "|")
}

func (k *keptMappings) find(headings []string) keptMapping {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.of[signature(headings)]
}

// keep notes the mapping for the next table with these headings. How the file is written is found out anew each time.
func (k *keptMappings) keep(headings []string, mapping exchange.TableMapping, now time.Time) error {
	mapping.Encoding, mapping.Separator, mapping.Sheet = "", "", ""
	mapping.Edited = "" // replacing what people entered is decided for each file
	k.mu.Lock()
	defer k.mu.Unlock()
	k.of[signature(headings)] = keptMapping{Used: now, Mapping: mapping, KindChecked: true}
	for len(k.of) > keptMax {
		oldest := slices.MinFunc(slices.Collect(maps.Keys(k.of)), func(a, b string) int { return k.of[a].Used.Compare(k.of[b].Used) })
		delete(k.of, oldest)
	}
	if k.path == "" {
		return nil
	}
	raw, err := json.MarshalIndent(k.of, "", "  ")
	if err != nil {
		return err
	}
	return diskfile.Replace(k.path, raw, 0o600)
}

// remember keeps the mapping of a table that is about to be imported.
func (x *Imports) remember(s *source) error {
	if s.view == nil {
		return nil
	}
	var mapping exchange.TableMapping
	if err := yaml.Unmarshal([]byte(s.mapping), &mapping); err != nil {
		return err
	}
	return x.kept.keep(s.columns, mapping, x.config.Wall())
}
