package lineage

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
)

// Past is a place with the history of its holder.
type Past struct {
	Place
	History []record.Change
}

// RepeatedErasure returns the operation by which an erasure of a field is repeated in a copy or original, or "" if nothing erased is
// there. Nothing is kept of an erased value, so the other place's own history has to show what it got. Its current value is spared
// if no part of that is left in it.
func RepeatedErasure(erased, other Past, via Copy) record.Op {
	var stale []record.Value
	switch {
	case via.Step == Draft:
		last := 0
		for i, row := range erased.History {
			if row.Action == record.ActionRedact && row.Field == erased.Field && row.Commit > 0 {
				last = i
			}
		}
		stale = Past{other.Place, other.History[:last]}.written(func(record.Origin) bool { return true }, false)
	case !via.IsOriginal:
		edits := CopyingEdits(erased.Holder, other, via.Step)
		intact := erased.written(func(record.Origin) bool { return true }, true)
		stale = slices.DeleteFunc(
			other.written(func(by record.Origin) bool { return slices.Contains(edits, by.Edit) }, true),
			func(value record.Value) bool { return isAmong(value, intact) },
		)
	case via.Step == Split:
		stale = other.written(func(by record.Origin) bool { return by.At <= erased.Holder.Created.At }, true)
	default:
		return erasureOfEnded(erased, other, via.Step)
	}
	switch {
	case len(stale) == 0, via.Step == RecordMerge && other.Holder.Fields[other.Field].Rule == record.RuleSet:
		return "" // a survivor's set has members of its own
	case slices.ContainsFunc(other.Values(), func(value record.Value) bool { return keepsPartOf(value, stale) }):
		return record.OpRedact
	}
	return record.OpRedactSparing
}

// erasureOfEnded is RepeatedErasure for a record in which nobody works any more. All of its values are past ones, except those that
// are still in use where it continues.
func erasureOfEnded(erased, ended Past, step Step) record.Op {
	edits := CopyingEdits(ended.Holder, erased, step)
	wasCopied := step != RecordMerge || slices.ContainsFunc(erased.History, func(row record.Change) bool {
		return row.Field == erased.Field && slices.Contains(edits, row.Edit) && row.To.IsErased()
	})
	isOutOfUse := func(value record.Value) bool { return !slices.ContainsFunc(erased.Values(), value.Equal) }
	switch {
	case !wasCopied:
	case slices.ContainsFunc(ended.Values(), isOutOfUse):
		return record.OpRedact
	case len(ended.written(func(record.Origin) bool { return true }, false)) > 0:
		return record.OpRedactSparing
	}
	return ""
}

// CopyingEdits returns the edits by which a step has put the content of one record on another, also those of a merge that was undone.
func CopyingEdits(original *record.State, copied Past, step Step) (edits []record.EditID) {
	if step != RecordMerge {
		return []record.EditID{copied.Holder.Created.Edit}
	}
	for _, row := range copied.History {
		if row.Field == succession.FieldDuplicates && row.To.AsText() == original.ID.String() {
			edits = append(edits, row.Edit)
		}
	}
	return edits
}

// FormerSurvivors returns the places to which merges that were undone had copied a field. Their history still has the values.
func FormerSurvivors(r record.Reader, of Past) (copies []Copy) {
	for _, row := range of.History {
		if row.Field != succession.Field || of.Item != (record.ID{}) {
			continue
		}
		choice := succession.Read(row.To)
		survivor := read(r, choice.To)
		if choice.Scope == succession.Everything && survivor != nil && survivor.ID != succession.MergedInto(of.Holder) {
			copies = append(copies, Copy{Place: Place{Holder: survivor, Field: of.Field}, Step: RecordMerge})
		}
	}
	return copies
}

// written returns the unerased values that some edits have written to the field, and with withCurrent also those that only the record has.
func (p Past) written(isWanted func(record.Origin) bool, withCurrent bool) (values []record.Value) {
	for _, row := range p.History {
		if row.Field == p.Field && row.Commit > 0 && row.Action != record.ActionRedact &&
			isWanted(record.Origin{Edit: row.Edit, At: row.At}) {
			values = append(values, row.To)
		}
	}
	for _, held := range p.Holder.Fields[p.Field].Values {
		hasOthers := slices.ContainsFunc(held.Merged, func(edit record.EditID) bool { return !isWanted(record.Origin{Edit: edit}) })
		if withCurrent && isWanted(held.Origin) && !hasOthers {
			values = append(values, held.Value)
		}
	}
	for _, element := range p.Holder.Fields[p.Field].Elements {
		if withCurrent && slices.ContainsFunc(element.Adds, func(add record.EditID) bool { return isWanted(record.Origin{Edit: add}) }) {
			values = append(values, element.Value)
		}
	}
	return slices.DeleteFunc(values, isEmptyOrErased)
}

// Values returns the unerased values that the field has now, also those in conflict.
func (p Place) Values() (values []record.Value) {
	return Past{Place: p}.written(func(record.Origin) bool { return true }, true)
}

func isEmptyOrErased(value record.Value) bool { return len(value) == 0 || value.IsErased() }

// recordIDs matches the ids in the addresses of embedded files, which a copy replaces.
var recordIDs = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// linesOf returns the lines of a text that are not blank, or any other value as one line.
func linesOf(value record.Value) (lines []string) {
	if value.AsText() == "" {
		return []string{string(value)}
	}
	for line := range strings.Lines(recordIDs.ReplaceAllString(value.AsText(), "")) {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// isAmong reports whether every line of a value occurs in one of some others.
func isAmong(value record.Value, others []record.Value) bool {
	known := map[string]bool{}
	for _, other := range others {
		for _, line := range linesOf(other) {
			known[line] = true
		}
	}
	return !slices.ContainsFunc(linesOf(value), func(line string) bool { return !known[line] })
}

// keepsPartOf reports whether a value has a line of some others, or one of their words that could be a password or an address.
func keepsPartOf(value record.Value, others []record.Value) bool {
	text := strings.Join(linesOf(value), "\n")
	for _, other := range others {
		for _, line := range linesOf(other) {
			parts := []string{line}
			for word := range strings.FieldsSeq(line) {
				if word = strings.TrimFunc(word, unicode.IsPunct); MayBeSecret(word) {
					parts = append(parts, word)
				}
			}
			if slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) }) {
				return true
			}
		}
	}
	return false
}

// SecretBytesMin is the length from which a word can be a secret.
const SecretBytesMin = 4

// MayBeSecret reports whether a word is long enough and has a digit or symbol, as passwords and addresses do.
func MayBeSecret(word string) bool {
	return len(word) >= SecretBytesMin && strings.ContainsFunc(word, func(r rune) bool { return !unicode.IsLetter(r) })
}
