package service

import (
	"cmp"

	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/site"
)

// AssetLabel returns an asset's label. Its code is the first of these that exists: asset tag, number, serial number, id.
func AssetLabel(v *site.Services, id record.ID) pdf.Label {
	view := CountedAssetView(v, id, nil)
	serial := ""
	table := v.Tables.For(asset.Asset)
	if row, listed := table.Row(id); listed {
		if keys := table.Values(&row, asset.FieldSerial); len(keys) > 0 && keys[0] != "-" {
			serial = keys[0]
		}
	}
	return pdf.Label{Code: cmp.Or(view.Tag, view.Number, serial, view.ID), Name: view.Title}
}
