package httpapi

import (
	"context"
	"io"

	"github.com/danielgtaylor/huma/v2"

	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

func getTaskMatches(
	ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer,
) (governanceservice.PersonalData, error) {
	found, err := governanceservice.SearchTask(ctx, r, in.ID, localizer)
	return found.Shortened(), err
}

func exportTaskMatches(
	ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	found, err := governanceservice.SearchTask(ctx, r, in.ID, localizer)
	if err != nil {
		return nil, err
	}
	return subjectAccessFile(r, found, localizer), nil
}

// exportSubjectAccess searches for a person's data and returns it as an HTML download that answers a subject access request: the purposes
// and retention periods, then every match, with the matched files enclosed.
func exportSubjectAccess(
	ctx context.Context, r *site.ReadContext, in *governanceservice.PersonalInput, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	found, err := governanceservice.SearchPersonalData(ctx, r, in, localizer)
	if err != nil {
		return nil, err
	}
	return subjectAccessFile(r, found, localizer), nil
}

func subjectAccessFile(r *site.ReadContext, found governanceservice.PersonalData, localizer site.Localizer) *huma.StreamResponse {
	b := governanceservice.SubjectAccessDossier(r, found, localizer)
	return web.Download("text/html", "personal-data.html", func(_ context.Context, w io.Writer) error { return b.Write(w) })
}
