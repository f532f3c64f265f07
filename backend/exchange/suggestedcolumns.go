package exchange

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/ticket"
)

// QuestionColumns is the question whether the doubtful columns of a table get their suggested fields. Choosing a field for each of them
// answers it too.
const QuestionColumns = "columns"

// answerSuggested accepts the suggestions for all doubtful columns, or for all unknown values.
const answerSuggested = "suggested"

// The reasons for which a column is in doubt.
const (
	DoubtGuessed   = "guessed"   // Its heading is only partly understood.
	DoubtAmbiguous = "ambiguous" // Its heading means different things in different lists.
	DoubtValues    = "values"    // Its values do not suit the field that its heading names.
	DoubtCompeting = "competing" // Another column has the same field, which takes only one value.
)

// suggestion is a mapping of a table's columns to one kind.
type suggestion struct {
	TableMapping
	table  *Table
	kind   *record.Kind
	preset vocabulary.Preset
	doubts map[string]string // by heading
	// isTrusted says that a known tool wrote the table, whose headings have fixed meanings. Such a table gets no guesses and no doubts.
	isTrusted bool
}

// suggestColumns maps the columns by their headings, and tests the values against each field.
func (t *Table) suggestColumns(kind *record.Kind) *suggestion {
	s := &suggestion{SuggestTable(t.Headings, kind), t, kind, t.preset.For(kind.Name), map[string]string{}, t.isTrusted(kind)}
	if t.snipe != nil {
		s.TableMapping = t.snipe.adjustSuggestion(s.TableMapping)
		return s
	}
	for _, heading := range t.Headings {
		if field, isListed := s.preset.Field(heading); isListed && (field == "" || canImportField(kind, field)) {
			s.set(heading, field)
		}
	}
	s.chooseKey()
	for i := range t.Headings {
		s.testValues(i)
	}
	for _, mayGuess := range []bool{false, true} {
		for i := 0; i < len(t.Headings) && vocabulary.HasNouns(kind.Name); i++ {
			s.readHeading(i, mayGuess && !s.isTrusted)
		}
		s.mapAnnualCostToPrice()
	}
	for i := range t.Headings {
		s.resolveCompetition(i)
	}
	s.preferNameParts()
	s.doubtAddressOfRequester()
	s.mapAddressToRequester()
	return s
}

func (s *suggestion) set(heading, field string) {
	if s.Fields[heading] = field; field == "" {
		delete(s.Fields, heading)
	}
}

func (s *suggestion) doubt(heading, reason string) {
	if !s.isTrusted {
		s.doubts[heading] = reason
	}
}

// chooseKey looks for a column that identifies the rows, and withdraws one that does not tell them apart.
func (s *suggestion) chooseKey() {
	t := s.table
	isNumbered := s.kind.Name != asset.Asset && (!isKnownByName(s.kind) || s.kind.Name == licence.Licence)
	titles, mayReplace := len(t.valuesOf(s.Fields, s.kind.Title).Distinct()), s.Key == ""
	for i, heading := range t.Headings {
		values, field := t.sample.columns[i], s.Fields[heading]
		isIdentifier := vocabulary.IsIdentifier(s.kind.Name, heading) && len(values) > 0
		mayRepeat := s.kind.Name == contract.Contract && values.Most(shape.HasDigit) // A contract may have a row for each share.
		repeats := len(values) > fewRows && !mayRepeat && 4*len(values.Distinct()) < 3*cmp.Or(titles, len(values))
		isOpaque := values.All(shape.IsGUID)
		identifiesDevice := s.kind.Name == asset.Asset && isOpaque && !s.mapsAnyOf(asset.FieldTag, asset.FieldSerial)
		switch {
		case heading == s.Key && field == "" && repeats && !values.IsUnique() && !s.isTrusted:
			s.Key = ""
			s.doubt(heading, DoubtValues)
		case mayReplace && (isNumbered || identifiesDevice) && (field == "" || field == record.FieldLinks) &&
			(values.IsUnique() || !repeats && values.Most(shape.HasDigit)) && (isIdentifier || i == 0 && t.holdsNumbersOf(s.kind.Name, i)):
			s.Key, mayReplace = heading, isOpaque && isNumbered // A number that people quote is better than a database's id.
			s.set(heading, "")
		case s.kind.Name == asset.Asset && field == "" && (heading == s.Key || isIdentifier) && !s.mapsAnyOf(asset.FieldTag) &&
			t.isFreeForm(s.kind) && values.IsUnique() &&
			values.Most(shape.IsWords): // Plain numbers would collide with those of the next list.
			s.set(heading, asset.FieldTag)
		}
	}
}

