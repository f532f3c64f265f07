package api

import (
	"context"
	"fmt"
	"html"
	"regexp"
	"strings"

	tokens "golang.org/x/net/html"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/search"
)

// numberWritten is a record's number as people write it into a text.
var numberWritten = regexp.MustCompile(`\b[A-Z]{2,5}-[A-Z0-9]{2,8}-\d{5,}\b`)

// mentionsMax bounds how many numbers of one text are looked up; a text with more is a list from elsewhere.
const mentionsMax = 50

// linkNumbers makes the numbers of records in a rendered text into links that say what they are and how they stand. Code and links stay as they are.
func (v *Services) linkNumbers(rendered string) string {
	if !numberWritten.MatchString(rendered) {
		return rendered
	}
	links := map[string]string{}
	link := func(number string) string {
		written, known := links[number]
		if !known && len(links) < mentionsMax {
			written = v.linkTo(number)
			links[number] = written
		}
		if written == "" {
			return number
		}
		return written
	}
	var out strings.Builder
	inside := 0 // links and code around the place that is read
	for z := tokens.NewTokenizer(strings.NewReader(rendered)); ; {
		kind := z.Next()
		if kind == tokens.ErrorToken {
			return out.String()
		}
		raw := string(z.Raw()) // before the name, whose reading changes it
		name, _ := z.TagName()
		if tag := string(name); tag == "a" || tag == "code" || tag == "pre" {
			switch kind {
			case tokens.StartTagToken:
				inside++
			case tokens.EndTagToken:
				inside--
			}
		}
		if kind == tokens.TextToken && inside == 0 {
			raw = numberWritten.ReplaceAllStringFunc(raw, link)
		}
		out.WriteString(raw)
	}
}

// linkTo gives the link to the record with a number, or "" where this device has none.
func (v *Services) linkTo(number string) string {
	row, there := v.RowByNumber(number)
	if !there {
		return ""
	}
	says := row.Title
	linked := v.LinkedView(row.ID)
	if linked.StatusLabel != "" {
		says += " · " + linked.StatusLabel
	}
	return fmt.Sprintf(`<a href="#%s" data-record="%s" data-kind="%s" data-phase="%s" title="%s">%s</a>`,
		row.ID, row.ID, html.EscapeString(row.Kind), html.EscapeString(linked.StatusPhase), html.EscapeString(says), html.EscapeString(number))
}

// RowByNumber finds the record with a number among those that are here.
func (v *Services) RowByNumber(number string) (query.Row, bool) {
	hits, err := v.Search.Search(context.Background(), search.Request{Text: number, Limit: 5})
	if err != nil {
		return query.Row{}, false
	}
	for _, hit := range hits {
		if row, there := v.Tables.Row(hit.ID); there && row.Number == number {
			return row, true
		}
	}
	return query.Row{}, false
}
