package exchange

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/record/textmerge"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/service/sla"
)

// renewal brings a ticket up to date with the row that it was made of. What an import brought follows the source; what people changed here stays, and is told.
type renewal struct {
	*Table
	here    *record.State
	brought []clock.Stamp     // the instants that imported values stand for
	on      clock.Stamp       // of what changes now
	said    map[string]string // see saidBefore
}

// factUpdates is where the source's own facts keep when the tool had changed the ticket that imports brought up to date.
const factUpdates = "updates"

func (t *Table) renewing(here *record.State, m *moments) *renewal {
	r := &renewal{Table: t, here: here, brought: []clock.Stamp{here.Created.When()}, on: on(m.changed)}
	for at := range strings.FieldsSeq(here.Shown(trait.FieldSource).AsNamed()[factUpdates].AsText()) {
		if then, err := parseTime(at); err == nil {
			r.brought = append(r.brought, stamp(then))
		}
	}
	if r.on == 0 {
		r.on = here.Created.When()
	}
	if t.hasSeveralSources() {
		r.said = t.saidBefore(here)
		r.on = max(on(t.around.Now), here.Changed.At+1) // the tool's own date may lie before what another one brought
	}
	return r
}

// renew leaves of a row's mutations those that change something. complete then adds what follows from them.
func (r *renewal) renew(item *Item, cells []string, complete func()) {
	all := slices.Concat(item.Mutations, r.emptied(cells), r.clearedPlaceholders(cells))
	item.Mutations, item.Fresh = nil, false
	var facts record.Mutation
	for _, m := range all {
		if m.Field == trait.FieldSource {
			facts = m
			continue
		}
		if changes, kept := r.changes(&m); changes {
			if r.hasSeveralSources() && m.Op != record.OpAppend {
				m.On = r.on
			}
			item.Mutations = append(item.Mutations, m)
		} else if kept {
			r.keep(item, m.Field, m.Value)
		}
	}
	complete()
	item.Mutations = append(item.Mutations, r.seenAgain()...)
	switch {
	case len(item.Mutations) > 0 && len(facts.Value) > 0:
		item.Mutations = append(item.Mutations, r.noted(facts))
	case len(item.Mutations) > 0:
	case len(item.Kept) > 0:
		item.Skip = "The record is here already. What differs was changed here, and stays."
	default:
		item.Skip = "The record is here already."
	}
	if item.Skip != "" && r.hasSeveralSources() && !facts.Value.Equal(r.here.Shown(trait.FieldSource)) {
		item.Mutations, item.Remembers = []record.Mutation{r.noted(facts)}, true
	}
}

// labelOf gives what people call a field, in the middle of a sentence.
func (t *Table) labelOf(name string) string {
	field, _ := t.kind.Field(name)
	return strings.ToLower(field.Label)
}

func (i *Item) keep(field string) {
	if !slices.Contains(i.Kept, field) {
		i.Kept = append(i.Kept, field)
	}
}

// noted adds to the source's facts when it had changed what is brought now.
func (r *renewal) noted(facts record.Mutation) record.Mutation {
	named := facts.Value.AsNamed()
	times := strings.Fields(r.here.Shown(trait.FieldSource).AsNamed()[factUpdates].AsText())
	if at := r.on.Time().Format(timeLayout); !r.hasSeveralSources() && !slices.Contains(times, at) && r.on != r.here.Created.When() {
		times = append(times, at)
	}
	if len(times) > 0 {
		named[factUpdates] = record.Text(strings.Join(times, " "))
	}
	facts.Value, facts.On, facts.Seen = record.Named(named), r.on, r.here.SeenIn(facts.Field)
	return facts
}

