package exchange

import (
	"cmp"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/markup"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/ticket"
)

// rowBuilder builds the mutations of one row.
type rowBuilder struct {
	table  *Table
	item   *Item
	cells  []string
	update *recordUpdate // nil for a new record
	rowTimes
	filled   map[string]bool // fields that already have a value; of several columns the first wins
	status   string          // the state that the row names
	currency string          // that the row names, or ""
}

// add appends a mutation, dated to the record's creation unless it has its own time.
func (b *rowBuilder) add(m record.Mutation) {
	if m.On == 0 {
		m.On = stampOrZero(b.created)
	}
	m.Record = b.item.Record
	b.item.Mutations = append(b.item.Mutations, m)
}

// indexOf returns the index of the first mutation of a field, or -1.
func (b *rowBuilder) indexOf(field string) int {
	return slices.IndexFunc(b.item.Mutations, func(m record.Mutation) bool { return m.Field == field })
}

// setDefault sets a field that has no value in the row and never had one in existing, which may be nil. It reports whether it did.
func (b *rowBuilder) setDefault(name string, value record.Value, existing *record.State) bool {
	if len(value) == 0 || b.indexOf(name) >= 0 || existing != nil && len(existing.Fields[name].Values) > 0 {
		return false
	}
	m := record.Mutation{Op: record.OpSet, Field: name, Value: value}
	if field, _ := b.table.kind.Field(name); field.Rule == record.RuleText {
		m.Op = record.OpText
	}
	b.add(m)
	return true
}

// usualExtras is how many mutations a row tends to have besides those of its cells, such as its source and defaults.
const usualExtras = 4

// addFields adds the mutations for each mapped cell with a value, except the state, comments and creation or completion times, which other
// steps add. A category path also supplies the subcategory if no column does. It stops at the first cell with a problem.
func (b *rowBuilder) addFields() (problem i18n.Text, err error) {
	b.filled, b.item.Mutations = map[string]bool{}, slices.Grow(b.item.Mutations, min(len(b.table.kind.Fields), len(b.cells))+usualExtras)
	for _, i := range b.table.order {
		target := b.table.targets[i]
		cell := strings.TrimSpace(b.cells[i])
		field, ok := b.table.kind.Field(target)
		if target == vocabulary.CallerAddress && strings.Contains(cell, "@") && !IsSameName(cell, b.table.cellOf(b.cells, target)) {
			b.table.warnOfPart(partOutranked, i, cell)
		} else if target == vocabulary.CallerAddress && !strings.Contains(cell, "@") && !isBlank(cell) && !vocabulary.IsEmptyName(cell) {
			b.table.warn(WarnUnreadable, i, cell)
		}
		if cell == "" && target == trait.FieldCaller {
			cell = b.table.requesterOf(b.cells).cellText() // The row may have only the address.
		}
		p := b.table.placeOf(i) // Its first column stands for all, even if that is empty.
		if !ok || cell == "" && p == nil || field.Rule == record.RuleState || field.Rule == record.RuleList || isLifecycleTime(target) ||
			target == trait.FieldOtherDetails && b.table.listsDetails || b.table.snipe.combines(target) || b.table.isClockColumn(i) {
			continue
		}
		if p != nil {
			if b.filled[target] {
				continue
			}
			if cell = b.table.joinPlace(p, b.cells); cell == "" {
				continue
			}
		}
		if isArticleText(b.table.kind, target) {
			b.setDefault(target, textOrNil(b.table.articleText(b.cells)), nil)
			continue
		}
		if b.refinesClass(target, cell) || b.omits(field, i, cell) {
			continue
		}
		if field.Type == record.TypeLink {
			if err := b.addLinks(i, cell); err != nil {
				return i18n.Text{}, err
			}
			continue
		}
		hasNameParts := field.Rule == record.RuleSet && b.table.hasNameParts(field)
		switch {
		case target == b.table.kind.Title:
			cell = b.table.explicitTitle(b.cells)
		case target == trait.FieldCaller:
			cell = b.table.requesterOf(b.cells).cellText()
		case field.Type == record.TypeRef && field.Target == identity.Person && (field.Rule == record.RuleRegister || hasNameParts):
			cell = b.table.combinePersonColumns(b.cells, target, cell)
		case target == licence.FieldUsers && b.table.kind.Name == licence.Licence && b.table.snipe == nil && b.table.seats == 0:
			cell = b.table.combinePersonColumns(b.cells, target, cell)
		case target == contract.FieldNotice && b.table.kind.Name == contract.Contract:
			cell = b.splitNotice(i, cell)
		case target == trait.FieldHoldReason && b.table.Tool == vocabulary.ServiceNow:
			cell = cmp.Or(serviceNowHoldReasons[cell], cell)
		case target == asset.FieldWarrantyUntil:
			cell = b.table.warrantyEnd(b.cells, i, cell)
		case field.Type == record.TypeInstant:
			cell = b.table.momentIn(b.cells, i)
		}
		if holdsPerson(b.table.kind, field) {
			b.warnOfLostNameParts(field, cell)
		}
		if slices.Contains(identifierFields, target) && isRounded(cell) && b.table.snipe == nil {
			b.table.warn(WarnRounded, i, cell)
		}
		problem, err := b.addField(field, i, cell)
		if !problem.IsZero() || err != nil {
			return problem, err
		}
		b.filled[target] = field.Rule != record.RuleSet || hasNameParts
	}
	b.extendPlannedEnd()
	if _, below, is := strings.Cut(
		b.table.cellOf(b.cells, ticket.FieldCategory), categorySeparator,
	); is && !b.filled[ticket.FieldSubcategory] &&
		b.table.hasField(ticket.FieldSubcategory) {
		b.add(record.Mutation{Op: record.OpSet, Field: ticket.FieldSubcategory, Value: record.Text(below)})
	} else if is && b.filled[ticket.FieldSubcategory] && below != b.table.cellOf(b.cells, ticket.FieldSubcategory) {
		b.warnOfLoss(partOutranked, ticket.FieldCategory)
	}
	return i18n.Text{}, nil
}

