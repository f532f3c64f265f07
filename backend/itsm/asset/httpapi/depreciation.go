package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/depreciation"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/service/sla"
)

// DepreciationYear is an asset's depreciation in one fiscal year. Amounts are in minor currency units.
type DepreciationYear struct {
	Year         string `json:"year" doc:"such as 2026, or 2026/27 where it does not begin in January"`
	First        string `json:"first" doc:"its first day"`
	Last         string `json:"last"`
	Opening      int64  `json:"before" doc:"the opening book value; the price if it was bought in that year"`
	Depreciation int64  `json:"writtenOff"`
	Closing      int64  `json:"after" doc:"the closing book value; 0 after disposal"`
}

// DepreciationSchedule is an asset's book value and its depreciation by year.
type DepreciationSchedule struct {
	MissingFields []string           `json:"lacking" doc:"empty fields that the calculation needs"`
	Currency      string             `json:"currency"`
	Price         int64              `json:"price"`
	Months        int                `json:"months" doc:"the depreciation period"`
	Value         int64              `json:"value" doc:"the book value today, or on disposal"`
	DisposedOn    string             `json:"left,omitempty" doc:"when it was sold or disposed of"`
	SoldFor       *int64             `json:"soldFor,omitempty"`
	Gain          *int64             `json:"gain,omitempty" doc:"the sale price minus the book value; negative for a loss"`
	Years         []DepreciationYear `json:"years"`
}

// BookValueLine is one asset in the report of a fiscal year.
type BookValueLine struct {
	Asset        api.RecordSummary `json:"asset"`
	Class        string            `json:"class"`
	Bought       string            `json:"bought"`
	Price        int64             `json:"price"`
	Opening      int64             `json:"before"`
	Depreciation int64             `json:"writtenOff"`
	Closing      int64             `json:"after"`
	Disposed     bool              `json:"left" doc:"it was sold or disposed of in the year"`
}

// BookValueTotal is the sum for one asset class, or for all assets.
type BookValueTotal struct {
	Class        string `json:"class" doc:"empty for the total of all classes"`
	Label        string `json:"label"`
	Count        int    `json:"count"`
	Price        int64  `json:"price"`
	Opening      int64  `json:"before"`
	Depreciation int64  `json:"writtenOff"`
	Closing      int64  `json:"after"`
}

// BookValueReport lists the book values of all assets in a fiscal year.
type BookValueReport struct {
	Year     string           `json:"year"`
	Begins   int              `json:"begins" doc:"the calendar year in which the fiscal year begins; use it as the year parameter"`
	First    string           `json:"first"`
	Last     string           `json:"last"`
	Currency string           `json:"currency"`
	Total    BookValueTotal   `json:"total"`
	Classes  []BookValueTotal `json:"classes" doc:"highest value first"`
	Assets   []BookValueLine  `json:"assets" doc:"highest value first, at most 500; the export has all"`
}

// BookValuesInput is exported because the router ignores the parameters of an unexported embedded struct.
type BookValuesInput struct {
	api.ZoneParam
	Year  int    `query:"year" doc:"the calendar year in which the fiscal year begins; defaults to the current one" minimum:"0" maximum:"9999"`
	Class string `query:"class" doc:"only assets of this class"`
}

type bookValuesExportInput struct {
	BookValuesInput
	api.TableFile
}

type depreciationInput struct {
	api.ByID
	api.ZoneParam
}

// registerDepreciation adds the routes that list and export book values, and return an asset's depreciation schedule.
func (s routes) registerDepreciation(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/assets/values", "list-values",
		"List the book values of all assets at the end of a fiscal year, with totals",
		s.listBookValues,
	)
	api.HandleDownload(
		router, "/assets/values/export", "export-values", "Export the book values of all assets as a table", "text/csv", s.exportBookValues,
	)
	api.Handle(router, http.MethodGet, "/assets/{id}/value", "get-value", "Get an asset's depreciation schedule", s.getDepreciationSchedule)
}

// depreciationYearView converts one fiscal year of an asset's depreciation schedule to its API form.
func depreciationYearView(entry depreciation.Entry) DepreciationYear {
	return DepreciationYear{
		Year: fiscalYearLabel(entry.Year), First: api.FormatDate(entry.Year.First), Last: api.FormatDate(entry.Year.Last),
		Opening: entry.OpeningValue, Depreciation: entry.Depreciation, Closing: entry.ClosingValue,
	}
}

// fiscalYearLabel returns a label such as "2026" or "2026/27".
func fiscalYearLabel(year depreciation.FiscalYear) string {
	name := strconv.Itoa(year.First.Year)
	if year.Last.Year != year.First.Year {
		name += "/" + year.Last.String()[2:4]
	}
	return name
}

// getDepreciationSchedule returns an asset's book value today, its depreciation by fiscal year and, if it was sold, the gain or loss.
func (s routes) getDepreciationSchedule(ctx context.Context, in *depreciationInput) (*api.Body[DepreciationSchedule], error) {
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
		DisposedOn: api.FormatDate(plan.Disposed), Years: []DepreciationYear{}, Value: plan.BookValue(today),
	}
	for _, entry := range plan.Schedule(books.YearBegins) {
		view.Years = append(view.Years, depreciationYearView(entry))
	}
	if sold := state.Shown(asset.FieldSoldFor); len(sold) > 0 && !plan.Disposed.IsZero() && len(missingFields) == 0 {
		price := sold.AsInteger()
		gain := price - plan.BookValue(plan.Disposed)
		view.SoldFor, view.Gain = &price, &gain
	}
	return api.Respond(view, nil)
}

// maxBookValueLines limits the assets in a response. The totals cover all assets.
const maxBookValueLines = 500

