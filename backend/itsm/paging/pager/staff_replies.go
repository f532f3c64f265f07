package pager

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/staffalert"
	staffservice "holdfast/backend/itsm/staffalert/service"
	"holdfast/backend/itsm/ticket"
)

const (
	// replyOverlap is how far back from the newest reply the next poll reads, because a provider may list a reply late.
	replyOverlap = 2 * time.Minute
	// unmatchedMax bounds what strangers can add to a staff alert.
	unmatchedMax = 500
	// withheldText stands for the words of a stranger.
	withheldText = "…"
)

// replyCursor says how far a channel's replies have been read, and for which staff alerts.
type replyCursor struct {
	alerts string
	newest time.Time
}

// startPolling starts fetching a channel's replies, at the pace and on the devices of Pager.startPolling.
func (s *staffSender) startPolling(ctx context.Context, r *round, c channel.Config, alerts []*staffalert.Alert, hasSent bool) {
	state, isModem := s.channels[c.ID], c.Type == channel.Modem
	isResponsible := r.contact.IsLeader && !isModem || r.isSender(c.ID) && (isModem || hasSent || !r.contact.NoLeaderSince.IsZero())
	if !c.Type.HasReplies() || !isResponsible || !state.polling.TryLock() {
		return
	}
	interval, since, ids := slowPolls*s.pager.PollInterval, r.now, ""
	for _, a := range alerts {
		if since, ids = clock.Earlier(since, a.Started.Add(-staffalert.ClockSkew)), ids+a.ID.String(); a.Sends(r.now) {
			interval = quickPolls * s.pager.PollInterval
		}
	}
	if time.Since(state.polledAt) < interval {
		state.polling.Unlock()
		return
	}
	if state.replies.alerts != ids {
		state.replies = replyCursor{alerts: ids}
	}
	settings, since := r.committed.Get(c.ID), clock.Later(since, state.replies.newest.Add(-replyOverlap))
	s.start(&state.polling, func() {
		newest, err := s.fetchReplies(ctx, settings, since)
		if state.polledAt = time.Now(); err == nil {
			state.replies.newest = clock.Later(state.replies.newest, newest)
		}
		if ctx.Err() == nil {
			s.recordReplyStatus(ctx, c.ID, alerts, err)
		}
	})
}

// fetchReplies saves the answers among a channel's replies since a time, and returns the time of the newest reply.
func (s *staffSender) fetchReplies(ctx context.Context, settings *record.State, since time.Time) (newest time.Time, err error) {
	ctx, cancel := context.WithTimeout(ctx, outbound.SendTimeout)
	defer cancel()
	client, _, err := s.pager.open(settings)
	if err != nil {
		return newest, err
	}
	via := channel.ConfigOf(settings)
	if via.Type == channel.Modem {
		return newest, client.ReadReplies(ctx, since, s.pager.channelReplyHandler(ctx, via))
	}
	collector := answerCollector{pager: s.pager, via: via}
	err = client.ReadReplies(ctx, since, func(reply channel.Reply) error {
		newest = clock.Later(newest, reply.At)
		return collector.add(reply)
	})
	return newest, errors.Join(err, collector.save(ctx))
}

// recordReplyStatus notes in the logs when fetching replies begins to fail, and when it works again. Otherwise everybody would just
// look silent. A device reports its failure once, so that it does not take turns with one that works.
func (s *staffSender) recordReplyStatus(ctx context.Context, id record.ID, alerts []*staffalert.Alert, failure error) {
	var reason i18n.Text
	if failure != nil {
		reason = reasonOf(failure)
	}
	for _, a := range alerts {
		_, isShown := a.ReplyFailures[id]
		if a.CannotFetch(id, s.pager.Device) != (failure != nil) || isShown && failure == nil {
			s.addResult(a.ID, staffalert.ReplyStatus(id, reason))
		}
	}
	_ = s.writeResults(ctx) // the next pass tries again and reports the failure
}

