package shape

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/exchange/vocabulary"
)

// IsDataRow reports whether the first row of a table resembles the other rows more than it resembles headings. The columns include it.
func IsDataRow(first []string, columns []Column) bool {
	isPerson := func(value string) bool { return MentionsGivenName(value) && !HasDigit(value) }
	values, headings := 0, 0
	for i, cell := range first[:min(len(first), len(columns))] {
		if cell == "" || len(columns[i]) < 2 {
			continue
		}
		below := columns[i][1:]
		isShared := func(test func(string) bool) bool { return test(cell) && below.Many(test) }
		switch {
		case standsOut(cell, below):
			headings += 2
		case vocabulary.IsKnownHeading(cell):
			headings++
		case slices.ContainsFunc([]func(string) bool{IsEmail, IsIP, IsMAC}, isShared):
			values += 2
		case slices.ContainsFunc([]func(string) bool{IsDate, IsNumber, IsCode, IsPhone, isPerson}, isShared), slices.Contains(below, cell),
			HasDigit(cell) && below.Most(func(value string) bool { return IsNumberedAlike(cell, value) }):
			values++
		}
	}
	return values > 2*headings || values > headings && !vocabulary.IsKnownHeading(first[0])
}

// standsOut reports whether a cell lacks the digits or the email address that most values below it have.
func standsOut(cell string, below Column) bool {
	return !HasDigit(cell) && below.Most(HasDigit) || !IsEmail(cell) && below.Most(IsEmail)
}

// MayBeDataRow reports whether too little shows that the first row holds headings: no cell is a known one, and at most one stands out from
// its column, as "none" does among phone numbers. The columns include the row.
func MayBeDataRow(first []string, columns []Column) bool {
	compared, different := 0, 0
	for i, cell := range first[:min(len(first), len(columns))] {
		if vocabulary.ResemblesHeading(cell) {
			return false
		}
		if cell != "" && len(columns[i]) > 1 {
			if compared++; standsOut(cell, columns[i][1:]) {
				different++
			}
		}
	}
	return different < min(compared, 2)
}

// IsNumberedAlike reports whether two values differ only in their digits, as the names of a room's computers do.
func IsNumberedAlike(a, b string) bool {
	return HasDigit(b) && slices.Equal(strings.FieldsFunc(a, unicode.IsDigit), strings.FieldsFunc(b, unicode.IsDigit))
}

// MayBePassword reports whether a value is one word of small letters with digits or signs, and is no path, web address or date.
func MayBePassword(value string) bool {
	return !strings.Contains(value, " ") && strings.ContainsFunc(value, unicode.IsLower) &&
		strings.ContainsAny(value, "0123456789!#$%&*@") && !filePath.MatchString(value) && !IsWebAddress(value) && !IsDate(value)
}

var mailbox = regexp.MustCompile(`(?i)^[\pL\d._'+-]+@([\pL\d-]+\.)+[a-z]{2,}$`)

// ListsMailboxes reports whether a column has various email addresses. It is stricter than IsEmail, which passwords such as "Sun@2024.1"
// satisfy.
func (c Column) ListsMailboxes() bool {
	return c.Most(mailbox.MatchString) && 2*len(c.Distinct()) > len(c)
}

// columnNames holds the headings that the columns of a table get.
type columnNames struct {
	columns []Column
	names   []string
}

// give names the first unnamed column that passes a test, and returns its index or -1.
func (n columnNames) give(name string, test func(Column) bool) int {
	for i, column := range n.columns {
		if n.names[i] == "" && !slices.Contains(n.names, name) && test(column) {
			n.names[i] = name
			return i
		}
	}
	return -1
}

func most(test func(string) bool) func(Column) bool {
	return func(c Column) bool { return c.Most(test) }
}

// isName reports whether a value can be a person's name, or a part of it.
func isName(value string) bool { return IsFullName(value + " X") }

// serialNumber matches words in which letters follow digits, or which have many digits. Names and tags end in a short counter instead.
var serialNumber = regexp.MustCompile(`^([A-Z\d]*\d[A-Z][A-Z\d]{4,}|[A-Z\d]{4,}\d[A-Z]+\d*|[A-Za-z]*\d{7,}[A-Za-z]*)$`)

func isWordOf(field string) func(string) bool {
	return func(value string) bool {
		return len(vocabulary.CandidateKeys(field, value)) > 0 && !strings.EqualFold(value, "user")
	}
}

