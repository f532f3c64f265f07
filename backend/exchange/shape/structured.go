package shape

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"
)

const quotedText = `(?:"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)')`

var (
	lineBreak  = regexp.MustCompile(`(?i)\s*<br\s*/?>\s*`)
	structure  = regexp.MustCompile(`^(\[\s*)?\{\s*(\}|["'][^"']+["']\s*:)|^\[\s*(\]$|["'].*["']\s*\]$)|^@\{\w+=|^\[object Object\]`)
	dotNetType = regexp.MustCompile(`^(System|Microsoft)\.(\w+\[\]|(Collections|Graph|ActiveDirectory)\.\S+)$`)
	// spelledOut matches a line in which the JSON reader has written an object without a name.
	spelledOut = regexp.MustCompile(`(?m)^\{[^"'{}:]+: .*\}$`)
	token      = regexp.MustCompile(quotedText + `(\s*:)?|[{},]`)
)

// nameKeys are the members that may name an object, in order of preference.
var nameKeys = []string{
	"display_value", "displayname", "display_name", "dynamicname", "full_name", "fullname", "name", "label", "title",
	"email", "emailaddress",
}

// Unpack returns the names in a cell that holds JSON or Python objects, a list, or lines separated by <br>. An object without a name
// gives an empty one. isPacked is false for any other cell.
func Unpack(cell string) (names []string, isPacked bool) {
	switch {
	case cell == "":
	case strings.IndexByte("{[@", cell[0]) >= 0 && structure.MatchString(cell):
		return namesIn(cell, nameOf), true
	case strings.Contains(cell, "}") && spelledOut.MatchString(cell):
		return strings.Split(spelledOut.ReplaceAllString(cell, ""), "\n"), true
	case strings.Contains(cell, "<") && lineBreak.MatchString(cell):
		return strings.FieldsFunc(lineBreak.ReplaceAllString(cell, "\n"), func(r rune) bool { return r == '\n' }), true
	}
	return nil, false
}

// IsDotNetType reports whether a cell holds the type that PowerShell writes in place of the content of a list or an object.
func IsDotNetType(cell string) bool {
	return (strings.HasPrefix(cell, "System.") || strings.HasPrefix(cell, "Microsoft.")) && dotNetType.MatchString(cell)
}

// referenceKey matches the members of an object that mean nothing outside its tool.
var referenceKey = regexp.MustCompile(`(id|url|type)$|^(self|link|href|key|value)$`)

// UnpackDetails is Unpack for a cell of objects. If arePeople, it writes them as "Name <address>". hasMore reports whether they have
// further texts, which the names omit. It returns nil for any other cell.
func UnpackDetails(cell string, arePeople bool) (names []string, hasMore bool) {
	if !strings.Contains(cell, "{") || !structure.MatchString(cell) {
		return nil, false
	}
	names = namesIn(cell, func(members map[string]string) string {
		name, address := nameOf(members), ""
		for _, key := range slices.Sorted(maps.Keys(members)) {
			switch text := members[key]; {
			case text == "" || text == name || referenceKey.MatchString(key):
			case arePeople && address == "" && name != "" && !IsEmail(name) && strings.Contains(key, "mail") && IsEmail(text):
				address = " <" + text + ">"
			default:
				hasMore = hasMore || name != "" && !slices.Contains(nameKeys, key)
			}
		}
		return name + address
	})
	return names, hasMore
}

// namesIn returns the texts of a list, or what name makes of each outermost object.
func namesIn(cell string, name func(members map[string]string) string) (names []string) {
	depth, key, members := 0, "", map[string]string{}
	for _, m := range token.FindAllStringSubmatch(cell, -1) {
		switch text := unescape(m[1] + m[2]); {
		case m[0] == "{":
			depth++
		case m[0] == "}":
			if depth--; depth == 0 {
				names = append(names, name(members))
				clear(members)
			}
		case m[0] == "," || m[3] != "":
			key = strings.ToLower(text)
		case depth == 0:
			names = append(names, text)
		case depth == 1:
			members[key] = text
		}
	}
	if depth != 0 || names == nil && strings.Trim(cell, "[ ]") != "" {
		names = append(names, "")
	}
	return names
}

func nameOf(members map[string]string) string {
	for _, key := range nameKeys {
		if members[key] != "" {
			return members[key]
		}
	}
	if members["link"] != "" || !IsWords(members["value"]) {
		return "" // The value is another database's id.
	}
	return members["value"]
}

func unescape(text string) string {
	var plain string
	if !strings.Contains(text, `\`) || json.Unmarshal([]byte(`"`+text+`"`), &plain) != nil {
		return strings.ReplaceAll(text, `\'`, `'`)
	}
	return plain
}
