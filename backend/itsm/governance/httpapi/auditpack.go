package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type auditPackInput struct {
	web.LocalizedByID
	Restricted bool `query:"restricted" doc:"also include the restricted records that you may read"`
}

func downloadAuditPack(
	ctx context.Context, r *web.Request, in *auditPackInput, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	pack, err := governanceservice.AuditPack(ctx, r.ReadContext, r.Parts.Audit, in.ID, in.Restricted, localizer)
	return web.DownloadBytes("text/html", "audit-pack.html", pack), err
}
