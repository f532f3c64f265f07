package inbound

import (
	"cmp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// maxMailWatchers limits how many other recipients of a mail become watchers of its ticket.
const maxMailWatchers = 10

// IncomingMail is a received mail whose files are already stored.
type IncomingMail struct {
	*mail.Mail
	Mailbox  *record.State
	Site     string
	Original attachment.File
	Stored   []attachment.File // one for each of Files
	Own      []string          // the addresses of all mailboxes, in lower case
	Book     identity.AddressBook
	Numbered func(number string) *record.State
	Imported func(legacyNumber string) *record.State       // finds a ticket that came by API; may be nil
	Store    func(file mail.File) (attachment.File, error) // for the files inside an attached mail
	Held     *record.State                                 // the record in which the mail waited as spam, or nil
	reusedID string                                        // the Message-ID, if ID is a substitute for it

	Configuration *config.Configuration // the published one
}

// mailRouter decides what one mail becomes: a new ticket, a reply, a note or a rating.
type mailRouter struct {
	*IncomingMail
	evidence
	desk        *desk.Desk
	records     *desk.RecordCache
	id          record.ID
	personEdits []record.Draft // edits of people and deliveries, which are saved first
	seenPeople  []record.ID
	err         error
	addedBy     record.ID // who added the mail from a file; zero for mail from a mailbox
}

// ReceiveMail returns the system edits for a mail. One of them creates the mail's own record together with the ticket or entry that it
// becomes, so that neither exists without the other.
func ReceiveMail(d *desk.Desk, a *IncomingMail) ([]record.Draft, error) {
	s := &mailRouter{IncomingMail: a, desk: d, records: d.Records(), id: mailmodel.MailID(a.ID)}
	if s.firstCopyOf(a.ID) != nil {
		s.id = furtherCopyID(a.ID, a.Mailbox.ID)
	}
	outcome, drafts := s.route()
	s.discloseSecrets()
	if err := cmp.Or(s.err, s.records.Err()); err != nil {
		return nil, err
	}
	mailRecord := desk.Creation{Kind: mailmodel.KindMail, Site: drafts[0].Space.Site(), Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(s.title()), connection.FieldConnection: record.Ref(a.Mailbox.ID),
		mailmodel.FieldSender:    record.Text(a.From.Email),
		mailmodel.FieldMessageID: record.Text(a.messageID()), mailmodel.FieldOutcome: record.Text(outcome),
		mailmodel.FieldNoReceipt: record.Flag(a.NoReceipt),
	}}
	if outcome == mailmodel.SetAside { // any other mail follows the restriction of its ticket
		mailRecord.Fields[record.FieldRestrictedTo] = record.Ref(drafts[0].Space.Team())
	} else {
		mailRecord.Fields[connection.FieldAbout] = record.Ref(drafts[0].Mutations[0].Record)
	}
	if !a.Invitation.From.IsZero() {
		mailRecord.Fields[trait.FieldStart], mailRecord.Fields[trait.FieldEnd] = record.Instant(clock.At(a.Invitation.From)),
			record.Instant(clock.At(a.Invitation.To))
	}
	combined, err := ticketservice.CreationFromMessage(d, mailRecord, &ticketservice.Message{
		ID: s.id, Action: desk.ActionMail, Files: []attachment.File{a.Original},
	})
	combined.Mutations = append(combined.Mutations, drafts[0].Mutations...)
	combined.Blobs = attachment.Blobs(combined.Mutations)
	drafts[0] = combined
	drafts = s.withinAuthority(append(s.personEdits, drafts...))
	return drafts, cmp.Or(err, s.records.Err())
}

