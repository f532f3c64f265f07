package exchange

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/markup"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/ticket"
)

// rowBuilder makes the mutations of one row.
type rowBuilder struct {
	table   *Table
	item    *Item
	cells   []string
	renewal *renewal // of a record that is here already; nil: it is new
	moments
	filled map[string]bool // fields that have a value: of several columns the first counts
	status string          // that the row names
}

// add notes a mutation as done when the record was made.
func (b *rowBuilder) add(m record.Mutation) {
	if m.On == 0 {
		m.On = on(b.created)
	}
	m.Record = b.item.Record
	b.item.Mutations = append(b.item.Mutations, m)
}

// fields adds a mutation for each mapped cell with a value.
func (b *rowBuilder) fields() (problem string, err error) {
	b.filled = map[string]bool{}
	for _, i := range b.table.order {
		target := b.table.targets[i]
		cell := strings.TrimSpace(b.cells[i])
		field, ok := b.table.kind.Field(target)
		if !ok || cell == "" || field.Rule == record.RuleState || field.Rule == record.RuleList || isOfLife(target) ||
			b.omits(field, i, cell) {
			continue
		}
		if field.Type == record.TypeLink {
			if err := b.links(i, cell); err != nil {
				return "", err
			}
			continue
		}
		switch {
		case target == b.table.kind.Title:
			cell = b.table.writtenTitle(b.cells)
		case target == trait.FieldCaller:
			cell = b.table.callerOf(b.cells).written()
		case field.Type == record.TypeRef && field.Target == identity.Person && field.Rule == record.RuleRegister:
			cell = b.table.whoIn(b.cells, target, cell)
		case target == asset.FieldWarrantyUntil:
			cell = b.table.warrantyIn(b.cells, i, cell)
		}
		problem, err := b.field(field, i, cell)
		if problem != "" || err != nil {
			return problem, err
		}
		b.filled[target] = field.Rule != record.RuleSet
	}
	if _, below, is := strings.Cut(b.table.cellOf(b.cells, ticket.FieldCategory), categoryStep); is && !b.filled[ticket.FieldSubcategory] &&
		b.table.has(ticket.FieldSubcategory) {
		b.add(record.Mutation{Op: record.OpSet, Field: ticket.FieldSubcategory, Value: record.Text(below)})
	}
	return "", nil
}

// omits reports whether a cell is not imported, because it is a placeholder or another column has filled its field, and warns where
// that loses something.
func (b *rowBuilder) omits(field record.Definition, column int, cell string) bool {
	t := b.table
	switch {
	case t.isPlaceholder(field, cell):
		if field.Rule == record.RuleUnique && !isNothing(cell) {
			t.warn(WarnPlaceholder, column, cell)
		}
		return true
	case b.filled[field.Name] && field.Type == record.TypeMarkdown && isLongText(cell) && cell != t.cellOf(b.cells, field.Name):
		t.warn(WarnUnusedText, column, cell)
	}
	return b.filled[field.Name]
}

func (b *rowBuilder) field(field record.Definition, column int, cell string) (problem string, err error) {
	op := record.OpAdd
	if field.Rule != record.RuleSet {
		op = opOf[field.Rule]
	}
	words := []string{cell}
	switch {
	case field.Type == record.TypeRef && field.Target == identity.Person:
		words = severalPeople(cell, func(name string) bool { return len(b.table.around.Here.Match(identity.Person, name)) > 0 })
	case field.Rule == record.RuleSet:
		words = tagsIn(cell, b.table.Mapping.Commas != "belong")
	}
	for n, word := range words {
		value, problem, err := b.value(field, column, strings.TrimSpace(word))
		if problem != "" || err != nil {
			return problem, err
		}
		if len(value) == 0 {
			continue
		}
		if field.Rule == record.RuleCounter {
			if count := value.AsInteger(); count != 0 {
				b.add(record.Mutation{Op: record.OpCount, Field: field.Name, Delta: count})
			}
			continue
		}
		into, as := field.Name, op
		if n > 0 && field.Rule != record.RuleSet {
			if into, as = trait.FieldWatchers, record.OpAdd; field.Name != trait.FieldAssignee {
				break // a ticket has one caller
			}
		}
		b.add(record.Mutation{Op: as, Field: into, Value: value})
	}
	return "", nil
}

