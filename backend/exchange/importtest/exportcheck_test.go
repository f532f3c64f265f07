//holdfast:serial

package importtest

import (
	"io"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/exchange"
)

func TestJSONOfAnotherProgramIsRefusedAsAWhole(t *testing.T) {
	own, _ := export(t, 3)
	for name, text := range map[string]string{"an export": own, "an export that lost its first line": "{\"format\":1,\n" + own} {
		file := strings.NewReader(text)
		if err := exchange.RequireExport(file); err != nil {
			t.Errorf("%s is refused: %v", name, err)
		}
		if rest, err := io.ReadAll(file); err != nil || string(rest) != text {
			t.Errorf("%s is not read from its beginning, %v", name, err)
		}
	}
	for name, text := range map[string]string{
		"a document": "{\n  \"action\": \"inventory\",\n  \"content\": {}\n}\n",
		"lines":      "{\"number\":\"INC0000001\",\"title\":\"VPN\"}\n{\"number\":\"INC0000002\"}\n",
	} {
		if err := exchange.RequireExport(strings.NewReader(text)); fault.CodeOf(err) != fault.Invalid {
			t.Errorf("%s of another program is taken: %v", name, err)
		}
	}
}
