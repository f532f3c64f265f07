package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/service/sla"
)

// Expiry is a contract, licence, certificate, domain or warranty that expires soon.
type Expiry struct {
	Record      api.RecordSummary `json:"record"`
	What        string            `json:"what" enum:"contract,licence,expiry,warranty"`
	Class       string            `json:"class,omitempty" doc:"for an asset: the label of its class"`
	On          string            `json:"on" doc:"its last day"`
	NoticeUntil string            `json:"noticeUntil,omitempty" doc:"for a contract: the notice deadline"`
	AutoRenews  bool              `json:"goesOn,omitempty" doc:"for a contract: it renews automatically without notice"`
	DaysLeft    int               `json:"daysLeft" doc:"days until a decision is due; negative if that has passed"`
	Cost        int64             `json:"cost" doc:"the annual cost of a contract, otherwise the price, in minor currency units"`
	Currency    string            `json:"currency" doc:"the currency of the cost"`
	Owner       *api.Ref          `json:"owner"`
}

// ExpiryTotal is the sum for one type of expiry.
type ExpiryTotal struct {
	What        string `json:"what" enum:"contract,licence,expiry,warranty"`
	Count       int    `json:"count"`
	Cost        int64  `json:"cost" doc:"in the list's currency, at today's exchange rates"`
	Unconverted int    `json:"unconverted,omitempty" doc:"the number of costs that are left out because their exchange rate is missing"`
}

// ExpiryList lists upcoming expiries, most urgent first.
type ExpiryList struct {
	Days     int           `json:"days"`
	Currency string        `json:"currency"`
	Sums     []ExpiryTotal `json:"sums"`
	Endings  []Expiry      `json:"endings"`
}

// ExpiriesInput is exported because the router ignores the parameters of an unexported embedded struct.
type ExpiriesInput struct {
	api.ZoneParam
	Days int `query:"days" doc:"how many days to look ahead" default:"90" minimum:"1" maximum:"3660"`
}

type expiriesExportInput struct {
	ExpiriesInput
	api.TableFile
}

// fieldExpires is the expiry date field of the certificate and domain classes.
const fieldExpires = record.CustomFieldPrefix + "expires_on"

// overdueDays is how long an expired item stays in the list.
const overdueDays = 30

// registerExpiries adds the routes that list and export the contracts, licences, certificates, domains and warranties that end soon.
func (s routes) registerExpiries(router *api.Router) {
	api.Handle(
		router,
		http.MethodGet,
		"/endings",
		"list-endings",
		"List the contracts, licences, certificates, domains and warranties that expire soon, with their cost",
		s.listExpiries,
	)
	api.HandleDownload(router, "/endings/export", "export-endings", "Export the upcoming expiries as a table", "text/csv", s.exportExpiries)
}

// listExpiries returns the contracts, licences, certificates, domains and warranties that expire soon, with their cost.
func (s routes) listExpiries(ctx context.Context, in *ExpiriesInput) (*api.Body[ExpiryList], error) {
	v, err := s.Services(ctx, "api.endings")
	if err != nil {
		return nil, err
	}
	return api.Respond(findExpiries(v, in))
}

// exportExpiries returns the upcoming expiries as a table download.
func (s routes) exportExpiries(ctx context.Context, in *expiriesExportInput) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.exportEndings")
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	list, err := findExpiries(v, &in.ExpiriesInput)
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	overrides := api.ParseOverrides(in.Words)
	rows := make([][]tabular.Cell, len(list.Endings))
	for i := range list.Endings {
		expiry := &list.Endings[i]
		on, _ := sla.ParseDate(expiry.On) // FormatDate produced both dates, so they parse
		notice, _ := sla.ParseDate(expiry.NoticeUntil)
		owner := ""
		if expiry.Owner != nil {
			owner = expiry.Owner.Title
		}
		what := cmp.Or(expiry.Class, expiryLabels[expiry.What])
		rows[i] = []tabular.Cell{
			{
				Text: cmp.Or(overrides[what], what),
			}, {Text: expiry.Record.Number}, {Text: expiry.Record.Title}, api.DateCell(on), api.DateCell(notice), {Text: owner},
			api.MoneyCell(expiry.Cost), {Text: expiry.Currency},
		}
	}
	// Scripts read these headings, so they keep their released wording.
	return in.Download("ends-soon", []string{"What", "Number", "Name", "Last day", "Notice until", "Owner", "Cost", "Currency"}, rows), nil
}

var expiryLabels = map[string]string{"contract": "Contract", "licence": "Licence", "expiry": "Expiry", "warranty": "Warranty"}

