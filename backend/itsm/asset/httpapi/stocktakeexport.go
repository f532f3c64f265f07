package httpapi

import (
	"cmp"
	"context"
	"math"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/format/tabular"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type stocktakeExportInput struct {
	web.ByID
	site.TableFile
}

// exportStocktake returns all assets and unknown codes of a stock-take as a table download, grouped by outcome.
func exportStocktake(ctx context.Context, r *site.ReadContext, in *stocktakeExportInput) (*huma.StreamResponse, error) {
	state, err := r.FindAny(ctx, in.ID)
	if err := cmp.Or(r.Cache.Err(), err); err != nil {
		return nil, err
	}
	tally, err := assetservice.LoadTally(r.Services, state)
	if err != nil {
		return nil, err
	}
	result := tally.View(ctx, r, math.MaxInt)
	localizer := site.Localizer{Overrides: site.ParseOverrides(in.Words)}
	var rows [][]tabular.Cell
	add := func(outcome string, devices ...assetservice.CountedAsset) {
		for _, device := range devices {
			rows = append(rows, []tabular.Cell{
				{Text: localizer.Override(outcome)}, {Text: device.Number}, {Text: device.Title}, {Text: device.Tag},
				{Text: device.Location},
				{Text: device.User},
				{Text: strings.Join(device.By, ", ")},
			})
		}
	}
	add("Missing", result.Missing.Assets...)
	add("Wrong location", result.Elsewhere.Assets...)
	add("Retired but found", result.Retired.Assets...)
	for _, unknown := range result.Unknown {
		add("Unknown codes", assetservice.CountedAsset{Tag: unknown.Code, By: []string{unknown.By}})
	}
	add("On loan", result.Lent.Assets...)
	add("Found at the correct location", result.Found.Assets...)
	return web.DownloadTable(
		&in.TableFile, "stock-take", []string{"Outcome", "Number", "Name", "Asset tag", "Location", "User", "Scanned by"}, rows, nil,
	), nil
}
