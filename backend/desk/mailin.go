package desk

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/attachment"
	"holdfast/backend/connection"
	"holdfast/backend/core/clock"
	"holdfast/backend/link"
	"holdfast/backend/mail"
	"holdfast/backend/notice"
	"holdfast/backend/people"
	"holdfast/backend/record"
	"holdfast/backend/ticket"
	"holdfast/backend/trait"
	"holdfast/backend/workflow"
)

// watchersMax bounds how many of those who got a mail too follow its ticket.
const watchersMax = 10

// Arrival is a mail whose files are stored.
type Arrival struct {
	*mail.Mail
	Mailbox  *record.State
	Site     string
	Original attachment.File
	Stored   []attachment.File // one for each of Files
	Own      []string          // the addresses of all mailboxes, in small letters
	Book     people.Book
	Numbered func(number string) *record.State
}

// sorting finds what one mail becomes.
type sorting struct {
	*Arrival
	desk   *Desk
	shelf  *Shelf
	id     record.ID
	before []record.Draft // of people
	err    error
}

// Receive gives the system's edits for a mail. One of them makes its record together with what it becomes, so that neither is ever there without the other.
func (d *Desk) Receive(a *Arrival) ([]record.Draft, error) {
	s := &sorting{Arrival: a, desk: d, shelf: d.Shelf(), id: connection.MailCalled(a.ID)}
	outcome, drafts := s.sort()
	if err := cmp.Or(s.err, s.shelf.Err()); err != nil {
		return nil, err
	}
	kept := Creation{Kind: connection.KindMail, Site: drafts[0].Space.Site(), Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(s.title()), connection.FieldConnection: record.Ref(a.Mailbox.ID), connection.FieldSender: record.Text(a.From.Email),
		connection.FieldMessageID: record.Text(a.ID), connection.FieldOutcome: record.Text(outcome), connection.FieldNoReceipt: record.Flag(a.NoReceipt),
	}}
	if outcome != connection.SetAside {
		kept.Fields[connection.FieldAbout] = record.Ref(drafts[0].Mutations[0].Record)
	}
	if !a.Invitation.From.IsZero() {
		kept.Fields[trait.FieldStart], kept.Fields[trait.FieldEnd] = record.Instant(clock.At(a.Invitation.From)), record.Instant(clock.At(a.Invitation.To))
	}
	both, err := d.Opening(kept, &Message{ID: s.id, Action: ActionMail, Files: []attachment.File{a.Original}})
	both.Mutations = append(both.Mutations, drafts[0].Mutations...)
	both.Blobs = attachment.Blobs(both.Mutations)
	drafts[0] = both
	return append(s.before, drafts...), err
}

func (s *sorting) sort() (outcome string, drafts []record.Draft) {
	about, answered, named := s.thread()
	machine := slices.ContainsFunc(s.Mailbox.Texts(connection.FieldMachines), func(one string) bool { return strings.EqualFold(one, s.From.Email) })
	switch {
	case slices.Contains(s.Own, s.From.Email), about == nil && s.Reaction && !machine:
		return connection.SetAside, []record.Draft{{Space: record.SiteSpace(s.Site)}}
	case about != nil && s.Automatic:
		return connection.Noted, s.automatic(about)
	case s.rating(about, answered) != nil:
		draft, err := s.desk.Rating(about, s.rating(about, answered), s.message(about.ID, true))
		s.err = cmp.Or(s.err, err)
		return connection.Noted, []record.Draft{draft}
	case about == nil || about.Archived || s.desk.PhaseOf(about) == string(workflow.Closed):
		return connection.Opened, s.opening(cmp.Or(about, named))
	}
	m := s.message(about.ID, true)
	// Anybody can write any sender. Only who answers the very mail that went to them is passed on to the caller.
	proven := answered != nil && answered.Ref(connection.FieldRecipient) == m.From && s.desk.IsAgent(m.From)
	m.Mailed = !proven
	if answered != nil {
		occasion := notice.OccasionIn(answered.Text(connection.FieldTells))
		m.Note = occasion != notice.Reply && !notice.ForCaller(occasion)
	}
	if proven && notice.OccasionIn(answered.Text(connection.FieldTells)) == notice.CallOut && about.Ref(trait.FieldAssignee) == (record.ID{}) {
		taking := record.Draft{Space: about.Space, Action: ActionMail, Mutations: []record.Mutation{about.Setting(trait.FieldAssignee, record.Ref(m.From))}}
		taking.Mutations[0].By = m.From
		return connection.Noted, append(s.desk.Adding(about, m), taking)
	}
	if m.Note {
		return connection.Noted, s.desk.Adding(about, m)
	}
	return connection.Replied, s.desk.Adding(about, m)
}

