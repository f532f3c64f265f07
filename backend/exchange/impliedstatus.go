package exchange

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
)

var (
	// endFlagHeading matches the joined headings that ask whether work has ended, and captures the status.
	endFlagHeading = regexp.MustCompile(`^(?:is|issue|ticket)?(resolved|solved|closed|done|completed|fixed|erledigt)(?:yn|flag)?$`)
	// stateFlags lists the joined headings that ask whether a record is in a state, with the statuses for yes and for no.
	stateFlags = []struct {
		heading *regexp.Regexp
		yes, no []string
	}{
		{regexp.MustCompile(`^(is)?(inuse|assigned|deployed|checkedout|enuso|emuso)(yn)?$`), []string{"in use"}, []string{"in stock"}},
		{regexp.MustCompile(`^(is)?(available|instock|disponible|disponivel)(yn)?$`), []string{"in stock"}, []string{"in use"}},
		{regexp.MustCompile(`^(is)?(retired|decommissioned|archived|inactive|deprecated|obsolete|disabled|deleted)(yn)?$`), []string{
			"retired", "closed",
		}, []string{"active", "draft"}},
		{regexp.MustCompile(`^(is)?published(yn)?$`), []string{"published"}, []string{"draft"}},
		{regexp.MustCompile(`^(is)?draft(yn)?$`), []string{"draft"}, []string{"published"}},
		{regexp.MustCompile(`^(is)?(inservice|active|enabled|operational|open|aktiv|activo|ativo|actif)(yn)?$`), []string{"active"}, []string{
			"retired", "closed",
		}},
	}
	endTimeHeading     = regexp.MustCompile(`^(date|time)?(end|ended|ende|termino)(at|on|date|time)*$|^dateout$`)
	useFlagHeading     = regexp.MustCompile(`^(is)?(inservice|inuse|deployed|retired|decommissioned)(yn)?$`)
	articleFlagHeading = regexp.MustCompile(`^(is)?(published|draft|deprecated|obsolete|archived|retired)(yn)?$`)
	outcomeHeading     = regexp.MustCompile(`(?i)sub.?stat|clos(e|ure).?code|outcome`)
	cancellation       = regexp.MustCompile(`(?i)^(change |closed\W+)?cancell?ed`)
)

// mapEndFlag takes the status from a column such as "Resolved" or "In service" with yes and no, if no other column has it.
func (g *columnGuess) mapEndFlag() {
	for _, i := range g.open {
		heading := g.table.Headings[i]
		isAsked := ticket.IsTicket(g.kind.Name) && endFlagHeading.MatchString(vocabulary.Joined(heading)) ||
			g.kind.Name == asset.Asset && useFlagHeading.MatchString(vocabulary.Joined(heading)) ||
			g.kind.Name == knowledge.Article && articleFlagHeading.MatchString(vocabulary.Joined(heading))
		if isAsked && g.isFree(i, trait.FieldStatus) && g.table.holdsFlags(i) {
			g.Fields[heading] = trait.FieldStatus
		}
	}
}

// holdsFlags reports whether a column has yes and no, and otherwise only placeholders.
func (t *Table) holdsFlags(column int) bool {
	return shape.Column(slices.DeleteFunc(slices.Clone(t.sample.columns[column]), vocabulary.IsEmptyName)).All(func(word string) bool {
		_, known := vocabulary.ParseBool(word)
		return known
	})
}

// mapEndTime takes the resolution time of tickets from a column such as "End", if no other column says when they ended. A column with
// dates in the future holds plans instead.
func (g *columnGuess) mapEndTime() {
	t := g.table
	if !canImportField(g.kind, trait.FieldCaller) || len(g.headingsOf(trait.FieldClosedAt)) > 0 {
		return
	}
	isPast := func(cell string) bool {
		return t.options.Now.IsZero() || slices.ContainsFunc([]dates.Order{dates.DayFirst, dates.MonthFirst}, func(order dates.Order) bool {
			at, ok := dates.Read(cell, order, t.options.Zone)
			return ok && at.Before(t.options.Now)
		})
	}
	for _, headings := range t.sample.wordings {
		for _, i := range g.open {
			if endTimeHeading.MatchString(vocabulary.Joined(headings[i])) && t.sample.columns[i].All(isPast) {
				g.offer(i, trait.FieldResolvedAt)
			}
		}
	}
}

