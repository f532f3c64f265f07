package service

import (
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/site"
)

// StoreSecret encrypts a connection's secret and saves it in the connection's secret record.
func StoreSecret(ctx context.Context, r *site.ReadContext, conn *record.State, secret string) error {
	drafts, err := SecretDrafts(r, conn, secret)
	if err != nil {
		return err
	}
	return SaveAsOneEdit(ctx, r, drafts)
}

// SecretDrafts encrypts a connection's secret, and returns the drafts that create or update the connection's secret record.
func SecretDrafts(r *site.ReadContext, conn *record.State, secret string) ([]record.Draft, error) {
	return HolderSecretDrafts(r, conn, conn, secret)
}

// HolderSecretDrafts is SecretDrafts for one of the connection.SecretHolders of conn.
func HolderSecretDrafts(r *site.ReadContext, conn, holder *record.State, secret string) ([]record.Draft, error) {
	sealed, err := r.Seal(holder, secret)
	if err != nil {
		return nil, err
	}
	return BookkeepingDrafts(r, conn, connection.KindSecret, connection.SecretID(holder.ID), connection.FieldSealed, sealed)
}

// BookkeepingDrafts returns the drafts that set one field of a connection's bookkeeping record, and create that record if necessary.
func BookkeepingDrafts(
	r *site.ReadContext, conn *record.State, kind string, id record.ID, field string, value record.Value,
) ([]record.Draft, error) {
	if existing := r.Cache.Get(id); existing != nil {
		return r.Desk.EditDrafts(r.Actor, desk.Intent{
			Record: id, Action: "edit", Mutations: []record.Mutation{existing.SetMutation(field, value)},
		})
	}
	draft, _, err := r.Desk.CreationDraft(r.Actor, desk.Creation{
		ID: id, Kind: kind,
		Fields: map[string]record.Value{
			trait.FieldTitle: conn.Shown(trait.FieldTitle), connection.FieldConnection: record.Ref(conn.ID), field: value,
		},
	})
	return []record.Draft{draft}, err
}

// SaveAsOneEdit checks and saves drafts of the same space as one edit with the action of the first, so that the leader commits all of
// them or none. It does nothing without drafts.
func SaveAsOneEdit(ctx context.Context, r *site.ReadContext, drafts []record.Draft) error {
	if len(drafts) == 0 {
		return nil
	}
	edit := drafts[0]
	for _, draft := range drafts[1:] {
		edit.Mutations = slices.Concat(edit.Mutations, draft.Mutations)
	}
	if err := r.Desk.CheckLocally("api.saveConnection", edit); err != nil {
		return err
	}
	_, err := r.Desk.Store().Append(ctx, edit)
	return err
}

// SecretOrigin returns the edit in which a secret was last entered.
func SecretOrigin(records *desk.RecordCache, secret *record.State) record.Origin {
	entered := []record.Origin{secret.Origin(connection.FieldSealed)}
	if entered[0].Author == (record.ID{}) { // the leader has encrypted it again for other nodes
		entered = append(entered, EditsByPeople(records, secret.ID, connection.FieldSealed)...)
	}
	return entered[len(entered)-1]
}

// EditsByPeople returns the committed edits in which people wrote a field, oldest first.
func EditsByPeople(records *desk.RecordCache, id record.ID, field string) (origins []record.Origin) {
	rows, _ := records.Desk().History(id)
	for _, row := range rows {
		if row.Field == field && row.Author != (record.ID{}) && row.Result != "" && row.Result != record.Parked {
			origins = append(origins, record.Origin{Edit: row.Edit, Author: row.Author, At: row.At})
		}
	}
	return origins
}
