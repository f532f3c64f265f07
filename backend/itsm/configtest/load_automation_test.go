package configtest_test

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm"
)

func TestInvalidRulesAndRecurringTicketsAreReported(t *testing.T) {
	const rule = "label: Printers\nwhen: [created]\nif: {title: [printer]}\nthen: {tags: [printer]}\n"
	const macro = "label: Wait\ndigit: 7\nthen: {status: on_hold}\n"
	const tapes = "label: Tapes\nevery: week\ndays: [monday]\nat: \"08:00\"\ncalendar: office\nfields: {title: Tapes}\n"
	for _, c := range []struct{ file, content, written, become, said string }{
		{"automation/a.yaml", rule, "", "", ""},
		{"automation/a.yaml", rule, "[created]", "[born]", "must be one of: created"},
		{"automation/a.yaml", rule, "[created]", "[quiet]", "“quiet” and “after” together"},
		{"automation/a.yaml", rule, "[created]\n", "[created]\nafter: 3 days\n", "unknown unit"},
		{"automation/a.yaml", rule, "if: {title: [printer]}\n", "", ""},
		{"automation/a.yaml", strings.Replace(rule, "if: {title: [printer]}\n", "", 1), "[created]", "[changed]", "Add a condition"},
		{"automation/a.yaml", rule, "title: [printer]", "colour: [red]", "colour"},
		{"automation/a.yaml", rule, "title: [printer]", "priority: [extreme]", "extreme"},
		{"automation/a.yaml", rule, "tags: [printer]", "tags: []", "No action is defined"},
		{"automation/a.yaml", rule, "tags: [printer]", "status: asleep", "asleep"},
		{"automation/a.yaml", rule, "when:", "kinds: [person]\nwhen:", "person"},
		{"macros/a.yaml", macro, "", "", ""},
		{"macros/a.yaml", macro, "digit: 7", "digit: 10", "between 1 and 9"},
		{"macros/waits-for-parts.yaml", macro, "digit: 7", "digit: 1", "Assign to me and start work"},
		{"macros/a.yaml", macro, "status: on_hold", "status: asleep", "asleep"},
		{"macros/a.yaml", macro, "{status: on_hold}", "{}", "No action is defined"},
		{"macros/a.yaml", macro, "digit:", "kinds: [person]\ndigit:", "person"},
		{"recurring/a.yaml", tapes, "", "", ""},
		{"recurring/a.yaml", tapes, "monday", "15", "not a day of the week"},
		{"recurring/a.yaml", tapes, "08:00", "8 o'clock", "such as 08:00"},
		{"recurring/a.yaml", tapes, "office", "moon", "moon"},
		{"recurring/a.yaml", tapes, "office", "none", "time zone"},
		{"recurring/a.yaml", tapes, "title: Tapes", "category: hardware", "title"},
	} {
		tree := starter(t)
		tree[c.file] = strings.Replace(c.content, c.written, c.become, 1)
		_, problems := itsm.ConfigSchema().Load(tree)
		told := slices.ContainsFunc(problems, func(m config.Problem) bool {
			return strings.Contains(m.What.String(), c.said) && m.File == c.file
		})
		if c.said == "" && len(problems) > 0 || c.said != "" && !told {
			t.Errorf("%q in place of %q: %v, want a word on %q", c.become, c.written, problems, c.said)
		}
	}
}
