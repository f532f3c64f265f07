package service

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/money"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/depreciation"
	"holdfast/backend/itsm/finance/financeconfig"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// DepreciationYear is an asset's depreciation in one fiscal year. Amounts are in minor currency units.
type DepreciationYear struct {
	Year         string `json:"year" doc:"such as 2026, or 2026/27 where it does not begin in January"`
	First        string `json:"first" doc:"its first day"`
	Last         string `json:"last"`
	Opening      int64  `json:"before" doc:"the opening book value; the price if it was bought in that year"`
	Depreciation int64  `json:"writtenOff"`
	Closing      int64  `json:"after" doc:"the closing book value; 0 after disposal"`
	BookValueMovements
}

// BookValueMovements reconciles a fiscal year: opening + additions - writtenOff - disposals = after.
type BookValueMovements struct {
	BroughtForward int64 `json:"opening" doc:"the closing book value of the year before"`
	Additions      int64 `json:"additions" doc:"the price of what was bought in the year"`
	Disposals      int64 `json:"disposals" doc:"the book value of what was sold or disposed of in the year"`
}

func movementsOf(entry depreciation.Entry) BookValueMovements {
	return BookValueMovements{entry.OpeningValue, entry.Additions, entry.DisposalValue}
}

func usefulLives(v *site.Services) depreciation.Lives {
	rules := v.Desk.Rulebook()
	return financeconfig.UsefulLives(rules.Lineage, rules.PublishedAt)
}

// BookValueLine is one asset in the report of a fiscal year.
type BookValueLine struct {
	Asset        site.RecordSummary `json:"asset"`
	Class        string             `json:"class"`
	Bought       string             `json:"bought"`
	Price        int64              `json:"price"`
	Opening      int64              `json:"before"`
	Depreciation int64              `json:"writtenOff"`
	Closing      int64              `json:"after"`
	Disposed     bool               `json:"left" doc:"it was sold or disposed of in the year"`
	BookValueMovements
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
	BookValueMovements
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

	LeftOut []financeservice.UnconvertedAmount `json:"leftOut,omitempty" doc:"the amounts that lack an exchange rate"`
}

// BookValuesInput is exported because the router ignores the parameters of an unexported embedded struct.
type BookValuesInput struct {
	site.ZoneParam
	Year  int    `query:"year" doc:"the calendar year in which the fiscal year begins; defaults to the current one" minimum:"0" maximum:"9999"`
	Class string `query:"class" doc:"only assets of this class"`
}

