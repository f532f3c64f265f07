package staffalert

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/people/paging"
)

// Round is an order to send a staff alert to everybody who has not answered. Two people who resend while apart order the same round.
type Round struct {
	record.Origin
	Number      int // from 0
	Channels    []record.ID
	IsTentative bool
}

// EncodeRound returns the entry of FieldRounds that orders a round.
func EncodeRound(number int, channels []record.ID) record.Value {
	return record.Named(map[string]record.Value{"round": record.Integer(int64(number)), "channels": EncodeIDs(channels)})
}

// Key identifies one message of a staff alert. Person is zero for a chat room.
type Key struct {
	Round           int
	Person, Channel record.ID
}

// Alert is a staff alert as its record shows it. It is immutable.
type Alert struct {
	ID                    record.ID
	Title, Message        string
	IsExercise, IsStopped bool
	People                []record.ID
	// Started is when the first round was ordered, and Round is the latest one, which replaces all others.
	Started time.Time
	Round   Round
	// Channels are those of all rounds.
	Channels []record.ID
	Log      []paging.Entry
	// Outcomes holds the entry that says most about each message.
	Outcomes map[Key]paging.Entry
	// Answers are by person, oldest first. Those from unknown numbers are under the zero id.
	Answers map[record.ID][]Answer
	// ReplyFailures says why the replies of a channel cannot be fetched at present.
	ReplyFailures map[record.ID]i18n.Text

	isGenuine   bool
	sentAt      map[record.ID][]time.Time // by person
	answerIDs   map[record.ID]bool
	cannotFetch map[[2]record.ID]bool // by channel and device
}

// progress orders the events of one message.
var progress = []paging.Event{paging.Failed, paging.Sent, paging.Undelivered, paging.Delivered}

// Parse reads a staff alert. committed is its committed state, or nil. A round that no leader has checked counts only if maySend accepts
// its author, because devices act on it at once.
func Parse(state, committed *record.State, maySend func(person record.ID) bool) *Alert {
	a := &Alert{
		ID: state.ID, Title: state.Text(trait.FieldTitle), Message: state.Text(FieldMessage),
		IsExercise: state.Shown(FieldExercise).AsFlag(), IsStopped: state.Shown(FieldStopped).AsFlag() || state.Archived,
		People: decodeIDs(state.Shown(FieldRecipients)), Outcomes: map[Key]paging.Entry{}, Answers: map[record.ID][]Answer{},
		ReplyFailures: map[record.ID]i18n.Text{}, sentAt: map[record.ID][]time.Time{}, answerIDs: map[record.ID]bool{},
		cannotFetch: map[[2]record.ID]bool{},
	}
	for _, item := range state.Fields[FieldRounds].Items {
		isTentative := committed == nil ||
			!slices.ContainsFunc(committed.Fields[FieldRounds].Items, func(other record.Item) bool { return other.ID == item.ID })
		if item.Author != (record.ID{}) && (!isTentative || maySend(item.Author)) {
			a.addRound(state, item, isTentative)
		}
	}
	for _, e := range paging.Log(state) {
		a.addEntry(e)
	}
	for _, item := range state.Fields[FieldAnswers].Items {
		a.answerIDs[item.ID] = true
		if answer := parseAnswer(item); answer.Choice != "" {
			a.Answers[answer.Person] = append(a.Answers[answer.Person], answer)
		}
	}
	for _, answers := range a.Answers {
		slices.SortStableFunc(answers, func(x, y Answer) int { return x.At.Compare(y.At) })
	}
	return a
}

func (a *Alert) addRound(state *record.State, item record.Item, isTentative bool) {
	named := item.Value.AsNamed()
	round := Round{item.Origin, int(named["round"].AsInteger()), decodeIDs(named["channels"]), isTentative}
	if a.Started.IsZero() {
		a.Started = item.When().Time()
		a.isGenuine = a.Title != "" && !slices.ContainsFunc(ContentFields, func(field string) bool {
			return len(state.Fields[field].Values) > 0 && state.Origin(field).Edit != item.Edit
		})
	}
	a.Channels = union(a.Channels, round.Channels)
	if round.Number == a.Round.Number {
		round.Channels = union(a.Round.Channels, round.Channels)
	}
	if round.Number >= a.Round.Number {
		a.Round = round
	}
}

