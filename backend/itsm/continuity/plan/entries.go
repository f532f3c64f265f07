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

// Entries of an event's lists hold texts and numbers only, several texts as lines: so they pass through an export unchanged.

// What people say of a step.
const (
	Begun    = "begun"
	Done     = "done"
	Skipped  = "skipped"
	Reopened = "reopened"
	Noted    = "noted" // also of the event as a whole
)

// Tick is one line of a timeline. Ticks are only ever added, so those of several laptops never conflict.
type Tick struct {
	ID, By                   record.ID
	At                       time.Time // zero in a new one: when it is written
	Step, What, Answer, Text string
	EnteredBy                record.ID // where that is not who did it
	Undoes                   []record.ID
}

// Value gives the entry of a new tick.
func (t *Tick) Value() record.Value {
	named := map[string]record.Value{
		"step": record.Text(t.Step), "what": record.Text(t.What), "answer": record.Text(t.Answer), trait.ItemText: record.Text(t.Text), "undoes": idLines(t.Undoes...),
	}
	if t.By != (record.ID{}) {
		named["for"] = idLines(t.By)
	}
	if !t.At.IsZero() {
		named["happened"] = record.Integer(t.At.Unix())
	}
	return entry(named)
}

func tickIn(item record.Item) Tick {
	named := item.Value.AsNamed()
	tick := Tick{
		ID: item.ID, By: item.Author, At: item.When().Time(), Step: named["step"].AsText(), What: named["what"].AsText(),
		Answer: named["answer"].AsText(), Text: named[trait.ItemText].AsText(), Undoes: idsIn(named["undoes"]),
	}
	if other := cmp.Or(idsIn(named["for"])...); other != (record.ID{}) && other != tick.By {
		tick.By, tick.EnteredBy = other, tick.By
	}
	if seconds := named["happened"].AsInteger(); seconds > 0 && seconds < tick.At.Unix() {
		tick.At = time.Unix(seconds, 0).UTC()
	}
	return tick
}

// CourseEntries gives what an event keeps of its plan's steps: a later change of the plan does not rewrite what happened.
func CourseEntries(steps []Step) []record.Value {
	entries := make([]record.Value, len(steps))
	for i := range steps {
		step := &steps[i]
		var conditions []string
		for _, condition := range step.OnlyIf {
			conditions = append(conditions, condition.Decision+" "+condition.Answer)
		}
		entries[i] = entry(map[string]record.Value{
			"place": record.Integer(int64(i)), "key": record.Text(step.Key), trait.ItemText: record.Text(step.Title), "from": record.Text(step.From),
			trait.ItemMinutes: record.Integer(int64(step.Minutes)), "role": idLines(step.Role), "after": lines(step.After),
			"restores": idLines(step.Restores...), "answers": lines(step.Answers), "only_if": lines(conditions),
		})
	}
	return entries
}

func courseOf(event *record.State) (steps []Step) {
	places := map[string]int64{}
	for _, item := range event.Fields[FieldCourse].Items {
		named := item.Value.AsNamed()
		step := Step{
			Key: named["key"].AsText(), Title: named[trait.ItemText].AsText(), From: named["from"].AsText(), Minutes: boundedMinutes(named[trait.ItemMinutes]),
			Role: cmp.Or(idsIn(named["role"])...), After: linesIn(named["after"]), Restores: idsIn(named["restores"]), Answers: linesIn(named["answers"]),
		}
		for _, line := range linesIn(named["only_if"]) {
			decision, answer, _ := strings.Cut(line, " ")
			step.OnlyIf = append(step.OnlyIf, Condition{Decision: decision, Answer: answer})
		}
		places[step.Key] = named["place"].AsInteger()
		steps = append(steps, step)
	}
	slices.SortStableFunc(steps, func(a, b Step) int { return cmp.Compare(places[a.Key], places[b.Key]) })
	return steps
}

// ObjectiveEntry gives what an event keeps of what was promised for a service.
func ObjectiveEntry(service record.ID, objective bia.Objective) record.Value {
	named := map[string]record.Value{"service": idLines(service), "rto": record.Integer(int64(objective.RTO))}
	if objective.HasRPO {
		named["rpo"] = record.Integer(int64(objective.RPO))
	}
	return entry(named)
}

func objectiveIn(value record.Value) (service record.ID, objective bia.Objective) {
	named := value.AsNamed()
	return cmp.Or(idsIn(named["service"])...), bia.Objective{RTO: boundedMinutes(named["rto"]), RPO: boundedMinutes(named["rpo"]), HasRPO: len(named["rpo"]) > 0}
}

func entry(named map[string]record.Value) record.Value {
	maps.DeleteFunc(named, func(_ string, value record.Value) bool { return len(value) == 0 })
	return record.Named(named)
}

func lines(texts []string) record.Value { return record.Text(strings.Join(texts, "\n")) }

func linesIn(value record.Value) []string {
	return strings.FieldsFunc(value.AsText(), func(r rune) bool { return r == '\n' })
}

func idLines(ids ...record.ID) record.Value { return lines(uuid.UUIDs(ids).Strings()) }

func idsIn(value record.Value) (ids []record.ID) {
	for _, line := range linesIn(value) {
		if id, err := uuid.Parse(line); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}
