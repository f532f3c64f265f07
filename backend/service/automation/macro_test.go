package automation_test

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/backend/service/automation"
)

func TestMacrosKeepTheirDigitsAndTheOthersTakeWhatIsFree(t *testing.T) {
	incident, request := []string{"incident"}, []string{"request"}
	all := []automation.Macro{
		{Key: "a", Kinds: incident}, {Key: "b", Kinds: incident, Digit: 1}, {Key: "c", Kinds: request},
		{Key: "d", Kinds: append(incident, "request"), Digit: 3}, {Key: "e", Kinds: incident}, {Key: "f", Kinds: request, Digit: 3},
	}
	for _, c := range []struct {
		kinds []string
		want  string
	}{
		{incident, "1b 2a 3d 4e"},
		{request, "1c 2f 3d"},
		{[]string{"incident", "request"}, "1b 2a 3d 4c 5e 6f"},
		{[]string{"problem"}, ""},
	} {
		got := ""
		for _, macro := range automation.MacrosFor(all, c.kinds) {
			got += fmt.Sprintf(" %d%s", macro.Digit, macro.Key)
		}
		if len(got) > 0 {
			got = got[1:]
		}
		if got != c.want {
			t.Errorf("%v are offered %q, want %q", c.kinds, got, c.want)
		}
	}
	if all[0].Digit != 0 {
		t.Error("the configuration itself was changed")
	}
}

func TestTheTenthMacroHasNoDigit(t *testing.T) {
	all := make([]automation.Macro, 11)
	for i := range all {
		all[i] = automation.Macro{Key: string(rune('a' + i)), Kinds: []string{"incident"}}
	}
	offered := automation.MacrosFor(all, []string{"incident"})
	if offered[8].Digit != 9 || offered[9].Digit != 0 ||
		slices.ContainsFunc(offered[9:], func(m automation.Macro) bool { return m.Digit != 0 }) {
		t.Errorf("%+v", offered[8:])
	}
}
