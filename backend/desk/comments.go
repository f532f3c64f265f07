package desk

import (
	"context"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// AddComment appends a text to a ticket's replies, which the requester sees, or to its internal notes. The caller chooses item, so that
// a retry adds it only once. files lists the attached files that belong to the entry; if it is nil, the text decides which ones do.
func (d *Desk) AddComment(ctx context.Context, actor Actor, id record.ID, field, text string, item record.ID, files ...record.ID) (
	*record.State, error,
) {
	intent, err := CommentIntent(id, field, text, item, files)
	if err != nil {
		return nil, err
	}
	return d.Edit(ctx, actor, intent)
}

// CommentIntent returns what AddComment saves. It fails with fault.Invalid for an empty text.
func CommentIntent(id record.ID, field, text string, item record.ID, files []record.ID) (Intent, error) {
	if strings.TrimSpace(text) == "" {
		return Intent{}, fault.New(fault.Invalid, "desk.Say", i18n.T("desk.emptyComment", "Enter a text before sending."))
	}
	action := "note"
	if field == trait.FieldReplies {
		action = "reply"
	}
	entry := map[string]record.Value{trait.ItemText: record.Text(text)}
	if files != nil {
		entry[entryfile.ItemFiles] = entryfile.List(files)
	}
	return Intent{Record: id, Action: action, Mutations: []record.Mutation{{
		Op: record.OpAppend, Field: field, Item: item, Value: record.Named(entry),
	}}}, nil
}

// AppendEntry adds an entry to a list of a record, in the actor's name.
func (d *Desk) AppendEntry(ctx context.Context, actor Actor, state *record.State, field string, entry record.Value) (*record.State, error) {
	item, err := d.NewID()
	if err != nil {
		return nil, err
	}
	m := record.Mutation{Op: record.OpAppend, Record: state.ID, Field: field, Item: item, Value: entry}
	return d.Edit(ctx, actor, Intent{Record: state.ID, Mutations: []record.Mutation{m}})
}

// SystemNote returns the mutations that add an internal note, with the entry id item, to the record on and mention people in it. Zero ids
// in mentioned are skipped.
func SystemNote(on, item record.ID, text string, mentioned ...record.ID) []record.Mutation {
	entry := record.Named(map[string]record.Value{trait.ItemText: record.Text(text)})
	mutations := []record.Mutation{{Op: record.OpAppend, Record: on, Field: trait.FieldNotes, Item: item, Value: entry}}
	for _, person := range mentioned {
		if person != (record.ID{}) {
			mutations = append(mutations, record.Mutation{
				Op: record.OpAdd, Record: on, Field: trait.FieldMentioned, Value: record.Ref(person),
			})
		}
	}
	return mutations
}

// NewEntry returns the mutation that adds a text to a record's replies or notes.
func (d *Desk) NewEntry(state *record.State, field, text string) (record.Mutation, error) {
	item, err := d.NewID()
	m := record.Mutation{
		Op: record.OpAppend, Record: state.ID, Field: field, Item: item,
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
	}
	state.FillSeen(&m)
	return m, err
}

// Locale returns the language of the published configuration, for stored texts that have no particular reader.
func (d *Desk) Locale() i18n.Locale { return d.Rulebook().Configuration.Locale() }

// LocaleFor returns the language of a person, a mailbox or a report. It is the organisation's if the record is nil or has none.
func (d *Desk) LocaleFor(state *record.State) i18n.Locale {
	if state == nil {
		return d.Locale()
	}
	return i18n.For(d.Records().LanguageOf(state), d.Locale().Tag())
}
