package imports

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"holdfast/backend/exchange"
)

func TestAMappingIsKeptForTheSameHeadings(t *testing.T) {
	path := filepath.Join(t.TempDir(), "mappings.json")
	kept, err := loadMappings(path)
	if err != nil {
		t.Fatal(err)
	}
	used := exchange.TableMapping{
		Kind: "incident", Fields: map[string]string{"Was": "title"}, Words: map[string]exchange.Words{"status": {"geparkt": "on_hold"}},
		Answers: exchange.Answers{Dates: "day-first", Separator: ";"},
	}
	if err := kept.save([]string{"Nr", "Was"}, used, nil, "first", time.Unix(1, 0)); err != nil {
		t.Fatal(err)
	}
	again, err := loadMappings(path)
	if err != nil {
		t.Fatal(err)
	}
	used.Separator = "" // the next file may be saved in another way
	if got := again.find([]string{" was", "NR"}).Mapping; !reflect.DeepEqual(got, used) {
		t.Errorf("kept is %+v, want %+v", got, used)
	}
	if got := again.find([]string{"Nr", "Was", "Wer"}).Mapping; got.Kind != "" {
		t.Errorf("other headings get %+v", got)
	}
}

func TestMappingsStayInMemoryWithoutAFile(t *testing.T) {
	kept, err := loadMappings("")
	if err != nil {
		t.Fatal(err)
	}
	if err := kept.save([]string{"Was"}, exchange.TableMapping{Kind: "incident"}, nil, "first", time.Unix(1, 0)); err != nil ||
		kept.find([]string{"was"}).Mapping.Kind != "incident" {
		t.Errorf("it is not known: %v", err)
	}
}

func TestDamagedMappingsAreSetAside(t *testing.T) {
	path := filepath.Join(t.TempDir(), "mappings.json")
	if err := os.WriteFile(path, []byte("{half"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := loadMappings(path); err != nil {
		t.Fatal(err)
	}
	if raw, err := os.ReadFile(path + ".damaged"); err != nil || string(raw) != "{half" {
		t.Errorf("set aside is %q, %v", raw, err)
	}
}

func TestCorrectionsChangeWhatTheyName(t *testing.T) {
	mapping := exchange.TableMapping{
		Kind:   "incident",
		Key:    "Nr",
		Fields: map[string]string{"Was": "title", "Wer": "caller"},
		Words:  map[string]exchange.Words{"status": {"a": "new"}},
	}
	none := ""
	got, err := applyCorrections(mapping, &ImportCorrections{
		Key: &none, Words: map[string]map[string]string{"status": {"b": "closed"}},
		Answers: map[string]string{"dates": "day-first"},
	})
	want := exchange.TableMapping{
		Kind: "incident", Fields: mapping.Fields,
		Words: map[string]exchange.Words{"status": {"a": "new", "b": "closed"}}, Answers: exchange.Answers{Dates: "day-first"},
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("corrected is %+v, %v, want %+v", got, err, want)
	}
	if mapping.Fields["Wer"] != "caller" || mapping.Words["status"]["b"] != "" {
		t.Errorf("what is kept changed along: %+v", mapping)
	}
	if got, err = applyCorrections(mapping, &ImportCorrections{Kind: "person"}); err != nil ||
		!reflect.DeepEqual(got, exchange.TableMapping{Kind: "person"}) {
		t.Errorf("for another kind it is %+v, %v", got, err)
	}
	if _, err = applyCorrections(mapping, &ImportCorrections{Answers: map[string]string{"colour": "red"}}); err == nil {
		t.Error("an answer that nobody asked for is taken")
	}
}

func TestAnUndoForgetsOnlyAMappingThatNoOtherImportHasUsed(t *testing.T) {
	kept, _ := loadMappings("")
	for _, use := range [][2]string{{"Once", "1"}, {"Twice", "2"}, {"Twice", "3"}} {
		if err := kept.save([]string{use[0]}, exchange.TableMapping{Kind: "incident"}, nil, use[1], time.Unix(1, 0)); err != nil {
			t.Fatal(err)
		}
	}
	for _, id := range []string{"1", "3"} {
		if err := kept.forget(id); err != nil {
			t.Fatal(err)
		}
	}
	if kept.find([]string{"Once"}).Mapping.Kind != "" || kept.find([]string{"Twice"}).Mapping.Kind == "" {
		t.Errorf("these mappings are left: %+v", kept.byHeadings)
	}
}
