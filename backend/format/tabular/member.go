package tabular

import (
	"slices"
	"strings"
)

// member is a named part of an object: a text, a list ([]any) or an object ([]member).
type member struct {
	name  string
	value any
}

// objectCell is a text with the heading of its column.
type objectCell struct{ heading, text string }

// internalHeading is the column of what was said among colleagues only.
const internalHeading = "internal notes"

// What programs call the parts of a person or a thing that stands in a record, and of something that was said.
var (
	nameNames     = []string{"display_value", "displayname", "display_name", "full_name", "fullname", "name", "title", "label", "value"}
	addressNames  = []string{"email", "emailaddress", "mail"}
	textNames     = []string{"body", "text", "content", "comment", "message", "body_text"}
	timeNames     = []string{"at", "created_at", "created", "createdat", "created_on", "date", "time", "timestamp", "updated_at"}
	authorNames   = []string{"author", "by", "created_by", "createdby", "user", "from"}
	internalNames = []string{"internal", "private", "is_internal", "is_private"}
	publicNames   = []string{"public", "is_public", "jsdpublic"}
)

// cellsOf gives the cells that the members of an object fill: a person or a thing by its name, several of them line by line, and each remark in a column of its
// own.
func cellsOf(members []member) (cells []objectCell) {
	for _, m := range members {
		switch value := m.value.(type) {
		case string:
			cells = append(cells, objectCell{m.name, value})
		case []member:
			if name := named(value); name != "" {
				cells = append(cells, objectCell{m.name, name})
				continue
			}
			for _, inner := range cellsOf(value) {
				cells = append(cells, objectCell{m.name + " " + inner.heading, inner.text})
			}
		case []any:
			cells = append(cells, listed(m.name, value)...)
		}
	}
	return cells
}

func listed(name string, list []any) (cells []objectCell) {
	var lines []string
	for _, one := range list {
		switch one := one.(type) {
		case string:
			lines = append(lines, one)
		case []member:
			if text := textOf(one, textNames); text != "" {
				cells = append(cells, remark(name, one, text))
			} else if called := named(one); called != "" {
				lines = append(lines, called)
			}
		}
	}
	if len(lines) > 0 || len(cells) == 0 {
		cells = append(cells, objectCell{name, strings.Join(lines, "\n")})
	}
	return cells
}

// remark gives something that was said as Jira writes it into a cell: time, author and text.
func remark(heading string, said []member, text string) objectCell {
	if textOf(said, internalNames) == "true" || textOf(said, publicNames) == "false" {
		heading = internalHeading
	}
	when, author := textOf(said, timeNames), textOf(said, authorNames)
	if when == "" || strings.Contains(when+author, ";") {
		return objectCell{heading, text}
	}
	if author == "" {
		author = " "
	}
	return objectCell{heading, when + ";" + author + ";" + text}
}

// named gives what people call a person or a thing, with the address behind it; "" where nothing says it.
func named(of []member) string {
	name, address := textOf(of, nameNames), textOf(of, addressNames)
	if name != "" && address != "" {
		return name + " <" + address + ">"
	}
	return name + address
}

// textOf gives the text of the first of several names that an object has.
func textOf(of []member, names []string) string {
	for _, name := range names {
		at := slices.IndexFunc(of, func(m member) bool { return strings.EqualFold(m.name, name) })
		if at < 0 {
			continue
		}
		switch value := of[at].value.(type) {
		case string:
			if value != "" {
				return value
			}
		case []member:
			return named(value)
		}
	}
	return ""
}
