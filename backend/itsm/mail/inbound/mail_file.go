package inbound

import (
	"cmp"
	"context"
	"encoding/binary"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// A mail file is an email that a person has saved and adds on their own device. It is routed like mail from a mailbox, but saved as that
// person's edits; see mail_file_edits.go.

// What a mail file has become.
const (
	FileCreatedTicket = "created"
	FileJoinedTicket  = "added" // as a reply or a note
	FileWasKnown      = "known"
)

const opAddMailFile = "integration.AddMailFile"

// MailFiles adds mail files in a person's name.
type MailFiles struct {
	Desk     *desk.Desk
	Actor    desk.Actor
	Numbered func(number string) *record.State
	PutBlob  func(content []byte) (record.Hash, error)
	ReadFile func(attachment.File) ([]byte, error)

	Configuration *config.Configuration // the published one
}

// Add turns a mail into a ticket, or into an entry of the ticket that it answers, and returns the outcome and that ticket. original is the
// stored file. A mail that is known already changes nothing.
func (f *MailFiles) Add(ctx context.Context, m *mail.Mail, original attachment.File) (outcome string, ticketID record.ID, err error) {
	r, err := f.routerFor(m, original)
	if err != nil {
		return "", ticketID, err
	}
	t := r.findThread()
	if known := r.ticketWithMail(t); known != nil {
		return FileWasKnown, known.ID, r.records.Err()
	}
	if about := cmp.Or(t.about, t.related); about != nil && about.IsPlaceholder() ||
		!f.mayRead(r.restrictionFor(cmp.Or(t.about, t.related))) {
		return "", ticketID, fault.New(desk.Restricted, opAddMailFile, i18n.T(
			"mailFile.restricted",
			"This email belongs to a restricted ticket or mailbox. Ask a member of the responsible team to add it.",
		))
	}
	for _, file := range m.Files {
		stored, err := r.Store(file)
		if err != nil {
			return "", ticketID, err
		}
		r.Stored = append(r.Stored, stored)
	}
	routed, drafts := r.route()
	if err := cmp.Or(r.err, r.records.Err()); err != nil {
		return "", ticketID, err
	}
	if routed == mailmodel.SetAside {
		return "", ticketID, fault.New(fault.Invalid, opAddMailFile, i18n.T(
			"mailFile.ownMail", "The service desk itself sent this email. To keep it, open the ticket and attach the file there.",
		))
	}
	if outcome, ticketID = FileJoinedTicket, drafts[0].Mutations[0].Record; routed == mailmodel.Opened {
		outcome = FileCreatedTicket
	} else if r.ticketWithMail(thread{about: r.records.Get(ticketID)}) != nil { // routing knows more ways to a ticket than findThread
		return FileWasKnown, ticketID, nil
	}
	if drafts, err = r.asPersonalEdits(drafts); err == nil {
		_, err = f.Desk.Store().Append(ctx, drafts...)
	}
	return outcome, ticketID, err
}

// mayRead reports whether the person may read records that are restricted to a team, which may be zero.
func (f *MailFiles) mayRead(team record.ID) bool {
	return team == record.ID{} || identity.IsMember(f.Desk.Views(), f.Actor.Person, team)
}

// routerFor returns the router for a mail file. If the mail is addressed to a mailbox, that mailbox's team and restriction apply.
func (f *MailFiles) routerFor(m *mail.Mail, original attachment.File) (*mailRouter, error) {
	records, adjusted := f.Desk.Records(), *m
	people := records.Find(identity.Person, nil)
	r := &mailRouter{desk: f.Desk, records: records, addedBy: f.Actor.Person, IncomingMail: &IncomingMail{
		Mail: &adjusted, Mailbox: &record.State{}, Site: f.Actor.Site, Original: original, Book: identity.NewAddressBook(people),
		Numbered: f.Numbered, Configuration: f.Configuration,
	}}
	for _, own := range mailservice.MailboxAddresses(records) {
		r.Own = append(r.Own, own.Email)
	}
	r.Mailbox = cmp.Or(addressedMailbox(records, m), r.Mailbox)
	r.Reaction = false // whoever adds a bounce or an automatic reply wants to work on it
	r.Others = r.furtherRecipientsOfFile()
	if r.From.Email == "" { // Exchange may name a colleague without an address
		namesakes := slices.DeleteFunc(people, func(one *record.State) bool { return one.Text(identity.FieldTitle) != r.From.Name })
		if len(namesakes) == 1 {
			r.From.Email = strings.ToLower(namesakes[0].Text(identity.FieldEmail))
		}
	}
	err := r.ReplaceReusedID(f.Desk, f.ReadFile)
	r.id = mailmodel.MailID(r.ID)
	// The ids of the files follow from the mail, so that two devices attach each one once, and they sort in the mail's order.
	count := uint16(0)
	r.Original.ID = originalID(r.id)
	r.Store = func(file mail.File) (attachment.File, error) {
		blob, err := f.PutBlob(file.Content)
		id := uuid.NewSHA1(r.id, blob[:])
		binary.BigEndian.PutUint16(id[:], count)
		count++
		return attachment.File{
			ID: id, Blob: blob, Size: int64(len(file.Content)), Name: attachment.SanitiseName(file.Name),
			Media: attachment.NormaliseMediaType(file.Media),
		}, err
	}
	return r, err
}

// originalID returns the id under which a mail file is attached to its ticket.
func originalID(mailID record.ID) record.ID { return uuid.NewSHA1(mailID, []byte("original")) }

// furtherRecipientsOfFile returns a mail file's recipients, except the one from whose inbox it was saved. That is the person who adds it
// or, while no mailbox is set up, a first address in To that is not a known person, which is usually the service desk's shared address.
func (r *mailRouter) furtherRecipientsOfFile() []mail.Address {
	isUser := func(one mail.Address) bool {
		person := r.Book.Correspondent(one.Email)
		return person != nil && person.ID == r.addedBy
	}
	isInboxUnknown := len(r.Own) == 0 && !isUser(r.From) && !slices.ContainsFunc(r.Others, isUser)
	hasTo := len(r.Others) > 0 && !correspondence.Includes(r.Cc, r.Others[0].Email)
	if isInboxUnknown && hasTo && r.Book.Correspondent(r.Others[0].Email) == nil {
		return r.Others[1:]
	}
	return slices.DeleteFunc(slices.Clone(r.Others), isUser)
}

// addressedMailbox returns the mailbox in a mail's To or Cc whose rules apply to its file, or nil. One that restricts its tickets wins.
func addressedMailbox(records *desk.RecordCache, m *mail.Mail) (found *record.State) {
	for _, mailbox := range records.Find(connection.KindMailbox, nil) {
		if isAddressedTo(m, mailbox) && (found == nil || isUnrestricted(found)) {
			found = mailbox
		}
	}
	return found
}

func isUnrestricted(mailbox *record.State) bool {
	return mailbox.Ref(mailmodel.FieldRestrictTo) == record.ID{}
}

// mailboxOfFile returns the mailbox whose copy of the mail its file stands for: the one that it is addressed to, or else the oldest
// unrestricted one. It returns zero if there is none.
func (r *mailRouter) mailboxOfFile() record.ID {
	mailboxes := r.records.Find(connection.KindMailbox, nil)
	general := slices.DeleteFunc(mailboxes, func(mailbox *record.State) bool { return !isUnrestricted(mailbox) })
	return cmp.Or(addressedMailbox(r.records, r.Mail), cmp.Or(general...), &record.State{}).ID
}

// isFromFile reports whether a person added the mail from a file.
func (r *mailRouter) isFromFile() bool { return r.addedBy != record.ID{} }

// ticketWithMail returns the ticket that already has the mail, or nil. t is the thread that the mail continues.
func (r *mailRouter) ticketWithMail(t thread) *record.State {
	if known := cmp.Or(r.ticketsOfCopies()...); known != nil || t.about == nil {
		return known
	}
	for _, member := range ticketservice.WithMerged(r.records, t.about) {
		entries := slices.Concat(member.Fields[trait.FieldReplies].Items, member.Fields[trait.FieldNotes].Items)
		if slices.ContainsFunc(entries, func(entry record.Item) bool { return entry.ID == entryID(r.id) }) {
			return t.about
		}
	}
	return nil
}

// firstCopyOf returns the record of the first mail that was received with a Message-ID, or nil. A mail file has no such record, because
// only the system may create one. Its ticket is found by its id, and the result is then an unsaved record that points to that ticket.
// It names a mailbox only for the mail that is being routed, because the recipients of others are unknown.
func (r *mailRouter) firstCopyOf(messageID string) *record.State {
	id := mailmodel.MailID(messageID)
	received := r.records.Get(id)
	if received != nil && received.Ref(connection.FieldAbout) != (record.ID{}) || r.records.Get(entryID(id)) == nil {
		return received
	}
	var mailbox record.ID
	if messageID == r.ID {
		mailbox = r.mailboxOfFile()
	}
	refTo := func(id record.ID) record.Field {
		return record.Field{Rule: record.RuleRegister, Values: []record.Held{{Value: record.Ref(id)}}}
	}
	return &record.State{ID: id, Kind: mailmodel.KindMail, Fields: map[string]record.Field{
		connection.FieldAbout: refTo(entryID(id)), connection.FieldConnection: refTo(mailbox),
	}}
}