func union(ids, more []record.ID) []record.ID {
	for _, id := range more {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

func (a *Alert) addEntry(e paging.Entry) {
	if e.Alert == (record.ID{}) { // see ReplyStatus
		a.cannotFetch[[2]record.ID{e.Channel, record.ID(e.Device)}] = e.Event == paging.Failed
		if delete(a.ReplyFailures, e.Channel); e.Event == paging.Failed {
			a.ReplyFailures[e.Channel] = e.Reason
		}
		return
	}
	a.Log = append(a.Log, e)
	key := KeyOf(e)
	known, isTried := a.Outcomes[key]
	if slices.Index(progress, e.Event) >= slices.Index(progress, known.Event) && (!isTried || e.AddressMark != NoRecord) {
		a.Outcomes[key] = e
	}
	if e.Event == paging.Sent {
		a.sentAt[e.Person] = append(a.sentAt[e.Person], e.At)
	}
}

// KeyOf returns the message that a log entry is about.
func KeyOf(e paging.Entry) Key { return Key{e.Repeat, e.Person, e.Channel} }

// Entry returns the log entry about a message.
func (a *Alert) Entry(key Key, event paging.Event) paging.Entry {
	return paging.Entry{Event: event, Alert: a.ID, Person: key.Person, Channel: key.Channel, Repeat: key.Round, IsUpdate: true}
}

// ReplyStatus returns the log entry that says why a channel's replies cannot be fetched or, without a reason, that they can again.
func ReplyStatus(channel record.ID, reason i18n.Text) paging.Entry {
	if reason.IsZero() {
		return paging.Entry{Event: paging.Acknowledged, Channel: channel, IsUpdate: true}
	}
	return paging.Entry{Event: paging.Failed, Channel: channel, Reason: reason, IsUpdate: true}
}

// CannotFetch reports whether a device's last word on a channel's replies was a failure.
func (a *Alert) CannotFetch(channel record.ID, device record.DeviceID) bool {
	return a.cannotFetch[[2]record.ID{channel, record.ID(device)}]
}

// CanResend reports whether another round may be ordered: the staff alert is not stopped, and says what its first sender wrote.
func (a *Alert) CanResend(now time.Time) bool { return !a.IsStopped && a.isGenuine && a.Collects(now) }

// Sends reports whether the messages of the latest round may still leave.
func (a *Alert) Sends(now time.Time) bool {
	return a.CanResend(now) && now.Sub(a.Round.At.Time()) <= SendTime
}

// Collects reports whether answers are still fetched. That continues after a stop. An imported round is only history.
func (a *Alert) Collects(now time.Time) bool {
	return !a.Started.IsZero() && a.Round.On == 0 && now.Sub(a.Round.At.Time()) <= AnswerTime
}

// IsSent reports whether a provider has accepted a message.
func (a *Alert) IsSent(key Key) bool {
	event := a.Outcomes[key].Event
	return event != "" && event != paging.Failed
}

// Unsent returns the people who have not answered and lack the latest round's message through a channel. Those who have had no message
// at all come first.
func (a *Alert) Unsent(channel record.ID) []record.ID {
	var first, rest []record.ID
	for _, person := range a.People {
		switch {
		case a.HasAnswered(person) || a.IsSent(Key{a.Round.Number, person, channel}):
		case len(a.sentAt[person]) == 0:
			first = append(first, person)
		default:
			rest = append(rest, person)
		}
	}
	return append(first, rest...)
}

// HasAnswered reports whether a person has answered this staff alert. A copy does not count, because they may not have received it yet.
func (a *Alert) HasAnswered(person record.ID) bool {
	return slices.ContainsFunc(a.Answers[person], func(answer Answer) bool { return !answer.IsCopy })
}

// HasAnswer reports whether an answer with an id is recorded, even if it has been erased.
func (a *Alert) HasAnswer(id record.ID) bool { return a.answerIDs[id] }

const (
	// ClockSkew allows for a provider's clock that is behind a device's.
	ClockSkew = time.Minute
	// logDelay allows for a reply that is quicker than the log entry of its message.
	logDelay = 5 * time.Second
)

// HadStarted reports whether the staff alert had been ordered at the time of a reply, which providers give in whole seconds.
func (a *Alert) HadStarted(at time.Time) bool { return !at.Before(a.Started.Truncate(time.Second)) }

// TakesCopy reports whether a recipient's answer to another staff alert must be shown on this one too. People reply to whichever message
// is at hand, and somebody who watches a real staff alert must not miss a call for help.
func (a *Alert) TakesCopy(answer Answer) bool {
	return !a.IsExercise && answer.NeedsAttention() && a.HadStarted(answer.At) && !a.HasAnswer(answer.ID)
}

// Answered returns the staff alert that a reply from the phone of some people is about, or nil. That is the one whose message they were
// sent last, and otherwise the oldest one that was on its way. alerts are in the order of their start, and each is for one of the people.
func Answered(alerts []*Alert, people []record.ID, at time.Time) (answered *Alert) {
	var latest time.Time
	for _, a := range alerts {
		for _, person := range people {
			for _, sent := range a.sentAt[person] {
				if a.HadStarted(at) && !at.Before(sent.Add(-logDelay)) && !sent.Before(latest) {
					answered, latest = a, sent
				}
			}
		}
	}
	if answered != nil {
		return answered
	}
	for _, a := range alerts {
		if !at.Before(a.Started.Add(-ClockSkew)) {
			return a
		}
	}
	return nil
}
