package alert

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"strings"

	"holdfast/backend/core/i18n"
)

// unexpandedMacro matches what Zabbix sends for a macro without a value.
var unexpandedMacro = regexp.MustCompile(`^(\{[$A-Z][^{}]*\}|\*UNKNOWN\*)$`)

var zabbixSeverities = map[string]string{"0": Info, "1": Info, "4": High, "5": Critical}

// parseZabbix converts the standard parameters of a Zabbix webhook to one signal, or to none if the event was only updated, as by a
// comment. It deletes unexpanded macros from fields, and fails without an event_id.
func parseZabbix(fields map[string]string) ([]Signal, error) {
	maps.DeleteFunc(fields, func(_, value string) bool { return unexpandedMacro.MatchString(value) })
	if fields["event_update_status"] == "1" { // only a comment was added in Zabbix
		return nil, nil
	}
	id := fields["event_id"]
	if id == "" {
		return nil, invalidPayload(
			nil,
			i18n.T(
				"monitoring.eventIDMissing", "A Zabbix alert needs event_id, set to {{.macro}}. For a test, enter any number.", "macro",
				"{EVENT.ID}",
			),
		)
	}
	tags := zabbixTags(fields["event_tags"])
	labels, details := map[string]string{}, map[string]string{}
	for name, values := range tags {
		labels[name], details[name] = values[0], strings.Join(values, ", ")
	}
	maps.Copy(labels, fields)
	return []Signal{{
		Series: id, Occurrence: id, Group: fields["trigger_id"], Clear: fields["event_value"] == "0", Labels: labels, Tags: tags,
		Title: cmp.Or(fields["event_name"], fields["alert_subject"]), Text: fields["alert_message"], Host: fields["host_name"],
		Classification: Classification{Severity: cmp.Or(zabbixSeverities[fields["event_nseverity"]], Warning)},
		Presentation:   Presentation{IsPlainText: true, Details: details, Links: []Link{{toolLinkLabel, fields["event_url"]}}},
	}}, nil
}

// zabbixTags reads the value of {EVENT.TAGSJSON}. Names become lower case.
func zabbixTags(encoded string) map[string][]string {
	var list []struct{ Tag, Value string }
	_ = json.Unmarshal([]byte(encoded), &list) // an alert must not be lost because of its tags
	tags := map[string][]string{}
	for _, tag := range list {
		name := strings.ToLower(tag.Tag)
		tags[name] = append(tags[name], tag.Value)
	}
	return tags
}
