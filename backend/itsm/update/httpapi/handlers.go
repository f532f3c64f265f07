package httpapi

import (
	"context"

	updateservice "holdfast/backend/itsm/update/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// UpdateChunk is a part of a package.
type UpdateChunk struct {
	Offset int64  `json:"offset"`
	Data   []byte `json:"data" doc:"at most 256 KiB, base64"`
}

type chunkInput struct {
	web.ByID
	Body UpdateChunk
}

func uploadChunk(ctx context.Context, r *site.ReadContext, in *chunkInput) (site.Upload, error) {
	return updateservice.UploadChunk(ctx, r, in.ID, in.Body.Offset, in.Body.Data)
}

func (h routes) verify(
	ctx context.Context, r *site.ReadContext, in *web.Body[updateservice.UpdateRequest],
) (updateservice.VerifiedUpdate, error) {
	return h.Verify(ctx, r, &in.Body)
}

func (h routes) add(
	ctx context.Context, r *site.ReadContext, in *web.Body[updateservice.UpdateRequest],
) (updateservice.VerifiedUpdate, error) {
	return h.Add(ctx, r, &in.Body)
}

type installInput struct {
	web.ByID
	Anyway bool `query:"anyway" doc:"install it even if a node runs an older version"`
}

func (h routes) install(ctx context.Context, r *web.Request, in *installInput) (updateservice.UpdateResult, error) {
	return h.Install(ctx, r.ReadContext, r.Parts.Cluster, in.ID, in.Anyway)
}

func (h routes) list(ctx context.Context, r *web.Request) (updateservice.SoftwareUpdates, error) {
	return h.List(ctx, r.ReadContext, r.Parts.Cluster)
}
