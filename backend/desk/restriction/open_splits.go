package restriction

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

func wasSplit(_ *desk.Desk, state *record.State) bool {
	return len(state.Shown(trait.FieldSplitFrom)) > 0
}

func mayHaveOpenSplit(d *desk.Desk, state *record.State) bool {
	return wasSplit(d, state) || state.Space.IsRestricted() && d.RulesOf(state.Kind).IsTicket
}

// reportOpenSplits proposes one note on a restricted ticket for each unrestricted one with which it shares a message. The restriction is
// not passed on, because a split often separates a confidential matter from an ordinary one.
func reportOpenSplits(c *desk.JobContext) (drafts []record.Draft, _ error) {
	if !mayHaveOpenSplit(c.Desk, c.State) {
		return nil, nil
	}
	records := c.Desk.RecordsFrom(c.Reader)
	for _, shared := range lineage.SharedBySplits(records, c.State) {
		if shared.Own.Field == attachment.Field || !shared.Own.HasContent() || !shared.Other.HasContent() {
			continue
		}
		restricted := lineage.Current(c.Reader, shared.Own.Holder, lineage.Conversion)
		open := lineage.Current(c.Reader, shared.Other.Holder, lineage.Conversion)
		if !restricted.Space.IsRestricted() {
			restricted, open = open, restricted
		}
		if !restricted.Space.IsRestricted() || restricted.IsInTransit() || open.Destination().IsRestricted() {
			continue
		}
		text := c.Desk.Locale().Text(i18n.T(
			"desk.splitCopyOpen",
			"Because of a split, a message of this ticket is also on {{.ticket}}, which is not restricted. Restrict that ticket too if the message is confidential.",
			"ticket", open.Text(trait.FieldNumber),
		))
		told := []record.ID{restricted.Origin(record.FieldRestrictedTo).Author, restricted.Ref(trait.FieldAssignee)}
		told = slices.DeleteFunc(slices.Compact(told), func(person record.ID) bool {
			return !identity.IsMember(c.Reader, person, restricted.Space.Team())
		})
		note := desk.SystemNote(restricted.ID, uuid.NewSHA1(restricted.ID, open.ID[:]), markdown.Escape(text), told...)
		if !desk.HasAllEntries(restricted, note[:1]) {
			drafts = append(drafts, desk.SystemDraft(restricted.Space, desk.ActionUpsert, note))
		}
	}
	return drafts, records.Err()
}
