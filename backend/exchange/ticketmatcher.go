package exchange

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
)

// importedRecords indexes what earlier imports have brought, whatever their source.
type importedRecords struct {
	byNumber    map[string][]record.ID // by their number in the source
	unnumbered  map[string][]record.ID // the active ones without such a number, by kind
	byFormerKey map[string][]record.ID // see formerKeys
}

func newImportedRecords() importedRecords {
	return importedRecords{map[string][]record.ID{}, map[string][]record.ID{}, map[string][]record.ID{}}
}

func (i importedRecords) note(state *record.State) {
	number := state.Text(trait.FieldSourceNumber)
	if number == "" && ticket.IsTicket(state.Kind) {
		number = migration.ProvenanceOf(state).Number
	}
	for _, key := range formerKeys(state) {
		i.byFormerKey[key] = append(i.byFormerKey[key], state.ID)
	}
	if number != "" {
		i.byNumber[number] = append(i.byNumber[number], state.ID)
	} else if state.ID.Version() == derivedIDVersion && !state.Archived {
		i.unnumbered[state.Kind] = append(i.unnumbered[state.Kind], state.ID)
	}
}

// ticketSource is a kind of source. Each derives the ids of its tickets in its own way.
type ticketSource int

const (
	fromTable ticketSource = iota
	fromLog
	fromAPI
)

// factSteps is the source fact that holds the last step imported from an incident log.
const factSteps = "steps"

func sourceOf(state *record.State) ticketSource {
	facts := state.Shown(trait.FieldSource).AsNamed()
	if _, hasSteps := facts[factSteps]; hasSteps {
		return fromLog
	}
	if len(facts["id"]) > 0 {
		return fromAPI
	}
	return fromTable
}

// ticketMention is what a source says about a ticket. Only an API has an id and a URL, and a table may lack the time.
type ticketMention struct {
	source                       ticketSource
	tool, id, url, number, title string
	created                      time.Time
}

const minuteLayout = "2006-01-02T15:04"

// minuteKey returns a creation time as it is written in the keys of derived ids.
func minuteKey(at time.Time) string { return at.UTC().Format(minuteLayout) }

// matchTicket returns the ticket of this site that an earlier import brought under the same number, or nil. A file finds the tickets of
// its own kind of source by their derived ids instead.
func (r *resolver) matchTicket(t ticketMention) (*record.State, error) {
	for _, id := range r.directory.imported.byNumber[t.number] {
		state, err := r.views.View(id)
		if err != nil {
			return nil, err
		}
		if state != nil && state.Space.Site() == r.space.Site() && t.is(state) &&
			(t.source == fromAPI || ticket.IsTicket(state.Kind) && t.source != sourceOf(state)) {
			return state, nil
		}
	}
	return nil, nil
}

// is tells a ticket from another one with its id or number, which every installation of a tool issues.
func (t ticketMention) is(state *record.State) bool {
	from, title := migration.ProvenanceOf(state), state.Text(trait.FieldTitle)
	apart := state.Created.When().Time().Sub(stampOrZero(t.created).Time()).Abs()
	switch {
	case state.IsPlaceholder():
		return true
	case from.ID != "" && t.source == fromAPI:
		return from.Tool == t.tool && from.ID == t.id && (apart == 0 || from.URL == t.url)
	case IsSameName(title, t.title):
		return true
	case isDigits(t.number) && from.Tool != t.tool:
		return apart <= maxZoneDifference && shareWord(title, t.title)
	}
	return apart <= maxZoneDifference || state.Created.On == 0 || t.created.IsZero() // a file may have times of another zone, or none
}

// isUnrelatedTo reports whether the ticket whose id a file derives from the number has both another creation time and a wholly different
// title. Either alone may be a correction.
func (t ticketMention) isUnrelatedTo(state *record.State) bool {
	return state != nil && ticket.IsTicket(state.Kind) && !state.Archived && state.Created.On != 0 && !t.created.IsZero() &&
		t.title != "" && state.Created.On.Time().Sub(t.created).Abs() > maxZoneDifference &&
		!migration.IsEditedHere(state, trait.FieldTitle) && !shareWord(state.Text(trait.FieldTitle), t.title)
}

// shareWord reports whether two titles have a word in common, so that one may be an edited form of the other. An empty first title
// matches anything.
func shareWord(a, b string) bool {
	words := strings.Fields(vocabulary.Normalise(a))
	return len(words) == 0 || slices.ContainsFunc(strings.Fields(vocabulary.Normalise(b)), func(word string) bool {
		return slices.Contains(words, word)
	})
}

// datedKey derives the id of a ticket whose number is not unique.
func (t ticketMention) datedKey() string { return t.number + "\x1f" + minuteKey(t.created) }