// route returns the outcome to record for the mail and at least one draft that carries it out. Loops, duplicates and reactions such as
// bounces that match no ticket are set aside; other mail without a ticket opens one, as does a public reply to a closed or archived ticket.
// The rest becomes a reply, a rating or, if automatic or internal, a note, and an agent's verified internal answer to a page assigns them
// an unassigned ticket. A mail that names an agent, approver or team member as its sender without proof does none of that in their name.
func (r *mailRouter) route() (outcome string, drafts []record.Draft) {
	t := r.withSideConversation(r.findThread())
	r.weighEvidence(t)
	t = r.withinEvidence(r.withinRestriction(r.divertFromCopy(t)))
	machine := slices.ContainsFunc(r.Mailbox.Texts(mailmodel.FieldMachineSenders), func(one string) bool {
		return strings.EqualFold(one, r.From.Email)
	})
	recorded := t.about != nil && slices.ContainsFunc(r.ticketsOfCopies(), func(one *record.State) bool { return one.ID == t.about.ID })
	switch {
	case r.isLoop(), recorded, t.about == nil && r.Reaction && !machine:
		return mailmodel.SetAside, []record.Draft{{Space: record.RestrictedSpace(r.Site, r.restrictionFor(cmp.Or(t.about, t.related)))}}
	case t.about == nil:
		return mailmodel.Opened, r.newTicketDrafts(t)
	case t.side != (record.ID{}) && len(r.Bounces) == 0:
		return mailmodel.Noted, r.sideMessageDrafts(t)
	case r.Automatic:
		return mailmodel.Noted, r.automaticMailDrafts(t)
	case r.lacksAuthority(t.about):
		return mailmodel.Noted, r.unverifiedNoteDrafts(t)
	case r.rating(t) != nil:
		draft, err := ticketservice.RatingEdit(r.desk, t.about, r.rating(t), r.message(t))
		r.err = cmp.Or(r.err, err)
		return mailmodel.Noted, []record.Draft{draft}
	}
	// An agent's mail is passed on to the requester only if it answers a notification that was sent to that agent.
	proven := r.isVerified && !r.isFromFile() && t.answered != nil && r.isAgent(r.From) &&
		t.answered.Ref(connection.FieldRecipient) == r.Book.ByAddress(r.From.Email).ID
	internal := r.isInternal(t, proven)
	// Internal mail stays a note on a closed ticket too, because the description of a new one would be public.
	if ticketservice.NeedsFollowUp(r.desk, t.about) && (!internal || r.isRequester(t.about, r.author(t))) {
		next := r.openFollowUp(t.about)
		if next == nil || r.lacksAuthority(next) {
			return mailmodel.Opened, r.newTicketDrafts(t)
		}
		t = r.threadOfTicket(next)
	}
	m := r.message(t)
	if m.Mailed, m.Note = !proven, internal; len(r.otherRecipients()) > 0 {
		m.Header = mailservice.WithParticipants(r.records, t.about, r.header())
	}
	if !internal {
		m.Audience = r.audience(t, m.From)
	}
	drafts, assignee := ticketservice.MessageEdits(r.desk, t.about, m), t.about.Ref(trait.FieldAssignee)
	switch {
	case !internal && !r.isRequester(t.about, r.sender()):
		return mailmodel.Replied, r.withStartOfWork(t.about, drafts)
	case !internal:
		return mailmodel.Replied, drafts
	case proven && t.occasion() == notification.Page && assignee == (record.ID{}):
		assignment := t.about.SetMutation(trait.FieldAssignee, record.Ref(m.From))
		assignment.By = m.From
		taking := record.Draft{Space: t.about.Space, Action: desk.ActionMail, Mutations: []record.Mutation{assignment}}
		drafts = append(drafts, r.withStartOfWork(t.about, []record.Draft{taking})...)
	// a note notifies only whom it mentions, and somebody outside awaits an answer
	case !r.desk.IsAgent(m.From) && assignee != (record.ID{}):
		mention := record.Mutation{Op: record.OpAdd, Record: t.about.ID, Field: trait.FieldMentioned, Value: record.Ref(assignee)}
		drafts[0].Mutations = append(drafts[0].Mutations, mention)
	}
	return mailmodel.Noted, drafts
}

// withStartOfWork adds the edit that moves a new ticket out of its initial status, if the first draft is an agent's answer or assignment.
func (r *mailRouter) withStartOfWork(state *record.State, drafts []record.Draft) []record.Draft {
	drafts, err := r.desk.WithStartOfWork(state, drafts)
	r.err = cmp.Or(r.err, err)
	return drafts
}

