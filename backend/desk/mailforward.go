package desk

import (
	"cmp"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/attachment"
	"holdfast/backend/mail"
	"holdfast/backend/record"
)

// remarkOf returns the id of the note that holds what an agent wrote around the mail that they forwarded.
func remarkOf(received record.ID) record.ID { return uuid.NewSHA1(received, []byte("remark")) }

// agentsForward returns what an agent forwards, also through the hands of other agents; nil for other mail.
func (s *sorting) agentsForward() *mail.Forward {
	const forwardsMax = 5
	if !s.isAgent(s.From) {
		return nil
	}
	forward := s.Forwarded()
	for i := 0; forward != nil && s.isAgent(forward.From) && i < forwardsMax; i++ {
		forward = cmp.Or(forward.Inner(), forward)
	}
	return forward
}

// forwardMessages returns the description and the internal note that a forward becomes.
// The note takes the files that show the remark: the pictures in it, and the whole mail if that is attached.
func (s *sorting) forwardMessages(forward *mail.Forward, from record.ID) (description, note *Message) {
	description = &Message{ID: entryOf(s.id), Action: ActionMail, From: from, Text: forward.Original}
	note = &Message{ID: remarkOf(s.id), Action: ActionMail, From: from, Note: true, Text: forward.Remark, Quoted: forward.Header}
	note.Text = cmp.Or(note.Text, inLanguage(s.Mailbox, "Forwarded without a comment.", "Ohne Kommentar weitergeleitet."))
	for i, file := range s.Stored {
		owner, place := description, s.Files[i].Place
		if place != "" && !strings.Contains(forward.Original, place) {
			owner = note
		}
		owner.Files = append(owner.Files, file)
		if place != "" {
			path := attachment.Path(description.ID, file.ID)
			description.Text, note.Text = strings.ReplaceAll(description.Text, place, path), strings.ReplaceAll(note.Text, place, path)
		}
	}
	s.attachIfPartial(note)
	return description, note
}