// depreciationYearView converts one fiscal year of an asset's depreciation schedule to its API form.
func depreciationYearView(entry depreciation.Entry) DepreciationYear {
	return DepreciationYear{
		Year: fiscalYearLabel(entry.Year), First: site.FormatDate(entry.Year.First), Last: site.FormatDate(entry.Year.Last),
		Opening: entry.OpeningValue + entry.Additions, Depreciation: entry.Depreciation, Closing: entry.ClosingValue,
		BookValueMovements: movementsOf(entry),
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

// ComputeBookValues returns the opening value, depreciation and closing value of the assets that were owned during a fiscal year, highest
// closing value first, with totals by class and overall. It defaults to the current year and can be limited to one class. It leaves out
// archived assets and those without a valid price, purchase date, useful life or residual value.
func ComputeBookValues(ctx context.Context, v *site.Services, in *BookValuesInput) (BookValueReport, error) {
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
		Year: fiscalYearLabel(year), Begins: year.First.Year, First: site.FormatDate(year.First), Last: site.FormatDate(year.Last),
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
	ids, err := site.AllIDs(table, bought)
	if err != nil {
		return list, err
	}
	records := v.Desk.Records()
	converter := financeservice.Converter{Rates: financeservice.LoadRates(records, zone)}
	classes, lives := map[string]*BookValueTotal{}, usefulLives(v)
	for _, id := range ids {
		if err := ctx.Err(); err != nil {
			return list, err
		}
		state, err := v.Store.View(id)
		if err != nil {
			return list, err
		}
		latest, err := lineage.Follow(v.Desk.Views(), state, lineage.Move)
		if err != nil {
			return list, err
		}
		if state == nil || state.Archived || latest != state {
			continue
		}
		plan, _ := depreciation.PlanOf(state, lives, zone)
		currency := v.AmountOf(state, asset.FieldPrice).Currency
		if converted, isRated := converter.ConvertPlan(plan, currency, list.Currency); isRated {
			plan = converted
		} else if _, owned := plan.EntryFor(year); owned {
			converter.LeaveOut(id, currency, plan.Bought)
			continue
		}
		entry, here := plan.EntryFor(year)
		if !here {
			continue
		}
		line := BookValueLine{
			Asset: v.RecordSummary(id), Class: state.Shown(asset.FieldClass).AsText(), Bought: site.FormatDate(plan.Bought),
			Price:   plan.Price,
			Opening: entry.OpeningValue + entry.Additions, Depreciation: entry.Depreciation, Closing: entry.ClosingValue,
			BookValueMovements: movementsOf(entry),
			Disposed:           !plan.Disposed.IsZero() && !year.Last.Before(plan.Disposed),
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
		return cmp.Or(cmp.Compare(b.Closing, a.Closing), v.CompareNames(a.Label, b.Label))
	})
	slices.SortStableFunc(list.Assets, func(a, b BookValueLine) int { return cmp.Compare(b.Closing, a.Closing) })
	list.LeftOut = converter.Unconverted(v)
	return list, records.Err()
}

// add counts one asset and adds its amounts to the total.
func (t *BookValueTotal) add(line *BookValueLine) {
	t.Count++
	t.Price += line.Price
	t.Opening += line.Opening
	t.Depreciation += line.Depreciation
	t.Closing += line.Closing
	t.BroughtForward += line.BroughtForward
	t.Additions += line.Additions
	t.Disposals += line.Disposals
}

// classFilter returns a filter for an asset class, given by key or label.
func classFilter(v *site.Services, class string) (map[string][]string, error) {
	kind, _ := v.Kinds.Kind(asset.Asset)
	keys, err := v.FacetKeys(kind, asset.FieldClass, class)
	return map[string][]string{asset.FieldClass: keys}, err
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

// GetDepreciationSchedule returns an asset's book value today, its depreciation by fiscal year and, if it was sold, the gain or loss.
func GetDepreciationSchedule(r *site.ReadContext, state *record.State, in site.ZoneParam) (none DepreciationSchedule, err error) {
	today, zone, err := r.Today(in)
	if err != nil {
		return none, err
	}
	books := financeconfig.BooksOf(r.Config.Published().Configuration())
	plan, missingFields := depreciation.PlanOf(state, usefulLives(r.Services), zone)
	currency := r.AmountOf(state, asset.FieldPrice).Currency
	plan.Unit = money.Unit(currency)
	view := DepreciationSchedule{
		MissingFields: missingFields, Currency: currency, Price: plan.Price, Months: plan.Months,
		DisposedOn: site.FormatDate(plan.Disposed), Years: []DepreciationYear{}, Value: plan.BookValue(today),
	}
	for _, entry := range plan.Schedule(books.YearBegins) {
		view.Years = append(view.Years, depreciationYearView(entry))
	}
	if sold := state.Shown(asset.FieldSoldFor); len(sold) > 0 && !plan.Disposed.IsZero() && len(missingFields) == 0 {
		price := sold.AsInteger()
		gain := price - plan.BookValue(plan.Disposed)
		view.SoldFor, view.Gain = &price, &gain
	}
	return view, nil
}

// maxBookValueLines limits the assets in a response. The totals cover all assets.
const maxBookValueLines = 500

// ListBookValues returns the book value report of a fiscal year, with its list cut to maxBookValueLines.
func ListBookValues(ctx context.Context, r *site.ReadContext, in *BookValuesInput) (none BookValueReport, err error) {
	list, err := ComputeBookValues(ctx, r.Services, in)
	if err != nil {
		return none, err
	}
	list.Assets = list.Assets[:min(len(list.Assets), maxBookValueLines)]
	return list, nil
}

// Table returns the report for export, with a total row.
func (list *BookValueReport) Table(v *site.Services, overrides map[string]string) ([]string, [][]tabular.Cell) {
	rows := make([][]tabular.Cell, 0, len(list.Assets)+1)
	for _, line := range list.Assets {
		class := v.Label(asset.Asset, asset.FieldClass, line.Class)
		bought, _ := sla.ParseDate(line.Bought) // FormatDate produced it, so it parses
		rows = append(rows, []tabular.Cell{
			{Text: line.Asset.Number}, {Text: line.Asset.Title}, {Text: cmp.Or(overrides[class], class)}, site.DateCell(bought),
			site.MoneyCell(line.Price), site.MoneyCell(line.Opening), site.MoneyCell(line.Depreciation), site.MoneyCell(line.Closing),
			site.MoneyCell(line.BroughtForward), site.MoneyCell(line.Additions), site.MoneyCell(line.Disposals),
		})
	}
	sum := list.Total
	rows = append(rows, []tabular.Cell{
		{}, {Text: cmp.Or(overrides["Total"], "Total")}, {}, {}, site.MoneyCell(sum.Price), site.MoneyCell(sum.Opening),
		site.MoneyCell(sum.Depreciation), site.MoneyCell(sum.Closing),
		site.MoneyCell(sum.BroughtForward), site.MoneyCell(sum.Additions), site.MoneyCell(sum.Disposals),
	})
	return list.withCurrencies([]string{
		"Number", "Name", "Class", "Purchase date", "Price", "Opening book value plus additions", "Depreciation", "Closing book value",
		"Opening book value", "Additions", "Disposals",
	}, rows)
}

// withCurrencies appends the column of the currency to the table, and a row without amounts for each asset that lacks an exchange rate.
func (list *BookValueReport) withCurrencies(headings []string, rows [][]tabular.Cell) ([]string, [][]tabular.Cell) {
	for i := range rows {
		rows[i] = append(rows[i], tabular.Cell{Text: list.Currency})
	}
	for _, missing := range list.LeftOut {
		row := make([]tabular.Cell, len(headings)+1)
		row[0].Text, row[1].Text, row[len(headings)].Text = missing.Record.Number, missing.Record.Title, missing.Currency
		rows = slices.Insert(rows, len(rows)-1, row)
	}
	return append(headings, "Currency"), rows
}
