package desk

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

// SearchDocument returns what the search index stores about a record: its title, its numbers, the text of its searchable fields, and
// whether it is done or archived. A record that has moved to another site is searchable only by title and numbers. One of an internal or
// unknown kind gets nothing searchable.
func (d *Desk) SearchDocument(state *record.State) search.Document {
	changed := state.LastChange(trait.SLALogFields...) // as in lists; for an imported record, the time in the source tool
	document := search.Document{ID: state.ID, Kind: state.Kind, Changed: changed.Time(), Done: isDone(d, state), Gone: state.Archived}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known || kind.Has(trait.Internal) {
		return document
	}
	document.Title = state.Shown(kind.Title).AsText()
	if number := state.Shown(trait.FieldNumber).AsText(); number != "" {
		document.Names = append(document.Names, number)
	}
	if provisional := ProvisionalNumber(d.Kinds(), state); provisional != "" {
		document.Names = append(document.Names, provisional)
	}
	if number := state.Shown(trait.FieldSourceNumber).AsText(); number != "" {
		document.Names = append(document.Names, number)
	}
	for _, former := range state.Fields[record.FieldFormerNumbers].Elements {
		document.Names = append(document.Names, former.Value.AsText())
	}
	moved := d.Kinds().Has(state.Kind, trait.Movable) && sitemove.MovedTo(state) != "" // its text is found at the new site
	if moved {
		document.Names = append(document.Names, state.Shown(sitemove.FieldMovedAs).AsText())
	}
	var text strings.Builder
	for _, field := range kind.Fields {
		if field.Searchable && field.Name != kind.Title && field.Rule != record.RuleNumber &&
			(!moved || field.Name == record.FieldFormerNumbers) {
			writeText(&text, state.Fields[field.Name], field.Type == record.TypeMarkdown)
		}
	}
	document.Text = text.String()
	return document
}

// isDone reports whether a record needs no more work, because it is resolved, closed, moved or merged, or by its kind's rule.
func isDone(d *Desk, state *record.State) bool {
	if rule := d.RulesOf(state.Kind).IsDone; rule != nil {
		return rule(state)
	}
	phase := d.PhaseOf(state)
	return IsFinalPhaseName(phase) || query.IsSuperseded(phase)
}

// NormaliseNumberQuery rewrites a search for an abbreviated record number: "INC-896" and "inc896" find the incidents 00896 of all
// sites, and "inc-lyo-896" becomes "INC-LYO-00896". Other text is returned unchanged.
func (d *Desk) NormaliseNumberQuery(text string) string {
	typed := strings.ToUpper(strings.TrimSpace(text))
	for i := range d.Kinds() {
		prefix := d.Kinds()[i].Prefix
		rest, begins := strings.CutPrefix(typed, prefix)
		digits := strings.TrimLeft(rest, "- #")
		if prefix != "" && begins && digits != "" && digits[0] != '0' && strings.Trim(digits, "0123456789") == "" {
			return prefix + " " + digits
		}
		if site, number := parseSiteNumber(rest); prefix != "" && begins && site != "" {
			return fmt.Sprintf("%s-%s-%05d", prefix, site, number)
		}
	}
	return text
}

// parseSiteNumber splits a text such as "-LYO-1012" into site and number. The site is "" if the text has another form.
func parseSiteNumber(rest string) (site string, number uint64) {
	parts := strings.FieldsFunc(rest, func(r rune) bool { return r == '-' || r == ' ' })
	if len(parts) != 2 || !strings.HasPrefix(rest, "-") && !strings.HasPrefix(rest, " ") {
		return "", 0
	}
	number, err := strconv.ParseUint(parts[1], 10, 64)
	if err != nil || number == 0 {
		return "", 0
	}
	return parts[0], number
}

// writeText writes the searchable text of a field, one value a line: its values, set members, list entries and attachment names.
// isMarkdown removes Markdown escapes from the values; those in list entries are always removed.
func writeText(text *strings.Builder, field record.Field, isMarkdown bool) {
	write := func(part string) {
		if part != "" {
			text.WriteString(part)
			text.WriteByte('\n')
		}
	}
	for _, current := range field.Values {
		if isMarkdown {
			write(markdown.Unescape(current.Value.AsText()))
		} else {
			write(current.Value.AsText())
		}
	}
	for _, element := range field.Elements {
		write(element.Value.AsText())
	}
	for _, item := range field.Items {
		if file, ok := attachment.Read(item.Value); ok {
			write(file.Name)
			continue
		}
		write(markdown.Unescape(item.Value.AsNamed()[trait.ItemText].AsText()))
	}
}

// NumberOf returns a record's number, or its provisional one if it is not committed yet.
func (d *Desk) NumberOf(state *record.State) string {
	return cmp.Or(state.Text(trait.FieldNumber), ProvisionalNumber(d.Kinds(), state))
}

// ProvisionalNumber returns the number that a record has until it is committed, and by which it can always be found. It returns "" for
// kinds without numbers.
func ProvisionalNumber(kinds record.Catalogue, state *record.State) string {
	kind, known := kinds.Kind(state.Kind)
	if !known || kind.Prefix == "" {
		return ""
	}
	return record.Provisional(kind, state.Space, state.ID)
}