// channelReplyHandler is replyHandler, except for a modem. That deletes a reply once it is handled, so whoever reads it must save both
// acknowledgements and answers to staff alerts.
func (p *Pager) channelReplyHandler(ctx context.Context, via channel.Config) func(channel.Reply) error {
	acknowledge, collector := p.replyHandler(ctx, via), answerCollector{pager: p, via: via}
	if via.Type != channel.Modem {
		return acknowledge
	}
	return func(reply channel.Reply) error {
		return errors.Join(acknowledge(reply), collector.add(reply), collector.save(ctx))
	}
}

// answerCollector turns the replies of one poll into answers. It reads the staff alerts once, at the first reply.
type answerCollector struct {
	pager *Pager
	via   channel.Config

	records   *desk.RecordCache
	alerts    []*staffalert.Alert                  // all that collect answers
	using     []*staffalert.Alert                  // those of them that were sent through the channel
	books     map[record.ID]staffalert.AddressBook // by staff alert
	pageCodes []string
	unsaved   []record.Mutation
	unmatched map[record.ID]int // by staff alert
	previous  time.Time         // of the last reply
}

func (c *answerCollector) load() {
	p := c.pager
	c.records, c.books, c.unmatched = p.Desk.Records(), map[record.ID]staffalert.AddressBook{}, map[record.ID]int{}
	now := p.Now()
	c.alerts = staffservice.Collecting(c.records, now)
	c.using = slices.DeleteFunc(slices.Clone(c.alerts), func(a *staffalert.Alert) bool { return !slices.Contains(a.Channels, c.via.ID) })
	if len(c.using) == 0 {
		return
	}
	for _, incident := range pagingservice.RecentlyEdited(c.records, ticket.Incident, now.Add(-outbound.AgeMax)) {
		for _, e := range paging.Log(incident) {
			if key := p.ackKey(c.records, e.Channel); key != nil && !e.IsUpdate {
				c.pageCodes = append(c.pageCodes, outbound.AckCode(c.via.Type, key, e.Alert, e.Person))
			}
		}
	}
}

// owners returns a staff alert's recipients who have an address. It indexes them at the first call, so that known replies cost little.
func (c *answerCollector) owners(a *staffalert.Alert, address string) []record.ID {
	if c.books[a.ID] == nil {
		c.books[a.ID] = staffalert.NewAddressBook(a.People, c.records.Get, c.via)
	}
	return c.books[a.ID].Owners(address)
}

// looksLikeCode matches a page's code, even a mistyped one, with at most one word on either side.
var looksLikeCode = regexp.MustCompile(`^\W*(\pL+\W+)?\d{3} ?\d{3}(\W+\pL+)?\W*$`)

// add notes the answers that a reply gives, unless they are known or it is about a page.
func (c *answerCollector) add(reply channel.Reply) error {
	if c.records == nil {
		c.load()
	}
	// The id leaves out the channel, because SMS and calls may share a number.
	id := uuid.NewSHA1(uuid.Nil, fmt.Append(nil, reply.From, "\n", reply.At.Unix(), "\n", reply.Text))
	answer := staffalert.Answer{
		ID: id, Choice: staffalert.Interpret(reply.Text), Text: strings.TrimSpace(strings.ToValidUTF8(reply.Text, "")),
		Channel: c.via.ID, At: paging.Earlier(reply.At, c.pager.Now()),
	}
	if answer.At.Equal(c.previous.Truncate(time.Second)) { // providers give whole seconds, and the later answer must win
		answer.At = c.previous.Add(time.Millisecond)
	}
	isKnown := slices.ContainsFunc(c.alerts, func(a *staffalert.Alert) bool { return a.HasAnswer(id) })
	lacksCopy := slices.ContainsFunc(c.alerts, func(a *staffalert.Alert) bool { return a.TakesCopy(answer) })
	switch c.previous = answer.At; {
	case len(c.using) == 0, isKnown && !lacksCopy:
	case c.via.Type == channel.Ntfy:
		c.addButtonPress(reply, answer)
	case answer.Choice == staffalert.Other && looksLikeCode.MatchString(reply.Text):
	case !slices.ContainsFunc(c.pageCodes, func(code string) bool { return outbound.ContainsCode(reply.Text, code) }):
		c.addText(reply.From, answer, isKnown)
	}
	return c.records.Err()
}