// isClosed reports whether a record is in the closed phase of its workflow. A record that is only resolved is not.
func (r *mailRouter) isClosed(state *record.State) bool {
	return r.desk.PhaseOf(state) == string(workflow.Closed)
}

// addPersonEdits queues edits of person records, such as creating an unknown sender, to be saved with the incoming mail. err is the error
// from building them; the router remembers the first one.
func (r *mailRouter) addPersonEdits(drafts []record.Draft, err error) {
	r.personEdits, r.err = append(r.personEdits, drafts...), cmp.Or(r.err, err)
}

// personID returns the id of the person who has or had an address, and queues their creation if they are unknown. A stranger does not
// get the name of an agent, under which their messages would pass for the service desk's.
func (r *mailRouter) personID(who mail.Address) record.ID {
	if person := r.Book.Correspondent(who.Email); person != nil {
		return person.ID
	}
	if slices.ContainsFunc(r.records.EverNamed(identity.Person, who.Name), r.desk.IsAgent) {
		who.Name = ""
	}
	id, drafts, err := ticketservice.PersonByAddress(r.desk, r.Book, who, desk.ActionMail)
	if !slices.Contains(r.seenPeople, id) {
		r.seenPeople = append(r.seenPeople, id)
		r.addPersonEdits(drafts, err)
	}
	r.err = cmp.Or(r.err, err)
	return id
}

// markBounced queues the edit that records on a person the address whose mail bounced. An empty address clears it.
func (r *mailRouter) markBounced(person *record.State, address string) {
	if person != nil {
		r.addPersonEdits(r.desk.UpsertDrafts(desk.Creation{
			ID: person.ID, Action: desk.ActionMail, Fields: map[string]record.Value{identity.FieldBounced: record.Text(address)},
		}))
	}
}

// title returns the mail's subject, or a placeholder in the mailbox's language if it has none.
func (r *mailRouter) title() string {
	return cmp.Or(r.Subject, r.desk.LocaleFor(r.Mailbox).Text(i18n.T("integration.noSubject", "Email without a subject")))
}

// ticketTitle returns the title of the ticket that the mail opens. A follow-up drops what a notification put before the earlier title.
func (r *mailRouter) ticketTitle(t thread) string {
	title := r.Title(t.about != nil, func(number string) bool { return r.threadByNumber(number).about != nil })
	if t.about != nil && t.answered != nil && strings.HasSuffix(title, ": "+t.about.Text(trait.FieldTitle)) {
		return t.about.Text(trait.FieldTitle)
	}
	return cmp.Or(title, r.title())
}

// entryID returns the id of the ticket, reply or note that a received mail becomes.
func entryID(received record.ID) record.ID { return uuid.NewSHA1(received, nil) }

// EntryOfMail returns the id of the reply or note that the record of a received mail has become.
func EntryOfMail(received *record.State) record.ID { return entryID(received.ID) }

// message returns the mail as an entry of a thread, or for the zero thread as a description, with its pictures in place. A file that
// the record has already, such as a logo, is not added again. It also queues the creation of an unknown author, names a nameless sender,
// and clears the sender's bounced address.
func (r *mailRouter) message(t thread) *ticketservice.Message {
	m := &ticketservice.Message{ID: entryID(r.id), Action: desk.ActionMail, From: r.personID(r.author(t))}
	m.Text, m.Quoted = r.splitReply(t)
	on := m.ID
	var attached []attachment.File
	if t.about != nil {
		on, attached = t.about.ID, attachment.Of(t.about)
	}
	for i, file := range r.Stored {
		if at := slices.IndexFunc(attached, func(f attachment.File) bool { return f.Blob == file.Blob && f.Name == file.Name }); at >= 0 {
			file = attached[at]
		} else {
			m.Files = append(m.Files, file)
		}
		m.ShowPicture(r.Files[i].Placeholder, attachment.Path(on, file.ID))
	}
	r.attachIfPartial(m)
	if sender := r.Book.ByAddress(r.From.Email); sender != nil && !r.Automatic && sender.Text(identity.FieldBounced) == r.From.Email {
		r.markBounced(sender, "")
	}
	r.nameSender()
	m.Text, m.Unverified = cmp.Or(strings.TrimSpace(m.Text), markdown.Escape(r.title())), !r.isCredible()
	r.markIfUnverified(m, t.about)
	return m
}

