package httpapi

import (
	"context"
	"math"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/format/tabular"
)

type stocktakeExportInput struct {
	api.ByID
	api.TableFile
}

// exportStocktake returns all assets and unknown codes of a stock-take as a table download, grouped by outcome.
func (s routes) exportStocktake(ctx context.Context, in *stocktakeExportInput) (*huma.StreamResponse, error) {
	v, state, err := s.LoadRecord(ctx, "api.exportStocktake", in.ID)
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	tally, err := loadTally(v, state)
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	result := tally.view(math.MaxInt)
	localizer := api.Localizer{Overrides: api.ParseOverrides(in.Words)}
	var rows [][]tabular.Cell
	add := func(outcome string, devices ...CountedAsset) {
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
	add("Elsewhere", result.Elsewhere.Assets...)
	add("Retired", result.Retired.Assets...)
	for _, unknown := range result.Unknown {
		add("Unknown", CountedAsset{Tag: unknown.Code, By: []string{unknown.By}})
	}
	add("On loan", result.Lent.Assets...)
	add("Found", result.Found.Assets...)
	return in.Download("stock-take", []string{"Outcome", "Number", "Name", "Asset tag", "Location", "User", "Seen by"}, rows), nil
}
