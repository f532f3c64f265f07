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
)

// These match joined headings.
var (
	employeeNumberHeading = regexp.MustCompile(
		`^(employee|emp|staff|personnel|worker|ee)(id|no|num|number|code|#)$|^(matric[ou]l[ae]|legajo|nip|payroll(id|no|number))$`,
	)
	personIDHeading = regexp.MustCompile(
		`^(user|request[eo]r|caller|customer|client|student|person|badge|assigned)(nt)?(id|no|number|login)$|` +
			`^(pers|personal|mitarbeiter)(nr|nummer)$`,
	)
)

// subjectColumns are the columns that name and identify a row's subject, which is its user or requester.
type subjectColumns struct {
	field            string // "" unless the table has both columns
	name, identifier int
	isEmployeeNumber bool
}

// identifiedPerson is one of the people whom a table lists under a name.
type identifiedPerson struct {
	identifier string // as the first row writes it
	address    string
}

// subjectIndex holds the people whom a table's identifiers tell apart.
type subjectIndex struct {
	byName map[string][]identifiedPerson
	names  map[string]string // the first name of each identifier
	people int
	shared int // the people whose identifier another name has too
}

// findSubjectColumns looks for a column that identifies the subjects. One that follows the name of somebody else is that person's.
func (t *Table) findSubjectColumns() subjectColumns {
	name := slices.IndexFunc(t.targets, func(target string) bool { return target == asset.FieldUser || target == trait.FieldCaller })
	if name < 0 || t.snipe != nil {
		return subjectColumns{}
	}
	person, _ := t.kinds.Kind(identity.Person)
	var found subjectColumns
	for i, heading := range t.Headings {
		if i == name || i == t.keyColumn || t.secret[i] || len(t.sample.columns[i]) == 0 || i > 0 && t.namesOtherPerson(i-1, name) {
			continue
		}
		joined, isUnmapped := vocabulary.Joined(heading), t.targets[i] == "" || t.targets[i] == trait.FieldOtherDetails
		if isUnmapped && (employeeNumberHeading.MatchString(joined) ||
			person != nil && fieldForHeading(person, heading) == identity.FieldEmployeeNumber) {
			return subjectColumns{t.targets[name], name, i, true}
		}
		if found.field == "" && t.isFreeForm(t.kind) && personIDHeading.MatchString(joined) &&
			(isUnmapped || t.targets[i] == trait.FieldCaller) {
			found = subjectColumns{t.targets[name], name, i, false}
		}
	}
	return found
}

func (t *Table) namesOtherPerson(column, subject int) bool {
	field, _ := t.kind.Field(t.targets[column])
	return field.Target == identity.Person && t.targets[column] != t.targets[subject]
}

// identifiedSubject returns a row's subject and their identifier, which is "" if the row has none.
func (t *Table) identifiedSubject(cells []string) (person personRef, identifier string) {
	if t.subject.field == "" || t.targets[t.subject.name] != t.subject.field {
		return person, ""
	}
	if t.subject.field == trait.FieldCaller {
		person = t.requesterOf(cells)
	} else {
		person = parsePerson(t.combinePersonColumns(cells, t.subject.field, t.cellOf(cells, t.subject.field)))
	}
	identifier = normaliseNumber(strings.TrimSpace(cells[t.subject.identifier]))
	isRemark := strings.Contains(identifier, " ") || t.subject.isEmployeeNumber && !shape.HasDigit(identifier)
	if person.name == "" || isBlank(identifier) || vocabulary.IsNoValue(identifier) || identifierKey(identifier) == "" || isRemark {
		return person, ""
	}
	return person, identifier
}

// identifierKey ignores letter case, and the leading zeros that spreadsheets drop.
func identifierKey(identifier string) string {
	return strings.TrimLeft(normaliseName(normaliseNumber(identifier)), "0")
}

// find returns the position of a person among those with their name, or -1. One address means one person, whatever the identifiers.
func (s *subjectIndex) find(person personRef, identifier string) int {
	people, plain := s.byName[unaccentedName(person.name)], identifierKey(identifier)
	if at := slices.IndexFunc(people, func(p identifiedPerson) bool { return p.address != "" && p.address == person.address }); at >= 0 {
		return at
	}
	return slices.IndexFunc(people, func(p identifiedPerson) bool { return identifierKey(p.identifier) == plain })
}

// namesakesMax bounds the people with one name. More identifiers than that belong to something else.
const namesakesMax = 50

func (s *subjectIndex) add(person personRef, identifier string) {
	if identifier == "" {
		return
	}
	if s.byName == nil {
		s.byName, s.names = map[string][]identifiedPerson{}, map[string]string{}
	}
	name := unaccentedName(person.name)
	if at := s.find(person, identifier); at >= 0 {
		if known := &s.byName[name][at]; known.address == "" {
			known.address = person.address
		}
		return
	}
	if s.people++; len(s.byName[name]) < namesakesMax {
		s.byName[name] = append(s.byName[name], identifiedPerson{identifier, person.address})
	}
	if first, isTaken := s.names[identifierKey(identifier)]; !isTaken {
		s.names[identifierKey(identifier)] = name
	} else if areUnlike(first, name) {
		s.shared++
	}
}