// statusOfFlag returns the status for which a yes or no stands in a column such as "Resolved" or "In service", and any
// other word unchanged.
func (t *Table) statusOfFlag(word string) string {
	yes, known := vocabulary.ParseBool(word)
	if !known {
		return word
	}
	heading := vocabulary.Joined(t.headingOf(trait.FieldStatus))
	if m := endFlagHeading.FindStringSubmatch(heading); m != nil {
		if yes {
			return m[1]
		}
		return "new"
	}
	for _, flag := range stateFlags {
		if states := flag.no; flag.heading.MatchString(heading) {
			if yes {
				states = flag.yes
			}
			return cmp.Or(t.firstChoice(trait.FieldStatus, states), word)
		}
	}
	return word
}

// isCancelledChange reports whether a change has ended, and a column beside its status says that it was never made.
func (b *rowBuilder) isCancelledChange() bool {
	if b.table.kind.Name != change.Change || b.closed.IsZero() && b.phaseOf(b.status) != "closed" {
		return false
	}
	for i, cell := range b.cells {
		if cancellation.MatchString(strings.TrimSpace(cell)) && outcomeHeading.MatchString(b.table.Headings[i]) {
			return true
		}
	}
	return false
}

// activeHeading matches the headings that ask whether work is still going on.
var activeHeading = regexp.MustCompile(`(?i)^(is[ _]?)?(active|open|aktiv|activo|ativo|actif)\??$`)

// isInactive reports whether a column such as "Active" says that a ticket, problem or change has ended.
func (b *rowBuilder) isInactive() bool {
	if name := b.table.kind.Name; !ticket.IsTicket(name) && name != change.Change && name != problem.Problem {
		return false
	}
	for i, cell := range b.cells {
		if yes, known := vocabulary.ParseBool(cell); known && !yes && !isBlank(cell) && activeHeading.MatchString(b.table.Headings[i]) {
			return true
		}
	}
	return false
}

// outcomes lists the closure codes with the words that point to them, the most specific first.
var outcomes = []struct {
	code  string
	words *regexp.Regexp
}{
	{change.BackedOut, regexp.MustCompile(`(?i)\b(back(ed)?.?out|roll(ed)?.?back)`)},
	{change.Unsuccessful, regexp.MustCompile(`(?i)\b(unsuccess|fail|not (success|complet))`)},
	{change.WithIssues, regexp.MustCompile(`(?i)\b(partial|with (issues|problems|errors))`)},
	{change.Successful, regexp.MustCompile(`(?i)^(all |changes? |closed\W+)*(success(ful)?|completed?( successfully)?)$`)},
}

func closureCodeIn(cell string) string {
	for _, outcome := range outcomes {
		if outcome.words.MatchString(strings.TrimSpace(cell)) {
			return outcome.code
		}
	}
	return ""
}

// outcomeColumn returns the column that says how changes ended, such as a substate, or -1. A column for the closure code needs none.
func (t *Table) outcomeColumn() int {
	if t.kind.Name != change.Change || slices.Contains(t.targets, change.FieldClosureCode) {
		return -1
	}
	for i, heading := range t.Headings {
		if t.targets[i] == trait.FieldOtherDetails && outcomeHeading.MatchString(heading) {
			return i
		}
	}
	return -1
}

// addClosureCode gives a new, closed change the closure code that its outcome names.
func (b *rowBuilder) addClosureCode(state string) {
	if column := b.table.outcomeColumn(); column >= 0 && b.update == nil && b.phaseOf(state) == "closed" && !b.isCancelledChange() {
		b.setDefault(change.FieldClosureCode, textOrNil(closureCodeIn(b.cells[column])), nil)
	}
}

// awaitedParty matches the statuses that say for whom or what a ticket waits.
var awaitedParty = regexp.MustCompile(`(?i)^(awaiting|waiting|pending|on hold|wartet?|en attente|esperando|aguardando)\W+\pL`)

// serviceNowHoldReasons are the labels of the codes that ServiceNow's API returns.
var serviceNowHoldReasons = map[string]string{
	"1": "Awaiting Caller", "2": "Awaiting Evidence", "3": "Awaiting Problem", "4": "Awaiting Vendor", "5": "Awaiting Change",
}

// addHoldReason makes such a status the hold reason of a new ticket, unless a column supplies that.
func (b *rowBuilder) addHoldReason(state string) {
	t := b.table
	if b.update != nil || b.phaseOf(state) != "paused" || !t.hasField(trait.FieldHoldReason) || t.headingOf(trait.FieldHoldReason) != "" {
		return
	}
	if word := t.cellOf(b.cells, trait.FieldStatus); awaitedParty.MatchString(word) {
		b.setDefault(trait.FieldHoldReason, record.Text(word), nil)
	}
}
