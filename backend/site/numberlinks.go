package site

import (
	"cmp"
	"context"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"

	tokens "golang.org/x/net/html"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/format/budget"
)

// RenderMarkdown converts Markdown to sanitised HTML and links record numbers.
func (se *Services) RenderMarkdown(text string) string {
	return se.linkRecordNumbers(se.Markdown.HTML(text))
}

// recordNumberPattern matches a record number in text. That of a shared record, such as KB-00001, has no site code.
var recordNumberPattern = regexp.MustCompile(`\b[A-Z]{2,5}-(?:[A-Z0-9]{2,8}-)?\d{5,}\b`)

// maxLinkedNumbers limits the numbers looked up in one text. A text with more is probably a pasted list.
const maxLinkedNumbers = 50

// linkRecordNumbers turns record numbers in rendered HTML into links that show title and status. It skips code, existing links and
// unknown numbers, and looks up at most maxLinkedNumbers different ones.
func (se *Services) linkRecordNumbers(rendered string) string {
	if !recordNumberPattern.MatchString(rendered) {
		return rendered
	}
	links, repeated := map[string]string{}, budget.Repeated(len(rendered))
	link := func(number string) string {
		written, known := links[number]
		if !known && len(links) < maxLinkedNumbers {
			written = se.recordLinkHTML(number)
			links[number] = written
		}
		if known && repeated.Spend(len(written)) != nil {
			return number
		}
		return cmp.Or(written, number)
	}
	var out strings.Builder
	inside := 0 // nesting depth of links and code at the current token
	for z := tokens.NewTokenizer(strings.NewReader(rendered)); ; {
		kind := z.Next()
		if kind == tokens.ErrorToken {
			return out.String()
		}
		raw := string(z.Raw()) // read before TagName, which modifies the buffer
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
			raw = recordNumberPattern.ReplaceAllStringFunc(raw, link)
		}
		out.WriteString(raw)
	}
}

// recordLinkHTML returns an HTML link to the record with a number, or "" if it is not on this device.
func (se *Services) recordLinkHTML(number string) string {
	row, found := RowOrPlaceholder(se, number)
	if !found {
		return ""
	}
	tooltip := row.Title
	linked := se.RecordSummary(row.ID)
	if linked.StatusLabel != "" {
		tooltip += " · " + linked.StatusLabel
	}
	return fmt.Sprintf(`<a href="#%s" data-record="%s" data-kind="%s" data-phase="%s" title="%s">%s</a>`,
		row.ID, row.ID, html.EscapeString(row.Kind), html.EscapeString(linked.StatusPhase), html.EscapeString(tooltip),
		html.EscapeString(number))
}

// RowOrPlaceholder is like RowByNumber, but also finds the placeholder of a restricted record.
func RowOrPlaceholder(v *Services, number string) (query.Row, bool) {
	if placeholder := PlaceholderByNumber(v, number); placeholder != nil {
		return placeholderRow(v, placeholder), true
	}
	return v.RowByNumber(number)
}

// RowByNumber returns the list row of the first of RecordsNumbered, and whether there is one.
func (se *Services) RowByNumber(number string) (query.Row, bool) {
	return se.Tables.Row(cmp.Or(se.RecordsNumbered(number)...))
}

// numberHitsMax leaves room for records that only mention a number.
const numberHitsMax = 20

// RecordsNumbered returns the unarchived records whose current, provisional or former number is this one, ignoring case. A recovery can
// give a number to another record, so the one that has it now comes first.
func (se *Services) RecordsNumbered(number string) (ids []record.ID) {
	hits, err := se.Search.Search(context.Background(), search.Request{Text: number, Limit: numberHitsMax, Exact: true})
	if err != nil {
		return nil
	}
	records, matches := se.Desk.Records(), func(other string) bool { return other != "" && strings.EqualFold(other, number) }
	for _, hit := range hits {
		switch state := records.Get(hit.ID); {
		case state == nil || state.Archived:
		case matches(state.Text(record.FieldNumber)):
			ids = slices.Insert(ids, 0, hit.ID)
		case matches(se.Provisional(state)) || slices.ContainsFunc(state.Texts(record.FieldFormerNumbers), matches):
			ids = append(ids, hit.ID)
		}
	}
	return ids
}