// thread gives the record that the mail belongs to and the delivery that it answers; or else a ticket that it only names.
func (s *sorting) thread() (about, answered, named *record.State) {
	for _, reference := range s.References {
		answered = s.shelf.One(mail.DeliveryIn(reference))
		if earlier := cmp.Or(answered, s.shelf.One(connection.MailCalled(reference))); earlier != nil {
			about = s.shelf.Current(s.shelf.One(earlier.Ref(connection.FieldAbout)))
		} else if slices.ContainsFunc(s.Own, func(own string) bool { return mail.Domain(own) == mail.Domain(reference) }) {
			about = s.ticketIn(reference)
			if about != nil && s.Automatic && s.desk.PhaseOf(about) == string(workflow.Closed) { // the number may be that of another tool
				about = nil
			}
		}
		if about != nil && about.Space != record.Organisation && s.desk.catalogue().Has(about.Kind, trait.Discussed) {
			return about, answered, nil
		}
	}
	named = s.ticketIn(s.Subject)
	if sender := s.Book.At(s.From.Email); named != nil && sender != nil && (TakesPart(named, sender.ID) || s.desk.IsAgent(sender.ID)) {
		return named, nil, nil
	}
	return nil, nil, named
}

func (s *sorting) ticketIn(text string) *record.State {
	number := mail.NumberIn(text)
	if number == "" {
		return nil
	}
	for _, prefix := range []string{"", "INC-", "REQ-"} {
		if found := s.Numbered(prefix + number); found != nil && ticket.Is(found.Kind) {
			return s.shelf.Current(found)
		}
	}
	return nil
}

func (s *sorting) first(drafts []record.Draft, err error) {
	s.before, s.err = append(s.before, drafts...), cmp.Or(s.err, err)
}

func (s *sorting) person(who mail.Address) record.ID {
	id, drafts, err := s.desk.Introducing(s.Book, who, ActionMail)
	s.first(drafts, err)
	return id
}

func (s *sorting) markBounced(person *record.State, address string) {
	if person != nil {
		s.first(s.desk.Keeping(Creation{ID: person.ID, Action: ActionMail, Fields: map[string]record.Value{people.FieldBounced: record.Text(address)}}))
	}
}

func (s *sorting) title() string {
	return cmp.Or(s.Subject, inLanguage(s.Mailbox, "Mail without a subject", "Mail ohne Betreff"))
}

// made gives the id of the ticket or the entry that the mail becomes.
func (s *sorting) made() record.ID { return uuid.NewSHA1(s.id, nil) }

// message gives the mail as it stands on a record, with its pictures in place. A file that is there already, such as a logo, does not come again.
func (s *sorting) message(on record.ID, reply bool) *Message {
	m := &Message{ID: s.made(), Action: ActionMail, From: s.person(s.From)}
	m.Text, m.Quoted = s.Said(reply)
	var there []attachment.File
	if reply {
		there = attachment.Of(s.shelf.One(on))
	}
	for i, file := range s.Stored {
		if at := slices.IndexFunc(there, func(f attachment.File) bool { return f.Blob == file.Blob && f.Name == file.Name }); at >= 0 {
			file = there[at]
		} else {
			m.Files = append(m.Files, file)
		}
		if place := s.Files[i].Place; place != "" {
			inPlace := strings.NewReplacer(place, attachment.Path(on, file.ID))
			m.Text, m.Quoted = inPlace.Replace(m.Text), inPlace.Replace(m.Quoted)
		}
	}
	if s.Partial {
		m.Files = append(m.Files, s.Original)
		m.Text += "\n\n" + inLanguage(s.Mailbox, "This mail could not be read whole. The original is attached.", "Diese Mail war nicht ganz lesbar. Das Original hängt an.")
	}
	if sender := s.Book.At(s.From.Email); sender != nil && !s.Automatic && sender.Text(people.FieldBounced) == s.From.Email {
		s.markBounced(sender, "")
	}
	m.Text = cmp.Or(strings.TrimSpace(m.Text), s.title())
	return m
}

