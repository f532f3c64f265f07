package httpapi

import (
	"context"

	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

func billingHistory(
	ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer,
) (financeservice.BillingHistory, error) {
	return financeservice.GetBillingHistory(ctx, r, in.ID, localizer)
}