// NameColumns returns an English heading for each column whose values show what it holds, and "" for the others. kinds are those that the
// name of the file points to.
func NameColumns(columns []Column, kinds []string) []string {
	n := columnNames{columns, make([]string, len(columns))}
	n.give("Email", most(IsEmail))
	n.give("IP address", most(IsIP))
	n.give("MAC address", most(IsMAC))
	if first := columns[0]; first.IsUnique() && (first.All(IsNumber) || first.All(IsCode)) && n.names[0] == "" {
		n.names[0] = "ID"
	}
	n.give("Status", most(isWordOf("status")))
	isTrouble := func(value string) bool { return MentionsTrouble(value) && IsSentence(value) }
	switch {
	case n.give("Priority", most(isWordOf("priority"))) >= 0, slices.Contains(kinds, "incident"),
		slices.ContainsFunc(columns, most(isTrouble)):
		n.nameTickets()
	case slices.Contains(kinds, "asset"), slices.ContainsFunc(columns, most(MentionsDevice)), slices.Contains(n.names, "MAC address"),
		slices.Contains(n.names, "IP address") && !slices.Contains(n.names, "Email"):
		n.nameAssets()
	case slices.Contains(kinds, "supplier"):
		n.nameSuppliers()
	default:
		n.namePeople()
	}
	if len(columns) == 1 {
		n.give("Name", most(IsWords))
	}
	return n.names
}

func (n columnNames) nameTickets() {
	isText := func(value string) bool { return IsWords(value) && strings.Contains(value, " ") }
	n.give("Created", most(IsDate))
	n.give("Requester", func(c Column) bool { return c.Most(IsFullName) && !c.Many(MentionsTrouble) })
	n.give("Subject", most(isText))
	n.give("Description", most(IsSentence))
}

func (n columnNames) nameAssets() {
	n.give("Type", func(c Column) bool {
		return c.Most(isWordOf("class")) || c.Many(isWordOf("class")) && !c.Many(HasDigit) && !c.Many(MentionsMaker)
	})
	n.give("Operating system", most(MentionsSystem))
	maker := n.give("Manufacturer", most(func(value string) bool { return MentionsMaker(value) && !strings.Contains(value, " ") }))
	n.give("User", func(c Column) bool {
		return c.Most(isName) && c.Distinct().Count(MentionsGivenName) > len(c.Distinct())/10
	})
	n.give("Model", most(func(value string) bool {
		return MentionsDevice(value) && strings.Contains(value, " ") && !IsPossession(value)
	}))
	if next := maker + 1; maker >= 0 && next < len(n.names) && n.names[next] == "" && !slices.Contains(n.names, "Model") &&
		n.columns[next].Most(IsWords) && n.columns[next].Many(HasDigit) && slices.ContainsFunc(n.columns[next], MentionsDevice) {
		n.names[next] = "Model"
	}
	isVaried := func(c Column) bool { return 4*len(c.Distinct()) > 3*len(c) && c.Most(IsWords) }
	n.give("Serial number", func(c Column) bool { return isVaried(c) && c.Most(serialNumber.MatchString) })
	n.give("Name", isVaried)
}

// legalForm matches the end of a company's name, such as "S.A." or "S.R.L.".
var legalForm = regexp.MustCompile(`(?i)\b(s\.? ?a\.?(\w\.?){0,2}|s\.? ?r\.? ?l\.?|s\.? ?l\.?|ltda\.?|spa|nv|ab|oy)$`)

func (n columnNames) nameSuppliers() {
	isCompany := func(value string) bool { return MentionsCompany(value) || legalForm.MatchString(value) }
	if n.give("Name", func(c Column) bool { return c.Many(isCompany) }) < 0 {
		n.give("Name", func(c Column) bool { return c.Most(IsWords) && !c.Many(HasDigit) })
	}
	n.give("Phone", most(func(value string) bool { return IsPhone(value) && !IsNumber(value) && !strings.Contains(value, ".") }))
}

func (n columnNames) namePeople() {
	n.give("Phone", most(func(value string) bool { return IsPhone(value) && (!IsNumber(value) || len(value) > len("12345678")) }))
	n.give("Job title", most(MentionsJob))
	n.give("Department", most(MentionsUnit))
	at := n.give("Name", most(isName))
	if at >= 0 && !n.columns[at].Most(IsFullName) && at+1 < len(n.names) && n.names[at+1] == "" && n.columns[at+1].Most(isName) {
		n.names[at], n.names[at+1] = "First name", "Last name"
		if n.columns[at+1].Count(MentionsGivenName) > n.columns[at].Count(MentionsGivenName) {
			slices.Reverse(n.names[at : at+2])
		}
	}
}
