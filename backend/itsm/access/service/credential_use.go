package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/monitoring/alert"
)

// secretFields names, by kind, the field with the hash of a credential. Whoever wrote that field last is the credential's issuer.
var secretFields = map[string]string{
	access.KindToken: alert.FieldToken, alert.KindSource: alert.FieldToken, clusterrecovery.Cluster: clusterrecovery.FieldMetricsToken,
	access.KindSignInMethod: access.FieldLinkHash,
}

// firstUseID returns the id of the record which shows that a record's current token has been used. It is a separate record, because an
// edit of the token's own would undo a concurrent archiving.
func firstUseID(holder *record.State) record.ID {
	return connection.ProgressID(holder.ID, "used "+string(holder.Shown(secretFields[holder.Kind])))
}

// isUnused reports whether a record's token or link is known never to have been used.
func isUnused(d *desk.Desk, holder *record.State) bool {
	if holder.Kind == access.KindSignInMethod {
		return holder.Text(access.FieldMethodType) == ""
	}
	if holder.Origin(identity.FieldUseTracked).Edit != holder.Origin(secretFields[holder.Kind]).Edit {
		return false
	}
	use, err := d.Store().View(firstUseID(holder))
	return use == nil && err == nil
}

// HasLapsed reports whether a record's token or link was still unused when its issuer became inactive.
func HasLapsed(records *desk.RecordCache, holder *record.State) bool {
	issued := holder.Origin(secretFields[holder.Kind])
	return identity.HasLeftSince(records.Get(issued.Author), issued.At) && isUnused(records.Desk(), holder)
}

// UseToken records the first use of a record's token, which the caller has verified. It fails with fault.Forbidden if the token has lapsed
// or stems from a lost device.
func UseToken(d *desk.Desk, holder *record.State) error {
	records := d.CommittedRecords()
	if StemsFromLostDevice(records, holder) || records.Err() != nil {
		return cmp.Or[error](records.Err(), fault.New(fault.Forbidden, "integration.UseToken", i18n.T(
			"integration.tokenOfLostDevice", "This token was revoked together with the lost device that issued it. Generate a new token.",
		)))
	}
	if !isUnused(d, holder) {
		return nil
	}
	if HasLapsed(records, holder) || records.Err() != nil {
		return cmp.Or[error](records.Err(), fault.New(fault.Forbidden, "integration.UseToken", i18n.T(
			"integration.tokenLapsed", "This token was revoked when the person who issued it became inactive. Generate a new token.",
		)))
	}
	// A full disk must not stop reads and metrics. The next request tries again.
	if drafts, err := d.UpsertDrafts(desk.Creation{ID: firstUseID(holder), Kind: connection.KindProgress}); err == nil && len(drafts) > 0 {
		_, _ = d.Store().Append(context.Background(), drafts...)
	}
	return nil
}

// trackCredentials marks the people whom an edit deactivates or reactivates, and the tokens that it issues. An imported token gets no mark,
// because it may have been used unnoticed.
func trackCredentials(c *desk.EffectContext) (marks []record.Mutation) {
	for i := range c.Edit.Mutations {
		m := &c.Edit.Mutations[i]
		after := c.Touched[m.Record]
		if after == nil || after.Kind != identity.Person && secretFields[after.Kind] == "" || after.Kind == access.KindSignInMethod {
			continue
		}
		before, err := c.Reader.Committed(after.ID)
		switch field := secretFields[after.Kind]; {
		case err != nil, slices.ContainsFunc(marks, func(mark record.Mutation) bool { return mark.Record == after.ID }):
		case after.Kind == identity.Person:
			if before != nil && identity.IsActive(before) != identity.IsActive(after) {
				marks = append(marks, after.SetMutation(identity.FieldWasInactive, record.Flag(true)))
			}
		case m.Field != field, len(m.Value) == 0, c.Edit.Action == desk.ActionImport:
		case before == nil || !before.Shown(field).Equal(m.Value):
			marks = append(marks, after.SetMutation(identity.FieldUseTracked, record.Flag(true)))
		}
	}
	return marks
}

// secretHolders returns the records that hold a token or link, or a sign-in method made from one.
func secretHolders(records *desk.RecordCache) []*record.State {
	return slices.DeleteFunc(slices.Concat(
		records.Find(access.KindToken, nil), records.Find(alert.KindSource, nil), records.Find(access.KindSignInMethod, nil),
		records.OfKind(clusterrecovery.Cluster, []record.ID{clusterrecovery.ClusterID}),
	), func(holder *record.State) bool { return len(holder.Shown(secretFields[holder.Kind])) == 0 })
}

// revocationOf returns the mutation that revokes a record's credential. A record that is more than its credential stays.
func revocationOf(holder *record.State) record.Mutation {
	if holder.Kind == alert.KindSource || holder.Kind == clusterrecovery.Cluster {
		return holder.SetMutation(secretFields[holder.Kind], nil)
	}
	return record.Mutation{Op: record.OpArchive, Record: holder.ID, Seen: holder.SeenAll()}
}

// LapsedRevocations returns the system edits that remove lapsed tokens and links, so that no page treats them as valid.
func LapsedRevocations(records *desk.RecordCache) (drafts []record.Draft) {
	for _, holder := range secretHolders(records) {
		if HasLapsed(records, holder) {
			drafts = append(drafts, desk.SystemDraft(holder.Space, desk.ActionUpsert, []record.Mutation{revocationOf(holder)}))
		}
	}
	return drafts
}