// omits reports whether a cell is not imported, because it is a placeholder or another column has filled its field, and warns where
// that loses something.
func (b *rowBuilder) omits(field record.Definition, column int, cell string) bool {
	t := b.table
	switch {
	case t.isPlaceholder(field, cell):
		if field.Rule == record.RuleUnique && !isBlank(cell) {
			t.warn(WarnPlaceholder, column, cell)
		}
		return true
	case b.filled[field.Name] && field.Type == record.TypeMarkdown && isLongText(cell) && cell != t.cellOf(b.cells, field.Name):
		t.warnOfPart(partOutranked, column, cell)
	case field.Name == trait.FieldTags && isDash(cell), field.Name == t.kind.Title && t.hasNullTitle(b.cells),
		field.Type == record.TypeText && field.Target != "" && isBlank(cell) && !t.namesRecord(field.Target, cell),
		t.isEmptyName(field, column, cell), isBlank(cell) && b.hasValueElsewhere(field):
		return true
	case b.filled[field.Name] && b.isOutranked(field, column, cell):
		t.warnOfPart(partOutranked, column, cell)
	}
	return b.filled[field.Name]
}

// hasValueElsewhere reports whether any column has a real value for a field, whose place a cell such as "N/A" must not take.
func (b *rowBuilder) hasValueElsewhere(field record.Definition) bool {
	return slices.ContainsFunc(b.table.order, func(i int) bool { return b.table.targets[i] == field.Name && !isBlank(b.cells[i]) })
}

// isOutranked reports whether a cell is lost because an earlier column has another value for its field. The parts of a person are
// combined instead, and Snipe-IT's further values go into the details.
func (b *rowBuilder) isOutranked(field record.Definition, column int, cell string) bool {
	t := b.table
	if at := slices.IndexFunc(t.places, func(p place) bool { return p.field == field.Name }); at >= 0 {
		if p := &t.places[at]; len(t.placeParts(p, b.cells)) > 0 {
			isEqual := func(i int) bool { return strings.EqualFold(strings.TrimSpace(b.cells[i]), cell) }
			return !isBlank(cell) && !slices.ContainsFunc(p.columns, isEqual)
		}
	}
	hasParts := holdsPerson(t.kind, field)
	for _, i := range t.order {
		if t.targets[i] == field.Name && !isBlank(b.cells[i]) && (!hasParts || t.parts[i] == t.parts[column]) {
			return t.snipe == nil && !isBlank(cell) && !IsSameName(b.cells[i], cell)
		}
	}
	return false
}

// warnOfLoss warns that the row's values for fields, if it has any, are not imported in full.
func (b *rowBuilder) warnOfLoss(detail i18n.Text, fields ...string) {
	for i, target := range b.table.targets {
		if slices.Contains(fields, target) && !isBlank(b.cells[i]) {
			b.table.warnOfPart(detail, i, b.cells[i])
		}
	}
}

