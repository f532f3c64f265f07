package shape

import (
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/exchange/vocabulary"
)

// MentionsUnit recognises the usual words in the names of departments.
var MentionsUnit = mentions(`it ict hr qa noc soc pmo finance accounting accounts payroll sales marketing legal compliance procurement
	purchasing operations ops devops secops engineering development research security infosec infrastructure network networking platform
	platforms support helpdesk help desk service services facilities administration management human resources logistics production
	product design data database cloud systems customer information technology business reception warehouse office team dept department
	group division vertrieb einkauf buchhaltung verwaltung rh
	comptabilite informatique asset assets stock spare pool shared storage inventory room lab conference meeting
	server center centre floor front vacant available free unused unallocated common general public multiple various all staff users
	libre disponible frei lager broken faulty damaged lost stolen retired scrap disposed repair returned`)

// MentionsGivenName recognises some of the most common first names.
var MentionsGivenName = mentions(`james john robert michael william david richard joseph thomas tom chris daniel matthew mark paul peter
	andrew kevin brian george mike bob alex sam ben mary patricia jennifer linda elizabeth susan jessica sarah sara karen lisa emily emma
	anna ana laura julia jane alice olivia sophie grace maria jose juan carlos luis pedro joao marco jean pierre marie jan hans stefan
	andreas mohamed mohammed muhammad ahmed ali omar fatima aisha amit rahul raj ravi priya neha anil sanjay wei ivan olga samuel`)

var (
	endsAUnit  = mentions(`team dept department group division abteilung inc ltd llc corp gmbh staff office room`)
	isPlace    = mentions(`room classroom lab office floor desk rack raum buro salle aula`)
	fullName   = regexp.MustCompile(`^\p{Lu}[\pL\pM'’.-]*,?( [\pL\pM'’.-]+){0,2} \p{Lu}[\pL\pM'’.-]*$`)
	possession = regexp.MustCompile(`(?i)\pL(['’]s|s['’]) \pL|^(i?mac|macbook|iphone|ipad|pc|laptop)\b.* (de|von|van|di|of) `)
	code       = regexp.MustCompile(`^[A-Z]{1,8}([-_]?\d+)+$`)

	roomCode = regexp.MustCompile(`^\pL?\d{1,4}\pL?[-_]\pL{3,}$`)
)

// IsPossession reports whether a value names a thing after its owner, as "Eva's Mac" does.
func IsPossession(value string) bool { return possession.MatchString(value) }

// IsCode reports whether a value is an identifier such as EMP-0042.
func IsCode(value string) bool { return code.MatchString(value) }

// IsUnitOrRole reports whether a value is surely the name of a department, a company, a room or a job. One such word is not enough, because
// Sales and Head are surnames too.
func IsUnitOrRole(value string) bool {
	words := strings.Fields(vocabulary.Normalise(value))
	return len(words) > 0 && !strings.Contains(value, "@") && (endsAUnit(words[len(words)-1]) || isPlace(words[0]) && HasDigit(value) ||
		roomCode.MatchString(value) ||
		!slices.ContainsFunc(words, func(word string) bool { return !MentionsUnit(word) && !MentionsJob(word) }))
}

// SuggestsNoPerson reports whether a value has a word that names of people seldom have.
func SuggestsNoPerson(value string) bool {
	return !strings.ContainsAny(value, "@(=") && !MentionsGivenName(value) &&
		(MentionsUnit(value) || MentionsJob(value) || MentionsCompany(value))
}

// IsFullName reports whether a value is written like a first and a last name, and mentions nothing else.
func IsFullName(value string) bool {
	return fullName.MatchString(value) && !SuggestsNoPerson(value) && !MentionsDevice(value) && !IsPossession(value)
}
