package vocabulary

import (
	"slices"
	"strings"
)

// Part is the part of a person's details that a column holds, when several columns describe one person.
type Part string

// The parts.
const (
	Whole   Part = "" // the name as people say it
	Login   Part = "login"
	Given   Part = "given"
	Surname Part = "surname"
	Address Part = "address"

	Principal     Part = "principal" // a login that is the address too, unless another column has that
	SurnamePrefix Part = "prefix"    // such as "van der"
	SecondSurname Part = "second"
)

// IsOfName reports whether a part is the first or the last name.
func (p Part) IsOfName() bool { return p == Given || p == Surname }

// IsPrincipalName reports whether a heading announces the user principal names of a directory.
func IsPrincipalName(heading string) bool {
	return strings.HasSuffix(compact(heading), "upn") || strings.HasSuffix(compact(heading), "principalname")
}

// PartOf returns whether a column holds a person's login, first name, last name, email address or, by default, whole name. tool is the
// program that exported the table: in GLPI's tables, the "User" column holds the login.
func PartOf(tool, heading string) Part {
	plain := compact(WithoutRemark(heading))
	switch rest, _ := AfterNoun("person", plain); rest {
	case "first", "fname":
		return Given
	case "last", "lname", "sn":
		return Surname
	case "surnameprefix":
		return SurnamePrefix
	case "secondsurname":
		return SecondSurname
	}
	for _, part := range []struct {
		Part
		words []string
	}{
		{Login, []string{"username", "login", "benutzername", "identifiant"}},
		{Given, []string{"firstname", "givenname", "forename", "vorname", "prenom"}},
		{Surname, []string{"lastname", "surname", "familyname", "nachname", "nomdefamille"}},
		{Address, []string{"email", "emailaddress", "mailid", "upn", "principalname", "usernames", "courriel"}},
	} {
		if slices.ContainsFunc(part.words, func(word string) bool { return strings.HasSuffix(plain, word) }) {
			return part.Part
		}
	}
	if tool == GLPI && (plain == "user" || plain == "utilisateur") {
		return Login
	}
	return Whole
}

var nameParts = compactSet(`first name, given name, vorname, prénom, last name, surname, family name, nachname, nom de famille,
	first, last, fname, lname, forename, second surname, surname prefix`)

// IsNamePart reports whether a column holds a first or a last name.
func IsNamePart(heading string) bool {
	rest, _ := AfterNoun("person", heading)
	return nameParts[rest]
}