// addField parses one cell and adds the mutations that suit the field's merge rule, splitting a list of people or set members into its
// values. A single-valued field takes the first person, and further assignees and requesters become watchers. problem is set
// if a value cannot be used.
func (b *rowBuilder) addField(field record.Definition, column int, cell string) (problem i18n.Text, err error) {
	op := record.OpAdd
	if field.Rule != record.RuleSet {
		op = opForRule[field.Rule]
	}
	words := []string{cell}
	switch {
	case field.Type == record.TypeRef && field.Target == identity.Person:
		words = b.table.peopleIn(field, cell)
	case field.Rule == record.RuleSet:
		words = b.table.splitList(column, cell)
	}
	for n, word := range words {
		value, problem, err := b.parseValue(field, column, strings.TrimSpace(word))
		if !problem.IsZero() || err != nil {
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
			if into, as = trait.FieldWatchers, record.OpAdd; field.Name != trait.FieldAssignee &&
				(field.Name != trait.FieldCaller || !b.table.hasField(into)) {
				b.table.warnOfPart(partFirstOnly, column, cell)
				break
			}
			if n == 1 {
				b.table.warn(WarnSeveralPeople, column, cell)
			}
		}
		b.add(record.Mutation{Op: as, Field: into, Value: value})
	}
	return i18n.Text{}, nil
}

// parseValue converts a word into a value of the field's type, queueing any person, category or other record that it names and that does
// not exist yet. It returns nil for a word that means no value, and also for an unknown record number or a word outside a fixed list of
// choices, both of which it reports as left out or unreadable. problem is set for an invalid value or a name that cannot be resolved.
func (b *rowBuilder) parseValue(field record.Definition, column int, word string) (value record.Value, problem i18n.Text, err error) {
	t := b.table
	switch field.Type {
	case record.TypeRef:
		if field.Name == record.FieldRestrictedTo {
			return t.resolveRestriction(b.item, word)
		}
		if field.Target == "" { // a record of any kind, identified by its number
			other, err := t.findByNumber(word)
			if other.id == (record.ID{}) {
				b.item.addLeftOut(unresolvedLinksKey)
				return nil, i18n.Text{}, err
			}
			return record.Ref(other.id), i18n.Text{}, err
		}
		if value, isResolved := b.resolveKey(field, column, word); isResolved {
			return value, i18n.Text{}, nil
		}
		if isLabelled := field.Target == identity.Person && strings.Contains(word, ": "); isLabelled || t.isStrayUnit(column, word) ||
			b.namesTeam(field, word) {
			t.warn(WarnUnresolved, column, word)
			return nil, i18n.Text{}, nil
		}
		id, isBare, err := b.resolveBareContact(field, column, word)
		if !isBare {
			id, problem, err = b.resolveName(field, word)
		}
		if id == (record.ID{}) {
			return nil, problem, err
		}
		if t.closesCircle(field, b.item.Record, id) {
			t.warn(WarnCircular, column, word)
			return nil, problem, err
		}
		return record.Ref(id), problem, err
	case record.TypeChoice:
		key, known := t.choiceKey(field.Name, word)
		if !known && field.Name == asset.FieldClass && (t.snipe != nil || t.kind.Name == asset.Asset) {
			t.warn(WarnUnknownClass, column, word)
			if b.update == nil && t.snipe == nil { // Every asset needs a class, and an existing one keeps its own.
				key = t.firstChoice(field.Name, []string{"other"})
			}
		} else if t.isRescaled(field.Name, word) {
			t.warnOfPart(partRescaled(t.ratings[field.Name].scale), column, word)
		} else if !known && !AcceptsUnknownWords(field.Name) {
			t.warn(WarnUnreadable, column, word)
		}
		if known || !AcceptsUnknownWords(field.Name) {
			return textOrNil(key), i18n.Text{}, nil
		}
		return t.resolveCustomCategory(b.item, word)
	case record.TypeInstant, record.TypeInteger, record.TypeMoney, record.TypeFlag:
		return t.parseScalar(field, column, word, b.amountCurrency())
	case record.TypeMarkdown:
		text := t.toMarkdown(word)
		if markup.HasOwnPictures(word) && !markup.HasOwnPictures(text) {
			t.warnOfPart(partNoPictures, column, word)
		}
		return record.Text(text), i18n.Text{}, nil
	}
	if holdsOneName(field) {
		word = b.unwrapName(field, word)
	}
	if field.Target == supplier.Supplier { // the field holds a name, and contracts need a record to choose
		if _, _, err := t.resolveName(b.item, field, word); err != nil {
			return nil, i18n.Text{}, err
		}
	}
	if field.Name == identity.FieldEmail && t.kind.Name == identity.Person {
		word = addressOfGuest(word)
	}
	if field.Name == "own_ip_address" && !shape.HasDigit(word) && !strings.Contains(word, "::") && t.keepsRest() { // such as "DHCP"
		t.warn(WarnUnreadable, column, word)
		return nil, i18n.Text{}, nil
	}
	if field.Name == t.kind.Title { // Its lines are one wrapped name or sentence.
		word = strings.Join(strings.Fields(word), " ")
	}
	if field.Name != identity.FieldSite {
		return record.Text(joinLines(word)), i18n.Text{}, nil
	}
	switch found := t.options.Directory.Match(identity.Site, word); len(found) {
	case 0:
		return record.Text(word), i18n.Text{}, nil
	case 1:
		return record.Text(found[0].Code), i18n.Text{}, nil
	default:
		return nil, t.ambiguityMessage(t.headingOf(field.Name), word, identity.Site, len(found)), nil
	}
}

