package exchange

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

// decodeWithJSON parses a line with encoding/json.
func decodeWithJSON(raw []byte) (l exportLine, err error) {
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	return l, decoder.Decode(&l)
}

const exampleLine = `{"format": 1, "kind": "incident", "id": "035c4ea0-d73b-5bde-bd6f-c806b04f2ec3", "space": "site/LYO", "created": {"by": "74d90744-deb1-5ea7-a28d-d1748dace99e", "at": "2025-08-27T07:41:46.000Z", "device": "bb"},` +
	` "values": [{"field": "title", "value": "Zürich \"VPN\"\nfails \ud83d\ude00", "rule": "register", "by": "74d90744-deb1-5ea7-a28d-d1748dace99e", "at": "2025-08-27T07:41:46.000Z"}, {"field": "major", "value": true, "rule": "register"},` +
	` {"field": "effort", "value": -12, "rule": "register"}, {"field": "caller", "value": {"ref": "74d90744-deb1-5ea7-a28d-d1748dace99e"}, "rule": "register"}, {"field": "none", "value": null, "rule": "register"}],` +
	` "members": {"tags": ["licence", "audit"]}, "items": {"notes": [{"id": "d899b237-f2d5-5bab-8b05-b5fc28603b04", "value": {"named": {"text": "Vendor case"}}, "at": "2025-08-27T07:41:46.000Z"}]}, "archived": false}`

func TestFastParserAcceptsExportedLines(t *testing.T) {
	want, err := decodeWithJSON([]byte(exampleLine))
	if err != nil {
		t.Fatal(err)
	}
	got, sure := newFastParser().parse([]byte(exampleLine))
	if !sure || !reflect.DeepEqual(got, want) {
		t.Errorf("sure: %v\n got %+v\nwant %+v", sure, got, want)
	}
}

// FuzzPlainLine checks that the fast parser agrees with encoding/json on every line that it accepts.
func FuzzPlainLine(f *testing.F) {
	f.Add([]byte(exampleLine))
	for _, change := range [][2]string{
		{`"format"`, `"Format"`}, {`"kind"`, `"format"`}, {`true`, `1.5`}, {`-12`, `-0`}, {`-12`, `012`}, {`-12`, `1e3`},
		{`-12`, `99999999999999999999`}, {`null`, `nul`}, {`null`, `[1]`},
		{`"tags"`, `"notes"`}, {`"members"`, `"unknown"`}, {`"members"`, `"items"`}, {`\n`, "\n"}, {`\n`, `\x`}, {`\n`, "\xff"},
		{`Zürich`, `\ud800`}, {`035c4ea0-`, `035c4ea0`}, {`"archived": false}`, `"archived": null}`},
		{`false}`, `false} {}`}, {`false}`, `false`}, {`"by"`, `"By"`}, {`"licence"`, `{"a":{"a":{"a":{"a":{"a":{"a":1}}}}}}`},
		{`"tags": ["licence", "audit"]`, `"a": null`}, {`"licence", "audit"`, `"licence",`},
	} {
		f.Add([]byte(strings.Replace(exampleLine, change[0], change[1], 1)))
	}
	reader := newFastParser()
	f.Fuzz(func(t *testing.T, raw []byte) {
		got, sure := reader.parse(raw)
		if !sure {
			return
		}
		want, err := decodeWithJSON(raw)
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%q: %v\n got %+v\nwant %+v", raw, err, got, want)
		}
	})
}
