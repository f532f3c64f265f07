package service

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// mayReturnMessages reports whether a ticket's merge was undone, or it has replies for the people of certain tickets.
func mayReturnMessages(_ *desk.Desk, state *record.State) bool {
	hasAudience := func(reply record.Item) bool { return bytes.Contains(reply.Value, []byte(ticket.ItemAudience)) }
	return wasUnmerged(state) || slices.ContainsFunc(state.Fields[trait.FieldReplies].Items, hasAudience)
}

func wasUnmerged(state *record.State) bool {
	merge := state.Fields[ticket.FieldMergedInto]
	return len(merge.Values) > 0 && (len(merge.Replaced) > 0 || len(merge.Values[0].Value) == 0)
}

// endedMerge is a time during which a ticket was merged into another.
type endedMerge struct {
	duplicate    record.ID
	since, until clock.Stamp
}

// returnMessages proposes to give a ticket whose merge was undone the replies that its people have written or received on the target.
// The target looks too, because a reply may arrive after the undo.
func returnMessages(c *desk.JobContext) ([]record.Draft, error) {
	if !mayReturnMessages(c.Desk, c.State) {
		return nil, nil
	}
	records := c.Desk.RecordsFrom(c.Reader)
	drafts := messagesToReturn(records, c.State, endedMerge{})
	var rows []record.Change
	if wasUnmerged(c.State) {
		rows, _ = c.Desk.History(c.State.ID) // without it, the next change tries again
	}
	var since clock.Stamp
	for _, row := range rows {
		if row.Field != ticket.FieldMergedInto || row.Commit == 0 {
			continue
		}
		if target := records.Get(row.From.AsRef()); target != nil {
			for _, holder := range append(MergeTargets(records, target), MergeTarget{Ticket: target}) {
				merge := endedMerge{c.State.ID, max(since, holder.Since), row.At}
				drafts = append(drafts, messagesToReturn(records, holder.Ticket, merge)...)
			}
		}
		since = row.At
	}
	return drafts, records.Err()
}

// messagesToReturn returns the edits that copy a ticket's replies to the tickets that they are for and that are no longer merged with it.
// A reply that is for none of its own people then counts only there.
func messagesToReturn(records *desk.RecordCache, holder *record.State, merge endedMerge) (drafts []record.Draft) {
	replies := holder.Fields[trait.FieldReplies].Items
	retracted, current := trait.Retracted(replies), CurrentTicket(records, holder)
	for _, reply := range replies {
		if _, isVoid := retracted[reply.ID]; isVoid || holder.IsInTransit() {
			continue
		}
		audience := ticket.AudienceOf(holder.ID, reply)
		if len(audience) == 0 && merge.since <= reply.When() && reply.When() < merge.until {
			audience = []record.ID{holder.ID, merge.duplicate}
			if reply.Value.AsNamed()[trait.ItemExternal].AsFlag() {
				audience = audience[1:]
				if IsParticipant(holder, reply.Author) || !IsParticipant(records.Get(merge.duplicate), reply.Author) {
					continue
				}
			}
		}
		var separated []*record.State
		for _, id := range audience {
			to := lineage.Current(records, records.Get(id), lineage.Same)
			if to != nil && to.Space == holder.Space && !to.IsInTransit() && CurrentTicket(records, to).ID != current.ID {
				separated = append(separated, to)
			}
		}
		for _, to := range separated {
			copied := returnedReply(holder, to, reply, len(audience) == 1, readersOn(records, to, holder, reply))
			if !desk.HasAllEntries(lineage.Whole(records, to), copied[:1]) {
				drafts = append(drafts, desk.SystemDraft(to.Space, desk.ActionCopyEntries, copied))
			}
			if mark := returnMark(holder, to, reply, len(separated) == len(audience)); !desk.HasAllEntries(holder, mark) {
				drafts = append(drafts, desk.SystemDraft(holder.Space, desk.ActionCopyEntries, mark))
			}
		}
	}
	return drafts
}

// readersOn returns the tickets whose people may read the copy of a reply: the one that gets it, and for an agent's reply to everybody
// also those that were merged into that one at the time.
func readersOn(records *desk.RecordCache, to, holder *record.State, reply record.Item) []record.ID {
	tickets := []record.ID{to.ID}
	if len(ticket.AudienceOf(holder.ID, reply)) > 0 || reply.Value.AsNamed()[trait.ItemExternal].AsFlag() {
		return tickets
	}
	for _, merged := range MergedTickets(records, to) {
		if slices.ContainsFunc(MergeTargets(records, merged), func(t MergeTarget) bool {
			return t.Ticket.ID == to.ID && t.Since <= reply.When()
		}) {
			tickets = append(tickets, merged.ID)
		}
	}
	return tickets
}

// returnMark returns the mutation by which an erasure of a reply finds its copy. It is a retraction, which nobody sees: of the reply if
// that has left the ticket, and otherwise of itself.
func returnMark(holder, to *record.State, reply record.Item, hasLeft bool) []record.Mutation {
	id := uuid.NewSHA1(reply.ID, fmt.Append(nil, trait.ItemReturned, to.ID, hasLeft))
	entry := trait.Retraction(id).AsNamed()
	if hasLeft {
		entry = trait.Retraction(reply.ID).AsNamed()
	}
	entry[trait.ItemReturned] = record.Ref(to.ID)
	return []record.Mutation{{
		Op: record.OpAppend, Record: holder.ID, Field: trait.FieldReplies, Item: id, Value: record.Named(entry),
		By: reply.Author, On: reply.When().Add(time.Millisecond),
	}}
}

// returnedReply returns the mutations that copy a reply and then its files to another ticket. One that others have received too keeps
// only its text, because its recipients and quotations may be theirs.
func returnedReply(holder, to *record.State, reply record.Item, isOnlyTheirs bool, readers []record.ID) []record.Mutation {
	entry := maps.Clone(reply.Value.AsNamed())
	if !isOnlyTheirs {
		text, _ := trait.SplitComment(reply.Value)
		entry = map[string]record.Value{trait.ItemText: record.Text(text), trait.ItemExternal: entry[trait.ItemExternal]}
		maps.DeleteFunc(entry, func(_ string, value record.Value) bool { return len(value) == 0 })
	}
	mutations := []record.Mutation{{
		Op: record.OpAppend, Record: to.ID, Field: trait.FieldReplies, Item: reply.ID, By: reply.Author, On: reply.When(),
	}}
	var ids []record.ID
	text := entry[trait.ItemText].AsText()
	for _, file := range entryfile.Of(holder).Files(reply.ID) {
		ids, text = append(ids, file.ID), strings.ReplaceAll(text, attachment.Path(holder.ID, file.ID), attachment.Path(to.ID, file.ID))
		mutations = append(mutations, record.Mutation{
			Op: record.OpAppend, Record: to.ID, Field: attachment.Field, Item: file.ID, Value: file.Value(),
			By: reply.Author, On: reply.When(),
		})
	}
	entry[trait.ItemText], entry[entryfile.ItemFiles] = record.Text(text), entryfile.List(ids)
	entry[ticket.ItemAudience], entry[trait.ItemReturned] = ticket.EncodeAudience(to.ID, readers), record.Ref(holder.ID)
	mutations[0].Value = record.Named(entry)
	return mutations
}
