package tabular

import (
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
)

// omissions lists the paths of the nested JSON members whose values are in no cell.
type omissions struct{ paths []string }

// omissionsMax bounds the listed paths. An ellipsis stands for the others.
const omissionsMax = 30

// technicalName matches the members that only mean something to the program that wrote them.
var technicalName = regexp.MustCompile(`^(?i:id|uuid|self|link|href|url|slug|@.*|_.*|.*_(id|url)|avatar.*|icon.*)$|[a-z](Id|Url)$`)

// DescribeOmissions names the nested JSON members that the rows read so far leave out.
func (t *Table) DescribeOmissions() []i18n.Text {
	if t.omitted == nil || len(t.omitted.paths) == 0 {
		return nil
	}
	return []i18n.Text{i18n.T(
		"tabular.omittedMembers",
		"These nested properties are not imported: {{.paths}}. To keep one, move it to the top level of its record.",
		"paths", strings.Join(t.omitted.paths, ", "),
	)}
}

func (o *omissions) add(path string) {
	if len(o.paths) >= omissionsMax && !slices.Contains(o.paths, path) {
		path = "…"
	}
	if !slices.Contains(o.paths, path) {
		o.paths = append(o.paths, path)
	}
}

// noteRest lists the members of an object that are missing from the text to which it was reduced.
func (o *omissions) noteRest(path string, object []member, text string) {
	for _, m := range object {
		value, isText := m.value.(string)
		if inner, isObject := m.value.([]member); isObject {
			value, isText = displayName(inner), len(inner) == 0 || displayName(inner) != ""
		} else if list, isList := m.value.([]any); isList {
			isText = len(list) == 0
		}
		if isText && value == "" || isText && strings.Contains(text, value) && isAmong(m.name, readNames) || isAmong(m.name, flagNames) {
			continue
		}
		if own := path + "." + m.name; len(o.paths) <= omissionsMax && !slices.Contains(o.paths, own) &&
			!technicalName.MatchString(m.name) &&
			(m.name != "value" || textOf(object, []string{"display_value"}) == "") { // Beside that, the value is ServiceNow's id or code.
			o.add(own)
		}
	}
}

// The members that supply the text of a nested object, and those that decide who may read a comment.
var (
	readNames = slices.Concat(nameNames, addressNames, textNames, timeNames, authorNames)
	flagNames = slices.Concat(internalNames, publicNames, []string{"visibility"})
)

func isAmong(name string, names []string) bool {
	return slices.ContainsFunc(names, func(other string) bool { return strings.EqualFold(name, other) })
}
