package httpapi

import (
	"cmp"
	"context"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/asset"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// maxLabels limits the labels printed at once.
const maxLabels = 5000

type labelsInput struct {
	Record []string `query:"record,explode" doc:"ids of assets; defaults to all assets that match the list parameters"`
	View   string   `query:"view"`
	Filter []string `query:"filter,explode" doc:"as for a list of records"`
	Q      string   `query:"q"`
	Sheet  string   `query:"sheet" enum:"L4731,L7159,L7160,3475" default:"L7160" doc:"the manufacturer's code of the label sheet"`
	First  int      `query:"first" minimum:"1" default:"1" doc:"the position of the first unused label on the sheet"`
	site.LocaleParams
}

// registerLabels adds the route to print asset labels with a QR code and a barcode.
func (s routes) registerLabels(router *web.Router) {
	web.HandleDownload(
		router, "/assets/labels", "asset-labels", "Print asset labels with a QR code and a barcode on label sheets", site.MediaPDF,
		s.printAssetLabels,
	)
}

// printAssetLabels returns a PDF of label sheets for the named assets, or for those that match the list parameters, sorted by code. It
// accepts 1 to maxLabels assets.
func (s routes) printAssetLabels(ctx context.Context, in *labelsInput) (*huma.StreamResponse, error) {
	const op = "api.assetLabels"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	localizer, err := in.Localizer(v)
	if err != nil {
		return nil, err
	}
	sheet := site.LabelSheet(in.Sheet)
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
		labels = append(labels, assetservice.AssetLabel(v, id))
	}
	slices.SortStableFunc(labels, func(a, b pdf.Label) int { return cmp.Compare(a.Code, b.Code) })
	title := localizer.Text(i18n.T("asset.labels", "Labels"))
	p, err := pdf.Labels(
		pdf.Options{Title: title, Locale: localizer.Locale, Printed: v.Now().In(localizer.Location)}, sheet, in.First-1, labels,
	)
	if err != nil {
		return nil, fault.Wrap(
			err, fault.Invalid, op,
			i18n.T("asset.tagTooLong", "One of these assets has an asset tag that does not fit in a barcode. Shorten the asset tag."),
		)
	}
	return web.DownloadPDF(title, p)
}
