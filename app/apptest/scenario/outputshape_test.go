package scenario

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"

	"holdfast/backend/format/tabular"
)

// outputShape is what a script relies on in the output of a command or a request.
type outputShape struct {
	code    int
	keys    map[string]bool     // the path of each JSON value, both alone and with its type
	columns map[string][]string // of a CSV file, or of each sheet of a workbook
	message string              // explains an unexpected code
}

func shapeOf(code int, output []byte) outputShape {
	shape := outputShape{code: code, keys: map[string]bool{}, columns: map[string][]string{}, message: string(output)}
	if !shape.addJSON(output) {
		shape.addTable("", output)
	}
	return shape
}

// addTable adds the headings of a CSV file or a sheet; "" means all sheets. It adds nothing for a file that is no table.
func (s outputShape) addTable(sheet string, file []byte) {
	switch table, err := tabular.Open(bytes.NewReader(file), tabular.Options{Encoding: "utf-8", Separator: ",", Sheet: sheet}); {
	case err != nil:
	case table.Question == nil:
		s.columns[table.Sheet] = table.Headings
	default:
		for _, choice := range table.Question.Choices {
			s.addTable(choice.Key, file)
		}
	}
}

// addJSON adds the keys of a JSON document or of JSON Lines, and reports whether the output is either.
func (s outputShape) addJSON(output []byte) bool {
	for decoder := json.NewDecoder(bytes.NewReader(output)); decoder.More(); {
		var value any
		if decoder.Decode(&value) != nil {
			clear(s.keys)
			break
		}
		s.addValue("", value)
	}
	return len(s.keys) > 0
}

func (s outputShape) addValue(path string, value any) {
	s.keys[path] = true
	if value != nil {
		s.keys[fmt.Sprintf("%s as %T", path, value)] = true
	}
	switch value := value.(type) {
	case map[string]any:
		for key, member := range value {
			s.addValue(path+"."+key, member)
		}
	case []any:
		for _, element := range value {
			s.addValue(path+"[]", element)
		}
	}
}

// breaks lists the differences that would break a script written for the released output. New keys and appended columns do not.
func (s outputShape) breaks(released outputShape) (differences []string) {
	if s.code != released.code {
		return []string{fmt.Sprintf("it gives %d instead of %d: %.300s", s.code, released.code, s.message)}
	}
	missing := slices.DeleteFunc(slices.Sorted(maps.Keys(released.keys)), func(key string) bool { return s.keys[key] })
	if len(missing) > 0 {
		differences = append(differences, fmt.Sprintf("the JSON lacks %q", missing))
	}
	for sheet, want := range released.columns {
		if got := s.columns[sheet]; !slices.Equal(got[:min(len(got), len(want))], want) {
			differences = append(differences, fmt.Sprintf("the columns %q of the table %q do not begin with %q", got, sheet, want))
		}
	}
	return differences
}

func TestOnlyAdditionsToOutputAreCompatible(t *testing.T) {
	const document, table = `{"rows": [{"key": "a", "value": null}]}`, "key,value\na,1\n"
	for _, c := range []struct {
		released, now string
		code          int
		compatible    bool
	}{
		{document, `{"total": 1, "rows": [{"key": "b", "value": 2}]}`, 0, true},
		{document, document, 1, false},
		{document, `{"rows": [{"key": "a"}]}`, 0, false},
		{document, `{"rows": [{"key": 1, "value": null}]}`, 0, false},
		{document, "Warning\n" + document, 0, false},
		{table, "key,value,label\na,1,A\n", 0, true},
		{table, "key,label,value\na,A,1\n", 0, false},
		{table, "key\na\n", 0, false},
	} {
		if differences := shapeOf(c.code, []byte(c.now)).breaks(shapeOf(0, []byte(c.released))); (len(differences) == 0) != c.compatible {
			t.Errorf("%+v differs in %q", c, differences)
		}
	}
}
