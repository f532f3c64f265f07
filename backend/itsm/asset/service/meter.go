package service

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/feature"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/site"
)

var meterReadings = feature.Feature{Since: "0.4.0"}

// validateMeter refuses a negative meter reading. One that is lower than the last is accepted, because meters are reset and replaced.
func validateMeter(_ context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	const op = "api.meterReading"
	switch reading := edit.Added.Shown(asset.FieldMeter); {
	case len(reading) == 0:
		return nil
	case reading.AsInteger() < 0:
		return fault.New(
			fault.Invalid, op, i18n.T("asset.negativeMeter", "A meter reading cannot be negative. Enter what the meter shows."),
		)
	}
	return r.Desk.Features().Require(op, meterReadings)
}