// value gives what a word means in a field; nothing for a word that says nothing.
func (b *rowBuilder) value(field record.Definition, column int, word string) (value record.Value, problem string, err error) {
	t := b.table
	switch field.Type {
	case record.TypeRef:
		if field.Target == "" { // a record of any kind: its number names it
			other, err := t.numbered(word)
			if other.id == (record.ID{}) {
				b.item.leaveOut(linksElsewhere)
				return nil, "", err
			}
			return record.Ref(other.id), "", err
		}
		id, problem, err := t.reference(b.item, field, word)
		if id == (record.ID{}) {
			return nil, problem, err
		}
		return record.Ref(id), problem, err
	case record.TypeChoice:
		key, known := t.keyFor(field.Name, word)
		if !known && !Keeps(field.Name) {
			t.warn(WarnUnreadable, column, word)
		}
		if known || !Keeps(field.Name) {
			return textOrNone(key), "", nil
		}
		return t.ownCategory(b.item, word)
	case record.TypeInstant, record.TypeInteger, record.TypeMoney, record.TypeFlag:
		return t.measure(field, column, word)
	case record.TypeMarkdown:
		return record.Text(t.readable(word)), "", nil
	}
	if field.Target == supplier.Supplier { // the field holds a name, and contracts need a record to choose
		if _, _, err := t.reference(b.item, field, inOneLine(word)); err != nil {
			return nil, "", err
		}
	}
	if field.Name != identity.FieldSite {
		return record.Text(inOneLine(word)), "", nil
	}
	switch found := t.around.Here.Match(identity.Site, word); len(found) {
	case 0:
		return record.Text(word), "", nil
	case 1:
		return record.Text(found[0].Code), "", nil
	default:
		return nil, t.ambiguous(t.columnOf(field.Name), word, identity.Site, len(found)), nil
	}
}

// inOneLine gives a text without its line breaks. What stands on several lines of a cell are several things, such as the processors of a server: those that are
// alike are counted.
func inOneLine(text string) string {
	var lines []string
	count := map[string]int{}
	for line := range strings.Lines(text) {
		if line = strings.Join(strings.Fields(line), " "); line == "" {
			continue
		}
		if count[line]++; count[line] == 1 {
			lines = append(lines, line)
		}
	}
	for i, line := range lines {
		if count[line] > 1 {
			lines[i] = fmt.Sprintf("%d × %s", count[line], line)
		}
	}
	return strings.Join(lines, ", ")
}

func textOrNone(text string) record.Value {
	if text == "" {
		return nil
	}
	return record.Text(text)
}

// readable gives a text as Markdown.
func (t *Table) readable(text string) string {
	switch {
	case markup.IsHTML(text):
		return markup.FromHTML(text)
	case t.Tool == vocabulary.Jira:
		return markup.FromWiki(text)
	}
	return text
}

// state brings the ticket into its state, through the phases that its row tells of, so that clocks stand where they stood.
func (b *rowBuilder) state() (problem string, err error) {
	t := b.table
	name := t.stateField()
	if name == "" {
		return "", nil
	}
	key := t.Mapping.State
	if t.kind.Name != t.Mapping.Kind && t.around.Initial != nil {
		key = t.around.Initial(t.kind.Name)
	}
	if word := t.cellOf(b.cells, name); word != "" {
		known := false
		if key, known = t.keyFor(name, word); !known || key == "" {
			return fmt.Sprintf("The column %s says %q, which is no state here. Say which one it stands for.", t.columnOf(name), word), nil
		}
		b.status = key
	} else if b.renewal != nil {
		return "", nil
	} else if b.handsOut(key) {
		key = asset.InUse
	}
	if key == "" {
		return "", nil
	}
	b.step(name, key, b.phaseOf(key))
	return "", nil
}

func (b *rowBuilder) phaseOf(state string) string {
	if b.table.around.Phase == nil || !b.table.kind.Has(trait.Staged) {
		return ""
	}
	return b.table.around.Phase(b.table.kind.Name, state)
}

