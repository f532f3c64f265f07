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

// BookYear is what a fiscal year does to the value of something. Amounts are in the smallest unit of the currency.
type BookYear struct {
	Year       string `json:"year" doc:"such as 2026, or 2026/27 where it does not begin in January"`
	First      string `json:"first" doc:"its first day"`
	Last       string `json:"last"`
	Before     int64  `json:"before" doc:"the value when the year began; of what was bought in it, the price"`
	WrittenOff int64  `json:"writtenOff"`
	After      int64  `json:"after" doc:"the value when it ended; 0 for what is not here any more"`
}

// ValueView is what an asset is worth, and how that came.
type ValueView struct {
	Lacking  []string   `json:"lacking" doc:"fields without which nothing can be reckoned; empty: all are there"`
	Currency string     `json:"currency"`
	Price    int64      `json:"price"`
	Months   int        `json:"months" doc:"over how many it is written off"`
	Value    int64      `json:"value" doc:"today, or when it left"`
	Left     string     `json:"left,omitempty" doc:"when it was sold or disposed of"`
	SoldFor  *int64     `json:"soldFor,omitempty"`
	Gain     *int64     `json:"gain,omitempty" doc:"what it was sold for beyond its value; below zero: a loss"`
	Years    []BookYear `json:"years"`
}

// ValueLine is an asset in the list of a fiscal year.
type ValueLine struct {
	Asset  api.LinkedView `json:"asset"`
	Class  string         `json:"class"`
	Bought string         `json:"bought"`
	Price  int64          `json:"price"`
	Before int64          `json:"before"`
	Off    int64          `json:"writtenOff"`
	After  int64          `json:"after"`
	Left   bool           `json:"left" doc:"it was sold or disposed of in the year"`
}

// ValueSum adds up the assets of a class, or all of them.
type ValueSum struct {
	Class  string `json:"class" doc:"empty: all"`
	Label  string `json:"label"`
	Count  int    `json:"count"`
	Price  int64  `json:"price"`
	Before int64  `json:"before"`
	Off    int64  `json:"writtenOff"`
	After  int64  `json:"after"`
}

// ValueList is what all assets were worth in a fiscal year.
type ValueList struct {
	Year     string      `json:"year"`
	Begins   int         `json:"begins" doc:"the calendar year in which it begins, by which it is asked for"`
	First    string      `json:"first"`
	Last     string      `json:"last"`
	Currency string      `json:"currency"`
	Total    ValueSum    `json:"total"`
	Classes  []ValueSum  `json:"classes" doc:"those of the highest value first"`
	Assets   []ValueLine `json:"assets" doc:"the most valuable first, at most 500; the table that can be saved has all"`
}

type valuesInput struct {
	api.Zoned
	Year  int    `query:"year" doc:"the calendar year in which the fiscal year begins; left out: the present one" minimum:"0" maximum:"9999"`
	Class string `query:"class" doc:"only assets of this class"`
}

type valuesFile struct {
	valuesInput
	api.TableFile
}

type valueInput struct {
	api.ByID
	api.Zoned
}

func (s routes) registerDepreciation(router huma.API) {
	api.Handle(router, http.MethodGet, "/assets/values", "list-values", "What all assets are worth by the end of a fiscal year, with sums", s.values)
	api.HandleDownload(router, "/assets/values/export", "export-values", "The same as a table, with all assets", "text/csv", s.exportValues)
	api.Handle(router, http.MethodGet, "/assets/{id}/value", "get-value", "What an asset is worth, year by year", s.value)
}

func bookYear(entry depreciation.Entry) BookYear {
	return BookYear{
		Year: yearCalled(entry.Year), First: api.FormatDate(entry.Year.First), Last: api.FormatDate(entry.Year.Last),
		Before: entry.Before, WrittenOff: entry.WrittenOff, After: entry.After,
	}
}

// yearCalled gives what people call a fiscal year.
func yearCalled(year depreciation.Year) string {
	name := strconv.Itoa(year.First.Year)
	if year.Last.Year != year.First.Year {
		name += "/" + year.Last.String()[2:4]
	}
	return name
}

func (s routes) value(ctx context.Context, in *valueInput) (*api.Body[ValueView], error) {
	v, state, err := s.LoadRecord(ctx, "api.value", in.ID)
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(in.Zoned)
	if err != nil {
		return nil, err
	}
	books := financeconfig.BooksOf(v.Config.Words().Configuration())
	plan, lacking := depreciation.PlanOf(state, books.DepreciationMonths, zone)
	view := ValueView{
		Lacking: lacking, Currency: books.Currency, Price: plan.Price, Months: plan.Months, Left: api.FormatDate(plan.Left), Years: []BookYear{}, Value: plan.Value(today),
	}
	for _, entry := range plan.Years(books.YearBegins) {
		view.Years = append(view.Years, bookYear(entry))
	}
	if sold := state.Shown(asset.FieldSoldFor); len(sold) > 0 && !plan.Left.IsZero() && len(lacking) == 0 {
		price := sold.AsInteger()
		gain := price - plan.Value(plan.Left)
		view.SoldFor, view.Gain = &price, &gain
	}
	return api.Respond(view, nil)
}