// findExpiries returns the contracts, licences, certificates, domains and warranties that expire or need notice within in.Days, most urgent
// first, with counts and costs by type. It includes overdue contracts, and licences, certificates and domains that expired within the last
// overdueDays, but no expired warranties.
func findExpiries(v *api.Services, in *ExpiriesInput) (ExpiryList, error) {
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return ExpiryList{}, err
	}
	books := financeconfig.BooksOf(v.Config.Published().Configuration())
	list := ExpiryList{Days: in.Days, Currency: books.Currency, Sums: []ExpiryTotal{}, Endings: []Expiry{}}
	last := today.Add(in.Days)
	until := query.Range{To: clock.At(last.Add(1).WindowStart(zone))}
	recent := query.Range{From: clock.At(today.Add(-overdueDays).WindowStart(zone)), To: until.To}
	ahead := query.Range{From: clock.At(today.WindowStart(zone)), To: until.To}
	seen := map[string]bool{} // a contract has two dates
	for _, source := range []struct {
		what, kind, date string
		within           query.Range
	}{
		{"contract", contract.Contract, contract.FieldNoticeDeadline, until},
		{"contract", contract.Contract, contract.FieldEnd, until},
		{"licence", licence.Licence, licence.FieldValidUntil, recent},
		{"expiry", asset.Asset, fieldExpires, recent},
		{"warranty", asset.Asset, asset.FieldWarrantyUntil, ahead},
	} {
		table := v.Tables.For(source.kind)
		if !slices.Contains(table.Dates(), source.date) {
			continue // the organisation's asset classes do not have this field
		}
		ids, err := api.AllIDs(table, query.Request{Order: source.date, Ranges: map[string][]query.Range{source.date: {source.within}}})
		if err != nil {
			return list, err
		}
		for _, id := range ids {
			if seen[source.what+id.String()] {
				continue
			}
			seen[source.what+id.String()] = true
			state, err := v.Store.View(id)
			if err != nil {
				return list, err
			}
			if expiry := expiryView(v, state, source.what, source.date, today, zone); expiry != nil && expiry.DaysLeft <= in.Days {
				expiry.Currency = cmp.Or(state.Text(contract.FieldCurrency), books.Currency)
				list.Endings = append(list.Endings, *expiry)
			}
		}
	}
	slices.SortStableFunc(list.Endings, func(a, b Expiry) int { return cmp.Compare(a.DaysLeft, b.DaysLeft) })
	rates, err := newConverter(v, books.Currency, today, zone)
	if err != nil {
		return list, err
	}
	for _, what := range []string{"contract", "licence", "expiry", "warranty"} {
		sum := ExpiryTotal{What: what}
		for i := range list.Endings {
			if expiry := &list.Endings[i]; expiry.What == what {
				sum.Count++
				cost, converted := rates.convert(expiry.Cost, expiry.Currency)
				if sum.Cost += cost; !converted {
					sum.Unconverted++
				}
			}
		}
		if sum.Count > 0 {
			list.Sums = append(list.Sums, sum)
		}
	}
	return list, nil
}

// expiryView returns the expiry of a record by its date in dateField. expiryType is "contract", "licence", "warranty", or "expiry" for
// an asset such as a certificate. It returns nil for a missing, archived or closed record, and for a contract that is neither active
// nor approved.
func expiryView(v *api.Services, state *record.State, expiryType, dateField string, today sla.Date, zone *time.Location) *Expiry {
	if state == nil || state.Archived || v.InPhase(state, workflow.Closed) {
		return nil
	}
	last := sla.FieldDate(state, dateField, zone)
	expiry := &Expiry{
		Record: v.RecordSummary(state.ID), What: expiryType, On: api.FormatDate(last), DaysLeft: today.DaysUntil(last),
		Owner: v.Ref(state.Shown(trait.FieldOwner).AsRef()),
		Cost:  state.Shown("price").AsInteger(),
	}
	switch expiryType {
	case "contract":
		status := state.Shown(trait.FieldStatus).AsText()
		if status != contract.Active && status != contract.Approved {
			return nil
		}
		terms := termsView(v, state, today, zone)
		expiry.On, expiry.NoticeUntil, expiry.AutoRenews, expiry.Cost = terms.End, terms.NoticeUntil, terms.RenewsUntil != "", terms.Yearly
		if terms.NoticeGiven != "" || terms.DaysLeft < 0 { // only the end of the term remains
			end, _ := sla.ParseDate(terms.End) // FormatDate produced it, so it parses
			expiry.DaysLeft = today.DaysUntil(end)
		} else {
			expiry.DaysLeft = terms.DaysLeft
		}
	case "expiry", "warranty":
		expiry.Class = v.Label(asset.Asset, asset.FieldClass, state.Shown(asset.FieldClass).AsText())
	}
	return expiry
}