// isReliable reports whether the identifiers behave like those of the subjects: few names share one, and few people share a name.
func (s *subjectIndex) isReliable() bool {
	return 5*s.shared <= s.people && s.people <= 3*len(s.byName)/2+2
}

// identify adds to a reference what the table's identifiers say about the person. Only the subject of the current row has an identifier,
// but any cell may have the name of several subjects.
func (t *Table) identify(ref *personReference, field string) {
	people := t.subjects.byName[unaccentedName(ref.name)]
	if len(people) == 0 {
		return
	}
	isSubject := field == t.subject.field && t.rowIdentifier != "" && IsSameName(ref.name, t.rowSubject.name)
	at := t.subjects.find(t.rowSubject, t.rowIdentifier)
	if !t.subjects.isReliable() || isSubject && at < 0 {
		if isSubject && at != 0 && ref.address+ref.login == "" {
			t.warnOfPart(partOnePerson, t.subject.name, ref.written)
		}
		return
	}
	if len(people) > 1 && ref.login == "" {
		ref.namesakes, ref.full.address, ref.adds.address = people, ref.address, ""
	}
	if !isSubject {
		return
	}
	if ref.identifier = people[at].identifier; t.subject.isEmployeeNumber {
		ref.full.employeeNumber = ref.identifier
	}
	if ref.namesakes != nil && ref.address == "" {
		ref.address, ref.full.address = people[at].address, people[at].address
	}
}

// identifiedKey derives the id of a person whose name alone would stand for somebody else too.
func identifiedKey(name, identifier string) string {
	return unaccentedName(name) + "\x1e" + identifierKey(identifier)
}

// withoutNamesakes removes from the people who match a reference by name those whom the identifiers show to be somebody else. If the table
// has several people with the name, somebody without an identifier could be any of them, and so matches none.
func (r *resolver) withoutNamesakes(found []DirectoryEntry, ref personReference) []DirectoryEntry {
	if ref.identifier == "" && ref.namesakes == nil || len(r.directory.matchIdentifiers(ref.mention)) > 0 {
		return found
	}
	isCreatedFor := func(e DirectoryEntry, identifier string) bool {
		id := r.deriveID(identity.Person, identifiedKey(ref.name, identifier))
		return e.ID == id || e.duplicate == id
	}
	if ref.identifier == "" {
		return entriesWhere(found, func(e DirectoryEntry) bool {
			return !slices.ContainsFunc(ref.namesakes, func(p identifiedPerson) bool { return isCreatedFor(e, p.identifier) })
		})
	}
	own := entriesWhere(found, func(e DirectoryEntry) bool { return ref.full.hasEmployeeNumberOf(e) || isCreatedFor(e, ref.identifier) })
	if len(found) == 0 { // One list may have a middle name or an initial.
		numbered := r.directory.byName[employeeKey(ref.full.employeeNumber)]
		own = entriesWhere(numbered, func(e DirectoryEntry) bool { return !areUnlike(ref.name, e.Title) })
	}
	if len(own) > 0 || ref.namesakes != nil {
		return own
	}
	return entriesWhere(found, func(e DirectoryEntry) bool { return !areOfOneSeries(ref.full.employeeNumber, e.employeeNumber) })
}

// areOfOneSeries reports whether two employee numbers are written alike. Those of different systems contradict nothing.
func areOfOneSeries(a, b string) bool {
	a, b = identifierKey(a), identifierKey(b)
	prefix := func(number string) string { return strings.TrimRight(number, "0123456789") }
	return a != "" && b != "" && prefix(a) == prefix(b) && max(len(a)-len(b), len(b)-len(a)) <= 1
}

// warnOfNewNamesake warns if a row's identifier has made a new person of somebody whose name exists already.
func (t *Table) warnOfNewNamesake(ref personReference, id record.ID, field string) {
	switch {
	case !t.isQueuedAsNew(id):
	case ref.identifier != "" && ref.address+ref.login == "" && len(t.matchPeople(ref.mention, t.matching)) > 0:
		t.warn(WarnNamesake, t.subject.name, ref.written)
	case len(t.matchSwappedName(t.directory, ref.mention)) > 0,
		ref.address != "" && t.isKnownPerson(ref.name) && slices.ContainsFunc(t.Headings, vocabulary.IsPrincipalName):
		t.warn(WarnNamesake, max(0, slices.Index(t.targets, field)), ref.written)
	}
}

func (t *Table) isQueuedAsNew(id record.ID) bool {
	for at := len(t.queue) - 1; at >= 0; at-- { // A new record is usually the last, and one cell can queue thousands.
		if item := &t.queue[at]; item.Record == id && item.IsNew {
			return true
		}
	}
	return false
}

var addressWords = strings.NewReplacer(".", " ", "_", " ")

// warnOfSpeltName warns if a bare address has made a new person although it spells the name of another. Joining them would let whoever
// owns the address pass for that person.
func (t *Table) warnOfSpeltName(ref personReference, id record.ID, field string) {
	if ref.address == "" || ref.full.name != ref.address || !t.isQueuedAsNew(id) {
		return
	}
	local, _, _ := strings.Cut(ref.address, "@")
	name, column := addressWords.Replace(local), slices.Index(t.targets, field)
	if column >= 0 && name != local && (len(t.people.spellings[unaccentedName(name)]) > 0 || t.isKnownPerson(name)) {
		t.warnOfPart(partSpeltName, column, ref.written)
	}
}
