package service

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/site"
)

// validateMeter refuses a negative meter reading. One that is lower than the last is accepted, because meters are reset and replaced.
func validateMeter(_ context.Context, _ *site.ReadContext, edit site.EnteredValues) error {
	if edit.Added.Shown(asset.FieldMeter).AsInteger() >= 0 {
		return nil
	}
	return fault.New(
		fault.Invalid, "api.meterReading", i18n.T("asset.negativeMeter", "A meter reading cannot be negative. Enter what the meter shows."),
	)
}
