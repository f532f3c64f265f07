package inbound

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/mail/mailmodel"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// ReplaceReusedID gives a mail a substitute ID if a different mail has already been received under its Message-ID, so that it is not
// taken for a duplicate. readFile returns a stored original, and is called only if the Message-ID is known.
func (a *IncomingMail) ReplaceReusedID(d *desk.Desk, readFile func(attachment.File) ([]byte, error)) error {
	r := &mailRouter{IncomingMail: a, desk: d, records: d.Records()}
	isTaken := func(id string) bool {
		if file, wasAdded := r.mailFileWith(id); wasAdded {
			if isCopy, isRead := r.isCopyOfFile(file, readFile); isRead {
				return !isCopy
			}
		}
		copies := r.copiesOf(id)
		return len(copies) > 0 && !slices.ContainsFunc(copies, func(one *record.State) bool { return r.isCopyOf(one, readFile) })
	}
	if isTaken(a.ID) {
		id, byContent := a.SubstituteIDs()
		if isTaken(id) {
			id = byContent
		}
		a.reusedID, a.ID = a.ID, id
	}
	return r.records.Err()
}

// messageID returns the Message-ID under which the mail was sent.
func (a *IncomingMail) messageID() string { return cmp.Or(a.reusedID, a.ID) }

// answeredID returns the substitute ID of the mail that this one answers, if a reference is to a reused Message-ID and the subject shows
// which of its mails is meant. Otherwise it returns the reference.
func (r *mailRouter) answeredID(reference string) string {
	answered := mail.Mail{ID: reference, Subject: r.Title(true, func(string) bool { return true })}
	if id, _ := answered.SubstituteIDs(); r.firstCopyOf(id) != nil {
		return id
	}
	return reference
}

// mailFileWith returns the mail file that somebody has added under a Message-ID, as a ticket or to the thread of this mail.
func (r *mailRouter) mailFileWith(messageID string) (file attachment.File, wasAdded bool) {
	id := mailmodel.MailID(messageID)
	holders := []*record.State{r.records.Get(entryID(id))}
	if about := r.findThread().about; about != nil {
		holders = append(holders, ticketservice.WithMerged(r.records, about)...)
	}
	for _, holder := range holders {
		if holder != nil && !wasAdded {
			file, wasAdded = attachment.Find(holder, originalID(id))
		}
	}
	return file, wasAdded
}

// isCopyOfFile reports whether the mail is the one in a stored original. isRead is false if that is not on this device. Outlook rewrites
// the sender, the text and the files, so only the subject and the date of its files are compared with those of other formats.
func (r *mailRouter) isCopyOfFile(original attachment.File, readFile func(attachment.File) ([]byte, error)) (isCopy, isRead bool) {
	raw, err := readFile(original)
	if err != nil {
		return false, false
	}
	other, media, err := mail.ReadFile(raw)
	if err != nil { // A mailbox accepts more than a file may hold.
		other = mail.Read(raw)
	}
	if (media == mail.OutlookMedia) != (r.Original.Media == mail.OutlookMedia) {
		other.From = r.From
		return r.HasHeadersOf(other), true
	}
	isFile := r.Original.Media != "" // Whoever adds a file expects its attachments to be stored.
	return r.IsCopyOf(other) && (!isFile || other.HasFilesOf(r.Mail)), true
}

// isCopyOf reports whether the mail is the one that a record stands for. If the original has not reached this device, the record's sender
// and subject decide, or the title of a mail file's ticket. Otherwise, only a mail that was written later counts as different.
func (r *mailRouter) isCopyOf(received *record.State, readFile func(attachment.File) ([]byte, error)) bool {
	opened := r.records.Get(entryID(received.ID))
	if originals := attachment.Of(received); len(originals) > 0 {
		if isCopy, isRead := r.isCopyOfFile(originals[0], readFile); isRead {
			return isCopy
		}
		known := &mail.Mail{From: mail.Address{Email: received.Text(mailmodel.FieldSender)}, Subject: received.Text(trait.FieldTitle)}
		if r.Subject != "" && !r.HasHeadersOf(known) {
			return false
		}
	} else if r.records.Get(received.ID) == nil && r.Subject != "" && wasOpenedByOtherMail(opened, r.Subject) {
		return false
	}
	stored := cmp.Or(r.records.Get(received.ID), opened, received)
	return !r.Date.After(stored.Created.At.Time().Add(mail.CopyDateTolerance))
}

// wasOpenedByOtherMail reports whether a ticket still has the title that its mail gave it, and a subject is no form of that.
func wasOpenedByOtherMail(state *record.State, subject string) bool {
	if state == nil || state.Origin(trait.FieldTitle).Edit != state.Created.Edit {
		return false
	}
	title := state.Text(trait.FieldTitle)
	return !strings.Contains(subject, title) && !strings.Contains(title, subject)
}

// opensOtherMail reports whether the mutations that create a ticket come from another mail than the existing ticket with its id.
// A mailbox words a description differently from a desktop.
func opensOtherMail(state *record.State, mutations []record.Mutation) bool {
	values, files := desk.ValuesSetBy(mutations)[state.ID], state.Files("")
	isComparable := state.Created.Author != record.ID{} && state.Origin(trait.FieldDescription).Edit == state.Created.Edit
	return wasOpenedByOtherMail(state, values[trait.FieldTitle].AsText()) ||
		isComparable && state.Text(trait.FieldDescription) != values[trait.FieldDescription].AsText() ||
		slices.ContainsFunc(attachment.Blobs(mutations), func(blob record.Hash) bool { return !slices.Contains(files, blob) })
}

// guardReusedID refuses a mail file that was added without knowing of another mail with its Message-ID. Unlike the usual refusal of a
// repeated creation, it leaves no attachments on the other ticket.
func guardReusedID(c *desk.GuardContext) (*record.Reason, error) {
	if c.Action != desk.ActionMailFile || len(c.Mutations) == 0 || c.Mutations[0].Op != record.OpCreate {
		return nil, nil
	}
	state, err := c.Reader.Committed(c.Mutations[0].Record)
	if state == nil || state.IsPlaceholder() || !opensOtherMail(state, c.Mutations) {
		return nil, err
	}
	return record.NewReason(record.ReasonExists, i18n.T(
		"mailFile.reusedID", "Another email with the same Message-ID has opened this ticket. Add your file again to get a ticket for it.",
	), nil), nil
}
