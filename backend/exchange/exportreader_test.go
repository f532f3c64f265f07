package exchange

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

const exampleLine = `{"format": 1, "kind": "incident", "id": "035c4ea0-d73b-5bde-bd6f-c806b04f2ec3", "space": "site/LYO", "created": {"by": "74d90744-deb1-5ea7-a28d-d1748dace99e", "at": "2025-08-27T07:41:46.000Z", "device": "bb"},` +
	` "values": [{"field": "title", "value": "Zürich \"VPN\"\nfails \ud83d\ude00", "rule": "register", "by": "74d90744-deb1-5ea7-a28d-d1748dace99e", "at": "2025-08-27T07:41:46.000Z"}, {"field": "major", "value": true, "rule": "register"},` +
	` {"field": "effort", "value": -12, "rule": "register"}, {"field": "caller", "value": {"ref": "74d90744-deb1-5ea7-a28d-d1748dace99e"}, "rule": "register"}, {"field": "none", "value": null, "rule": "register"}],` +
	` "members": {"tags": ["licence", "audit"]}, "items": {"notes": [{"id": "d899b237-f2d5-5bab-8b05-b5fc28603b04", "value": {"named": {"text": "Vendor case"}}, "at": "2025-08-27T07:41:46.000Z"}]}, "archived": false}`

func TestAnExportedLineKeepsItsValuesAndEveryDigit(t *testing.T) {
	for _, value := range []string{`-12`, `9007199254740993`, `1.50`, `{"named": {"minutes": 7}}`, `[1, "a"]`, "\"\xff\""} {
		raw := []byte(strings.Replace(exampleLine, `-12`, value, 1))
		var want exportLine
		decoder := json.NewDecoder(bytes.NewReader(raw))
		decoder.UseNumber()
		if err := decoder.Decode(&want); err != nil {
			t.Fatal(err)
		}
		if got, err := parseLine(raw); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %v\n got %+v\nwant %+v", value, err, got, want)
		}
	}
}
