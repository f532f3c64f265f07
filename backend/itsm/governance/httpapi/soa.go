package httpapi

import (
	"context"

	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
)

type soaEditInput struct {
	Body struct {
		Requirement string                 `json:"requirement,omitempty" doc:"such as A.5.1; omit it to edit the scope, version or approval"`
		Changes     []site.MutationRequest `json:"changes" doc:"as for any record; without any, the record is only created"`
	}
}

func editSoA(ctx context.Context, r *site.ReadContext, in *soaEditInput) (site.RecordView, error) {
	return governanceservice.EditSoA(ctx, r, in.Body.Requirement, in.Body.Changes)
}
