package imports

import (
	"reflect"
	"testing"

	"holdfast/backend/exchange"
)

func TestAWrittenMappingIsReadBackWhateverItsWords(t *testing.T) {
	for _, word := range []string{"Open", "Waiting\nfor parts", "a: b", "- x", "# 1", "<<", "? q", "null", "'", `"\`, "1.0", "a\tb"} {
		mapping := exchange.TableMapping{
			Kind: "incident", Fields: map[string]string{word: "status"}, Words: map[string]exchange.Words{"status": {word: "new"}},
			Answers: exchange.Answers{Dates: "day-first"}, Unconfirmed: true,
		}
		written, err := writeMapping(&mapping)
		if err != nil {
			t.Fatal(err)
		}
		read, err := parseMapping(string(written))
		if err != nil || !reflect.DeepEqual(read, mapping) {
			t.Errorf("%q is read back as %+v (%v)", word, read, err)
		}
	}
}