// holdsOneName reports whether the lines of a cell for a text field are one wrapped name, and not a list.
func holdsOneName(field record.Definition) bool {
	return field.Type == record.TypeText && (field.Target == supplier.Supplier || slices.Contains(singleNames, field.Name))
}

var singleNames = []string{
	identity.FieldDepartment, identity.FieldJobTitle, "company", ticket.FieldSubcategory, asset.FieldManufacturer, asset.FieldModel,
}

// unwrapName joins the lines of a name with spaces, unless an earlier release has stored it with commas.
func (b *rowBuilder) unwrapName(field record.Definition, name string) string {
	listed := joinLines(name)
	if !strings.Contains(name, "\n") || b.update != nil && b.update.existing.Text(field.Name) == listed ||
		field.Target == supplier.Supplier && len(b.table.options.Directory.Match(field.Target, listed)) > 0 {
		return listed
	}
	return strings.Join(strings.Fields(name), " ")
}

// joinLines joins the lines of a cell that lists things with commas.
func joinLines(text string) string { return strings.Join(countLines(text), ", ") }

// countLines returns the lines of a cell. Each may be a separate thing, such as one processor of a server, so equal lines are counted:
// "2 × Xeon".
func countLines(text string) (lines []string) {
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
	return lines
}

func textOrNil(text string) record.Value {
	if text == "" {
		return nil
	}
	return record.Text(text)
}

// toMarkdown converts HTML, Jira markup or another tool's plain text to Markdown, and takes any other text for Markdown.
func (t *Table) toMarkdown(text string) string {
	switch {
	case markup.HasJournalHTML(text):
		return markup.FromJournal(text)
	case markup.IsHTML(text) && (t.Tool != vocabulary.Jira || markup.IsWholeHTML(text) && !markup.HasWikiCode(text)):
		return markup.FromHTML(text)
	case markup.IsEscapedHTML(text):
		return markup.FromHTML(html.UnescapeString(text))
	case t.Tool == vocabulary.Jira:
		return markup.FromWiki(jiraMention.ReplaceAllStringFunc(text, t.nameInMention))
	case vocabulary.WritesPlainText(t.Tool), markup.IsFragile(text) && t.isFreeForm(t.kind):
		return markup.FromPlain(text)
	}
	return text
}

var jiraMention = regexp.MustCompile(`\[~accountid:[^\]]+\]`)

// nameInMention replaces the account in one of Jira's mentions with its name, if any row states that.
func (t *Table) nameInMention(mention string) string {
	account := strings.TrimSuffix(strings.TrimPrefix(mention, "[~accountid:"), "]")
	return "[~" + cmp.Or(t.people.accounts[account], account) + "]"
}

