package vocabulary

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var noValue = regexp.MustCompile(`^(none|(no one|nobody) (is )?\w+(ing|ed)|n a|tbd|` +
	`not ?(set|specified|available|applicable|assigned)|unassigned|(no|without|keine?|ohne|` +
	`aucune?|sans) (utilisateur|groupe?|gruppe|team|agent|assignee|owner|user|manager|department|abteilung|` +
	`company|location|standort|category|kategorie|priority|product|service|supplier|vendor|e ?mail|phone|value|data))$`)

// IsNoValue reports whether a cell says in words that it is empty, as "No Group" does.
func IsNoValue(cell string) bool {
	if cell == "" || !strings.Contains("ntuwkoasNTUWKOAS-([< ", cell[:1]) || strings.Contains(cell, "@") {
		return false // This spares most cells the normalisation.
	}
	return cell == "NaN" || cell == "NaT" || noValue.MatchString(Normalise(cell))
}

const plainlyActive = `active, enabled, employed, current, aktiv, aktiviert, actif`

// QualifiesActive reports whether a word for an active person says more than that, as "On leave" does.
func QualifiesActive(word string) bool {
	_, isFlag := ParseBool(word)
	active, known := ParseActive("", word)
	return active && known && !isFlag && plainlyActiveWords[Normalise(word)] == ""
}

var (
	plainlyActiveWords = indexSynonyms(map[string]string{"yes": plainlyActive})

	activeWords = indexSynonyms(map[string]string{
		"yes": plainlyActive + `, on leave, probation, on probation, leave, leave of absence, notice period, onboarding, vacation`,
		"no": `inactive, disabled, deactivated, suspended, terminated, resigned, retired, left, former, inaktiv, deaktiviert, inactif,
		terminated for cause, exited, offboarded, deprovisioned, separated, archived, deleted, not active,
		removed, fired, dismissed, ausgeschieden, ausgetreten`,
	})
	negatedHeading = regexp.MustCompile(`disabled|inactive|suspended|block`)
)

// ParseActive reads whether a person is active. Under a heading such as "Disabled", yes means that they are not.
func ParseActive(heading, word string) (active, known bool) {
	if meaning := activeWords[Normalise(word)]; meaning != "" {
		return meaning == "yes", true
	}
	heading = compact(heading)
	if flags, err := strconv.Atoi(word); err == nil && heading == "useraccountcontrol" {
		const accountDisabled = 2
		return flags&accountDisabled == 0, true
	}
	yes, known := ParseBool(word)
	return yes != negatedHeading.MatchString(heading), known
}

// knownState returns the known status that a normalised one joins or qualifies, as "inprogress", "in maintenance" and "pending vendor" do.
// Any other is returned unchanged.
func knownState(plain string) string {
	first, rest, _ := strings.Cut(plain, " ")
	switch {
	case states[plain] != "" || assetStates[plain] != "" || snipeITStates(plain) != nil:
		return plain
	case slices.Contains([]string{"pending", "waiting", "awaiting"}, first):
		return "on hold"
	case first == "closed" || first == "resolved" || first == "escalated":
		return first
	case (first == "in" || first == "under") && assetStates[rest] != "":
		return rest
	}
	for i := range min(len(plain), len("checked ")) {
		if split := plain[:i] + " " + plain[i:]; states[split] != "" || assetStates[split] != "" {
			return split
		}
	}
	return plain
}

// serviceNowStates are the default meanings of the numbers that ServiceNow's raw exports have instead of statuses.
var serviceNowStates = map[string]map[string]string{
	"incident": {"1": "new", "2": "in progress", "3": "on hold", "6": "resolved", "7": "closed", "8": "cancelled"},
	"asset": {
		"1": "in use", "2": "ordered", "3": "in repair", "4": "staged", "5": "pending repair", "6": "in stock", "7": "retired",
		"8": "missing", "9": "in transit", "10": "issued", "100": "missing",
	},
	"change": {
		"-5": "new", "-4": "assess", "-3": "authorize", "-2": "scheduled", "-1": "implement", "0": "review",
		"3": "closed", "4": "cancelled",
	},
}

// StateOfCode returns the status for which a number stands in a tool's tables of a kind, or "".
func StateOfCode(tool, kind, code string, headings []string) string {
	isOwn := func(heading string) bool {
		return compact(heading) == "installstatus" || compact(heading) == "callerid"
	}
	if serviceNowStates[kind][code] == "" || tool != "servicenow" && !slices.ContainsFunc(headings, isOwn) {
		return ""
	}
	return serviceNowStates[kind][code]
}

var numberPrefixes = map[string]string{
	"INC": "incident", "CHG": "change", "CRQ": "change", "PRB": "problem", "REQ": "request", "RITM": "request", "SCTASK": "request",
	"KB": "article", "CNTR": "contract",
}

// KindOfNumber returns the kind that another tool's number indicates, such as a change for CHG0000101, or "".
func KindOfNumber(number string) string {
	return numberPrefixes[strings.TrimRight(number, "0123456789-_ ")]
}

// emptyWords stand for a missing name, besides those that IsNoValue knows.
var emptyWords = compactSet(`na, nil, null, empty, unknown, undefined, unspecified, not defined, not known, not provided, tba,
	tbc, to be determined, unbekannt, keine, keine angabe, nicht zugewiesen, inconnu, aucun, aucune, non renseigné,
	select, select one, please select, bitte wählen, bitte auswählen, sélectionner`)

// IsEmptyName reports whether a cell that should name something, such as a location, says that there is nothing.
func IsEmptyName(cell string) bool {
	const bytesMax = 24
	return IsNoValue(cell) || cell != "" && len(cell) <= bytesMax && (strings.Trim(cell, "-–—_?./ ") == "" || emptyWords[compact(cell)])
}

var worldRegions = compactSet(`emea, apac, apj, latam, eu, europe, anz`)

// IsWorldRegion reports whether a value is a region beside which "NA" means North America.
func IsWorldRegion(value string) bool { return worldRegions[compact(value)] }

// hedges deny or postpone what the other words say, as in "not resolved" and "to be disposed".
var hedges = compactSet(`not, no, non, never, t, un, re, pre, to, be, for, ready, almost, partially, partly, soon, will, if, or, until,
	before, after, was, need, needs, nicht, kein, keine, zu, zur, fast, teilweise, wird`)

// IsHedge reports whether a normalised word denies or postpones what the words beside it say.
func IsHedge(word string) bool { return hedges[word] }
