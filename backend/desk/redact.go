package desk

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// whyBytesMax bounds the reason of a removal.
const whyBytesMax = 1000

// Removal is the wish to remove something for good.
type Removal struct {
	Field string
	Item  record.ID // of a list: this entry; zero: all that the field ever held
	Why   string    // stays in the history, so it must not repeat what is removed
	// Sparing leaves what is still in use: of a field what it holds now, of an entry its file, for the other records that have it.
	Sparing bool
}

// Redact removes what a field of a record ever held, or one entry of a list with its file, for good. It is in force once it is agreed: then every device that
// hears of it drops the content from records, history, log and disk. Bundles and backups that were made before, exports and what people copied are out of
// reach. Faults: fault.Forbidden, fault.Invalid, fault.Conflict (it is not agreed yet).
func (d *Desk) Redact(ctx context.Context, actor Actor, id record.ID, r Removal) (*record.State, error) {
	const op = "desk.Redact"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	r.Why = strings.TrimSpace(r.Why)
	if r.Why == "" || len(r.Why) > whyBytesMax {
		return nil, fault.New(fault.Invalid, op, "Say in a sentence why it is removed, without repeating it: the reason stays.")
	}
	m := record.Mutation{Op: record.OpRedact, Record: id, Field: r.Field, Item: r.Item, Value: record.Text(r.Why)}
	if r.Sparing {
		m.Op = record.OpRedactSparing
	}
	if err := d.validator().removable(op, state, &m); err != nil {
		return nil, err
	}
	if r.Item != (record.ID{}) { // the history shows it where entries stand
		m.Value = record.Named(map[string]record.Value{record.EntryText: m.Value})
	}
	draft := record.Draft{Space: state.Space, Author: actor.Person, Action: record.ActionRedact, Mutations: []record.Mutation{m}}
	if err := d.PermitLocally(op, draft); err != nil {
		return nil, err
	}
	if _, err := d.store.Append(ctx, draft); err != nil {
		return nil, err
	}
	return d.store.View(id)
}

// unremovable gives the reason why what a mutation names can never be removed for good: what holds the site together, and what is no text of a person.
func (d validator) unremovable(r record.Reader, m *record.Mutation) (*record.Reason, error) {
	state, err := r.Committed(m.Record)
	if err != nil || state == nil {
		return nil, err
	}
	if kind, known := d.Kinds().Kind(state.Kind); known {
		if field, known := kind.Field(m.Field); known && Removable(state.Kind, &field) {
			return nil, nil
		}
	}
	return &record.Reason{Code: record.ReasonNothing, Sentence: nothingToRemove}, nil
}

// Removable reports whether a field of a kind has words of people, and none that the program goes by.
func Removable(kind string, field *record.Definition) bool {
	holdsTogether := slices.Contains([]string{Repository, clusterrecovery.Cluster, identity.Device, identity.Invite}, kind)
	worded := slices.Contains([]record.Type{record.TypeText, record.TypeMarkdown, record.TypeEntry}, field.Type)
	if holdsTogether || !worded {
		return false
	}
	switch field.Rule {
	case record.RuleRegister, record.RuleText, record.RuleList:
		return true
	case record.RuleUnique:
		return kind != identity.Site
	case record.RuleSet:
		return field.Name == trait.FieldTags || strings.HasPrefix(field.Name, record.OwnPrefix)
	}
	return false
}

const nothingToRemove = "There is nothing there that can be removed for good. Texts and entries of lists can, with their files; states, numbers, choices and what holds the site together cannot."

// removable refuses what the group would park: the leader removes what is agreed and nothing else.
func (d validator) removable(op string, state *record.State, m *record.Mutation) error {
	agreed, err := d.store.Committed(state.ID)
	if err != nil {
		return err
	}
	if agreed == nil {
		return fault.New(fault.Conflict, op, "This record is not agreed yet. Remove it once it is.")
	}
	held := func(s *record.State) bool {
		f := s.Fields[m.Field]
		return f.Redactable(m)
	}
	switch {
	case held(agreed):
		return nil
	case held(state):
		return fault.New(fault.Conflict, op, "This is not agreed yet. Remove it once it is.")
	}
	return fault.New(fault.Invalid, op, nothingToRemove)
}
