package inbound

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// forwardNoteID returns the id of the note that holds what an agent wrote around the mail that they forwarded.
func forwardNoteID(received record.ID) record.ID { return uuid.NewSHA1(received, []byte("remark")) }

// agentsForward returns the original mail that an agent forwards, even through several agents. It returns nil for other mail, and for a
// mail file that somebody who is not an agent adds.
func (r *mailRouter) agentsForward() *mail.Forward {
	const forwardsMax = 5
	if !r.isAgent(r.From) || r.isFromFile() && !r.desk.IsAgent(r.addedBy) {
		return nil
	}
	forward := r.Forwarded()
	for i := 0; forward != nil && r.isAgent(r.completeAuthor(forward)) && i < forwardsMax; i++ {
		forward = cmp.Or(forward.Inner(), forward)
	}
	return forward
}

// completeAuthor gives an author who is only named the address of the one active person of that name, and returns them.
func (r *mailRouter) completeAuthor(forward *mail.Forward) mail.Address {
	if forward.From.Email != "" || forward.From.Name == "" {
		return forward.From
	}
	names := []string{forward.From.Name}
	if last, first, isInverted := strings.Cut(forward.From.Name, ", "); isInverted {
		names = append(names, first+" "+last)
	}
	var addresses []string
	for _, name := range names {
		for _, person := range r.records.OfKind(identity.Person, r.records.EverNamed(identity.Person, name)) {
			if identity.IsActive(person) && strings.EqualFold(person.Text(identity.FieldTitle), name) {
				addresses = append(addresses, person.Text(identity.FieldEmail))
			}
		}
	}
	if addresses = slices.Compact(addresses); len(addresses) == 1 {
		forward.From.Email = strings.ToLower(addresses[0])
	}
	return forward.From
}

// forwardMessages returns the description and the internal note that a forward becomes, both attributed to from, the forwarding agent. It
// stores the files of the original, keeping any error in r.err. The note takes every file that is not known to come from the author of
// the original, including an attached original.
func (r *mailRouter) forwardMessages(forward *mail.Forward, from record.ID) (description, note *ticketservice.Message) {
	description = &ticketservice.Message{ID: entryID(r.id), Action: desk.ActionMail, From: from, Text: forward.Original}
	note = &ticketservice.Message{
		ID: forwardNoteID(r.id), Action: desk.ActionMail, From: from, Note: true, Text: forward.Remark, Quoted: forward.Header,
	}
	if forward.From.Email == "" && forward.Header != "" { // The agent stays the requester, so only the header says whose words these are.
		description.Text, note.Quoted = forward.Header+"\n\n"+forward.Original, ""
	}
	note.Text = cmp.Or(
		note.Text,
		r.desk.LocaleFor(r.Mailbox).Text(i18n.T("integration.forwardedWithoutComment", "Forwarded without a comment.")),
	)
	for i, file := range r.Files {
		same := func(one mail.File) bool {
			return one.Placeholder == file.Placeholder && bytes.Equal(one.Content, file.Content)
		}
		if file.Placeholder == "" || !slices.ContainsFunc(forward.Files, same) {
			note.Files = append(note.Files, r.Stored[i])
			note.ShowPicture(file.Placeholder, attachment.Path(description.ID, r.Stored[i].ID))
		}
	}
	for _, file := range forward.Files {
		stored, err := r.Store(file)
		r.err = cmp.Or(r.err, err)
		description.Files = append(description.Files, stored)
		description.ShowPicture(file.Placeholder, attachment.Path(description.ID, stored.ID))
		note.ShowPicture(file.Placeholder, attachment.Path(description.ID, stored.ID))
	}
	r.attachIfPartial(note)
	return description, note
}

// creditDescription records the author of a forwarded mail as the author of the description. The agent remains the ticket's creator.
func creditDescription(draft *record.Draft, author record.ID) {
	for i := range draft.Mutations {
		if draft.Mutations[i].Field == trait.FieldDescription {
			draft.Mutations[i].By = author
		}
	}
}