// testValues checks a column against the field that its heading names. If they disagree, it tries the heading's other meaning.
func (s *suggestion) testValues(column int) {
	t, heading := s.table, s.table.Headings[column]
	name, values := s.Fields[heading], t.sample.columns[column]
	if name == "" || len(values) == 0 {
		return
	}
	mayBeTitle := name == trait.FieldCaller && vocabulary.Joined(heading) == "name" && !s.mapsAnyOf(s.kind.Title)
	if mayBeTitle || vocabulary.IsAmbiguous(s.kind.Name, heading) && !isFieldOf(s.kind, heading) {
		s.doubt(heading, DoubtAmbiguous)
	}
	other := vocabulary.OtherMeaning(name, heading)
	if _, isPreset := s.preset.Field(heading); other != "" && !isPreset &&
		!t.suits(s.kind, name, column) && t.suits(s.kind, other, column) && !s.mapsAnyOf(other) {
		if s.set(heading, other); name == s.kind.Title && other != record.FieldLinks {
			s.doubt(heading, DoubtValues)
		}
		return
	}
	if cause := t.misfit(s.kind, name, column); cause != "" {
		s.doubt(heading, DoubtValues)
		if name != s.kind.Title && (cause == WarnRowNumbers || !slices.ContainsFunc(values, t.valueTest(s.kind, name, column))) {
			s.set(heading, "")
		}
	}
}

// readHeading looks for a field's name among the words of a heading that names none as a whole. The other words must say nothing new,
// or state a unit or a zone. If mayGuess is set, a heading that merely ends with the name gets the field too, with a doubt.
func (s *suggestion) readHeading(column int, mayGuess bool) {
	const wordsMax = 8
	t, heading := s.table, s.table.Headings[column]
	if _, isPreset := s.preset.Field(heading); s.Fields[heading] != "" || s.doubts[heading] != "" || heading == s.Key || isPreset ||
		len(t.sample.columns[column]) == 0 || t.secret[column] || isFieldOf(s.kind, heading) || vocabulary.IsRegion(t.Headings, column) ||
		vocabulary.IsDue(heading) || strings.HasPrefix(heading, "__") {
		return
	}
	words, subject := t.sample.words[column], len(vocabulary.Words(vocabulary.WithoutRemark(heading)))
	isContested := false
	for length := min(len(words), subject); length > 0 && len(words) <= wordsMax; length-- {
		for start := 0; start+length <= subject; start++ {
			before, phrase, after := words[:start], strings.Join(words[start:start+length], " "), words[start+length:]
			for _, name := range s.fieldsInHeading(phrase, before, after) {
				says := func(word string) bool {
					return !vocabulary.IsNoun(s.Kind, word) && !t.onlyQualifies(s.kind, name, column, word)
				}
				isUnderstood := !slices.ContainsFunc(before, says) && !slices.ContainsFunc(after, says)
				isGuessed := mayGuess && !slices.ContainsFunc(words[start+length:subject], says) &&
					(start == 0 || !vocabulary.IsVague(phrase)) && (name != s.kind.Title || t.sample.columns[column].IsUnique())
				if (isUnderstood || isGuessed) && s.isFree(column, name) && t.suits(s.kind, name, column) {
					if s.set(heading, name); !isUnderstood || vocabulary.IsAmbiguous(s.Kind, phrase) {
						s.doubt(heading, DoubtGuessed)
					}
					return
				}
				if isUnderstood && mayGuess && takesOneValue(s.kind, name) && !s.isNamedOutright(name) && t.suits(s.kind, name, column) {
					isContested = true
				}
			}
		}
	}
	if isContested {
		s.doubt(heading, DoubtCompeting)
	}
}

// isNamedOutright reports whether a field has a column whose whole heading names it.
func (s *suggestion) isNamedOutright(name string) bool {
	return slices.ContainsFunc(s.table.Headings, func(heading string) bool {
		return s.Fields[heading] == name && fieldForHeading(s.kind, heading) != ""
	})
}

