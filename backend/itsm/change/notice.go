package change

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// When those who are affected are told.
const (
	Before = "before"
	During = "during"
	After  = "after"
)

// itemNotice says, in an entry that told them, how it stood with the change then.
const itemNotice = "notice"

func news(state *record.State) record.Value {
	when := NoticeDue(state.Shown(trait.FieldStatus).AsText())
	return record.Text(fmt.Sprintf("%s %d %d", when, state.Shown(trait.FieldStart).AsInstant(), state.Shown(trait.FieldEnd).AsInstant()))
}

// Telling gives the entry that tells people of a change as it stands.
func Telling(state *record.State, text string) record.Value {
	return record.Named(map[string]record.Value{trait.ItemText: record.Text(text), itemNotice: news(state)})
}

// Told reports whether the last that people were told of a change still holds: it has neither gone on nor been moved.
func Told(state *record.State) bool {
	for _, reply := range slices.Backward(state.Fields[trait.FieldReplies].Items) {
		if then := reply.Value.AsNamed()[itemNotice]; len(then) > 0 {
			return then.Equal(news(state))
		}
	}
	return false
}

// NoticeDue gives what there is to tell of a change in a state; "": nothing yet.
func NoticeDue(state string) string {
	return map[string]string{Scheduled: Before, Implement: During, Review: After, Closed: After, Cancelled: After}[state]
}

// Notice is what people are told of a change, with names and times as they read them.
type Notice struct {
	State, CloseCode string
	Title, Reason    string
	Start, End       string
	Touched          []string // services, or else assets
	Outage           bool
	Contact          string
}

// Text drafts the notice. say gives a sentence in the reader's language.
func (n *Notice) Text(say func(string) string) string {
	var lines []string
	add := func(sentence string, values ...any) { lines = append(lines, fmt.Sprintf(say(sentence), values...)) }
	over := NoticeDue(n.State) == After
	switch {
	case n.State == Cancelled:
		add("“%s” does not take place.", n.Title)
	case n.State == Implement:
		add("Work on “%s” has begun. It is to end by %s.", n.Title, n.End)
	case !over:
		add("“%s” is planned from %s to %s.", n.Title, n.Start, n.End)
	case n.CloseCode == Successful:
		add("“%s” is done. Please tell us if anything does not work.", n.Title)
	case n.CloseCode == BackedOut:
		add("“%s” was taken back. Everything is as it was before.", n.Title)
	default:
		add("Work on “%s” has ended, but not everything went as planned.", n.Title)
	}
	switch touched := strings.Join(n.Touched, ", "); {
	case touched == "":
	case over:
		add("This concerns: %s.", touched)
	case n.Outage:
		add("Not available meanwhile: %s.", touched)
	default:
		add("You can go on working with: %s.", touched)
	}
	if n.State == Scheduled && n.Reason != "" {
		add("Why: %s", n.Reason)
	}
	if n.Contact != "" {
		add("%s answers questions.", n.Contact)
	}
	return strings.Join(lines, "\n\n")
}
