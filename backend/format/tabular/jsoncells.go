package tabular

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// member is a member of a JSON object. Its value is a string, a list ([]any) or an object ([]member).
type member struct {
	name  string
	value any
}

// objectCell is a text with the heading of its column.
type objectCell struct {
	heading, text string
	marks         []bool // of a comment; see marksOf
}

// internalHeading is the column for comments that are marked as internal.
const internalHeading = "internal notes"

// The member names that other tools use in nested objects for people, things and comments.
var (
	nameNames     = []string{"display_value", "displayname", "display_name", "full_name", "fullname", "name", "title", "label", "value"}
	addressNames  = []string{"email", "emailaddress", "mail"}
	textNames     = []string{"body", "text", "content", "comment", "message", "body_text"}
	timeNames     = []string{"at", "created_at", "created", "createdat", "created_on", "date", "time", "timestamp", "updated_at"}
	authorNames   = []string{"author", "by", "created_by", "createdby", "user", "from"}
	internalNames = []string{"internal", "private", "is_internal", "is_private", "isinternal", "isprivate", "internal_note"}
	publicNames   = []string{"public", "is_public", "ispublic", "jsdpublic", "customer_visible", "visible_to_customer"}
	// bodyNames are the members in which some APIs put all values of a record, beside its key.
	bodyNames = []string{"fields", "attributes", "properties"}
)

// cellsOf flattens an object into cells. A nested person or thing becomes its name, a list has one entry per line, and each comment
// gets its own column. path precedes the headings.
func (o *omissions) cellsOf(path string, members []member) (cells []objectCell) {
	for _, m := range members {
		switch value := m.value.(type) {
		case string:
			cells = append(cells, objectCell{heading: m.name, text: value})
		case []member:
			isBody := slices.Contains(bodyNames, m.name) && textOf(members, keyNames) != ""
			if name := displayName(value); name != "" && !isBody {
				cells = append(cells, objectCell{heading: m.name, text: name})
				o.noteRest(path+m.name, value, name)
				continue
			}
			for _, inner := range o.cellsOf(path+m.name+".", value) {
				cells = append(cells, objectCell{m.name + " " + inner.heading, inner.text, inner.marks})
			}
		case []any:
			comments, lines := o.listCells(path, m.name, value)
			if cells = append(cells, comments...); len(lines) > 0 || len(comments) == 0 {
				cells = append(cells, objectCell{heading: m.name, text: strings.Join(lines, "\n")})
			}
		}
	}
	return cells
}

// listCells flattens a JSON array. Each comment becomes a cell of its own, and everything else a line.
func (o *omissions) listCells(path, name string, list []any) (comments []objectCell, lines []string) {
	for _, one := range list {
		object, _ := one.([]member)
		if text := textOf(object, textNames); text != "" {
			comments = append(comments, commentCell(name, object, text))
			o.noteRest(path+name, object, comments[len(comments)-1].text)
		} else if label := displayName(object); label != "" {
			lines = append(lines, label)
			o.noteRest(path+name, object, label)
		} else if text := o.spellOut(path+name, one); text != "" {
			lines = append(lines, text)
		}
	}
	return comments, lines
}

// secretName matches the members that spellOut withholds, because the heading of their column does not show what they are.
var secretName = regexp.MustCompile(`(?i)pass(w|ph|code)|pwd|secret|token|credential|community|(api|licen[cs]e|product|private|recovery).?key`)

// spellOut returns a value of any shape as text, such as "{action: repaired, parts: [fan, disk]}", without its empty members.
func (o *omissions) spellOut(path string, value any) string {
	var parts []string
	brackets := "[]"
	switch value := value.(type) {
	case string:
		return value
	case []any:
		for _, one := range value {
			parts = append(parts, o.spellOut(path, one))
		}
	case []member:
		brackets = "{}"
		for _, m := range value {
			if text := o.spellOut(path+"."+m.name, m.value); text != "" && secretName.MatchString(m.name) {
				o.add(path + "." + m.name)
			} else if text != "" {
				parts = append(parts, m.name+": "+text)
			}
		}
	}
	if parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" }); len(parts) == 0 {
		return ""
	}
	return brackets[:1] + strings.Join(strings.Fields(strings.Join(parts, ", ")), " ") + brackets[1:]
}

// commentCell formats a comment as Jira's CSV export does: "time;author;text". An internal comment gets internalHeading instead of heading.
func commentCell(heading string, comment []member, text string) objectCell {
	marks := marksOf(comment)
	if isInternal(comment) {
		heading, marks = internalHeading, []bool{false}
	}
	when, author := textOf(comment, timeNames), textOf(comment, authorNames)
	if when == "" || strings.Contains(when+author, ";") {
		return objectCell{heading, text, marks}
	}
	author = cmp.Or(author, " ")
	return objectCell{heading, when + ";" + author + ";" + text, marks}
}

// internalType matches the types of comments that requesters cannot read.
var internalType = regexp.MustCompile(`(?i)internal|private|work.?note|^note$`)

// isInternal reports whether a comment is marked as internal, or is limited to some readers. The columns, and with them the ids of imported
// rows, depend on it, so further marks belong in marksOf.
func isInternal(comment []member) bool {
	isOneOf := func(names []string, values ...string) bool {
		return slices.Contains(values, strings.ToLower(textOf(comment, names)))
	}
	return isOneOf(internalNames, "true", "1", "yes") || isOneOf(publicNames, "false", "0", "no") ||
		!isOneOf([]string{"visibility"}, "", "public", "all", "everyone", "external", "customer") ||
		internalType.MatchString(textOf(comment, []string{"element", "comment_type", "type"}))
}

// isRichText reports whether an object is a text in Atlassian's document format, as Jira Cloud has for descriptions and comments.
func isRichText(object []member) bool {
	return slices.ContainsFunc(object, func(m member) bool { return m.name == "type" && m.value == "doc" }) &&
		slices.ContainsFunc(object, func(m member) bool {
			_, isList := m.value.([]any)
			return m.name == "content" && isList
		})
}

// richText returns the words and addresses in a node of such a text, with a line break after each block.
func richText(node []member) string {
	var text strings.Builder
	for _, m := range node {
		switch value := m.value.(type) {
		case string:
			if m.name == "text" || m.name == "url" {
				text.WriteString(value)
			} else if m.name == "href" && value != "" {
				text.WriteString(" (" + value + ")")
			}
		case []member:
			text.WriteString(richText(value))
		case []any:
			for _, child := range value {
				members, _ := child.([]member)
				text.WriteString(richText(members))
			}
		}
	}
	switch textOf(node, []string{"type"}) {
	case "paragraph", "heading", "codeBlock", "blockCard", "taskItem":
		return text.String() + "\n\n"
	case "hardBreak":
		return "\n"
	case "listItem":
		return "- " + text.String()
	}
	return text.String()
}

// displayName returns the name of a nested person or thing, followed by its address if any, or "".
func displayName(object []member) string {
	name, address := textOf(object, nameNames), textOf(object, addressNames)
	if name != "" && address != "" {
		return name + " <" + address + ">"
	}
	return name + address
}

// textOf returns the first non-empty value among the members with these names, ignoring letter case. A nested object yields its display
// name.
func textOf(object []member, names []string) string {
	for _, name := range names {
		at := slices.IndexFunc(object, func(m member) bool { return strings.EqualFold(m.name, name) })
		if at < 0 {
			continue
		}
		switch value := object[at].value.(type) {
		case string:
			if value != "" {
				return value
			}
		case []member:
			return displayName(value)
		}
	}
	return ""
}