// fieldsInHeading returns the fields that a phrase may name between the other words of its heading. Access never rests on such a reading.
func (s *suggestion) fieldsInHeading(phrase string, before, after []string) []string {
	names := append([]string{fieldForHeading(s.kind, phrase)}, vocabulary.WeakHeadings(s.Kind, phrase)...)
	switch isOwn := len(before) > 0 && vocabulary.IsNoun(s.Kind, before[0]); {
	case phrase == "name" && isOwn, len(before) == 0 && vocabulary.IsNoun(s.Kind, phrase) && len(names) == 1:
		return []string{s.kind.Title}
	case phrase == "title" && s.Kind == identity.Person:
		return []string{identity.FieldJobTitle}
	case slices.Contains(names, trait.FieldCaller) && vocabulary.PartOf("", strings.Join(after, " ")) == vocabulary.Address:
		return []string{vocabulary.CallerAddress}
	}
	return slices.DeleteFunc(names, func(name string) bool {
		return name == "" || name == identity.FieldRoles || name == record.FieldRestrictedTo
	})
}

// isFree reports whether a field has room for a column beside those that are mapped to it, have values and are unambiguous.
func (s *suggestion) isFree(column int, name string) bool {
	if isArticleText(s.kind, name) {
		return true
	}
	for i, heading := range s.table.Headings {
		if s.Fields[heading] == name && len(s.table.sample.columns[i]) > 0 && s.doubts[heading] != DoubtAmbiguous &&
			(!takesOneValue(s.kind, name) && s.table.partOf(i) == s.table.partOf(column) || s.table.compete(s.kind, name, i, column)) {
			return false
		}
	}
	return true
}

// resolveCompetition leaves one column to a field that takes one value: that with the field's own label, or else the first, with a doubt.
// Known tools repeat values on purpose, and some headings only stand in for others.
func (s *suggestion) resolveCompetition(column int) {
	t, heading := s.table, s.table.Headings[column]
	name := s.Fields[heading]
	isRanked := func(i int) bool {
		return len(t.sample.columns[i]) == 0 || vocabulary.IsFallback(s.kind.Name, t.Headings[i]) || vocabulary.IsPreferred(t.Headings[i])
	}
	for i := 0; i < column && name != "" && !s.isTrusted && !isRanked(column); i++ {
		if other := t.Headings[i]; s.Fields[other] == name && !isRanked(i) && t.compete(s.kind, name, i, column) {
			switch {
			case isFieldOf(s.kind, heading) && !isFieldOf(s.kind, other), s.doubts[other] == DoubtAmbiguous && s.doubts[heading] == "":
				s.set(other, "")
				delete(s.doubts, other)
				continue
			case isFieldOf(s.kind, other) && !isFieldOf(s.kind, heading), slices.Equal(t.sample.columns[i], t.sample.columns[column]):
				delete(s.doubts, heading)
			default:
				s.doubt(heading, DoubtCompeting)
			}
			s.set(heading, "")
			return
		}
	}
}

// mapKeyToEmployeeNumber suggests the key of a list of people as their employee numbers, if nothing else tells namesakes apart.
func (s *suggestion) mapKeyToEmployeeNumber() {
	at := slices.Index(s.table.Headings, s.Key)
	if s.Kind == identity.Person && s.Key != "" && s.Fields[s.Key] == "" && !s.isTrusted && !s.mapsAnyOf(personKeys...) &&
		s.table.sample.columns[at].Most(isKey) && !s.table.sample.columns[at].Most(shape.IsGUID) {
		s.set(s.Key, identity.FieldEmployeeNumber)
		s.doubt(s.Key, DoubtAmbiguous)
	}
}

// mapAnnualCostToPrice makes a contract's annual cost its price, from which Holdfast derives it again, unless the table has a price.
func (s *suggestion) mapAnnualCostToPrice() {
	for _, heading := range s.table.Headings {
		if s.Fields[heading] == contract.FieldAnnualCost && !s.mapsAnyOf(contract.FieldPrice) &&
			periodOfHeading(heading) == contract.PerYear {
			s.Fields[heading] = contract.FieldPrice
		}
	}
}

