package api

import (
	"context"
	"math"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/format/tabular"
)

type stocktakeFile struct {
	ByID
	TableFile
}

func (s *Server) exportStocktake(ctx context.Context, in *stocktakeFile) (*huma.StreamResponse, error) {
	v, state, err := s.LoadRecord(ctx, "api.exportStocktake", in.ID)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	c, err := v.counting(state)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	take := c.view(math.MaxInt)
	reader := Localizer{Overrides: ParseOverrides(in.Words)}
	var rows [][]tabular.Cell
	add := func(outcome string, devices ...CountedAsset) {
		for _, one := range devices {
			rows = append(rows, []tabular.Cell{
				{Text: reader.Override(outcome)}, {Text: one.Number}, {Text: one.Title}, {Text: one.Tag}, {Text: one.Location}, {Text: one.User},
				{Text: strings.Join(one.By, ", ")},
			})
		}
	}
	add("Missing", take.Missing.Assets...)
	add("Elsewhere", take.Elsewhere.Assets...)
	add("Retired", take.Retired.Assets...)
	for _, unknown := range take.Unknown {
		add("Unknown", CountedAsset{Tag: unknown.Code, By: []string{unknown.By}})
	}
	add("On loan", take.Lent.Assets...)
	add("Found", take.Found.Assets...)
	return in.Download("stock-take", []string{"Outcome", "Number", "Name", "Asset tag", "Location", "User", "Seen by"}, rows), nil
}