// listBookValues returns the book value report of a fiscal year, with its list cut to maxBookValueLines.
func (s routes) listBookValues(ctx context.Context, in *BookValuesInput) (*api.Body[BookValueReport], error) {
	v, err := s.Services(ctx, "api.values")
	if err != nil {
		return nil, err
	}
	list, err := computeBookValues(ctx, v, in)
	if err != nil {
		return nil, err
	}
	list.Assets = list.Assets[:min(len(list.Assets), maxBookValueLines)]
	return api.Respond(list, nil)
}

// exportBookValues returns the book values of all assets in a fiscal year as a table download with a total row.
func (s routes) exportBookValues(ctx context.Context, in *bookValuesExportInput) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.exportValues")
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	list, err := computeBookValues(ctx, v, &in.BookValuesInput)
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	overrides := api.ParseOverrides(in.Words)
	rows := make([][]tabular.Cell, 0, len(list.Assets)+1)
	for _, line := range list.Assets {
		class := v.Label(asset.Asset, asset.FieldClass, line.Class)
		bought, _ := sla.ParseDate(line.Bought) // FormatDate produced it, so it parses
		rows = append(rows, []tabular.Cell{
			{Text: line.Asset.Number}, {Text: line.Asset.Title}, {Text: cmp.Or(overrides[class], class)}, api.DateCell(bought),
			api.MoneyCell(line.Price), api.MoneyCell(line.Opening), api.MoneyCell(line.Depreciation), api.MoneyCell(line.Closing),
		})
	}
	sum := list.Total
	rows = append(rows, []tabular.Cell{
		{}, {Text: cmp.Or(overrides["Total"], "Total")}, {}, {}, api.MoneyCell(sum.Price), api.MoneyCell(sum.Opening),
		api.MoneyCell(sum.Depreciation), api.MoneyCell(sum.Closing),
	})
	// Scripts read these headings, so they keep their released wording.
	headings := []string{"Number", "Name", "Class", "Bought on", "Price", "Value before", "Written off", "Value after"}
	return in.Download("values-"+strings.ReplaceAll(list.Year, "/", "-"), headings, rows), nil
}

// computeBookValues returns the opening value, depreciation and closing value of the assets that were owned during a fiscal year, highest
// closing value first, with totals by class and overall. It defaults to the current year and can be limited to one class. It leaves out
// archived assets and those without a valid price, purchase date, useful life or residual value.
func computeBookValues(ctx context.Context, v *api.Services, in *BookValuesInput) (BookValueReport, error) {
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return BookValueReport{}, err
	}
	books := financeconfig.BooksOf(v.Config.Published().Configuration())
	year := depreciation.FiscalYearOf(today, books.YearBegins)
	if in.Year != 0 {
		year = depreciation.FiscalYearStarting(in.Year, books.YearBegins)
	}
	list := BookValueReport{
		Year: fiscalYearLabel(year), Begins: year.First.Year, First: api.FormatDate(year.First), Last: api.FormatDate(year.Last),
		Currency: books.Currency, Classes: []BookValueTotal{}, Assets: []BookValueLine{},
	}
	table := v.Tables.For(asset.Asset)
	bought := query.Request{
		Order:  query.OrderTitle,
		Ranges: map[string][]query.Range{asset.FieldPurchasedAt: {{To: clock.At(year.Last.Add(1).WindowStart(zone))}}},
	}
	if in.Class != "" {
		if bought.Filters, err = classFilter(v, in.Class); err != nil {
			return list, err
		}
	}
	ids, err := api.AllIDs(table, bought)
	if err != nil {
		return list, err
	}
	classes := map[string]*BookValueTotal{}
	for _, id := range ids {
		if err := ctx.Err(); err != nil {
			return list, err
		}
		state, err := v.Store.View(id)
		if err != nil {
			return list, err
		}
		if state == nil || state.Archived {
			continue
		}
		plan, _ := depreciation.PlanOf(state, books.DepreciationMonths, zone)
		entry, here := plan.EntryFor(year)
		if !here {
			continue
		}
		line := BookValueLine{
			Asset: v.RecordSummary(id), Class: state.Shown(asset.FieldClass).AsText(), Bought: api.FormatDate(plan.Bought),
			Price:   plan.Price,
			Opening: entry.OpeningValue, Depreciation: entry.Depreciation, Closing: entry.ClosingValue,
			Disposed: !plan.Disposed.IsZero() && !year.Last.Before(plan.Disposed),
		}
		list.Assets = append(list.Assets, line)
		if classes[line.Class] == nil {
			classes[line.Class] = &BookValueTotal{Class: line.Class, Label: v.Label(asset.Asset, asset.FieldClass, line.Class)}
		}
		classes[line.Class].add(&line)
		list.Total.add(&line)
	}
	for _, sum := range classes {
		list.Classes = append(list.Classes, *sum)
	}
	slices.SortFunc(list.Classes, func(a, b BookValueTotal) int {
		return cmp.Or(cmp.Compare(b.Closing, a.Closing), cmp.Compare(a.Label, b.Label))
	})
	slices.SortStableFunc(list.Assets, func(a, b BookValueLine) int { return cmp.Compare(b.Closing, a.Closing) })
	return list, nil
}

// add counts one asset and adds its amounts to the total.
func (t *BookValueTotal) add(line *BookValueLine) {
	t.Count++
	t.Price += line.Price
	t.Opening += line.Opening
	t.Depreciation += line.Depreciation
	t.Closing += line.Closing
}

// classFilter returns a filter for an asset class, given by key or label.
func classFilter(v *api.Services, class string) (map[string][]string, error) {
	kind, _ := v.Kinds.Kind(asset.Asset)
	keys, err := v.FacetKeys(kind, asset.FieldClass, class)
	return map[string][]string{asset.FieldClass: keys}, err
}
