package service

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// MailReader is a recipient of a mail.
type MailReader struct {
	Email  string
	Person record.ID // zero for an unknown address
}

// EarlierMessage is a ticket's description or one of its replies, without the quoted part.
type EarlierMessage struct {
	record.Item // its ID is zero for the description
	Text        string
}

// EarlierMessages returns the conversation of a ticket's own party that all readers of a mail may see, newest first. It never contains
// internal notes, even for agents, because a mail's history travels on with every answer and forward. Agents may see all of it.
// Anybody else may see only what they wrote or were sent, so that copying somebody does not disclose what came before.
func EarlierMessages(records *desk.RecordCache, about *record.State, readers []MailReader) []EarlierMessage {
	all := conversationOf(records, lineage.Whole(records.Reader(), about))
	for _, reader := range readers {
		isAgent := reader.Person != (record.ID{}) && records.Desk().IsAgent(reader.Person)
		if isAgent && identity.MayRead(records.Reader(), reader.Person, about) {
			continue
		}
		since, follows := followsSince(records, about, reader.Person)
		all = slices.DeleteFunc(all, func(m EarlierMessage) bool {
			wrote := m.Author == reader.Person && m.Author != record.ID{}
			return !wrote && !wasSentTo(&m, reader, follows && m.When() >= since)
		})
	}
	slices.SortStableFunc(all, func(a, b EarlierMessage) int { return cmp.Compare(a.When(), b.When()) })
	slices.Reverse(all)
	return all
}

// wasSentTo reports whether a message has reached a reader: it names them as a recipient, or they followed the ticket when it was written
// and its author did not choose other recipients.
func wasSentTo(earlier *EarlierMessage, reader MailReader, followed bool) bool {
	m := correspondence.MessageOf(earlier.Item, false)
	return correspondence.Includes(m.Recipients(), reader.Email) || followed && !m.Outgoing
}

// conversationOf returns a ticket's description and the replies that its requester may read, including those of the agents on the tickets
// that it was merged into. Retracted and erased ones are left out.
func conversationOf(records *desk.RecordCache, about *record.State) (all []EarlierMessage) {
	add := func(item record.Item, text string) {
		if text != "" && text != record.Removed {
			all = append(all, EarlierMessage{item, text})
		}
	}
	addReply := func(holder *record.State, reply record.Item) {
		if text, _ := trait.SplitComment(reply.Value); ticket.AudienceIncludes(ticket.AudienceOf(holder.ID, reply), about.ID) {
			add(reply, text)
		}
	}
	opening := record.Item{Origin: about.Created}
	// An agent who forwards a mail creates the ticket, but the description is by the author of that mail.
	if written := about.Origin(trait.FieldDescription); written.Edit == opening.Edit {
		opening.Author = cmp.Or(written.Author, opening.Author)
	}
	add(opening, about.Text(trait.FieldDescription))
	replies := about.Fields[trait.FieldReplies].Items
	retracted, private := trait.Retracted(replies), map[record.ID]bool{}
	for _, reply := range replies {
		if _, known := private[reply.Author]; !known {
			private[reply.Author] = ticketservice.JoinedByMerge(records, about, reply.Author)
		}
		if _, void := retracted[reply.ID]; !void && !private[reply.Author] {
			addReply(about, reply)
		}
	}
	for _, target := range ticketservice.MergeTargets(records, about) {
		if !desk.KeepsRestriction(target.Ticket, about) { // it was restricted after the merge
			break
		}
		for _, reply := range notification.SharedReplies(target.Ticket, target.Since) {
			addReply(target.Ticket, reply)
		}
		for _, reply := range ownRepliesOn(target.Ticket, about.Ref(trait.FieldCaller)) {
			addReply(target.Ticket, reply)
		}
	}
	return all
}

// ownRepliesOn returns the replies that a requester who is not an agent has written on a ticket, except retracted ones.
func ownRepliesOn(state *record.State, requester record.ID) []record.Item {
	replies := state.Fields[trait.FieldReplies].Items
	retracted := trait.Retracted(replies)
	return slices.DeleteFunc(slices.Clone(replies), func(reply record.Item) bool {
		_, void := retracted[reply.ID]
		return void || requester == record.ID{} || reply.Author != requester || !reply.Value.AsNamed()[trait.ItemExternal].AsFlag()
	})
}

// followsSince returns from when a person has been sent a ticket's messages: from its start for the requester, and for a watcher from
// when they were last added. It reports false for anybody else, and for a watcher outside a restricted ticket's team.
func followsSince(records *desk.RecordCache, about *record.State, person record.ID) (since clock.Stamp, follows bool) {
	if !ticketservice.IsParticipant(about, person) {
		return 0, false
	}
	if person == about.Ref(trait.FieldCaller) {
		return 0, true
	}
	for _, row := range historyAcrossMoves(records, about) { // without the history, it is unknown what a watcher has received
		if row.Field == trait.FieldWatchers && len(row.To) > 0 && row.To.AsRef() == person {
			since, follows = max(since, row.At), true
		}
	}
	return since, follows && identity.MayRead(records.Reader(), person, about)
}

// historyAcrossMoves returns the history of a ticket and of its records at earlier sites, in no particular order. What the ticket was
// created with has the time zero. What a move copied is left out, or dated to the arrival if the earlier history is not on this device.
func historyAcrossMoves(records *desk.RecordCache, state *record.State) (all []record.Change) {
	var arrival []record.Change
	for seen := map[record.ID]bool{}; state != nil && !seen[state.ID]; {
		seen[state.ID] = true
		rows, _ := records.Desk().History(state.ID)
		if len(rows) == 0 {
			break
		}
		from, _ := sitemove.MovedFrom(state)
		from, arrival = cmp.Or(from, state.Ref(conversion.FieldFrom)), nil
		for _, row := range rows {
			switch {
			case row.Edit != state.Created.Edit:
				all = append(all, row)
			case from == record.ID{}:
				row.At = 0
				all = append(all, row)
			default:
				row.At = state.Created.At
				arrival = append(arrival, row)
			}
		}
		state = records.Get(from)
	}
	return append(all, arrival...)
}