// changes reports whether a mutation says something new, and else whether what is here differs because somebody changed it. It completes those that do.
func (r *renewal) changes(m *record.Mutation) (changes, kept bool) {
	field := r.here.Fields[m.Field]
	switch m.Op {
	case record.OpSet, record.OpText, record.OpTransition:
		shown := r.here.Shown(m.Field)
		if sameText(shown, m.Value) || r.isSameMinute(m, shown) || isWorn(m.Value.AsText(), shown.AsText()) ||
			m.Field == trait.FieldPriority && r.derivesPriority() {
			return false, false
		}
		if !r.mayReplace(m.Field) {
			return false, true
		}
		definition, _ := r.kind.Field(m.Field)
		overrides := r.replacesEdits() || len(m.Value) == 0 && r.isPlaceholder(definition, shown.AsText())
		if r.said != nil && !overrides && r.said[m.Field] == checksum(m.Value) {
			return false, false // another source has told otherwise since
		}
		m.Seen = field.Seen()
		switch m.Op {
		case record.OpTransition:
			m.From = shown.AsText()
		case record.OpText:
			m.Base = shown
		}
		if m.On == 0 || !isStep(m.Field) {
			m.On = r.on
		}
		return true, false
	case record.OpAdd:
		is := func(e record.Element) bool { return e.Value.Equal(m.Value) }
		if slices.ContainsFunc(field.Elements, is) {
			return false, false
		}
		m.On = r.on
		return len(field.Replaced) == 0, len(field.Replaced) > 0 // somebody took some out
	case record.OpAppend:
		said := func(i record.Item) bool {
			return i.ID == m.Item || m.Field != trait.FieldPhases && sameRemark(i.Value.AsNamed()[trait.ItemText], m.Value.AsNamed()[trait.ItemText])
		}
		if m.Field != trait.FieldPhases && (m.On == r.here.Created.When() || r.hasSeveralSources() && m.On < r.here.Created.When()) {
			m.On = r.on // the source does not tell when it was said
		}
		return !slices.ContainsFunc(field.Items, said), false
	}
	return false, false
}

// isSameMinute reports whether a date stands here as a table writes it: without seconds.
func (r *renewal) isSameMinute(m *record.Mutation, shown record.Value) bool {
	field, _ := r.kind.Field(m.Field)
	here, there := shown.AsInstant().Time(), m.Value.AsInstant().Time()
	if field.Day { // the same date may have been written in another zone
		here, there = sla.DateMeant(here, time.UTC).Midnight(time.UTC), sla.DateMeant(there, time.UTC).Midnight(time.UTC)
	}
	return field.Type == record.TypeInstant && len(shown) > 0 && len(m.Value) > 0 && here.Truncate(time.Minute).Equal(there.Truncate(time.Minute))
}

// sameText reports whether two texts differ in line ends and in the space around them at most: cells of a table have none.
func sameText(a, b record.Value) bool {
	written := func(text record.Value) string { return strings.TrimSpace(textmerge.Normalise(text.AsText())) }
	return a.Equal(b) || a.AsText() != "" && written(a) == written(b)
}

// sameRemark reports whether two texts are one remark, of which a copy may have lost characters.
func sameRemark(a, b record.Value) bool {
	return sameText(a, b) || isWorn(a.AsText(), b.AsText()) || isWorn(b.AsText(), a.AsText())
}

// derivesPriority reports whether the ticket's priority follows from other fields.
func (r *renewal) derivesPriority() bool {
	return len(r.here.Shown(trait.FieldImpact)) > 0 && len(r.here.Shown(trait.FieldUrgency)) > 0
}

// isStep reports whether the values of a field bear the instant of a step in the ticket's life.
func isStep(field string) bool {
	return field == trait.FieldStatus || field == trait.FieldResolvedAt || field == trait.FieldClosedAt
}

// mayReplace reports whether the row may change a field.
func (r *renewal) mayReplace(name string) bool { return r.replacesEdits() || r.isBrought(name) }

// replacesEdits reports whether the user has decided that an update list counts more than what people entered.
func (r *renewal) replacesEdits() bool { return r.Mapping.Edited == "replace" && r.isUpdateList() }

// isBrought reports whether an import brought what a field shows, and nobody changed it since.
func (r *renewal) isBrought(name string) bool {
	field := r.here.Fields[name]
	switch len(field.Values) {
	case 0:
		return len(field.Replaced) == 0
	case 1:
		held := &field.Values[0]
		if held.Edit == r.here.Created.Edit && !isStep(name) && r.madeByHand() { // nobody chose the first state
			return false
		}
		return slices.Contains(r.brought, held.When()) || (isStep(name) || r.hasSeveralSources()) && held.On != 0
	}
	return false // people have to settle it
}

// emptied gives what empties the fields whose column says nothing any more.
func (r *renewal) emptied(cells []string) []record.Mutation {
	var none []record.Mutation
	if r.Mapping.Partial {
		return nil
	}
	for _, name := range r.targets {
		field, ok := r.kind.Field(name)
		if !ok || field.Rule != record.RuleRegister || field.Required || isOfLife(name) || name == trait.FieldPriority || len(r.here.Shown(name)) == 0 {
			continue
		}
		cell := r.cellOf(cells, name)
		if name == trait.FieldCaller {
			cell = r.callerOf(cells).written()
		}
		saysNone := isNothing(cell) || field.Type == record.TypeRef && vocabulary.IsNobody(cell)
		if saysNone && !r.isUnreadable(name) && !slices.ContainsFunc(none, func(m record.Mutation) bool { return m.Field == name }) {
			none = append(none, record.Mutation{Op: record.OpSet, Record: r.here.ID, Field: name})
		}
	}
	return none
}
