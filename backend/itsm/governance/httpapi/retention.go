package httpapi

import (
	"context"

	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type retentionInput struct {
	web.ByID
	site.LocaleParams
	Body struct {
		Records []string `json:"records" doc:"the records from the dry run; nothing else is erased"`
	}
}

type unattendedInput struct {
	web.ByID
	site.LocaleParams
	Body struct {
		Settings string `json:"settings" doc:"the settings from the rule's status turn unattended runs on; an empty text turns them off"`
	}
}

func setUnattended(
	ctx context.Context, r *site.ReadContext, in *unattendedInput, localizer site.Localizer,
) (governanceservice.PrivacyStatus, error) {
	return governanceservice.ConfigureUnattended(ctx, r, in.ID, in.Body.Settings, localizer)
}

func runRetention(
	ctx context.Context, r *site.ReadContext, in *retentionInput, localizer site.Localizer,
) (governanceservice.ErasureResult, error) {
	return governanceservice.RunRetention(ctx, r, in.ID, in.Body.Records, localizer)
}