// step adds the transition and what it leaves.
func (b *rowBuilder) step(name, key, phase string) {
	before := ""
	if b.renewal != nil {
		from := b.renewal.here.Shown(name).AsText()
		if before = b.phaseOf(from); from == key {
			b.mark(trait.FieldResolvedAt, b.resolved)
			b.mark(trait.FieldClosedAt, b.closed)
			return
		}
		if before == "closed" && phase == "resolved" {
			return // it closed by itself since, which is no news of the source
		}
		if !b.renewal.mayReplace(name) {
			b.renewal.keep(b.item, name, record.Text(key))
			return
		}
	}
	resolved, closed := b.finished(phase)
	b.add(record.Mutation{Op: record.OpTransition, Field: name, Value: record.Text(key), On: on(firstMoment(closed, resolved, b.created))})
	switch {
	case phase == before:
	case phase == "paused", phase == "open" && before != "":
		b.enter(phase, firstMoment(b.changed, b.created))
	case phase == "resolved":
		b.enter(phase, resolved)
	case phase == "closed":
		if !resolved.IsZero() && before != "resolved" {
			b.enter("resolved", resolved)
		}
		b.enter(phase, closed)
	}
	b.mark(trait.FieldResolvedAt, resolved)
	b.mark(trait.FieldClosedAt, closed)
	if phase == "open" || phase == "paused" {
		b.unmark(trait.FieldResolvedAt, trait.FieldClosedAt)
	}
}

// unmark takes the marks of an end from a ticket that goes on.
func (b *rowBuilder) unmark(fields ...string) {
	for _, field := range fields {
		if b.renewal != nil && len(b.renewal.here.Shown(field)) > 0 {
			b.add(record.Mutation{Op: record.OpSet, Field: field})
		}
	}
}

// enter notes that the ticket came into a phase.
func (b *rowBuilder) enter(phase string, at time.Time) {
	name := b.item.Record.String() + phase
	if b.renewal != nil { // it may have been in this phase before
		name += at.UTC().Format(time.RFC3339)
	}
	b.add(record.Mutation{
		Op: record.OpAppend, Field: trait.FieldPhases, Item: b.table.id("phase", name), On: on(at),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(phase)}),
	})
}

func (b *rowBuilder) mark(field string, at time.Time) {
	if !at.IsZero() {
		b.add(record.Mutation{Op: record.OpSet, Field: field, Value: record.Instant(stamp(at)), On: stamp(at)})
	}
}

// said adds what people said on the ticket, each with its time and its author where the cell names them.
func (b *rowBuilder) said() (problem string, err error) {
	t := b.table
	for i, target := range t.targets {
		cell := strings.TrimSpace(b.cells[i])
		if !slices.Contains(lists, target) || cell == "" {
			continue
		}
		remark := remarkOf(cell)
		m := record.Mutation{
			Op: record.OpAppend, Field: target, Item: t.id("said", fmt.Sprint(b.item.Record, i, cell)),
			Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(t.readable(remark.text))}),
		}
		if at, ok := t.instantIn(i, remark.when); ok {
			m.On = stamp(at)
		}
		if who := callingOf(t.accountIn(b.cells, remark.account)); who != (calling{}) {
			author := record.Definition{Name: target, Target: identity.Person}
			if m.By, problem, err = t.reference(b.item, author, who.written()); problem != "" || err != nil {
				return problem, err
			}
			t.tellNameless(m.By, who.name)
		}
		b.add(m)
	}
	return "", nil
}

// source keeps what the row is called in the tool that it comes from, and by its instant when that tool had changed it last. A record that is here under that
// number has it anyway.
func (b *rowBuilder) source() {
	t := b.table
	number := t.number(b.cells)
	if t.hasSeveralSources() { // what other tools call it is a field of its own
		b.remember()
		return
	}
	switch {
	case !t.kind.Has(trait.Brought):
		b.item.Number = number
		return
	case b.renewal != nil && (number == "" || b.renewal.here.Shown(record.FieldNumber).AsText() == number), number == "" && b.changed.IsZero():
		return
	}
	facts := map[string]record.Value{"system": record.Text(cmp.Or(t.Tool, "table"))}
	if number != "" {
		facts["number"] = record.Text(number)
	}
	b.add(record.Mutation{Op: record.OpSet, Field: trait.FieldSource, Value: record.Named(facts), On: on(b.changed)})
	if number != "" {
		b.add(record.Mutation{Op: record.OpSet, Field: trait.FieldSourceNumber, Value: record.Text(number)})
	}
}