// attachIfPartial attaches the raw incoming mail to the ticket message m, and says so in its text, if the mail could not be parsed
// completely.
func (r *mailRouter) attachIfPartial(m *ticketservice.Message) {
	if r.Partial {
		m.Files = append(m.Files, r.Original)
		notice := i18n.T("integration.partlyRead", "This email could not be read completely. The original is attached.")
		if r.Encrypted {
			notice = i18n.T(
				"integration.encryptedMail",
				"This email is encrypted. Open the attached original in a mail program that has the key, or ask for an unencrypted copy.",
			)
		}
		m.Text += "\n\n" + r.desk.LocaleFor(r.Mailbox).Text(notice)
	}
}

// newTicketDrafts returns the edits that create an incident from the mail, linked to the ticket of t, if any, and to those of the mail's
// other copies. Unless the mail is automatic, up to maxMailWatchers other recipients become watchers, and a note reports any excess. If an
// agent forwards a mail, its original author becomes the requester and the agent's remark a note. An unverified agent's mail chooses
// neither the requester in this way nor any watchers.
func (r *mailRouter) newTicketDrafts(t thread) []record.Draft {
	related := cmp.Or(t.about, t.related)
	var m, remark *ticketservice.Message
	requester, title := r.requester(), r.ticketTitle(t)
	choosesPeople := r.unverifiedSender(nil) == "" || r.isFromFile() && r.desk.IsAgent(r.addedBy)
	if forward := r.agentsForward(); forward != nil {
		m, remark = r.forwardMessages(forward, r.personID(r.author(thread{})))
		if r.markIfUnverified(remark, nil); remark.Unverified {
			remark.From = record.ID{}
		}
		if title = cmp.Or(forward.Subject, title); !choosesPeople {
			r.markIfUnverified(m, nil)
		} else if forward.From.Email != "" && !r.isMailboxAddress(forward.From) {
			requester = forward.From
		}
	} else {
		m = r.message(thread{})
	}
	c := desk.Creation{Kind: ticket.Incident, Site: r.Site, Elements: map[string][]record.Value{}, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(title), trait.FieldDescription: record.Text(cmp.Or(m.Text, markdown.Escape(title))),
		trait.FieldCaller: record.Ref(r.personID(requester)), ticket.FieldChannel: record.Text("email"),
		trait.FieldTeam: r.Mailbox.Shown(trait.FieldTeam), record.FieldRestrictedTo: record.Ref(r.restrictionFor(related)),
	}}
	if home := r.records.HomeSite(r.records.Get(c.Fields[trait.FieldCaller].AsRef())); home != "" && r.desk.SyncsSite(home) {
		c.Site = home
	}
	linked := map[record.ID]bool{}
	if t.about != nil {
		ticketservice.AsFollowUp(r.records, &c, t.about)
		linked[t.about.ID] = true
	}
	for _, one := range append(r.ticketsOfCopies(), related) {
		if one != nil && !linked[one.ID] {
			linked[one.ID] = true
			as := link.RelatesTo
			if migration.IsCopy(one) {
				as, c.Elements[trait.FieldTags] = link.FollowsUp, []record.Value{record.Text(migration.FollowUpTag)}
			}
			c.Elements[record.FieldLinks] = append(c.Elements[record.FieldLinks], record.Link{As: as, To: one.ID}.Value())
		}
	}
	others := slices.DeleteFunc(r.otherRecipients(), func(one mail.Address) bool { return r.Automatic || one.Email == requester.Email })
	var leftOut []string
	for _, one := range others[:min(len(others), maxMailWatchers)] {
		if !choosesPeople {
			leftOut = append(leftOut, one.Email)
			continue
		}
		c.Elements[trait.FieldWatchers] = append(c.Elements[trait.FieldWatchers], record.Ref(r.personID(one)))
	}
	draft, err := ticketservice.CreationFromMessage(r.desk, c, m)
	if r.err = cmp.Or(r.err, err); len(leftOut) > 0 {
		note := r.desk.LocaleFor(r.Mailbox).Text(i18n.T(
			"integration.unverifiedRecipients", "The email is unverified, so its other recipients were not added as watchers: {{.addresses}}",
			"addresses", strings.Join(leftOut, ", "),
		))
		draft.Mutations = append(draft.Mutations, desk.SystemNote(m.ID, r.id, markdown.Escape(note))...)
	} else if len(others) > maxMailWatchers {
		note := r.desk.LocaleFor(r.Mailbox).Text(i18n.T(
			"integration.tooManyRecipients", "The email had {{.recipients}} other recipients. Only the first {{.limit}} receive replies.",
			"recipients", len(others), "limit", maxMailWatchers,
		))
		draft.Mutations = append(draft.Mutations, desk.SystemNote(m.ID, r.id, note)...)
	}
	if remark == nil {
		return []record.Draft{draft}
	}
	creditDescription(&draft, r.personID(requester))
	// The remark is an edit of its own, because the requester sees all files of the edit that creates the ticket.
	note := record.Draft{
		Space: draft.Space, Action: desk.ActionMail, Mutations: []record.Mutation{ticketservice.MessageEntry(r.desk, m.ID, remark)},
	}
	return []record.Draft{draft, remark.ApplyTo(note, m.ID)}
}

