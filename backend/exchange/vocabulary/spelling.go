package vocabulary

import (
	"regexp"
	"slices"
	"strings"
)

// Joined returns a heading in a form that is the same for any casing and joining of its words.
func Joined(heading string) string { return compact(heading) }

var (
	wordBoundary = regexp.MustCompile(`(\p{Ll})(\p{Lu})|(\p{Lu})(\p{Lu}\p{Ll})`)
	remark       = regexp.MustCompile(`[(\[（【].*`)
)

// Words returns the normalised words of a heading, also if only their capitals separate them.
func Words(heading string) []string {
	return strings.Fields(Normalise(wordBoundary.ReplaceAllString(heading, "$1$3 $2$4")))
}

// WithoutRemark cuts a heading at its first bracket, as in "Memory (MB)".
func WithoutRemark(heading string) string {
	if !strings.ContainsAny(heading, "([（【") {
		return heading
	}
	return remark.ReplaceAllString(heading, "")
}

// kindNouns are the words by which headings refer to the records of each kind.
var kindNouns = map[string]string{
	"incident": "ticket incident inc issue case complaint bug", "request": "request ticket", "problem": "problem",
	"change": "changerequest change rfc",
	"person": "employee emp staff user person member worker", "contract": "contract agreement vertrags",
	"team":     "team group department dept",
	"asset":    "asset device dev computer equipment hardware machine host server laptop printer pc vm ci item system",
	"supplier": "supplier vendor company contractor provider lieferanten lieferant firmen firma",
	"licence":  "licence license software product subscription", "supply": "item product part",
	"location": "location site building room office branch", "service": "service application app", "risk": "risk",
	"article": "article kb",
}

// HasNouns reports whether headings have words for the records of a kind, as they have for those that other tools commonly list.
func HasNouns(kind string) bool { return kindNouns[kind] != "" }

// AfterNoun returns the rest of a heading that begins with a word for the kind, joined: "status" for an incident's "Ticket Status".
func AfterNoun(kind, heading string) (rest string, found bool) {
	joined := compact(WithoutRemark(heading))
	for noun := range strings.FieldsSeq(kindNouns[kind]) {
		if rest, found = strings.CutPrefix(joined, noun); found {
			if len(rest) > 1 && rest[0] == 's' && slices.Index(Words(heading), noun+"s") == 0 { // as in "employeesFirstName"
				rest = rest[1:]
			}
			return rest, true
		}
	}
	return joined, false
}

// IsIdentifier reports whether a heading announces the numbers of a kind's records, as "Change ID" does.
func IsIdentifier(kind, heading string) bool {
	rest, found := AfterNoun(kind, heading)
	if first, noun, has := strings.Cut(Normalise(heading), " "); !found && has && numberWords[first] { // as in "Nr. Ticket"
		return slices.Contains(strings.Fields(kindNouns[kind]), noun)
	}
	return found && numberWords[rest]
}

var numberWords = compactSet(`id, n, no, nr, num, number, numero, nummer, #, code, ref, reference`)

// IsNoun reports whether a normalised word names the records of a kind.
func IsNoun(kind, word string) bool {
	return word != "" && strings.Contains(" "+kindNouns[kind]+" ", " "+word+" ")
}

// IsKeyHeading reports whether a heading ends with a word such as "ID" or "No.".
func IsKeyHeading(heading string) bool {
	words := Words(heading)
	return len(words) > 0 && numberWords[words[len(words)-1]]
}

// fillers lists the words of a heading that add nothing to the name of a field, by the type of its values. The empty type stands for all.
var fillers = map[string]map[string]bool{
	"":       compactSet(`of, the, in, current, u, s, fields, der, des`),
	"time":   compactSet(`date, time, datetime, timestamp, at, on, datum, zeit, uhrzeit, am, dd, mm, yy, yyyy, tt, jj, jjjj, hh, ss`),
	"money":  compactSet(`total, amount, per, euro, euros, betrag`),
	"choice": compactSet(`level, label, name, stufe`),
	"person": compactSet(`name, full, display, first, last, given, surname, email, e, mail, address, upn, principal, user, username, login`),
}

// IsFiller reports whether a normalised word is among the fillers of a type.
func IsFiller(valueType, word string) bool { return fillers[valueType][word] }

var vagueHeadings = compactSet(`name, title, date, type, id, no, number, from, to, source, value, user, contact, tag, text, start, end`)

// IsVague reports whether a heading says too little to suggest its field after other words, as "name" does in "Project name".
func IsVague(heading string) bool { return vagueHeadings[compact(heading)] }

// kindStems are the beginnings of the words by which the name of a file or sheet says what it lists.
var kindStems = [][2]string{
	{"licence", "licen lizenz subscription"}, {"contract", "contracts vertrag agreement"}, {"change", "change"},
	{"supplier", "supplier vendor lieferant"}, {"problem", "problems probleme"}, {"risk", "risk risik"},
	{"asset", "asset inventar inventory device computer hardware laptop server gerate rechner"},
	{"supply", "consumable supplies verbrauchs"}, {"incident", "ticket incident storung"}, {"request", "requests anfragen"},
	{"article", "article knowledge faq"}, {"person", "user employee staff people person contacts benutzer mitarbeit"},
	{"location", "location standorte rooms buildings raume"}, {"team", "teams"}, {"service", "services"},
}

// KindsNamedIn returns the kinds that the words of a text name.
func KindsNamedIn(text string) (kinds []string) {
	words := " " + strings.ReplaceAll(strings.Join(Words(text), " ")+" ", "contract ", "contracts ")
	for _, stems := range kindStems {
		if slices.ContainsFunc(strings.Fields(stems[1]), func(stem string) bool { return strings.Contains(words, " "+stem) }) {
			kinds = append(kinds, stems[0])
		}
	}
	return kinds
}
