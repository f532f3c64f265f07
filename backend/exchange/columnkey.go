package exchange

import (
	"regexp"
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
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/ticket"
)

// chooseKey withdraws a key column that does not tell the rows apart, and then looks for one that does.
func (g *columnGuess) chooseKey() {
	t := g.table
	if at := slices.Index(t.Headings, g.Key); g.Key != "" && g.Fields[g.Key] == "" && t.isFreeForm(g.kind) {
		keys := t.sample.columns[at]
		names := t.valuesOf(kindFit{fields: g.Fields}, g.kind.Title)
		isShared := len(keys) > fewRows && 4*len(keys.Distinct()) < 3*len(names.Distinct()) && !keys.IsUnique()
		isHouseNumber := t.options.Proposes && at > 0 && at+1 < len(t.Headings) && vocabulary.Joined(t.Headings[at+1]) == "street"
		restarts := t.options.Proposes && g.kind.Name == asset.Asset && keys.CountsRows() && !keys.IsUnique() // in each section
		if isShared && !g.holdsContractNumbers(at) || isHouseNumber || restarts ||
			at > 0 && 2*len(keys) < len(t.sample.ahead) && vocabulary.IsIdentifier(g.kind.Name, t.Headings[0]) {
			g.Key = ""
		}
	}
	if isKnownByName(g.kind) && g.kind.Name != licence.Licence || g.kind.Name == asset.Asset {
		return
	}
	for i, heading := range t.Headings {
		isFree := g.Fields[heading] == "" || i == 0 && g.Fields[heading] == record.FieldLinks // as "Problem ID" in a list of problems
		if g.Key == "" && isFree && g.mayBeKey(i) && (t.sample.columns[i].IsUnique() || g.holdsContractNumbers(i)) {
			delete(g.Fields, heading)
			g.Key = heading
		}
	}
}

// holdsContractNumbers reports whether a heading names the contract's own number, which its shares repeat.
func (g *columnGuess) holdsContractNumbers(column int) bool {
	heading := g.table.Headings[column]
	return g.kind.Name == contract.Contract && vocabulary.IsIdentifier(contract.Contract, heading) &&
		g.table.sample.columns[column].Most(shape.HasDigit)
}

// proposeKey preselects the number that people know instead of a database's id, or the id that a device keeps when it is renamed. A
// command keeps its key, from which the ids of its rows are derived.
func (g *columnGuess) proposeKey() {
	t := g.table
	for i, heading := range t.Headings {
		values := t.sample.columns[i]
		if !t.options.Proposes || t.Tool != "" || len(values) != len(t.sample.ahead) || !values.IsUnique() {
			continue
		}
		if ticket.IsTicket(g.kind.Name) && vocabulary.Joined(heading) == "jirakey" ||
			g.kind.Name == asset.Asset && g.Key == "" && vocabulary.IsIdentifier(asset.Asset, heading) && values.All(shape.IsGUID) {
			g.Key = heading
		}
		if key := slices.Index(t.Headings, g.Key); g.Key != "" && t.sample.columns[key].All(shape.IsGUID) &&
			t.holdsNumbersOf(g.kind.Name, i) && vocabulary.IsIdentifier(g.kind.Name, heading) {
			g.Key = heading
			delete(g.Fields, heading)
		}
	}
}

// proposeRepeatedKey preselects the numbers of a list that has several rows for a ticket, such as one for each assignment. The rows of a
// number then agree in their title.
func (g *columnGuess) proposeRepeatedKey() {
	t := g.table
	title := slices.IndexFunc(t.Headings, func(heading string) bool { return g.Fields[heading] == g.kind.Title })
	if !t.options.Proposes || g.Key != "" || isKnownByName(g.kind) || title < 0 || t.variety(title) < 2 {
		return
	}
	for i, heading := range t.Headings {
		if g.Fields[heading] == "" && g.mayBeKey(i) && g.isFilled(heading) && t.sample.columns[i].All(shape.HasDigit) &&
			t.encloses(title, i) {
			g.Key = heading
			return
		}
	}
}

// mayBeKey reports whether a column seems to hold the records' numbers. The first column needs less evidence.
func (g *columnGuess) mayBeKey(column int) bool {
	t, kind := g.table, g.kind.Name
	if vocabulary.IsIdentifier(kind, t.Headings[column]) {
		return true
	}
	rest, isOwn := vocabulary.AfterNoun(kind, t.Headings[column])
	isNumber := func(value string) bool { return shape.IsCode(value) || isDigits(value) }
	return column == 0 && (t.holdsNumbersOf(kind, 0) || vocabulary.IsIdentifier(kind, t.sample.wordings[1][0]) ||
		ticket.IsTicket(kind) && isOwn && rest == "" && t.sample.columns[0].All(isNumber))
}