// automaticMailDrafts returns the edits that add an out-of-office reply or a bounce as a note, without changing the status. A bounce note
// mentions the assignee. If the address does not exist, it also queues in r the edit that marks this on the person.
func (r *mailRouter) automaticMailDrafts(t thread) []record.Draft {
	about := t.about
	var lines []string
	for _, bounce := range r.Bounces {
		r.markUndelivered(t, bounce)
		lines = append(lines, BounceNote(r.desk.LocaleFor(r.Mailbox), bounce))
		// A made-up bounce must not cut an agent off from their pages and notifications.
		if address := (mail.Address{Email: bounce.Email}); bounce.IsBadAddress() && (!r.isAgent(address) || r.answersMailTo(t, address)) {
			r.markBounced(r.Book.ByAddress(bounce.Email), bounce.Email)
		}
	}
	if len(lines) > 0 {
		return []record.Draft{AssigneeNote(about, entryID(r.id), strings.Join(lines, "\n"))}
	}
	body, below := r.SplitReply(true)
	heading := i18n.T("integration.automaticMail", "Automatic email from {{.address}}:", "address", markdown.Escape(r.From.Email))
	text := r.desk.LocaleFor(r.Mailbox).Text(heading) + "\n\n" + body
	m := &ticketservice.Message{ID: entryID(r.id), Action: desk.ActionMail, Text: text, Quoted: below, Note: true, Files: r.Stored}
	m.Unverified = !r.isCredible()
	r.markIfUnverified(m, about)
	return ticketservice.MessageEdits(r.desk, about, m)
}

// BounceNote returns the text which says that a mail was not delivered.
func BounceNote(locale i18n.Locale, bounce mail.Bounce) string {
	return markdown.Escape(locale.Text(i18n.T(
		"integration.bounce", "The email to {{.address}} could not be delivered: {{.reason}}",
		"address", bounce.Email, "reason", cmp.Or(bounce.Diagnosis, bounce.Status),
	)))
}

// AssigneeNote returns the system edit that adds a note, with the id item, to a record and mentions its assignee.
func AssigneeNote(about *record.State, item record.ID, text string) record.Draft {
	return record.Draft{
		Space: about.Space, Action: desk.ActionMail, Mutations: desk.SystemNote(about.ID, item, text, about.Ref(trait.FieldAssignee)),
	}
}

// rating returns the rating with which the mail answers a satisfaction survey, or nil for other mail.
func (r *mailRouter) rating(t thread) *ticket.Rating {
	if t.occasion() != notification.Survey || !ticketservice.IsRateable(r.desk, t.about) {
		return nil
	}
	body, _ := r.splitReply(t)
	return ticket.ParseRating(markdown.Unescape(mail.WithoutQuotations(body)))
}
