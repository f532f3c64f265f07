package api

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

type parkedFileInput struct {
	Item string `path:"item" format:"uuid"`
	Edit string `query:"edit" required:"true" doc:"any edit of the action"`
}

// fetchParkedFile asks peers for a file's content, and responds at once with its download status.
func fetchParkedFile(ctx context.Context, r *site.ReadContext, in *parkedFileInput) (conflict.ParkedFile, error) {
	file, err := conflict.LoadParkedFile(ctx, conflict.For(r.Services), in.Edit, in.Item)
	if err != nil {
		return conflict.ParkedFile{}, err
	}
	err = r.Files.Fetch(file.Blob)
	return conflict.ParkedFileView(conflict.For(r.Services), file), err
}

// parkedFileContent streams a file of a parked action, whole or by range.
func parkedFileContent(ctx context.Context, r *site.ReadContext, in *parkedFileInput) (*huma.StreamResponse, error) {
	file, err := conflict.LoadParkedFile(ctx, conflict.For(r.Services), in.Edit, in.Item)
	if err != nil {
		return nil, err
	}
	return fileResponse(r.Services, file)
}