// preferNameParts names people by their first and last names if the column of whole names only repeats their logins.
func (s *suggestion) preferNameParts() {
	t := s.table
	logins := t.valuesOf(s.Fields, identity.FieldLogin)
	if len(logins) == 0 || !slices.ContainsFunc(t.Headings, vocabulary.IsNamePart) ||
		!slices.Equal(logins, t.valuesOf(s.Fields, identity.FieldTitle)) {
		return
	}
	for _, heading := range t.Headings {
		if vocabulary.IsNamePart(heading) {
			s.set(heading, identity.FieldTitle)
		} else if s.Fields[heading] == identity.FieldTitle {
			s.set(heading, "")
		}
	}
}

// doubtAddressOfRequester withdraws a column of addresses that may belong to the person who opened a ticket for somebody else.
func (s *suggestion) doubtAddressOfRequester() {
	people := slices.DeleteFunc(slices.Clone(s.table.Headings), func(heading string) bool {
		return s.Fields[heading] != trait.FieldCaller && !slices.Contains(vocabulary.WeakHeadings(s.Kind, heading), trait.FieldCaller)
	})
	recipient := slices.IndexFunc(people, vocabulary.IsPreferred)
	for _, heading := range s.table.Headings {
		if len(people) > 1 && recipient >= 0 && s.Fields[heading] == vocabulary.CallerAddress &&
			!strings.HasPrefix(vocabulary.Joined(heading), vocabulary.Joined(people[recipient])) {
			s.set(heading, "")
			s.doubt(heading, DoubtAmbiguous)
		}
	}
}

// certainColumns counts the columns that speak for the kind. Any kind can have a key, the parts of an address count once, and an
// empty column counts only by its label.
func (s *suggestion) certainColumns() (count int) {
	isAddress := func(heading string) bool { return s.Fields[heading] == identity.FieldAddress }
	for i, heading := range s.table.Headings {
		switch field := s.Fields[heading]; {
		case field == "", s.doubts[heading] != "", slices.Index(s.table.Headings, heading) < i:
		case field == identity.FieldAddress && slices.ContainsFunc(s.table.Headings[:i], isAddress):
		case field != s.kind.Title && vocabulary.IsFallback(s.Kind, heading):
		case heading == s.Key && fieldForHeading(s.kind, heading) != field:
		case len(s.table.sample.columns[i]) > 0 || len(s.table.sample.ahead) == 0 || isFieldOf(s.kind, heading):
			count++
		}
	}
	for heading, field := range s.table.options.Chosen {
		if s.Fields[heading] == "" && canImportField(s.kind, field) {
			count++
		}
	}
	return count
}

func (s *suggestion) takesAllColumns() bool {
	return !slices.ContainsFunc(s.table.Headings, func(heading string) bool { return s.Fields[heading] == "" && heading != s.Key })
}

// namesRecords reports whether a column holds the title, or the values that the title is made of.
func (s *suggestion) namesRecords() bool {
	fields := append(namingFields(s.Kind, s.Key != ""), s.kind.Title)
	switch {
	case ticket.IsTicket(s.Kind):
		fields = append(fields, trait.FieldDescription)
	case s.Kind == asset.Asset:
		fields = append(fields, asset.FieldTag, asset.FieldSerial)
	case s.Kind == governance.KindGrant:
		fields = append(fields, governance.FieldRight)
	}
	return s.mapsAnyOf(fields...) || (&TableMapping{Fields: s.table.options.Chosen}).mapsAnyOf(s.kind.Title)
}

// settleColumns completes the mapping's fields: it suggests them unless the mapping has some, applies the user's choices, and asks about
// the doubts that remain.
func (t *Table) settleColumns() {
	isSuggested := t.Mapping.Fields == nil
	if t.Mapping.Fields, t.Doubts = maps.Clone(t.Mapping.Fields), map[string]string{}; isSuggested {
		suggested := t.suggestColumns(t.kind)
		suggested.mapKeyToEmployeeNumber() // It must not speak for the kind.
		if t.Mapping.Fields, t.Doubts = suggested.Fields, suggested.doubts; t.Mapping.Key == "" && !t.options.HasNoKey {
			t.Mapping.Key = suggested.Key
		}
	}
	for i, heading := range t.Headings { // The same heading may have stood above serial numbers in the earlier file.
		if t.options.IsSaved && t.snipe == nil && t.misfit(t.kind, t.Mapping.Fields[heading], i) == WarnRowNumbers {
			t.Doubts[heading] = DoubtValues
			delete(t.Mapping.Fields, heading)
		}
	}
	if t.findTargets(); isSuggested && t.options.TitleColumn == "" {
		t.lacksNames = !t.canIdentifyRecords()
	}
	if t.options.TitleColumn != "" {
		t.options.Chosen = withEntry(t.options.Chosen, t.options.TitleColumn, t.kind.Title)
	}
	t.applyChosenColumns()
	if isSuggested {
		t.mapRest()
	}
	if isSuggested || t.options.IsSaved { // What held for an earlier file's comments need not hold for these.
		t.keepCommentsInternal()
	}
	if len(t.Doubts) > 0 {
		t.ask(QuestionColumns, answerSuggested, QuestionChoice{Key: answerSuggested})
	}
	t.Mapping.Columns, t.isSuggested = "", isSuggested // The fields now hold the answer.
}

