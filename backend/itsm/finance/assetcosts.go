package finance

import (
	"bytes"
	"slices"

	"holdfast/backend/core/money"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset/depreciation"
)

// AssetCosts is the Source of depreciation. The zero value has no assets.
type AssetCosts struct {
	assets  []depreciable
	unrated []depreciable // left out for lack of an exchange rate
}

// depreciable is an asset with one item for each service that shares its depreciation.
type depreciable struct {
	id       record.ID
	book     Book
	plan     depreciation.Plan
	currency string
	shares   []Item
	stay     Stay
}

// Stay is the months [From, Until) in which a site bears the depreciation of an asset that moved. Zero means no limit.
type Stay struct{ From, Until Month }

// clip returns the part of the months from first to last that lies within the stay. It is empty if its end precedes its start.
func (s Stay) clip(first, last Month) (start, end Month) {
	if s.Until != 0 {
		last = min(last, s.Until-1)
	}
	return max(first, s.From), last
}

// Add adds an asset whose depreciation the services share equally.
func (s *AssetCosts) Add(id record.ID, book Book, plan depreciation.Plan, currency string, services []record.ID, stay Stay) {
	plan.Unit = money.Unit(currency)
	a := depreciable{id: id, book: book, plan: plan, currency: currency, stay: stay}
	a.shares = a.sharesOf(services)
	s.assets = append(s.assets, a)
}

// In implements Source.
func (s *AssetCosts) In(currency string, rates Rates) Source {
	if !slices.ContainsFunc(s.assets, func(a depreciable) bool { return a.currency != currency }) {
		return s
	}
	converted := &AssetCosts{}
	for _, a := range s.assets {
		if plan, isRated := rates.ConvertPlan(a.plan, a.currency, currency); isRated {
			a.plan = plan
		} else if a.plan.IsValid() {
			converted.unrated = append(converted.unrated, a)
			continue
		}
		converted.assets = append(converted.assets, a)
	}
	return converted
}

// sharesOf returns the asset's items for some services. They are sorted, so that all devices hand out remaining cents alike.
func (a *depreciable) sharesOf(services []record.ID) (shares []Item) {
	slices.SortFunc(services, compareIDs)
	for _, service := range slices.Compact(services) {
		shares = append(shares, Item{Record: a.id, Service: service, Category: Depreciation, Book: a.book})
	}
	return shares
}

func compareIDs(a, b record.ID) int { return bytes.Compare(a[:], b[:]) }

// between returns the depreciation from the start of one month to the end of another.
func (a *depreciable) between(first, last Month) int64 {
	return a.plan.AccumulatedDepreciation(last.First()) - a.plan.AccumulatedDepreciation((first - 1).First())
}

// Costs implements Source. Links have no dates, so an asset that was booked in a closed month keeps the services that it had then.
// Otherwise redeploying a server would move its whole history to the new service.
func (s *AssetCosts) Costs(month Month, booked []Entry) (entries []Entry) {
	bookedTo := make(map[record.ID][]record.ID, len(booked))
	for _, e := range booked {
		bookedTo[e.Record] = append(bookedTo[e.Record], e.Service)
	}
	for i := range s.assets {
		a := &s.assets[i]
		if start, end := a.stay.clip(month, month); end < start {
			continue
		}
		cost, paid, shares := a.between(month, month), int64(0), a.shares
		if a.plan.IsValid() && MonthOf(a.plan.Bought) == month {
			paid = a.plan.Price
		}
		if cost == 0 && paid == 0 {
			continue
		}
		isShare := func(service record.ID, share Item) bool { return service == share.Service }
		if services := bookedTo[a.id]; services != nil && !slices.EqualFunc(services, shares, isShare) {
			shares = a.sharesOf(services)
		}
		earlier := a.plan.AccumulatedDepreciation((month - 1).First())
		for k := range shares {
			entries = append(entries, Entry{
				Item: &shares[k], Month: month, Day: 1, PaidDay: uint8(a.plan.Bought.Day),
				Cost: unit(a.plan.Unit).nextShare(earlier, cost, len(shares), k), Paid: unit(a.plan.Unit).evenShare(paid, len(shares), k),
			})
		}
	}
	return entries
}

// Gaps implements Source. An asset with neither a price nor a useful life, such as an internet line, is not expected to cost anything.
func (s *AssetCosts) Gaps(period Period) (gaps []Gap) {
	for i := range s.unrated {
		a := &s.unrated[i]
		if first, last := a.stay.clip(period.Months()); first <= last && a.between(first, last) != 0 {
			gaps = append(gaps, Gap{Reason: NoExchangeRate, Book: a.book, Record: a.id, Name: a.currency, Day: a.plan.Bought})
		}
	}
	for i := range s.assets {
		a := &s.assets[i]
		first, last := a.stay.clip(period.Months())
		if last < first {
			continue
		}
		owned := MonthOf(a.plan.Bought) <= last && (a.plan.Disposed.IsZero() || first < MonthOf(a.plan.Disposed))
		switch linked := len(a.shares) > 0; {
		case !linked && a.between(first, last) != 0:
			gaps = append(gaps, Gap{Reason: NoService, Book: a.book, Record: a.id})
		case linked && owned && !a.plan.IsValid() && (a.plan.Price > 0 || a.plan.Months > 0):
			gaps = append(gaps, Gap{Reason: NoDepreciationPlan, Book: a.book, Record: a.id})
		}
	}
	return gaps
}
