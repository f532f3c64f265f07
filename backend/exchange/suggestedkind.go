package exchange

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/formerlabel"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/ticket"
)

// QuestionKind is the question which kind of record the rows of a table are.
const QuestionKind = "kind"

// commonKinds come first among the kinds that fit a table equally well.
var commonKinds = []string{
	ticket.Incident, identity.Person, asset.Asset, supply.Supply, identity.Location, supplier.Supplier, identity.Team, catalog.Service,
}

// tellingFields decide for a kind against others that have fields for as many columns.
var tellingFields = map[string][]string{
	ticket.Incident: {trait.FieldPriority, trait.FieldUrgency, trait.FieldCaller, trait.FieldAssignee, trait.FieldResolvedAt},
	identity.Person: {
		identity.FieldEmail, identity.FieldLogin, identity.FieldDepartment, identity.FieldEmployeeNumber, identity.FieldJobTitle,
	},
	asset.Asset:     {asset.FieldTag, asset.FieldSerial, asset.FieldModel, asset.FieldClass},
	supply.Supply:   {supply.FieldQuantity},
	licence.Licence: {licence.FieldSeats},
}

// chooseKind sets the mapping's kind, or suggests one. A mapping that was saved for the same headings keeps its kind, unless the table
// says that it lists another.
func (t *Table) chooseKind() {
	stated := t.statedKind()
	named := vocabulary.KindsNamedIn(strings.Join([]string{t.options.FileName, t.rows.Sheet}, " "))
	if saved := t.Mapping.Kind; saved != "" {
		if cmp.Or(stated, saved) == saved && (len(named) == 0 || slices.Contains(named, saved) || t.rankKinds(named)[0].Kind == saved) {
			return
		}
		t.Mapping = TableMapping{Answers: t.Mapping.Answers}
	}
	if t.Mapping.Kind = stated; stated != "" {
		return
	}
	if t.preset.Name != "" {
		named = t.preset.Kinds[:1]
	} else if len(named) == 0 && len(t.Headings) > 0 && vocabulary.IsKeyHeading(t.Headings[0]) {
		named = vocabulary.KindsNamedIn(t.Headings[0])
	}
	ranked := t.rankKinds(named)
	if t.Mapping.Kind = ranked[0].Kind; t.isEvident(ranked, named) {
		return
	}
	const choicesMax = 6
	question := Question{About: QuestionKind, Suggested: t.Mapping.Kind}
	for _, s := range ranked[:min(len(ranked), choicesMax)] {
		used := slices.DeleteFunc(slices.Clone(t.Headings), func(heading string) bool { return s.Fields[heading] == "" })
		question.Choices = append(question.Choices, QuestionChoice{s.Kind, i18n.Verbatim(truncateSample(strings.Join(used, ", ")))})
	}
	t.Questions = append(t.Questions, question)
}

// rankKinds returns a suggestion for each importable kind, the best first. A kind after which the table is named may fit one column less,
// and one that other tools seldom list must fit one more.
func (t *Table) rankKinds(named []string) (ranked []*suggestion) {
	for i := range t.kinds {
		if kind := &t.kinds[i]; IsImportable(kind) {
			ranked = append(ranked, t.suggestColumns(kind))
		}
	}
	score := func(s *suggestion) int {
		points := 4 * s.certainColumns()
		if s.namesRecords() {
			points += 8
		}
		if slices.Contains(named, s.Kind) {
			points += 6
		}
		if !vocabulary.HasNouns(s.Kind) {
			points -= 4
		}
		if s.mapsAnyOf(tellingFields[s.Kind]...) {
			points++
		}
		return points
	}
	place := func(s *suggestion) uint { return uint(slices.Index(commonKinds, s.Kind)) } // The other kinds come last.
	slices.SortStableFunc(ranked, func(a, b *suggestion) int { return cmp.Or(score(b)-score(a), cmp.Compare(place(a), place(b))) })
	return ranked
}

// isEvident reports whether the best of the ranked kinds has fields for much of the table, and no rival.
func (t *Table) isEvident(ranked []*suggestion, named []string) bool {
	const enoughColumns = 5
	best, count := ranked[0], ranked[0].certainColumns()
	if !best.namesRecords() || 2*len(best.Fields) < len(t.Headings) && count < enoughColumns && best.preset.Name == "" {
		return false
	}
	isRival := func(other *suggestion) bool {
		isNamed := slices.Contains(named, other.Kind) && 2*other.certainColumns() > count
		return other.namesRecords() && (isNamed || other.rivals(best))
	}
	return slices.Contains(named, best.Kind) || (count > 1 || best.tells()) && !slices.ContainsFunc(ranked[1:], isRival)
}

// tells reports whether a suggestion has a field that is typical of its kind.
func (s *suggestion) tells() bool {
	return s.mapsAnyOf(tellingFields[s.Kind]...) || s.Kind == ticket.Incident && s.mapsAnyOf(trait.FieldTitle) && s.takesAllColumns()
}

