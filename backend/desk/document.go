package desk

import (
	"fmt"
	"strconv"
	"strings"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

// Document gives what is searched of a record: its title, its numbers, and the text of every searchable field.
func (d *Desk) Document(state *record.State) search.Document {
	changed := state.LastChange(trait.SLALogFields...) // as lists show it: of what was imported, in the tool that it comes from
	document := search.Document{ID: state.ID, Kind: state.Kind, Changed: changed.Time(), Done: isOver(d, state), Gone: state.Archived}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known || kind.Has(trait.Clerical) {
		return document
	}
	document.Title = state.Shown(kind.Title).AsText()
	if number := state.Shown(trait.FieldNumber).AsText(); number != "" {
		document.Names = append(document.Names, number)
	}
	if provisional := Provisional(d.Kinds(), state); provisional != "" {
		document.Names = append(document.Names, provisional)
	}
	if number := state.Shown(trait.FieldSourceNumber).AsText(); number != "" {
		document.Names = append(document.Names, number)
	}
	for _, former := range state.Fields[record.FieldFormerNumbers].Elements {
		document.Names = append(document.Names, former.Value.AsText())
	}
	gone := d.Kinds().Has(state.Kind, trait.Movable) && sitemove.MovedTo(state) != "" // what it says is found where it is now
	if gone {
		document.Names = append(document.Names, state.Shown(sitemove.FieldMovedAs).AsText())
	}
	var text strings.Builder
	for _, field := range kind.Fields {
		if field.Searchable && field.Name != kind.Title && field.Rule != record.RuleNumber && (!gone || field.Name == record.FieldFormerNumbers) {
			writeText(&text, state.Fields[field.Name], field.Type == record.TypeMarkdown)
		}
	}
	document.Text = text.String()
	return document
}

// IsFinalPhase reports whether nobody has anything left to do with a record: it came to its end, or goes on as another one.
func isOver(d *Desk, state *record.State) bool {
	phase := d.PhaseOf(state)
	return IsFinalPhaseName(phase) || phase == PhaseMoved || phase == PhaseMerged
}

// Sought gives what to search for where somebody types a number as people say it: "INC-896" and "inc896" mean the incidents 00896, of whichever site.
func (d *Desk) Sought(text string) string {
	typed := strings.ToUpper(strings.TrimSpace(text))
	for i := range d.Kinds() {
		prefix := d.Kinds()[i].Prefix
		rest, begins := strings.CutPrefix(typed, prefix)
		digits := strings.TrimLeft(rest, "- #")
		if prefix != "" && begins && digits != "" && digits[0] != '0' && strings.Trim(digits, "0123456789") == "" {
			return prefix + " " + digits
		}
		if site, number := cutNumber(rest); prefix != "" && begins && site != "" {
			return fmt.Sprintf("%s-%s-%05d", prefix, site, number)
		}
	}
	return text
}

// cutNumber takes "-LYO-1012", as people type it without the zeros, apart; "" where it is something else.
func cutNumber(rest string) (site string, number uint64) {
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

func writeText(text *strings.Builder, field record.Field, isMarkdown bool) {
	write := func(part string) {
		if part != "" {
			text.WriteString(part)
			text.WriteByte('\n')
		}
	}
	for _, held := range field.Values {
		if isMarkdown {
			write(markdown.Unescape(held.Value.AsText()))
		} else {
			write(held.Value.AsText())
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

// Provisional gives the number that a record is known by until it is agreed, and can be found by for ever; "" for kinds without numbers.
func Provisional(kinds record.Catalogue, state *record.State) string {
	kind, known := kinds.Kind(state.Kind)
	if !known || kind.Prefix == "" {
		return ""
	}
	return record.Provisional(kind, state.Space, state.ID)
}