func (s *sorting) opening(earlier *record.State) []record.Draft {
	m := s.message(s.made(), false)
	caller, title := m.From, s.title()
	if from, subject, is := s.Forwarded(); is && s.desk.IsAgent(m.From) && !slices.Contains(s.Own, from.Email) {
		caller, title = s.person(from), cmp.Or(subject, title)
	}
	c := Creation{Kind: ticket.Incident, Site: s.Site, Elements: map[string][]record.Value{}, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(title), trait.FieldDescription: record.Text(m.Text), ticket.FieldCaller: record.Ref(caller),
		ticket.FieldChannel: record.Text("email"), trait.FieldTeam: s.Mailbox.Shown(trait.FieldTeam),
	}}
	if earlier != nil {
		c.Elements[record.FieldLinks] = []record.Value{record.Link{As: link.RelatesTo, To: earlier.ID}.Value()}
	}
	others := slices.DeleteFunc(slices.Clone(s.Others), func(one mail.Address) bool {
		return s.Automatic || one.Email == s.From.Email || slices.Contains(s.Own, one.Email)
	})
	for _, one := range others[:min(len(others), watchersMax)] {
		c.Elements[trait.FieldWatchers] = append(c.Elements[trait.FieldWatchers], record.Ref(s.person(one)))
	}
	draft, err := s.desk.Opening(c, m)
	if s.err = cmp.Or(s.err, err); len(others) > watchersMax {
		words := inLanguage(s.Mailbox, "The mail went to %d others. Only the first %d get replies.", "Die Mail ging an %d weitere. Nur die ersten %d erhalten Antworten.")
		draft.Mutations = append(draft.Mutations, systemNote(m.ID, s.id, fmt.Sprintf(words, len(others), watchersMax))...)
	}
	return []record.Draft{draft}
}

// automatic notes an absence or a bounce, which moves nothing. Of a bounce the assignee is told.
func (s *sorting) automatic(about *record.State) []record.Draft {
	var lines []string
	for _, bounce := range s.Bounces {
		lines = append(lines, Undelivered(s.Mailbox, bounce))
		if bounce.Lasting() {
			s.markBounced(s.Book.At(bounce.Email), bounce.Email)
		}
	}
	if len(lines) > 0 {
		return []record.Draft{Warning(about, s.made(), strings.Join(lines, "\n"))}
	}
	said, below := s.Said(true)
	text := inLanguage(s.Mailbox, "Automatic mail from ", "Automatische Mail von ") + s.From.Email + ":\n\n" + said
	return s.desk.Adding(about, &Message{ID: s.made(), Action: ActionMail, Text: text, Quoted: below, Note: true, Files: s.Stored})
}

// Undelivered says in a mailbox's language that a mail did not arrive.
func Undelivered(mailbox *record.State, bounce mail.Bounce) string {
	words := inLanguage(mailbox, "The mail to %s did not arrive: %s", "Die Mail an %s kam nicht an: %s")
	return fmt.Sprintf(words, bounce.Email, cmp.Or(bounce.Diagnosis, bounce.Status))
}

// Warning gives the system's note on a record, for its assignee to look at.
func Warning(about *record.State, item record.ID, text string) record.Draft {
	return record.Draft{Space: about.Space, Action: ActionMail, Mutations: systemNote(about.ID, item, text, about.Ref(trait.FieldAssignee))}
}

func systemNote(on, item record.ID, text string, mentioned ...record.ID) []record.Mutation {
	said := record.Named(map[string]record.Value{trait.ItemText: record.Text(text)})
	mutations := []record.Mutation{{Op: record.OpAppend, Record: on, Field: trait.FieldNotes, Item: item, Value: said}}
	for _, person := range mentioned {
		if person != (record.ID{}) {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: on, Field: trait.FieldMentioned, Value: record.Ref(person)})
		}
	}
	return mutations
}

// rating gives the mark with which the mail answers a survey; nil for other mail.
func (s *sorting) rating(about, answered *record.State) *ticket.Rating {
	if answered == nil || notice.OccasionIn(answered.Text(connection.FieldTells)) != notice.Survey || !s.desk.Rateable(about) {
		return nil
	}
	said, _ := s.Said(true)
	return ticket.RatingIn(said)
}
