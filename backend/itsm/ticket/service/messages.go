package service

import (
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/correspondence"
)

// ShowPicture replaces placeholder, which marks an inline picture in a mail's text and quoted text, with the path of the stored file. It
// does nothing for an empty placeholder, as for an ordinary attachment.
func (m *Message) ShowPicture(placeholder, path string) {
	if placeholder != "" {
		m.Text, m.Quoted = strings.ReplaceAll(m.Text, placeholder, path), strings.ReplaceAll(m.Quoted, placeholder, path)
	}
}

// Message is a mail or portal message that a node records for somebody who has no desktop.
type Message struct {
	ID           record.ID // chosen by the caller, so that it is recorded only once
	Action       string    // desk.ActionMail or desk.ActionPortal
	From         record.ID // zero if the sender is unknown
	Text, Quoted string
	Note         bool        // an internal note, not a reply
	Audience     []record.ID // on a merge target, the tickets whose people may read it; empty means all
	Mailed       bool
	Unverified   bool // see trait.ItemUnverified; it does not count as an agent's, whoever From is
	Header       correspondence.Header
	Side         record.ID // the side conversation of a note, or zero
	Files        []attachment.File
}

// CreationFromMessage returns the system edit that creates the record c, with a message's id, action and files, in the name of its
// sender. The message's text is not used; the caller puts it into c.
func CreationFromMessage(d *desk.Desk, c desk.Creation, m *Message) (record.Draft, error) {
	c.ID, c.Action = m.ID, m.Action
	draft, _, err := d.CreationDraft(desk.Actor{}, c)
	marked := *m
	marked.Files = slices.Clone(m.Files)
	for i, file := range m.Files {
		marked.Files[i].Inline = strings.Contains(c.Fields[trait.FieldDescription].AsText(), attachment.Path(m.ID, file.ID))
	}
	return marked.ApplyTo(draft, m.ID), err
}

// MessageEntry returns the mutation that appends a message to a record's replies or notes.
func MessageEntry(d *desk.Desk, on record.ID, m *Message) record.Mutation {
	values := correspondence.EntryValues(m.Text, m.Quoted, &m.Header)
	values[trait.ItemExternal], values[trait.ItemMailed] = record.Flag(m.Unverified || !mayWorkOn(d, m.From, on)), record.Flag(m.Mailed)
	if m.Unverified {
		values[trait.ItemUnverified] = record.Flag(true)
	}
	if m.Side != (record.ID{}) {
		values[trait.ItemSide] = record.Ref(m.Side)
	}
	if len(m.Audience) > 0 {
		values[ticket.ItemAudience] = ticket.EncodeAudience(on, m.Audience)
	}
	entry := record.Mutation{Op: record.OpAppend, Record: on, Field: trait.FieldReplies, Item: m.ID, Value: record.Named(values)}
	if m.Note {
		entry.Field = trait.FieldNotes
	}
	return entry
}

// mayWorkOn reports whether a person is an agent who can read a record, which need not exist yet. An agent outside a restricted record's
// team takes part in its mail thread like any other external person.
func mayWorkOn(d *desk.Desk, person, id record.ID) bool {
	state := d.Records().Get(id)
	return d.IsAgent(person) && (state == nil || identity.MayRead(d.Views(), person, state))
}

// MessageEdits returns the system edits that add a message to a record. A requester's answer causes desk.TransitionAfterReply,
// even if it is kept as a note. The note of a requester who is an agent is ordinary work on the ticket.
func MessageEdits(d *desk.Desk, state *record.State, m *Message) []record.Draft {
	entry := MessageEntry(d, state.ID, m)
	state.FillSeen(&entry)
	drafts := []record.Draft{m.ApplyTo(record.Draft{Space: state.Space, Action: m.Action, Mutations: []record.Mutation{entry}}, state.ID)}
	step, waits := desk.TransitionAfterReply(d, state)
	if waits && !(m.Note && d.IsAgent(m.From)) && IsRequester(d.Records(), state, m.From) {
		step.By = m.From
		drafts = append(drafts, record.Draft{Space: state.Space, Action: m.Action, Mutations: []record.Mutation{step}})
	}
	return drafts
}

// ApplyTo adds the message's files to a draft, as attachments of the record on, and attributes all mutations to the sender.
func (m *Message) ApplyTo(draft record.Draft, on record.ID) record.Draft {
	for _, file := range m.Files {
		draft.Mutations = append(draft.Mutations, record.Mutation{
			Op: record.OpAppend, Record: on, Field: attachment.Field, Item: file.ID, Value: file.Value(),
		})
	}
	for i := range draft.Mutations {
		draft.Mutations[i].By = m.From
	}
	draft.Blobs = attachment.Blobs(draft.Mutations)
	return draft
}