// addState moves the record into the row's state through the phases that the row implies, so that SLA times match the source. If the row
// names no state, an existing record keeps its own, and a new one gets the default state, or "in use" for an asset that is checked out.
// problem is set for an unknown state.
func (b *rowBuilder) addState() (problem i18n.Text, err error) {
	t := b.table
	name := t.stateField()
	if name == "" {
		return i18n.Text{}, nil
	}
	key := t.defaultStatus()
	if t.kind.Name != t.Mapping.Kind && t.options.Initial != nil {
		key = t.options.Initial(t.kind.Name)
	}
	if word := t.cellOf(b.cells, name); word != "" {
		if b.update != nil && len(b.update.existing.Shown(ticket.FieldMergedInto)) > 0 &&
			(IsSameName(word, "Merged") || IsSameName(word, "Converted")) {
			return i18n.Text{}, nil // lists show this instead of the status, which an undo of the merge needs
		}
		if b.status, _ = t.choiceKey(name, word); b.status == "" && !isBlank(word) {
			return i18n.T(
				"exchange.unknownState", "The value “{{.value}}” in the column {{.column}} is not a known status. Map it to a status.",
				"column", t.headingOf(name), "value", word,
			), nil
		}
	}
	b.warnOfOtherStatuses(name)
	if b.status != "" {
		key = b.status
	} else if b.update != nil {
		return i18n.Text{}, nil
	} else if b.impliesCheckout(key) {
		key = asset.InUse
	} else if ended := b.endState(name); ended != "" && b.yieldsToEnd(key) {
		key = ended
	}
	if key == "" {
		return i18n.Text{}, nil
	}
	b.addHoldReason(key)
	b.addTransition(name, key, b.phaseOf(key))
	return i18n.Text{}, nil
}

// warnOfOtherStatuses warns of the further columns for the status that disagree with the one that decides.
func (b *rowBuilder) warnOfOtherStatuses(field string) {
	t := b.table
	for i, target := range t.targets {
		if target != field || isBlank(b.cells[i]) {
			continue
		}
		if key, _ := t.choiceKey(field, strings.TrimSpace(b.cells[i])); key != b.status && t.isFreeForm(t.kind) {
			t.warnOfPart(partOutranked, i, b.cells[i])
		}
	}
}

// endState returns the state that the row's closing or resolution time implies, or "".
func (b *rowBuilder) endState(field string) (key string) {
	switch {
	case !b.closed.IsZero():
		key, _ = b.table.choiceKey(field, "closed")
	case !b.resolved.IsZero():
		key, _ = b.table.choiceKey(field, "resolved")
	}
	return key
}

// phaseOf returns the workflow phase of a state (open, paused, resolved or closed), or "" for a kind without a workflow.
func (b *rowBuilder) phaseOf(state string) string {
	if b.table.options.Phase == nil || !b.table.kind.Has(trait.HasWorkflow) {
		return ""
	}
	return b.table.options.Phase(b.table.kind.Name, state)
}

// addTransition moves the state field name to the state key, which is in phase. It adds the phase history, and sets the resolution and
// closing times, or clears them for an open or paused state. An existing record that is already in the state gets only those times. It
// keeps its state if that was edited locally, or if it is closed and the source still says resolved.
func (b *rowBuilder) addTransition(name, key, phase string) {
	before := ""
	if b.update != nil {
		from := b.update.existing.Shown(name).AsText()
		if before = b.phaseOf(from); from == key {
			resolved, closed := b.resolved, b.closed
			if phase != "" && !resolved.IsZero() && !closed.IsZero() { // They are reconciled as for a new record.
				resolved, closed = b.completionTimes(phase)
			}
			if phase == "open" || phase == "paused" {
				b.warnOfLoss(partStillOpen, trait.FieldResolvedAt, trait.FieldClosedAt)
			} else {
				b.warnOfReplacedTimes(b.completionTimes(phase)) // The note that keeps such times would otherwise differ from the first.
				b.setTime(trait.FieldResolvedAt, resolved)
				b.setTime(trait.FieldClosedAt, closed)
			}
			return
		}
		if before == "closed" && phase == "resolved" {
			return // the ticket has closed automatically since, and the source has nothing new
		}
		if !b.update.mayReplace(name) {
			b.update.keepLocalValue(b.item, name, record.Text(key))
			return
		}
	}
	resolved, closed := b.completionTimes(phase)
	b.warnOfReplacedTimes(resolved, closed)
	b.add(record.Mutation{
		Op: record.OpTransition, Field: name, Value: record.Text(key), On: stampOrZero(firstNonZeroTime(closed, resolved, b.created)),
	})
	switch {
	case phase == before:
	case phase == "paused", phase == "open" && before != "":
		b.addPhase(phase, firstNonZeroTime(b.changed, b.created))
	case phase == "resolved":
		b.addPhase(phase, resolved)
	case phase == "closed":
		if !resolved.IsZero() && before != "resolved" {
			b.addPhase("resolved", resolved)
		}
		b.addPhase(phase, closed)
	}
	b.setTime(trait.FieldResolvedAt, resolved)
	b.setTime(trait.FieldClosedAt, closed)
	if phase == "open" || phase == "paused" {
		b.warnOfLoss(partStillOpen, trait.FieldResolvedAt, trait.FieldClosedAt)
		b.clearTimes(trait.FieldResolvedAt, trait.FieldClosedAt)
	}
}