// addButtonPress notes the press of a button in ntfy. Anybody can write to the reply topic, so only a signed code counts.
func (c *answerCollector) addButtonPress(reply channel.Reply, answer staffalert.Answer) {
	code, digit, _ := strings.Cut(reply.Text, staffalert.ButtonSeparator)
	answer.Choice, answer.Text = staffalert.Interpret(digit), ""
	key := c.pager.ackKey(c.records, c.via.ID)
	for _, a := range c.using {
		for _, person := range c.owners(a, reply.From) {
			if key != nil && answer.Choice != staffalert.Other && code == outbound.AckCode(channel.Ntfy, key, a.ID, person) {
				answer.Person = person
				c.unsaved = append(c.unsaved, answerMutations(c.alerts, a, answer)...)
				return
			}
		}
	}
}

// answerMutations returns what a person's choice by link or button adds to the staff alert that it names, and to their other ones.
func answerMutations(alerts []*staffalert.Alert, answered *staffalert.Alert, answer staffalert.Answer) (mutations []record.Mutation) {
	for _, a := range alerts {
		answer.IsCopy = a.ID != answered.ID
		if !a.HasAnswer(answer.ID) && (!answer.IsCopy || a.TakesCopy(answer) && slices.Contains(a.People, answer.Person)) {
			mutations = append(mutations, answer.Mutation(a.ID))
		}
	}
	return mutations
}

// addText notes an SMS for the staff alert that it answers, unless it is known, and for those that take a copy.
func (c *answerCollector) addText(from string, answer staffalert.Answer, isKnown bool) {
	var theirs []*staffalert.Alert
	var people []record.ID
	var answered *staffalert.Alert
	for _, a := range c.using {
		for _, person := range c.owners(a, from) {
			if theirs = append(theirs, a); !slices.Contains(people, person) {
				people = append(people, person)
			}
		}
		if a.HadStarted(answer.At) {
			answered = a
		}
	}
	if len(people) > 0 {
		answered = staffalert.Answered(theirs, people, answer.At)
	}
	if answered != nil && !isKnown {
		c.note(answered, from, people, answer)
	}
	for _, a := range c.alerts {
		if answer.IsCopy = a != answered; (answer.IsCopy || isKnown) && a.TakesCopy(answer) {
			c.note(a, from, people, answer)
		}
	}
}

// note adds an SMS to a staff alert. people are the channel's recipients who have its number. If there are several or none, nobody can
// tell who wrote it, so it is kept with its number. Every device holds the staff alert, and a stranger's text may be meant for somebody
// else. So unless it is an answer, only the number is kept, in case a recipient has borrowed a phone.
func (c *answerCollector) note(a *staffalert.Alert, from string, people []record.ID, answer staffalert.Answer) {
	switch owners := c.owners(a, from); {
	case len(people) == 1 && slices.Equal(owners, people):
		answer.Person = people[0]
	case len(owners) > 0:
		answer = answer.FromNumber(from)
	case len(people) > 0: // it is from a recipient of other staff alerts only
		return
	case channel.PhoneNumber(from) == "": // a company's sender name
		return
	default:
		if c.unmatched[a.ID]++; len(a.Answers[record.ID{}])+c.unmatched[a.ID] > unmatchedMax {
			return
		}
		if answer.Choice == staffalert.Other && c.knowsRecipients(a) {
			answer.Text = withheldText
		}
		answer = answer.FromNumber(from)
	}
	c.unsaved = append(c.unsaved, answer.Mutation(a.ID))
}

// knowsRecipients reports whether this device has the records of all recipients, and can thus tell that a number is a stranger's.
func (c *answerCollector) knowsRecipients(a *staffalert.Alert) bool {
	return !slices.ContainsFunc(a.People, func(person record.ID) bool { return c.records.Get(person) == nil })
}

// save writes the answers that have been noted.
func (c *answerCollector) save(ctx context.Context) (err error) {
	for part := range slices.Chunk(c.unsaved, entriesPerEdit) {
		err = errors.Join(err, c.pager.saveForStaffAlert(ctx, part))
	}
	c.unsaved = nil
	return err
}
