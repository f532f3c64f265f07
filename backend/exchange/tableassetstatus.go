package exchange

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
)

// impliesCheckout reports whether an asset in stock goes into use because its row names a user and no status. status is the asset's current
// status, or the default for a new one.
func (b *rowBuilder) impliesCheckout(status string) bool {
	t := b.table
	if t.kind.Name != asset.Asset || status != asset.InStock || b.status != "" {
		return false
	}
	if key, known := t.choiceKey(asset.FieldStatus, asset.InUse); !known || key != asset.InUse {
		return false
	}
	return slices.ContainsFunc(b.item.Mutations, func(m record.Mutation) bool { return m.Field == asset.FieldUser && len(m.Value) > 0 })
}

// alignStatusAndUser adjusts the mutations of an asset update as a checkout or check-in would: a new status clears the fields that it
// must, such as the user, and a new user puts an asset in stock into use. If the user was entered manually and would be cleared, the
// status change is dropped and reported. The item must hold only mutations that change something.
func (b *rowBuilder) alignStatusAndUser() {
	r, item := b.update, b.item
	if r.kind.Name != asset.Asset {
		return
	}
	from := r.existing.Text(asset.FieldStatus)
	step, user := b.indexOf(asset.FieldStatus), b.indexOf(asset.FieldUser)
	switch {
	case step >= 0:
		emptied := asset.FieldsToClear(from, item.Mutations[step].Value.AsText())
		if len(emptied) > 0 && len(r.existing.Shown(asset.FieldUser)) > 0 && !r.mayReplace(asset.FieldUser) {
			// the user was entered manually and stays, so the status does too
			r.keepLocalValue(item, asset.FieldStatus, item.Mutations[step].Value)
			item.Mutations = slices.Delete(item.Mutations, step, step+1)
			return
		}
		for _, field := range emptied {
			if b.indexOf(field) < 0 && len(r.existing.Shown(field)) > 0 {
				b.add(record.Mutation{Op: record.OpSet, Field: field, Seen: r.existing.SeenIn(field), On: r.on})
			}
		}
	case b.impliesCheckout(from):
		b.add(record.Mutation{
			Op: record.OpTransition, Field: asset.FieldStatus, From: from, Value: record.Text(asset.InUse),
			Seen: r.existing.SeenIn(asset.FieldStatus), On: r.on,
		})
	case user >= 0 && from == asset.InStock && b.status == from && r.previous[asset.FieldUser] == checksum(item.Mutations[user].Value):
		// the same list still names the user from whom it checked the asset in
		item.Mutations = slices.Delete(item.Mutations, user, user+1)
	}
}
