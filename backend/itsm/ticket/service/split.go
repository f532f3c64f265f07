package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

const opSplit = "ticket.Split"

// SplitRequest names a message and the ticket to make of it.
type SplitRequest struct {
	NewTicketRequest
	Item  string `json:"item" doc:"a reply or note of the ticket, or the ticket's own id for its description"`
	Title string `json:"title"`
}

// splitMessage is a description, reply or note without its quoted part.
type splitMessage struct {
	record.Item
	text   string
	isNote bool
}

// Split creates a linked ticket from a copy of a message and its files, and returns it. A note stays a note there, and the actor is the
// requester of its ticket. Repeating a request returns the same ticket. It fails with fault.NotFound for a withdrawn or erased message.
func Split(ctx context.Context, r *site.ReadContext, state *record.State, in *SplitRequest) (site.RecordSummary, error) {
	entered, err := in.customValues(r, opSplit, state)
	if err != nil {
		return site.RecordSummary{}, err
	}
	m, err := findMessage(state, in.Item)
	if err != nil {
		return site.RecordSummary{}, err
	}
	records, title := r.Desk.Records(), strings.TrimSpace(in.Title)
	id := splitID(records, m.ID, in.Kind, title)
	if records.Get(id) == nil {
		c := splitCreation(records, r.Actor, state, m, in.Kind)
		c.ID, c.Fields[trait.FieldTitle] = id, record.Text(title)
		maps.Copy(c.Fields, entered)
		drafts, err := splitDrafts(r.Desk, r.Actor, state, m, c)
		if err = cmp.Or(err, records.Err()); err == nil {
			_, err = r.Desk.Store().Append(ctx, drafts...)
		}
		if err != nil {
			return site.RecordSummary{}, err
		}
	}
	return r.RecordSummary(id), nil
}

func findMessage(state *record.State, item string) (*splitMessage, error) {
	id, err := site.ParseID(item)
	if err != nil {
		return nil, err
	}
	m := &splitMessage{}
	if id == state.ID {
		m.ID, m.Origin, m.text = id, state.Origin(trait.FieldDescription), state.Text(trait.FieldDescription)
	}
	for _, field := range []string{trait.FieldReplies, trait.FieldNotes} {
		items := state.Fields[field].Items
		_, isVoid := trait.Retracted(items)[id]
		if at := slices.IndexFunc(items, func(one record.Item) bool { return one.ID == id }); at >= 0 && !isVoid {
			m.Item, m.isNote = items[at], field == trait.FieldNotes
			m.text, _ = trait.SplitComment(m.Value)
		}
	}
	if m.text == "" || m.text == record.Removed {
		return nil, fault.New(fault.NotFound, opSplit, i18n.T(
			"ticket.splitNoMessage", "This message is not on the ticket, or was withdrawn or erased. Choose another message.",
		))
	}
	return m, nil
}

// splitID returns the id of the ticket with this kind and title that was split from a message, or else the next free one. Every device
// counts alike, so two people who split a message offline do not make two tickets.
func splitID(records *desk.RecordCache, message record.ID, kind, title string) record.ID {
	for n := 0; ; n++ {
		id := lineage.SplitID(message, n)
		if made := records.Get(id); made == nil || made.Kind == kind && made.Text(trait.FieldTitle) == title && !made.Archived {
			return id
		}
	}
}

