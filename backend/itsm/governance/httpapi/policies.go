package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type policyReadInput struct {
	web.ByID
	Body struct {
		Version string `json:"version" doc:"the id of the version that was read"`
	}
}

func acknowledgePolicy(ctx context.Context, r *site.ReadContext, state *record.State, in *policyReadInput) (site.RecordView, error) {
	return governanceservice.AcknowledgePolicy(ctx, r, state, in.Body.Version)
}
