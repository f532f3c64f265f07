package desk

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// maxReasonBytes limits the reason for an erasure.
const maxReasonBytes = 1000

// ErasureRequest names content to erase permanently.
type ErasureRequest struct {
	Field string
	Item  record.ID // one entry of a list; zero means everything that the field ever held
	Why   string    // stays in the history, so it must not repeat the erased content
	// KeepInUse spares what is still in use: a field's current value, or an entry's file for the other records that have it.
	KeepInUse bool
}

// Erase permanently erases everything that a field ever held, or one list entry with its file and the leader's notes that repeat it.
// Once that is committed, every device drops the content from records, history, log and disk. Earlier bundles, backups, exports and
// copies are not affected. It fails with fault.Forbidden, fault.Invalid, or fault.Conflict if the content is not committed yet.
func (d *Desk) Erase(ctx context.Context, actor Actor, id record.ID, r ErasureRequest) (*record.State, error) {
	const op = "desk.Redact"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	r.Why = strings.TrimSpace(r.Why)
	if r.Why == "" || len(r.Why) > maxReasonBytes {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"desk.erasureReason",
				"Enter a short reason for the erasure. The reason is kept, so do not repeat the erased content in it.",
			),
		)
	}
	m := record.Mutation{Op: record.OpRedact, Record: id, Field: r.Field, Item: r.Item, Value: record.Text(r.Why)}
	if r.KeepInUse {
		m.Op = record.OpRedactSparing
	}
	if err := d.validator().checkErasable(op, state, &m); err != nil {
		return nil, err
	}
	if r.Item != (record.ID{}) { // the history shows the reason in place of the entry
		m.Value = record.Named(map[string]record.Value{record.EntryText: m.Value})
	}
	draft := record.Draft{Space: state.Space, Author: actor.Person, Action: record.ActionRedact, Mutations: []record.Mutation{m}}
	if err := d.CheckLocally(op, draft); err != nil {
		return nil, err
	}
	drafts := []record.Draft{draft}
	for _, note := range notesRepeating(state, r.Field, r.Item) {
		m.Field, m.Item = trait.FieldNotes, note
		draft.Mutations = []record.Mutation{m}
		drafts = append(drafts, draft)
	}
	if _, err := d.store.Append(ctx, drafts...); err != nil {
		return nil, err
	}
	return d.store.View(id)
}

// validateErasure refuses to erase a field that IsErasable rejects.
func (d validator) validateErasure(r record.Reader, m *record.Mutation) (*record.Reason, error) {
	state, err := r.Committed(m.Record)
	if err != nil || state == nil {
		return nil, err
	}
	if kind, known := d.Kinds().Kind(state.Kind); known {
		if field, known := kind.Field(m.Field); known && IsErasable(state.Kind, &field) {
			return nil, nil
		}
	}
	return record.NewReason(record.ReasonNothing, nothingToEraseMessage, nil), nil
}

// IsErasable reports whether a field holds text written by people, and nothing that the program or the cluster depends on. That excludes
// the records of devices, invites, the cluster and its configuration, a site's unique fields, and sets other than tags and custom fields.
func IsErasable(kind string, field *record.Definition) bool {
	isStructural := slices.Contains([]string{Repository, clusterrecovery.Cluster, identity.Device, identity.Invite}, kind)
	isText := slices.Contains([]record.Type{record.TypeText, record.TypeMarkdown, record.TypeEntry}, field.Type)
	// The leader refuses any edit of these by a person.
	isSLAHistory := slices.Contains([]string{trait.FieldBreaches, trait.FieldReminders, trait.FieldTerms}, field.Name)
	if isStructural || isSLAHistory || !isText {
		return false
	}
	switch field.Rule {
	case record.RuleRegister, record.RuleText, record.RuleList:
		return true
	case record.RuleUnique:
		return kind != identity.Site
	case record.RuleSet:
		return field.Name == trait.FieldTags || strings.HasPrefix(field.Name, record.CustomFieldPrefix)
	}
	return false
}

var nothingToEraseMessage = i18n.T(
	"desk.nothingToErase",
	"There is nothing here that can be erased permanently. Texts and list entries can be erased with their attachments; statuses, numbers, choices and the site's system data cannot.",
)

// checkErasable returns at once the error for an erasure m that the leader would park: fault.Conflict if the record or the content is not
// committed yet, and fault.Invalid if there is nothing to erase. op names the calling operation in the error.
func (d validator) checkErasable(op string, state *record.State, m *record.Mutation) error {
	committed, err := d.store.Committed(state.ID)
	if err != nil {
		return err
	}
	if committed == nil {
		return fault.New(
			fault.Conflict, op, i18n.T("desk.eraseUncommittedRecord", "This record is not committed yet. Erase it after it has synced."),
		)
	}
	hasContent := func(s *record.State) bool {
		f := s.Fields[m.Field]
		return f.Redactable(m)
	}
	switch {
	case hasContent(committed):
		return nil
	case hasContent(state):
		return fault.New(
			fault.Conflict, op, i18n.T("desk.eraseUncommittedContent", "This content is not committed yet. Erase it after it has synced."),
		)
	}
	return fault.New(fault.Invalid, op, nothingToEraseMessage)
}
