package alert

import (
	"regexp"
	"testing"
)

func TestRuleMatchesAnyValueOfARepeatedZabbixTag(t *testing.T) {
	signals, err := parseZabbix(map[string]string{
		"event_id": "7", "event_tags": `[{"tag": "scope", "value": "availability"}, {"tag": "scope", "value": "capacity"}]`,
	})
	if err != nil {
		t.Fatal(err)
	}
	for value, want := range map[string]bool{"availability": true, "capacity": true, "security": false} {
		rule := Rule{when: []condition{{"Scope", regexp.MustCompile("^" + value + "$")}}}
		if got := rule.matches(&signals[0], "Zabbix"); got != want {
			t.Errorf("Scope=%s matches: %v, want %v", value, got, want)
		}
	}
}