// warnOfReplacedTimes warns of the row's times that give way to the resolution and closing times that its status implies.
func (b *rowBuilder) warnOfReplacedTimes(resolved, closed time.Time) {
	if resolved.IsZero() && !b.resolved.IsZero() {
		b.warnOfLoss(partStillOpen, trait.FieldResolvedAt)
	} else if resolved.Before(b.resolved) {
		b.warnOfLoss(partAfterClose, trait.FieldResolvedAt)
	}
	if ended := firstNonZeroTime(closed, resolved); !b.changed.IsZero() && !b.changed.Before(b.created) &&
		ended.Sub(notBefore(b.changed, ended)) > time.Minute {
		b.warnOfLoss(partEndedLater, vocabulary.ChangedAt)
	}
}

// clearTimes empties the given time fields of an existing ticket that is active again.
func (b *rowBuilder) clearTimes(fields ...string) {
	for _, field := range fields {
		if b.update != nil && len(b.update.existing.Shown(field)) > 0 {
			b.add(record.Mutation{Op: record.OpSet, Field: field})
		}
	}
}

// addPhase records that the ticket entered a phase.
func (b *rowBuilder) addPhase(phase string, at time.Time) {
	name := b.item.Record.String() + phase
	if b.update != nil { // it may have been in this phase before
		name += at.UTC().Format(time.RFC3339)
		phases, id := b.update.existing.Fields[trait.FieldPhases].Items, b.table.deriveID("phase", name)
		if slices.ContainsFunc(phases, func(item record.Item) bool { return item.ID == id }) { // that import was undone
			name += fmt.Sprint(len(phases))
		}
	}
	b.add(record.Mutation{
		Op: record.OpAppend, Field: trait.FieldPhases, Item: b.table.deriveID("phase", name), On: stampOrZero(at),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(phase)}),
	})
}

// setTime sets a time field, dating the mutation to that time. It does nothing for the zero time.
func (b *rowBuilder) setTime(field string, at time.Time) {
	if !at.IsZero() {
		b.add(record.Mutation{Op: record.OpSet, Field: field, Value: record.Instant(stamp(at)), On: stamp(at)})
	}
}

// addSource adds mutations that store which tool a row came from and its number there. It skips an update whose row has no number or the
// record's Holdfast number, and a new record with neither a number nor a change time, unless it is an undated ticket, which would otherwise
// pass for a native one. A kind that several tools may report on gets checksums of the row's values instead, and for a kind without the
// Imported trait the number is only noted in the import item.
func (b *rowBuilder) addSource() {
	t := b.table
	number := t.sourceNumber(b.cells)
	if t.hasSeveralSources() { // the number in other tools is a separate field
		if number != "" && t.targets[t.keyColumn] == "" && t.isFreeForm(t.kind) {
			b.setDefault(trait.FieldSourceNumber, record.Text(number), nil)
		}
		b.addSourceChecksums()
		return
	}
	switch {
	case !t.kind.Has(trait.Imported):
		b.item.Number = number
		return
	case b.update != nil && (number == "" || b.update.existing.Shown(record.FieldNumber).AsText() == number),
		number == "" && b.changed.IsZero() && !(b.update == nil && b.created.IsZero() && ticket.IsTicket(t.kind.Name)):
		return
	}
	facts := map[string]record.Value{"system": record.Text(t.sourceSystem())}
	if number != "" {
		facts["number"] = record.Text(number)
	}
	b.add(record.Mutation{Op: record.OpSet, Field: trait.FieldSource, Value: record.Named(facts), On: stampOrZero(b.changed)})
	if number != "" {
		b.add(record.Mutation{Op: record.OpSet, Field: trait.FieldSourceNumber, Value: record.Text(number)})
	}
}
