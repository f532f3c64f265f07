package service

import (
	"time"

	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// converter converts amounts to the organisation's currency at the exchange rates of one day.
type converter struct {
	own   string
	rates []finance.Rate
	day   sla.Date
}

// newConverter returns a converter to the currency own with the exchange rates of day.
func newConverter(v *site.Services, own string, day sla.Date, zone *time.Location) (converter, error) {
	records := v.Desk.Records()
	rates := finance.RatesOf(records.Find(finance.KindRate, nil), zone)
	return converter{own, rates, day}, records.Err()
}

// convert returns an amount in the organisation's currency, or 0 and false if the exchange rate is missing.
func (c converter) convert(cents int64, currency string) (int64, bool) {
	return finance.Convert(cents, currency, c.own, c.rates, c.day)
}
