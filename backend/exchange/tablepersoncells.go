package exchange

import (
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
)

// distinguishedName matches a directory's name for a person, and captures the common name.
var distinguishedName = regexp.MustCompile(`(?i)^(?:cn|uid)=((?:\\.|[^,;\n\\])+)(?:, ?(?:ou|cn|dc|o)=[^;]*)?$`)

var (
	mentionSeparator = regexp.MustCompile(`[\s,;]+@`)
	// separatedName matches a name whose parts a database has joined with a symbol.
	separatedName = regexp.MustCompile(`^[\pL\pM'. -]{2,}([*#^][\pL\pM'. -]{2,})+$`)
	// sharePointID matches the ids in SharePoint's "Bo Holt;#12;#Al Roy;#7".
	sharePointID = regexp.MustCompile(`(^|;#)\d+(;#|$)`)
)

// commonName returns the name in a distinguished name, and any other text unchanged.
func commonName(cell string) string {
	if m := distinguishedName.FindStringSubmatch(cell); m != nil {
		return givenNameFirst(strings.ReplaceAll(m[1], `\`, ""))
	}
	return cell
}

// plainPersonCell returns a name without what its source adds to it, and nothing for a placeholder among a person's details. Two
// people with the address "n/a" would otherwise be the same.
func (t *Table) plainPersonCell(field record.Definition, column int, cell string) string {
	switch {
	case field.Target == identity.Person && strings.Contains(cell, "="):
		return commonName(cell)
	case field.Target == identity.Person && strings.Contains(cell, ";#"):
		return strings.Trim(strings.ReplaceAll(sharePointID.ReplaceAllString(cell, "\n"), ";#", "\n"), "\n")
	case (field.Target == identity.Person || t.kind.Name == identity.Person && field.Name == identity.FieldTitle) &&
		strings.ContainsAny(cell, "*#^") && separatedName.MatchString(cell):
		t.warnOfPart(partNoSigns, column, cell)
		return strings.NewReplacer("*", " ", "#", " ", "^", " ").Replace(cell)
	case field.Target == identity.Person && strings.HasPrefix(cell, "@"): // mentions, as in "@Bo Holt @Al Roy"
		return mentionSeparator.ReplaceAllString(cell[1:], "\n")
	case t.kind.Name == identity.Person && field.Type == record.TypeText && field.Name != identity.FieldTitle:
		if isBlank(cell) || vocabulary.IsNoValue(cell) {
			return ""
		}
	}
	return cell
}

// joinRequesterName moves a requester's last name into the cell of the first name.
func (t *Table) joinRequesterName(cells []string) {
	given, surname := -1, -1
	for i := range cells {
		switch {
		case t.targets[i] != trait.FieldCaller:
		case t.parts[i] == vocabulary.Given:
			given = i
		case t.parts[i] == vocabulary.Surname:
			surname = i
		}
	}
	if given >= 0 && surname >= 0 {
		cells[given], cells[surname] = strings.TrimSpace(cells[given]+" "+cells[surname]), ""
	}
}

// joinName returns a person's name from its parts. Beside only a first or a last name, "Name" may be the other of the two.
func joinName(whole, given, surname string) string {
	switch {
	case whole == "":
		return strings.TrimSpace(given + " " + surname)
	case (given == "") == (surname == ""),
		strings.Contains(" "+vocabulary.Normalise(whole)+" ", " "+vocabulary.Normalise(given+surname)+" "):
		return whole
	}
	return strings.TrimSpace(given + " " + whole + " " + surname)
}

// holdsPerson reports whether the columns of a field may be the parts of one person, such as a first name, a last name and an address.
func holdsPerson(kind *record.Kind, field record.Definition) bool {
	return field.Target == identity.Person || kind.Name == identity.Person && field.Name == identity.FieldTitle
}

// hasNameParts reports whether a field for people has a column of first or last names, so that its columns describe one person.
func (t *Table) hasNameParts(field record.Definition) bool {
	for i, part := range t.parts {
		if t.targets[i] == field.Name && part.IsOfName() {
			return field.Target == identity.Person && t.snipe == nil && t.seats == 0
		}
	}
	return false
}

// warnOfLostNameParts warns of the row's first and last names for a field that are missing from name, which the field gets.
func (b *rowBuilder) warnOfLostNameParts(field record.Definition, name string) {
	t := b.table
	for i, part := range t.parts {
		if t.targets[i] != field.Name || !part.IsOfName() || t.snipe != nil {
			continue
		}
		cell := strings.TrimSpace(b.cells[i])
		if strings.Contains(name, cell) || vocabulary.IsNobody(cell) || b.isOutranked(field, i, cell) {
			continue
		}
		words := strings.Fields(vocabulary.Normalise(name))
		isMissing := func(word string) bool { return !slices.Contains(words, word) }
		if slices.ContainsFunc(strings.Fields(vocabulary.Normalise(cell)), isMissing) {
			t.warnOfPart(partOutranked, i, cell)
		}
	}
}