// mapKeyToTag stores ids such as PC-1034 as asset tags. Plain numbers would collide with those of the next list.
func (g *columnGuess) mapKeyToTag() {
	t := g.table
	for i, heading := range t.Headings {
		if values := t.sample.columns[i]; (heading == g.Key || vocabulary.IsIdentifier(asset.Asset, heading)) && t.isFreeForm(g.kind) &&
			heading != "" && values.IsUnique() && values.Most(func(id string) bool { return shape.IsWords(id) && len(id) > len("A1") }) {
			g.offer(i, asset.FieldTag)
		}
	}
}

// nameHeading matches the joined headings that may announce a name.
var nameHeading = regexp.MustCompile(
	`^(display|short|full|account|resource|node|instance|entity|org|organi[sz]ation)?name1?$|bezeichnung$|fantasia$|comm?ercial$|` +
		`^(empresa|societe|entreprise|azienda|bedrijf|unternehmen|organi[sz]ation)$`,
)

// findName takes the names from the first column that may hold them and tells the rows apart, if nothing else names the records.
func (g *columnGuess) findName() {
	if fit := newKindFit(g.kind, g.TableMapping); fit.hasName || fit.mapsAnyOf(asset.FieldTag, asset.FieldSerial) {
		return
	}
	for _, i := range g.open {
		if values := g.table.sample.columns[i]; nameHeading.MatchString(vocabulary.Joined(g.table.Headings[i])) &&
			4*len(values.Distinct()) > 3*len(g.table.sample.ahead) {
			g.offer(i, g.kind.Title)
		}
	}
}

// companyHeading matches the joined headings that name a company.
var companyHeading = regexp.MustCompile(`^(company|empresa|societe|entreprise|azienda|bedrijf|unternehmen|firma|organi[sz]ation)(name)?$`)

// nameByCompany proposes the company as the name of a supplier, if the column of names holds its contacts.
func (g *columnGuess) nameByCompany() {
	t, named := g.table, g.headingsOf(g.kind.Title)
	company := slices.IndexFunc(t.Headings, func(heading string) bool { return companyHeading.MatchString(vocabulary.Joined(heading)) })
	if !t.options.Proposes || g.kind.Name != supplier.Supplier || len(named) != 1 || company < 0 || g.Fields[t.Headings[company]] != "" ||
		len(t.sample.columns[company]) == 0 {
		return
	}
	if at := slices.Index(t.Headings, named[0]); t.sample.columns[at].Most(shape.IsFullName) {
		delete(g.Fields, named[0])
		g.Fields[t.Headings[company]] = g.kind.Title
		g.offer(at, supplier.FieldContacts)
	}
}

// nameByDescription proposes a short description as the name of a licence that has no other.
func (g *columnGuess) nameByDescription() {
	described := g.headingsOf(trait.FieldDescription)
	if !g.table.options.Proposes || g.kind.Name != licence.Licence || len(described) != 1 ||
		len(g.headingsOf(g.kind.Title))+len(g.headingsOf(licence.FieldProgram)) > 0 {
		return
	}
	if values := g.table.sample.columns[slices.Index(g.table.Headings, described[0])]; !values.Many(shape.IsSentence) {
		g.Fields[described[0]] = g.kind.Title
	}
}

// findByValues takes the names of people and the texts of tickets from the column that looks like them, if no heading announces them.
func (g *columnGuess) findByValues() {
	for _, i := range g.open {
		values := g.table.sample.columns[i]
		if (kindFit{fields: g.Fields}).mapsAnyOf(g.kind.Title, trait.FieldDescription) ||
			2*len(values.Distinct()) <= len(g.table.sample.ahead) || otherSubject.MatchString(vocabulary.Joined(g.table.Headings[i])) {
			continue
		}
		switch {
		case g.kind.Name == identity.Person && values.Most(shape.IsFullName) && slices.ContainsFunc(values, shape.MentionsGivenName):
			g.offer(i, g.kind.Title)
		case ticket.IsTicket(g.kind.Name) && values.Most(shape.IsSentence) && !strings.Contains(values[0], categorySeparator):
			g.offer(i, trait.FieldDescription)
		}
	}
}