// applyChosenColumns gives columns the fields that the user has chosen, and takes those from the columns that compete for them.
func (t *Table) applyChosenColumns() {
	for i, heading := range t.Headings {
		name, isChosen := t.chosenField(heading)
		if !isChosen {
			continue
		}
		delete(t.Doubts, heading)
		maps.DeleteFunc(t.Mapping.Fields, func(mapped, _ string) bool { return t.spells(mapped, heading) })
		if name == vocabulary.Number {
			t.Mapping.Key = heading
		} else if name != "" {
			t.Mapping.Fields[heading] = name
		}
		for n, other := range t.Headings {
			replacesPart := t.partOf(i) == vocabulary.Whole && t.partOf(n).IsOfName() && t.sample.columns[i].Most(hasSpace) ||
				t.partOf(i).IsOfName() && t.partOf(n) == vocabulary.Whole && t.hasChosenNameParts(name)
			if _, stays := t.chosenField(other); !stays && name != "" && t.FieldOf(other) == name &&
				(t.compete(t.kind, name, i, n) || replacesPart) {
				maps.DeleteFunc(t.Mapping.Fields, func(mapped, _ string) bool { return t.spells(mapped, other) })
				delete(t.Doubts, other)
			}
		}
	}
	if t.Mapping.Key != "" {
		maps.DeleteFunc(t.Doubts, func(heading, _ string) bool { return t.spells(t.Mapping.Key, heading) && t.FieldOf(heading) == "" })
	}
}

// hasChosenNameParts reports whether the user has chosen columns of both first and last names for a field.
func (t *Table) hasChosenNameParts(name string) bool {
	parts := map[vocabulary.Part]bool{}
	for heading, field := range t.options.Chosen {
		if field == name {
			parts[vocabulary.PartOf(t.Tool, heading)] = true
		}
	}
	return parts[vocabulary.Given] && parts[vocabulary.Surname]
}

func hasSpace(text string) bool { return strings.Contains(text, " ") }

// chosenField returns the field that the user has chosen for a heading, which is "" if they have left the column out.
func (t *Table) chosenField(heading string) (field string, isChosen bool) {
	return t.entryFor(t.options.Chosen, heading)
}

// compete reports whether two columns would supply the same single value of a field. The parts of a person, of a place and of a moment
// complement each other.
func (t *Table) compete(kind *record.Kind, name string, a, b int) bool {
	field, _ := kind.Field(name)
	switch {
	case t.Headings[a] == t.Headings[b] || !takesOneValue(kind, name):
		return false
	case holdsPerson(kind, field):
		return t.partOf(a) == t.partOf(b) && t.sample.columns[a].Most(shape.IsEmail) == t.sample.columns[b].Most(shape.IsEmail) &&
			vocabulary.IsPrincipalName(t.Headings[a]) == vocabulary.IsPrincipalName(t.Headings[b])
	case field.Type == record.TypeInstant || isLifecycleTime(name):
		return t.holdsTimesOfDay(a) == t.holdsTimesOfDay(b)
	}
	return !isPlace(kind, field) || areOnePart(name, t.Headings[a], t.Headings[b])
}

// takesOneValue reports whether a target is a field that does not collect the values of all its columns.
func takesOneValue(kind *record.Kind, name string) bool {
	field, _ := kind.Field(name)
	return name != trait.FieldOtherDetails && field.Rule != record.RuleSet && field.Rule != record.RuleList && !isArticleText(kind, name)
}
