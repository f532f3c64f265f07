package plan

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/bia"
)

// The entries in an event's lists hold only texts and numbers, with lists of texts as lines, so that they survive an export unchanged.

// Actions of a timeline entry.
const (
	Begun    = "begun"
	Done     = "done"
	Skipped  = "skipped"
	Reopened = "reopened"
	Noted    = "noted" // may also concern the event as a whole
)

// TimelineEntry is one line of an event's timeline. Entries are only ever appended, so those from several devices never conflict.
type TimelineEntry struct {
	ID, By                     record.ID
	At                         time.Time // in a new entry, zero means the time of saving
	Step, Action, Answer, Text string
	EnteredBy                  record.ID // set if somebody entered it on behalf of By
	Undoes                     []record.ID
}

// Value encodes a new timeline entry.
func (t *TimelineEntry) Value() record.Value {
	named := map[string]record.Value{
		"step": record.Text(t.Step), "what": record.Text(t.Action), "answer": record.Text(t.Answer), trait.ItemText: record.Text(t.Text),
		"undoes": encodeIDs(t.Undoes...),
	}
	if t.By != (record.ID{}) {
		named["for"] = encodeIDs(t.By)
	}
	if !t.At.IsZero() {
		named["happened"] = record.Integer(t.At.Unix())
	}
	return entryValue(named)
}

// decodeTimelineEntry decodes an item of FieldTimeline. An entry made on behalf of somebody else is attributed to them, and a stated
// time counts only if it precedes the time of saving.
func decodeTimelineEntry(item record.Item) TimelineEntry {
	named := item.Value.AsNamed()
	decoded := TimelineEntry{
		ID: item.ID, By: item.Author, At: item.When().Time(), Step: named["step"].AsText(), Action: named["what"].AsText(),
		Answer: named["answer"].AsText(), Text: named[trait.ItemText].AsText(), Undoes: decodeIDs(named["undoes"]),
	}
	if other := cmp.Or(decodeIDs(named["for"])...); other != (record.ID{}) && other != decoded.By {
		decoded.By, decoded.EnteredBy = other, decoded.By
	}
	if seconds := named["happened"].AsInteger(); seconds > 0 && seconds < decoded.At.Unix() {
		decoded.At = time.Unix(seconds, 0).UTC()
	}
	return decoded
}

// EncodeSteps returns the snapshot of a plan's steps that an event stores, so that later edits of the plan do not rewrite history.
func EncodeSteps(steps []Step) []record.Value {
	entries := make([]record.Value, len(steps))
	for i := range steps {
		step := &steps[i]
		var conditions []string
		for _, condition := range step.OnlyIf {
			conditions = append(conditions, condition.Decision+" "+condition.Answer)
		}
		entries[i] = entryValue(map[string]record.Value{
			"place": record.Integer(int64(i)), "key": record.Text(step.Key), trait.ItemText: record.Text(step.Title),
			"from": record.Text(step.From), trait.ItemMinutes: record.Integer(int64(step.Minutes)), "role": encodeIDs(step.Role),
			"after": encodeLines(step.After), "restores": encodeIDs(step.Restores...), "answers": encodeLines(step.Answers),
			"only_if": encodeLines(conditions),
		})
	}
	return entries
}

// decodeSteps returns the steps that an event record stores, in their original order.
func decodeSteps(event *record.State) (steps []Step) {
	positions := map[string]int64{}
	for _, item := range event.Fields[FieldStepSnapshot].Items {
		named := item.Value.AsNamed()
		step := Step{
			Key: named["key"].AsText(), Title: named[trait.ItemText].AsText(), From: named["from"].AsText(),
			Minutes: boundedMinutes(named[trait.ItemMinutes]),
			Role:    cmp.Or(decodeIDs(named["role"])...), After: decodeLines(named["after"]), Restores: decodeIDs(named["restores"]),
			Answers: decodeLines(named["answers"]),
		}
		for _, line := range decodeLines(named["only_if"]) {
			decision, answer, _ := strings.Cut(line, " ")
			step.OnlyIf = append(step.OnlyIf, Condition{Decision: decision, Answer: answer})
		}
		positions[step.Key] = named["place"].AsInteger()
		steps = append(steps, step)
	}
	slices.SortStableFunc(steps, func(a, b Step) int { return cmp.Compare(positions[a.Key], positions[b.Key]) })
	return steps
}

// EncodeObjective returns the snapshot of a service's RTO and RPO that an event stores.
func EncodeObjective(service record.ID, objective bia.Objective) record.Value {
	named := map[string]record.Value{"service": encodeIDs(service), "rto": record.Integer(int64(objective.RTO))}
	if objective.HasRPO {
		named["rpo"] = record.Integer(int64(objective.RPO))
	}
	return entryValue(named)
}

// decodeObjective returns the service and the RTO and RPO that a stored entry names.
func decodeObjective(value record.Value) (service record.ID, objective bia.Objective) {
	named := value.AsNamed()
	return cmp.Or(decodeIDs(named["service"])...), bia.Objective{
		RTO: boundedMinutes(named["rto"]), RPO: boundedMinutes(named["rpo"]), HasRPO: len(named["rpo"]) > 0,
	}
}

// entryValue deletes the empty values from named and encodes the rest as one value.
func entryValue(named map[string]record.Value) record.Value {
	maps.DeleteFunc(named, func(_ string, value record.Value) bool { return len(value) == 0 })
	return record.Named(named)
}

func encodeLines(texts []string) record.Value { return record.Text(strings.Join(texts, "\n")) }

func decodeLines(value record.Value) []string {
	return strings.FieldsFunc(value.AsText(), func(r rune) bool { return r == '\n' })
}

// encodeIDs encodes ids as one text value with one id per line.
func encodeIDs(ids ...record.ID) record.Value { return encodeLines(uuid.UUIDs(ids).Strings()) }

// decodeIDs decodes one id per line, skipping malformed ones.
func decodeIDs(value record.Value) (ids []record.ID) {
	for _, line := range decodeLines(value) {
		if id, err := uuid.Parse(line); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}
