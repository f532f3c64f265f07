package service

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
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

// formerCodes returns the numbers and ids that an asset's label may show because it was printed before the asset moved.
func formerCodes(r *site.ReadContext, id record.ID) []string {
	codes := slices.Clone(r.Tables.FormerNumbers(id))
	if len(codes) > 0 && r.Cache.Get(id) != nil && sitemove.FirstID(r.Cache.Get(id)) != id {
		codes = append(codes, sitemove.FirstID(r.Cache.Get(id)).String())
	}
	return codes
}

// findAssetByFormerCode returns the asset that has a scanned code among its formerCodes, or the zero id.
func findAssetByFormerCode(r *site.ReadContext, code string) record.ID {
	_, notID := site.ParseID(code)
	spellings := append(stocktake.CodeCandidates(code), code)
	isScanned := func(former string) bool {
		return slices.ContainsFunc(spellings, func(spelling string) bool { return strings.EqualFold(spelling, former) })
	}
	for _, other := range r.Tables.Renumbered() {
		// Only an id requires reading the records.
		if other.Row.Kind == asset.Asset &&
			(slices.ContainsFunc(other.Former, isScanned) || notID == nil && slices.ContainsFunc(formerCodes(r, other.Row.ID), isScanned)) {
			return other.Row.ID
		}
	}
	return record.ID{}
}
