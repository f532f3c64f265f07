package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/depreciation"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// DepreciationSchedule is an asset's book value and its depreciation by year.
type DepreciationSchedule struct {
	MissingFields []string                        `json:"lacking" doc:"empty fields that the calculation needs"`
	Currency      string                          `json:"currency"`
	Price         int64                           `json:"price"`
	Months        int                             `json:"months" doc:"the depreciation period"`
	Value         int64                           `json:"value" doc:"the book value today, or on disposal"`
	DisposedOn    string                          `json:"left,omitempty" doc:"when it was sold or disposed of"`
	SoldFor       *int64                          `json:"soldFor,omitempty"`
	Gain          *int64                          `json:"gain,omitempty" doc:"the sale price minus the book value; negative for a loss"`
	Years         []assetservice.DepreciationYear `json:"years"`
}

type bookValuesExportInput struct {
	assetservice.BookValuesInput
	site.TableFile
}

type depreciationInput struct {
	web.ByID
	site.ZoneParam
}

// registerDepreciation adds the routes that list and export book values, and return an asset's depreciation schedule.
func (s routes) registerDepreciation(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/assets/values", "list-values",
		"List the book values of all assets at the end of a fiscal year, with totals",
		s.listBookValues,
	)
	web.HandleDownload(
		router, "/assets/values/export", "export-values", "Export the book values of all assets as a table", "text/csv", s.exportBookValues,
	)
	web.Handle(router, http.MethodGet, "/assets/{id}/value", "get-value", "Get an asset's depreciation schedule", s.getDepreciationSchedule)
}

// getDepreciationSchedule returns an asset's book value today, its depreciation by fiscal year and, if it was sold, the gain or loss.
func (s routes) getDepreciationSchedule(ctx context.Context, in *depreciationInput) (*web.Body[DepreciationSchedule], error) {
	v, state, err := s.LoadRecord(ctx, "api.value", in.ID)
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return nil, err
	}
	books := financeconfig.BooksOf(v.Config.Published().Configuration())
	plan, missingFields := depreciation.PlanOf(state, books.DepreciationMonths, zone)
	view := DepreciationSchedule{
		MissingFields: missingFields, Currency: books.Currency, Price: plan.Price, Months: plan.Months,
		DisposedOn: site.FormatDate(plan.Disposed), Years: []assetservice.DepreciationYear{}, Value: plan.BookValue(today),
	}
	for _, entry := range plan.Schedule(books.YearBegins) {
		view.Years = append(view.Years, assetservice.DepreciationYearView(entry))
	}
	if sold := state.Shown(asset.FieldSoldFor); len(sold) > 0 && !plan.Disposed.IsZero() && len(missingFields) == 0 {
		price := sold.AsInteger()
		gain := price - plan.BookValue(plan.Disposed)
		view.SoldFor, view.Gain = &price, &gain
	}
	return web.Respond(view, nil)
}

// maxBookValueLines limits the assets in a response. The totals cover all assets.
const maxBookValueLines = 500

// listBookValues returns the book value report of a fiscal year, with its list cut to maxBookValueLines.
func (s routes) listBookValues(ctx context.Context, in *assetservice.BookValuesInput) (*web.Body[assetservice.BookValueReport], error) {
	v, err := s.Services(ctx, "api.values")
	if err != nil {
		return nil, err
	}
	list, err := assetservice.ComputeBookValues(ctx, v, in)
	if err != nil {
		return nil, err
	}
	list.Assets = list.Assets[:min(len(list.Assets), maxBookValueLines)]
	return web.Respond(list, nil)
}

// exportBookValues returns the book values of all assets in a fiscal year as a table download with a total row.
func (s routes) exportBookValues(ctx context.Context, in *bookValuesExportInput) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.exportValues")
	if err != nil {
		return nil, err
	}
	list, err := assetservice.ComputeBookValues(ctx, v, &in.BookValuesInput)
	if err != nil {
		return nil, err
	}
	overrides := site.ParseOverrides(in.Words)
	rows := make([][]tabular.Cell, 0, len(list.Assets)+1)
	for _, line := range list.Assets {
		class := v.Label(asset.Asset, asset.FieldClass, line.Class)
		bought, _ := sla.ParseDate(line.Bought) // FormatDate produced it, so it parses
		rows = append(rows, []tabular.Cell{
			{Text: line.Asset.Number}, {Text: line.Asset.Title}, {Text: cmp.Or(overrides[class], class)}, site.DateCell(bought),
			site.MoneyCell(line.Price), site.MoneyCell(line.Opening), site.MoneyCell(line.Depreciation), site.MoneyCell(line.Closing),
		})
	}
	sum := list.Total
	rows = append(rows, []tabular.Cell{
		{}, {Text: cmp.Or(overrides["Total"], "Total")}, {}, {}, site.MoneyCell(sum.Price), site.MoneyCell(sum.Opening),
		site.MoneyCell(sum.Depreciation), site.MoneyCell(sum.Closing),
	})
	// Scripts read these headings, so they keep their released wording.
	headings := []string{"Number", "Name", "Class", "Bought on", "Price", "Value before", "Written off", "Value after"}
	return web.DownloadTable(&in.TableFile, "values-"+strings.ReplaceAll(list.Year, "/", "-"), headings, rows), nil
}