// splitCreation returns the ticket for a message of holder, without its texts. Its requester is somebody who can read the message already.
func splitCreation(records *desk.RecordCache, actor desk.Actor, holder *record.State, m *splitMessage, kind string) desk.Creation {
	current := CurrentTicket(records, holder)
	c := desk.CreationLike(records.Desk(), current, kind, func(field string) bool {
		return field == trait.FieldTeam || field == ticket.FieldChannel
	})
	c.Action, c.Fields[trait.FieldSplitFrom] = offline.ActionSplit, record.Ref(holder.ID)
	c.Fields[record.FieldRestrictedTo] = record.Ref(cmp.Or(holder.RestrictedTo(), current.RestrictedTo()))
	c.Elements[record.FieldLinks] = []record.Value{record.Link{As: link.RelatesTo, To: current.ID}.Value()}
	if m.Value.AsNamed()[trait.ItemMailed].AsFlag() || len(c.Fields[ticket.FieldChannel]) == 0 {
		c.Fields[ticket.FieldChannel] = record.Text("email")
	}
	party := lineage.Current(records, records.Get(cmp.Or(append(ticket.AudienceOf(holder.ID, m.Item), holder.ID)...)), lineage.Conversion)
	switch {
	case m.isNote, party == nil:
		c.Fields[trait.FieldCaller] = record.Ref(actor.Person)
	case m.Value.AsNamed()[trait.ItemExternal].AsFlag() && m.Author != record.ID{}:
		c.Fields[trait.FieldCaller] = record.Ref(m.Author)
	default:
		c.Fields[trait.FieldCaller], c.Fields[trait.FieldCallerName] = party.Shown(trait.FieldCaller), party.Shown(trait.FieldCallerName)
	}
	return c
}

// splitDrafts returns the edits that create the ticket c with a message of holder.
func splitDrafts(d *desk.Desk, actor desk.Actor, holder *record.State, m *splitMessage, c desk.Creation) ([]record.Draft, error) {
	text, ids, files := copyFiles(d, holder, m, c.ID)
	if !m.isNote {
		c.Fields[trait.FieldDescription] = record.Text(text)
	}
	draft, _, err := d.CreationDraft(actor, c)
	if err == nil {
		err = d.CheckLocally(opSplit, draft)
	}
	if err != nil {
		return nil, err
	}
	if !m.isNote {
		at := slices.IndexFunc(draft.Mutations, func(one record.Mutation) bool { return one.Field == trait.FieldDescription })
		draft.Mutations[at].By = m.Author
		draft.Mutations, draft.Blobs = append(draft.Mutations, files...), attachment.Blobs(files)
		return []record.Draft{draft}, nil
	}
	// The note is an edit of its own, because a requester sees all files of the edit that creates a ticket.
	note := draft
	note.IsEffect, note.Blobs = true, attachment.Blobs(files)
	note.Mutations = append(files, record.Mutation{
		Op: record.OpAppend, Record: c.ID, Field: trait.FieldNotes, Item: lineage.CopiedEntryID(c.ID, m.ID), By: m.Author,
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text), entryfile.ItemFiles: entryfile.List(ids)}),
	})
	return []record.Draft{draft, note}, nil
}

// copyFiles returns the mutations that attach the files of a message to a new ticket, their ids there, and the text that embeds those.
func copyFiles(d *desk.Desk, holder *record.State, m *splitMessage, to record.ID) (text string, ids []record.ID, files []record.Mutation) {
	text = m.text
	for _, owner := range lineage.WithFormer(d.Views(), holder) {
		entry := m.ID
		if entry == holder.ID { // a conversion leaves the description's files on the former record
			entry = owner.ID
		}
		for _, file := range entryfile.Of(owner).Files(entry) {
			id := lineage.CopiedEntryID(to, file.ID)
			text, ids = strings.ReplaceAll(text, attachment.Path(owner.ID, file.ID), attachment.Path(to, id)), append(ids, id)
			files = append(files, record.Mutation{Op: record.OpAppend, Record: to, Field: attachment.Field, Item: id, Value: file.Value()})
		}
	}
	return text, ids, files
}

// isRepeatedSplit reports whether somebody else has already split the message into a ticket of the same kind and title.
func isRepeatedSplit(r record.Reader, e *record.Edit) (bool, error) {
	if e.Action != offline.ActionSplit || len(e.Mutations) == 0 {
		return false, nil
	}
	made, err := r.Committed(e.Mutations[0].Record)
	if made == nil || made.IsPlaceholder() {
		return false, err
	}
	title := desk.ValuesSetBy(e.Mutations)[made.ID][trait.FieldTitle]
	return made.Kind == e.Mutations[0].Kind && made.Shown(trait.FieldTitle).Equal(title) || desk.HasAllEntries(made, e.Mutations), nil
}
