package outage

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// ActionUpdate is the action of an edit that posts a status update. It is an update even if it repeats the previous text.
const ActionUpdate = "update"

// ActionAlign is the action of an edit that gives a duplicate the status or the end of the record that it repeats. It is no news.
const ActionAlign = "align_duplicate"

// updateFields are the fields whose edits are news.
var updateFields = []string{FieldMessage, FieldExtent, FieldExpected, trait.FieldStart, trait.FieldEnd}

// Update is an edit of an outage record that is news to its readers, with what the record said after it.
type Update struct {
	Outage
	Edit     record.EditID
	Commit   uint64 // zero while the edit is tentative
	Author   record.ID
	At       time.Time // when it was written, not when it was committed
	Text     string    // Markdown; empty unless this edit wrote the message
	Expected time.Time // zero if unknown
	Next     time.Time // when the next update was announced for; zero if it was not
}

// Updates derives an outage's status updates, oldest first, from its history, which the caller has cleared of parked, undone and erased
// rows. Its creation is an update, and so is each edit of its message, extent, start, end or expected recovery. Edits of an outage that is
// over before and after them count only with a message. Emptying the message withdraws all earlier texts.
func Updates(history []record.Change) (updates []Update) {
	history = slices.DeleteFunc(withoutSettlements(history), func(row record.Change) bool {
		isCreation := row.Field == ""
		return !isCreation && row.Field != FieldNextUpdate && !slices.Contains(updateFields, row.Field)
	})
	slices.SortStableFunc(history, func(a, b record.Change) int { return cmp.Compare(a.At, b.At) })
	var current Update
	for first := true; len(history) > 0; first = false {
		count := 1
		for count < len(history) && history[count].Edit == history[0].Edit {
			count++
		}
		current.Edit, current.Author, current.At, current.Text = history[0].Edit, history[0].Author, history[0].At.Time(), ""
		current.Commit = history[0].Commit
		wasOver, changed := first || current.HasEnded(current.At), first
		for _, row := range history[:count] {
			if row.From.Equal(row.To) && (row.Action != ActionUpdate || row.Field != FieldMessage) {
				continue
			}
			if row.Field == FieldMessage && row.To.AsText() == "" {
				for i := range updates {
					updates[i].Text = ""
				}
			} else {
				current.apply(row)
				changed = changed || row.Field != FieldNextUpdate && row.Action != ActionAlign
			}
		}
		current.Extent, current.From = cmp.Or(current.Extent, Down), cmp.Or(current.From, current.At)
		if changed && (current.Text != "" || !wasOver || !current.HasEnded(current.At)) {
			update, values := current, valuesOf(history[:count])
			if update.HasEnded(update.At) && IsProgressReport(history[0].Action, values) {
				update.To = time.Time{} // its author did not know of the end
			} else if update.To.IsZero() && history[0].Action == ActionUpdate && len(values) == 1 {
				// Only an author who knows of the end posts a bare message, even if clocks that differ put it first.
				update.To = timeOf(valuesOf(history)[trait.FieldEnd])
			}
			updates = append(updates, update)
		}
		history = history[count:]
	}
	return updates
}

// IsProgressReport reports whether an edit that sets these values is a major incident's update that calls the outage ongoing.
func IsProgressReport(action string, values map[string]record.Value) bool {
	return action == ActionUpdate && !timeOf(values[FieldNextUpdate]).IsZero() && len(values[trait.FieldEnd]) == 0
}

func valuesOf(rows []record.Change) map[string]record.Value {
	values := map[string]record.Value{}
	for _, row := range rows {
		values[row.Field] = row.To
	}
	return values
}

// withoutSettlements returns each edit's first row for a field. In a second one, the leader has put a newer update's value back.
func withoutSettlements(history []record.Change) (rows []record.Change) {
	type key struct {
		edit  record.EditID
		field string
	}
	seen := map[key]bool{}
	for _, row := range history {
		if at := (key{row.Edit, row.Field}); !seen[at] {
			seen[at], rows = true, append(rows, row)
		}
	}
	return rows
}

// apply copies a history row's new value to the corresponding field of the update: the public message, the extent (unavailable, degraded
// or maintenance), the start, the end, the expected recovery or the time of the next update. It ignores other fields.
func (u *Update) apply(row record.Change) {
	switch row.Field {
	case FieldMessage:
		u.Text = row.To.AsText()
	case FieldExtent:
		u.Extent = row.To.AsText()
	case FieldExpected:
		u.Expected = timeOf(row.To)
	case FieldNextUpdate:
		u.Next = timeOf(row.To)
	case trait.FieldStart:
		u.From = timeOf(row.To)
	case trait.FieldEnd:
		u.To = timeOf(row.To)
	}
}

// timeOf returns the time in a value, or zero if it is empty.
func timeOf(value record.Value) time.Time { return clock.TimeOrZero(value.AsInstant()) }
