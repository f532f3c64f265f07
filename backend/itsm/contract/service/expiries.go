package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/finance/financeconfig"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// Expiry is a contract, licence, certificate, domain or warranty that expires soon.
type Expiry struct {
	Record      site.RecordSummary `json:"record"`
	What        string             `json:"what" enum:"contract,licence,expiry,warranty"`
	Class       string             `json:"class,omitempty" doc:"for an asset: the label of its class"`
	On          string             `json:"on" doc:"its last day"`
	NoticeUntil string             `json:"noticeUntil,omitempty" doc:"for a contract: the notice deadline"`
	AutoRenews  bool               `json:"goesOn,omitempty" doc:"for a contract: it renews automatically without notice"`
	DaysLeft    int                `json:"daysLeft" doc:"days until a decision is due, or else until the last day; negative if that has passed"`
	Decision    string             `json:"decision,omitempty" enum:"open,passed,decided" doc:"for a contract: as in its terms"`
	Cost        int64              `json:"cost" doc:"the annual cost of a contract, otherwise the price, in minor currency units"`
	Currency    string             `json:"currency" doc:"the currency of the cost"`
	Owner       *site.Ref          `json:"owner"`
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

	LeftOut []financeservice.UnconvertedAmount `json:"leftOut,omitempty" doc:"the amounts that lack an exchange rate"`
}

// ExpiriesInput is exported because the router ignores the parameters of an unexported embedded struct.
type ExpiriesInput struct {
	site.ZoneParam
	Days int `query:"days" doc:"how many days to look ahead" default:"90" minimum:"1" maximum:"3660"`
}

// fieldExpires is the expiry date field of the certificate and domain classes.
const fieldExpires = record.CustomFieldPrefix + "expires_on"

// overdueDays is how long an expired item stays in the list.
const overdueDays = 30

// FindExpiries returns the contracts, licences, certificates, domains and warranties that expire or need notice within in.Days, most urgent
// first, with counts and costs by type. It includes overdue contracts, and licences, certificates and domains that expired within the last
// overdueDays, but no expired warranties.
func FindExpiries(v *site.Services, in *ExpiriesInput) (ExpiryList, error) {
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
		ids, err := site.AllIDs(table, query.Request{Order: source.date, Ranges: map[string][]query.Range{source.date: {source.within}}})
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
				expiry.Currency = v.Currencies().Resolve(state.Text(contract.FieldCurrency))
				list.Endings = append(list.Endings, *expiry)
			}
		}
	}
	slices.SortStableFunc(list.Endings, func(a, b Expiry) int { return cmp.Compare(a.DaysLeft, b.DaysLeft) })
	records := v.Desk.Records()
	converter := financeservice.Converter{Rates: financeservice.LoadRates(records, zone)}
	for _, what := range []string{"contract", "licence", "expiry", "warranty"} {
		sum := ExpiryTotal{What: what}
		for i := range list.Endings {
			if expiry := &list.Endings[i]; expiry.What == what {
				sum.Count++
				id, _ := site.ParseID(expiry.Record.ID) // it was formatted from an id
				cost, converted := converter.ToBase(id, converter.Amount(expiry.Cost, expiry.Currency), today)
				if sum.Cost += cost; !converted {
					sum.Unconverted++
				}
			}
		}
		if sum.Count > 0 {
			list.Sums = append(list.Sums, sum)
		}
	}
	list.LeftOut = converter.Unconverted(v)
	return list, records.Err()
}

// expiryView returns the expiry of a record by its date in dateField. expiryType is "contract", "licence", "warranty", or "expiry" for
// an asset such as a certificate. It returns nil for a missing, archived or closed record, and for a contract that is neither active
// nor approved.
func expiryView(v *site.Services, state *record.State, expiryType, dateField string, today sla.Date, zone *time.Location) *Expiry {
	if state == nil || state.Archived || v.InPhase(state, workflow.Closed) {
		return nil
	}
	last := sla.FieldDate(state, dateField, zone)
	expiry := &Expiry{
		Record: v.RecordSummary(state.ID), What: expiryType, On: site.FormatDate(last), DaysLeft: today.DaysUntil(last),
		Owner: v.Ref(state.Shown(trait.FieldOwner).AsRef()),
		Cost:  state.Shown("price").AsInteger(),
	}
	switch expiryType {
	case "contract":
		status := state.Shown(trait.FieldStatus).AsText()
		if status != contract.Active && status != contract.Approved {
			return nil
		}
		terms := buildTermsView(v, state, today, zone)
		expiry.On, expiry.NoticeUntil, expiry.AutoRenews, expiry.Cost = terms.End, terms.NoticeUntil, terms.RenewsUntil != "", terms.Yearly
		if expiry.Decision = terms.Decision; terms.Decision != "open" { // only the end of the term remains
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
