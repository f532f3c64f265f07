package httpapi

import (
	"context"

	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
)

type successInput struct {
	Days int `query:"days" minimum:"1" maximum:"3660" default:"90" doc:"the number of days, including today, in which they were closed"`
}

// getSuccessRate counts the changes that were closed in the last in.Days days, and the successful ones.
func getSuccessRate(ctx context.Context, r *site.ReadContext, in *successInput) (changeservice.TrackRecordView, error) {
	return changeservice.SuccessRate(ctx, r.Services, in.Days)
}
