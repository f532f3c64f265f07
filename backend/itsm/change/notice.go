package change

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Phases of a change in which affected users are notified.
const (
	Before = "before"
	During = "during"
	After  = "after"
)

// itemNotice is the key under which a reply stores the noticeFingerprint at the time it was sent.
const itemNotice = "notice"

// noticeFingerprint summarises what a notice announces: the phase, start and end of the change.
func noticeFingerprint(state *record.State) record.Value {
	when := NoticePhase(state.Shown(trait.FieldStatus).AsText())
	return record.Text(fmt.Sprintf("%s %d %d", when, state.Shown(trait.FieldStart).AsInstant(), state.Shown(trait.FieldEnd).AsInstant()))
}

// NoticeReply returns the reply that notifies affected users of the change's current status.
func NoticeReply(state *record.State, text string) record.Value {
	return record.Named(map[string]record.Value{trait.ItemText: record.Text(text), itemNotice: noticeFingerprint(state)})
}

// IsNoticeCurrent reports whether a notice was sent and the change's phase and dates are the same as in the latest one.
func IsNoticeCurrent(state *record.State) bool {
	for _, reply := range slices.Backward(state.Fields[trait.FieldReplies].Items) {
		if then := reply.Value.AsNamed()[itemNotice]; len(then) > 0 {
			return then.Equal(noticeFingerprint(state))
		}
	}
	return false
}

// NoticePhase returns the notification phase for a state, or "" if there is nothing to announce yet.
func NoticePhase(state string) string {
	return map[string]string{Scheduled: Before, Implement: During, Review: After, Closed: After, Cancelled: After}[state]
}

// Notice is the content of a message to affected users, with names and times already formatted.
type Notice struct {
	State, CloseCode string
	Title, Reason    string
	Start, End       string
	Affected         []string // the affected services, or the assets if there are none
	Outage           bool
	Contact          string
}

// Text drafts the notice about a change, saying whether it is planned, under way, cancelled or finished, and with what result. It adds what
// is affected, the reason for a scheduled change, and whom to contact. translate returns a sentence in the reader's language.
func (n *Notice) Text(translate func(string) string) string {
	var lines []string
	add := func(sentence string, values ...any) {
		lines = append(lines, fmt.Sprintf(translate(sentence), values...))
	}
	over := NoticePhase(n.State) == After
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
	switch affected := strings.Join(n.Affected, ", "); {
	case affected == "":
	case over:
		add("This concerns: %s.", affected)
	case n.Outage:
		add("Not available meanwhile: %s.", affected)
	default:
		add("You can go on working with: %s.", affected)
	}
	if n.State == Scheduled && n.Reason != "" {
		add("Why: %s", n.Reason)
	}
	if n.Contact != "" {
		add("%s answers questions.", n.Contact)
	}
	return strings.Join(lines, "\n\n")
}