// valueLinesMax bounds the assets of an answer; the sums are of all.
const valueLinesMax = 500

func (s routes) values(ctx context.Context, in *valuesInput) (*api.Body[ValueList], error) {
	v, err := s.Services("api.values")
	if err != nil {
		return nil, err
	}
	list, err := valuesIn(ctx, v, in)
	if err != nil {
		return nil, err
	}
	list.Assets = list.Assets[:min(len(list.Assets), valueLinesMax)]
	return api.Respond(list, nil)
}

func (s routes) exportValues(ctx context.Context, in *valuesFile) (*huma.StreamResponse, error) {
	v, err := s.Services("api.exportValues")
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	list, err := valuesIn(ctx, v, &in.valuesInput)
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	words := api.ParseOverrides(in.Words)
	rows := make([][]tabular.Cell, 0, len(list.Assets)+1)
	for _, line := range list.Assets {
		class := v.Label(asset.Asset, asset.FieldClass, line.Class)
		bought, _ := sla.ParseDate(line.Bought) // written by us
		rows = append(rows, []tabular.Cell{
			{Text: line.Asset.Number}, {Text: line.Asset.Title}, {Text: cmp.Or(words[class], class)}, api.DateCell(bought),
			api.MoneyCell(line.Price), api.MoneyCell(line.Before), api.MoneyCell(line.Off), api.MoneyCell(line.After),
		})
	}
	sum := list.Total
	rows = append(rows, []tabular.Cell{
		{}, {Text: cmp.Or(words["Total"], "Total")}, {}, {}, api.MoneyCell(sum.Price), api.MoneyCell(sum.Before), api.MoneyCell(sum.Off), api.MoneyCell(sum.After),
	})
	headings := []string{"Number", "Name", "Class", "Bought on", "Price", "Value before", "Written off", "Value after"}
	return in.Download("values-"+strings.ReplaceAll(list.Year, "/", "-"), headings, rows), nil
}

// valuesIn reckons all assets that were here in a fiscal year.
func valuesIn(ctx context.Context, v *api.Services, in *valuesInput) (ValueList, error) {
	today, zone, err := v.Today(in.Zoned)
	if err != nil {
		return ValueList{}, err
	}
	books := financeconfig.BooksOf(v.Config.Words().Configuration())
	year := depreciation.YearOf(today, books.YearBegins)
	if in.Year != 0 {
		year = depreciation.YearCalled(in.Year, books.YearBegins)
	}
	list := ValueList{
		Year: yearCalled(year), Begins: year.First.Year, First: api.FormatDate(year.First), Last: api.FormatDate(year.Last), Currency: books.Currency,
		Classes: []ValueSum{}, Assets: []ValueLine{},
	}
	table := v.Tables.For(asset.Asset)
	bought := query.Request{
		Order: query.OrderTitle, Ranges: map[string][]query.Range{asset.FieldPurchasedAt: {{To: clock.At(year.Last.Add(1).WindowStart(zone))}}},
	}
	if in.Class != "" {
		if bought.Filters, err = ofClass(v, in.Class); err != nil {
			return list, err
		}
	}
	ids, err := api.AllIDs(table, bought)
	if err != nil {
		return list, err
	}
	classes := map[string]*ValueSum{}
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
		entry, here := plan.In(year)
		if !here {
			continue
		}
		line := ValueLine{
			Asset: v.LinkedView(id), Class: state.Shown(asset.FieldClass).AsText(), Bought: api.FormatDate(plan.Bought), Price: plan.Price,
			Before: entry.Before, Off: entry.WrittenOff, After: entry.After, Left: !plan.Left.IsZero() && !year.Last.Before(plan.Left),
		}
		list.Assets = append(list.Assets, line)
		if classes[line.Class] == nil {
			classes[line.Class] = &ValueSum{Class: line.Class, Label: v.Label(asset.Asset, asset.FieldClass, line.Class)}
		}
		classes[line.Class].add(&line)
		list.Total.add(&line)
	}
	for _, sum := range classes {
		list.Classes = append(list.Classes, *sum)
	}
	slices.SortFunc(list.Classes, func(a, b ValueSum) int { return cmp.Or(cmp.Compare(b.After, a.After), cmp.Compare(a.Label, b.Label)) })
	slices.SortStableFunc(list.Assets, func(a, b ValueLine) int { return cmp.Compare(b.After, a.After) })
	return list, nil
}

func (s *ValueSum) add(line *ValueLine) {
	s.Count++
	s.Price += line.Price
	s.Before += line.Before
	s.Off += line.Off
	s.After += line.After
}

// ofClass filters by a class, as its key or as people call it.
func ofClass(v *api.Services, class string) (map[string][]string, error) {
	kind, _ := v.Kinds.Kind(asset.Asset)
	keys, err := v.FacetKeys(kind, asset.FieldClass, class)
	return map[string][]string{asset.FieldClass: keys}, err
}
