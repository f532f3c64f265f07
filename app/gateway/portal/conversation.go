package portal

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// message is a description or reply with its attachments.
type message struct {
	ID, RecordID record.ID
	IsResolution bool // it is a resolution that the requester did not accept
	Author, Text string
	Side         string // fromDesk, fromVisitor or fromOther
	Quoted       string // the signature and earlier mails below a reply by mail
	At           clock.Stamp
	Files        []attachment.File
}

// description returns a record's description, or else its body, as a message with its author and attachments.
func (v *visit) description(state *record.State) message {
	text := cmp.Or(state.Text(trait.FieldDescription), state.Text(knowledge.FieldBody))
	if formers := lineage.Former(v.records.Reader(), state); len(formers) > 0 && len(entryfile.Of(state).Files(state.ID)) == 0 {
		state = formers[0] // it has the author and the files
	}
	text = v.services.Desk.FormOf(state).Display(text, v.Locale)
	origin := state.Created
	// An agent who forwards a mail creates the ticket, but the description is by the author of that mail.
	if written := state.Origin(trait.FieldDescription); written.Edit == origin.Edit && written.When() == origin.When() {
		origin.Author = cmp.Or(written.Author, origin.Author)
	}
	return v.messageOn(state, origin, text, entryfile.Of(state).Files(state.ID))
}

// visibleMessages returns the description and replies of a thread that the visitor may read.
func (v *visit) visibleMessages(t thread) (all []message) {
	if t.since == 0 && !conversion.IsFormer(t.state) {
		all = append(all, v.description(t.state))
	}
	replies, files := t.state.Fields[trait.FieldReplies].Items, entryfile.Of(t.state)
	retracted := trait.Retracted(replies)
	for _, item := range replies {
		if _, doesNotCount := retracted[item.ID]; doesNotCount || item.When() < t.since || v.isForOtherRequester(t, item) {
			continue
		}
		text, quoted := trait.SplitComment(item.Value)
		entry := v.messageOn(t.state, item.Origin, text, files.Files(item.ID))
		entry.ID = item.ID
		// The history below the mail of an agent or a supplier may quote internal mail.
		if item.Author == v.person.ID ||
			item.Value.AsNamed()[trait.ItemExternal].AsFlag() && ticketservice.IsParticipant(t.state, item.Author) {
			entry.Quoted = quoted
		}
		all = append(all, entry)
	}
	return all
}

// earlierResolutions returns the resolutions of a thread that were cleared because a message reopened the ticket. One that an agent
// corrected or withdrew is not among them.
func (v *visit) earlierResolutions(t thread) (all []message, err error) {
	if len(t.state.Fields[trait.FieldReplies].Items) == 0 {
		return nil, nil
	}
	history, err := v.node.Store.History(v.r.Context(), t.state.ID)
	var written record.Change
	for _, change := range history {
		switch text := change.From.AsText(); {
		case change.Field != trait.FieldResolutionText, change.Result == record.Parked:
		case change.To.AsText() != "":
			written = change
		case text != "" && written.At >= t.since && (change.Action == desk.ActionPortal || change.Action == desk.ActionMail):
			entry := v.messageOn(t.state, record.Origin{Author: written.Author}, text, embeddedFiles(t.state, text))
			entry.ID, entry.At = uuid.NewSHA1(t.state.ID, fmt.Append(nil, "resolution ", len(all))), written.At
			entry.Side, entry.IsResolution = fromDesk, true
			all = append(all, entry)
		}
	}
	return all, err
}

// omitRepeatedResolutions clears the text of the service desk's replies that the page also shows as the current or an earlier resolution,
// as it would after "Send and set status". Such a reply keeps the files that its text does not embed.
func omitRepeatedResolutions(messages []message, current string) {
	resolutions := []string{strings.TrimSpace(current)}
	for _, m := range messages {
		if m.IsResolution {
			resolutions = append(resolutions, strings.TrimSpace(m.Text))
		}
	}
	for i, m := range messages {
		if m.Side == fromDesk && !m.IsResolution && m.ID != m.RecordID && slices.Contains(resolutions, strings.TrimSpace(m.Text)) {
			isEmbedded := func(file attachment.File) bool { return strings.Contains(m.Text, file.ID.String()) }
			messages[i].Text, messages[i].Files = "", slices.DeleteFunc(slices.Clone(m.Files), isEmbedded)
		}
	}
}

// messageOn builds a message of a record with the author and time in origin. One without a named author is attributed to the portal.
func (v *visit) messageOn(state *record.State, origin record.Origin, text string, files []attachment.File) message {
	return message{
		ID: state.ID, RecordID: state.ID, Author: cmp.Or(v.services.Desk.NameOf(origin.Author), v.PortalName()), Text: text,
		At: origin.When(), Files: files, Side: v.sideOf(state, origin.Author),
	}
}

// Who a message is from. The templates use these values as class names.
const (
	fromDesk    = "desk"
	fromVisitor = "own"
	fromOther   = "other"
)

// sideOf returns who a message on a record is from. An agent who is its requester does not speak for the service desk there.
func (v *visit) sideOf(state *record.State, author record.ID) string {
	switch {
	case author == v.person.ID:
		return fromVisitor
	case !ticket.IsTicket(state.Kind), ticketservice.IsRequester(v.records, state, author):
		return fromOther
	case author == record.ID{}, v.services.Desk.IsAgent(author):
		return fromDesk
	}
	return fromOther
}