// rivals reports whether a suggestion may be right although another ranks higher.
func (s *suggestion) rivals(best *suggestion) bool {
	usesOmitted := func(fields ...string) bool {
		return slices.ContainsFunc(s.table.Headings, func(heading string) bool {
			return slices.Contains(fields, s.Fields[heading]) && best.Fields[heading] == ""
		})
	}
	switch lead := best.certainColumns() - s.certainColumns(); {
	case lead <= 0:
		return !best.tells() || usesOmitted(s.kind.Title) || s.tells() && (s.takesAllColumns() || !best.takesAllColumns())
	case lead == 1 && s.Kind == ticket.Incident && best.Kind == identity.Person: // Tickets have names and departments too.
		return usesOmitted(trait.FieldPriority) || slices.ContainsFunc(s.table.Headings, func(heading string) bool {
			return s.Fields[heading] == trait.FieldTitle && best.Fields[heading] == identity.FieldTitle
		})
	}
	return false
}

// statedKind returns the kind that a table states by its numbers, or as Holdfast's exports do, or "".
func (t *Table) statedKind() string {
	rows := slices.DeleteFunc(slices.Clone(t.sample.ahead), func(row tabular.Row) bool { return !row.Problem.IsZero() })
	for _, find := range []func([]tabular.Row) string{t.kindByNumbers, t.kindByColumn, t.kindBySheet, t.kindByNames} {
		if len(rows) == 0 {
			break
		}
		if kind := find(rows); kind != "" {
			return kind
		}
	}
	return ""
}

// kindByNumbers returns the kind that the rows' own numbers indicate: PRB-LYO-00042 is a problem, and CHG0000101 a change.
func (t *Table) kindByNumbers(rows []tabular.Row) string {
	for i, heading := range t.Headings {
		isNumber := vocabulary.Joined(heading) == record.FieldNumber || slices.Contains(vocabulary.Headings("", heading), vocabulary.Number)
		first := strings.TrimSpace(rows[0].Cells[i])
		for n := 0; n < len(t.kinds) && isNumber; n++ {
			if isHoldfastNumber(&t.kinds[n], first) {
				return t.kinds[n].Name
			}
		}
		if kind := vocabulary.KindOfNumber(first); (isNumber || i == 0) && kind != "" && t.holdsNumbersOf(kind, i) {
			return kind
		}
	}
	return ""
}

// kindByColumn returns the kind that a column names in every row, as exports without numbers do. All other columns must fit that kind
// too, because other tools write "service" for a request.
func (t *Table) kindByColumn(rows []tabular.Row) string {
	for i, heading := range t.Headings {
		if !slices.Contains(vocabulary.Headings("incident", heading), vocabulary.TicketKind) {
			continue
		}
		named := t.kindByLabel(rows[0].Cells[i])
		kind, known := t.kinds.Kind(named)
		if known && t.allColumnsFit(kind) &&
			!slices.ContainsFunc(rows, func(row tabular.Row) bool { return t.kindByLabel(row.Cells[i]) != named }) {
			return named
		}
	}
	return ""
}

// kindBySheet returns the kind that the sheet is named after, if all columns fit that kind.
func (t *Table) kindBySheet([]tabular.Row) string {
	if kind, known := t.kinds.Kind(t.kindByLabel(t.rows.Sheet)); known && t.allColumnsFit(kind) {
		return kind.Name
	}
	return ""
}

// kindByLabel returns the kind with the given name or label, in any language or release, or "".
func (t *Table) kindByLabel(word string) string {
	word = strings.TrimSpace(word)
	for _, kind := range t.kinds {
		if word == kind.Name || slices.Contains(i18n.Translations(kind.Label), word) ||
			slices.Contains(formerlabel.OfKind(kind.Name), word) {
			return kind.Name
		}
	}
	return ""
}

// allColumnsFit reports whether the table has the kind's title and only columns that an exported list of the kind can have.
func (t *Table) allColumnsFit(kind *record.Kind) bool {
	titled := false
	for _, heading := range t.Headings {
		name := fieldForHeading(kind, heading)
		titled = titled || name == kind.Title
		if name == "" && !isFieldOf(kind, heading) && !vocabulary.IsCommonListHeading(heading) {
			return false
		}
	}
	return titled
}

// kindByNames returns the kind whose existing records more than half of the rows name, or "". It has the directory index the candidate
// kinds. It is meant for people, teams and locations, which have no numbers to go by.
func (t *Table) kindByNames(rows []tabular.Row) string {
	best, most := "", len(rows)/2
	for i := range t.kinds {
		kind := &t.kinds[i]
		if kind.Prefix != "" || !IsImportable(kind) || !t.allColumnsFit(kind) {
			continue
		}
		if nameFields[kind.Name] == nil && t.options.Directory.IndexKind(kind) != nil {
			continue // reading the rows reports the error later
		}
		title := slices.IndexFunc(t.Headings, func(heading string) bool { return fieldForHeading(kind, heading) == kind.Title })
		matches := 0
		for _, row := range rows {
			if len(t.options.Directory.Match(kind.Name, strings.TrimSpace(row.Cells[title]))) > 0 {
				matches++
			}
		}
		if matches > most {
			best, most = kind.Name, matches
		}
	}
	return best
}
