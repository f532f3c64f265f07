package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

// assetLabel returns an asset's label. Its code is the first of these that exists: asset tag, number, serial number, id.
func assetLabel(v *site.Services, id record.ID) pdf.Label {
	view := countedAssetView(v, id, nil)
	serial := ""
	table := v.Tables.For(asset.Asset)
	if row, listed := table.Row(id); listed {
		serial = firstValue(table, &row, asset.FieldSerial)
	}
	return pdf.Label{Code: cmp.Or(view.Tag, view.Number, serial, view.ID), Name: view.Title}
}

type LabelsInput struct {
	Record []string `query:"record,explode" doc:"ids of assets; defaults to all assets that match the list parameters"`
	View   string   `query:"view"`
	Filter []string `query:"filter,explode" doc:"as for a list of records"`
	Q      string   `query:"q"`
	Sheet  string   `query:"sheet" enum:"L4731,L7159,L7160,3475" default:"L7160" doc:"the manufacturer's code of the label sheet"`
	First  int      `query:"first" minimum:"1" default:"1" doc:"the position of the first unused label on the sheet"`
	site.LocaleParams
}

// maxLabels limits the labels printed at once.
const maxLabels = 5000

// LabelsPDF returns a PDF of label sheets for the named assets, or for those that match the list parameters, sorted by code. It
// accepts 1 to maxLabels assets.
func LabelsPDF(ctx context.Context, v *site.Services, in *LabelsInput, title string, localizer site.Localizer) (*pdf.Document, error) {
	const op = "api.assetLabels"
	sheet := print.LabelSheet(in.Sheet)
	if places := sheet.Across * sheet.Down; in.First > places {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"asset.invalidFirstLabel", "This sheet has {{.labels}} labels. Choose a starting position from 1 to {{.labels}}.", "labels",
				places,
			),
		)
	}
	var list *site.BulkSelection
	if len(in.Record) == 0 {
		list = &site.BulkSelection{Kind: []string{asset.Asset}, View: in.View, Filter: in.Filter, Q: in.Q, Zone: in.Zone}
	}
	ids, err := v.SelectedIDs(ctx, op, in.Record, list)
	if err != nil {
		return nil, err
	}
	if len(ids) == 0 || len(ids) > maxLabels {
		return nil,
			fault.New(
				fault.Invalid, op,
				i18n.T(
					"asset.labelCount",
					"Labels can be printed for 1 to {{.max}} assets at a time, but the selection has {{.selected}}. Change the selection.",
					"max", maxLabels, "selected", len(ids),
				),
			)

	}
	labels := make([]pdf.Label, 0, len(ids))
	for _, id := range ids {
		labels = append(labels, assetLabel(v, id))
	}
	slices.SortStableFunc(labels, func(a, b pdf.Label) int { return localizer.CompareNames(a.Code, b.Code) })
	p, err := pdf.Labels(
		pdf.Options{Title: title, Locale: localizer.Locale, Printed: v.Now().In(localizer.Location)}, sheet, in.First-1, labels,
	)
	if err != nil {
		return nil, fault.Wrap(
			err, fault.Invalid, op,
			i18n.T("asset.tagTooLong", "One of these assets has an asset tag that does not fit in a barcode. Shorten the asset tag."),
		)
	}
	return p, nil
}
