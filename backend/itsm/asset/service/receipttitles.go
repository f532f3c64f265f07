package service

import (
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
)

const titleSeparator = ", "

// receiptTitle lists assets by name, and restricted ones by number, because everybody can read a receipt.
func receiptTitle(records *desk.RecordCache, assets []record.ID) record.Value {
	var names []string
	for _, id := range assets {
		if state := records.Get(id); isRestricted(state) {
			names = append(names, records.Desk().NumberOf(state))
		} else if state != nil {
			names = append(names, state.Text(asset.FieldName))
		}
	}
	return record.Text(strings.Join(names, titleSeparator))
}

func isRestricted(state *record.State) bool {
	return state != nil && (state.IsPlaceholder() || state.RestrictedTo() != record.ID{})
}

func mayRevealName(_ *desk.Desk, state *record.State) bool {
	return state.Kind == supply.Receipt || state.Kind == asset.Asset && isRestricted(state)
}

// concealRestrictedNames proposes the edits that remove the names of restricted assets from receipts, whichever of them arrived first.
func concealRestrictedNames(c *desk.JobContext) (drafts []record.Draft, err error) {
	if !mayRevealName(c.Desk, c.State) {
		return nil, nil
	}
	records, receipts := c.Desk.RecordsFrom(c.Reader), []*record.State{c.State}
	if c.State.Kind == asset.Asset {
		receipts = records.Referring(supply.Receipt, supply.FieldDevices, c.State.ID)
		if slices.ContainsFunc(receipts, func(receipt *record.State) bool { return namesRestrictedAsset(records, receipt) }) {
			archived, err := restriction.ArchivedDocuments(c.Desk, supply.Receipt, supply.FieldDevices, c.State.ID)
			records.Fail(err)
			receipts = append(receipts, archived...)
		}
	}
	for _, receipt := range receipts {
		if namesRestrictedAsset(records, receipt) {
			title := receipt.SetMutation(trait.FieldTitle, receiptTitle(records, receipt.Refs(supply.FieldDevices)))
			title.Seen = append(title.Seen, receipt.SeenIn(record.FieldArchived)...) // an archived receipt stays archived
			drafts = append(drafts, desk.SystemDraft(receipt.Space, desk.ActionUpsert, []record.Mutation{title}))
		} else if receipt == c.State && hasFormerTitle(c.Desk, receipt) {
			drafts = append(drafts, desk.SystemDraft(receipt.Space, record.ActionRedact, []record.Mutation{{
				Op: record.OpRedactSparing, Record: receipt.ID, Field: trait.FieldTitle, Value: record.Text("An asset was restricted."),
			}}))
		}
	}
	return drafts, records.Err()
}

// namesRestrictedAsset reports whether a receipt's title lacks the number of a restricted asset. Looking for its name would miss an asset
// that has been renamed.
func namesRestrictedAsset(records *desk.RecordCache, receipt *record.State) bool {
	d, names := records.Desk(), strings.Split(receipt.Text(trait.FieldTitle), titleSeparator)
	return slices.ContainsFunc(receipt.Refs(supply.FieldDevices), func(id record.ID) bool {
		state := records.Get(id)
		return isRestricted(state) && !slices.Contains(names, d.NumberOf(state)) &&
			!slices.Contains(names, desk.ProvisionalNumber(d.Kinds(), state))
	})
}

// hasFormerTitle reports whether the system has replaced a receipt's title and has yet to erase the former one.
func hasFormerTitle(d *desk.Desk, receipt *record.State) bool {
	if receipt.Origin(trait.FieldTitle).Edit == receipt.Created.Edit {
		return false
	}
	rows, _ := d.History(receipt.ID)
	return slices.ContainsFunc(rows, func(row record.Change) bool {
		return row.Field == trait.FieldTitle && row.Action == desk.ActionUpsert && row.Author == record.ID{} && row.Commit != 0 &&
			len(row.From) > 0 && row.From.AsText() != record.Removed
	})
}
