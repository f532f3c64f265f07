package api

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

type parkedFileInput struct {
	Item string `path:"item" format:"uuid"`
	Edit string `query:"edit" required:"true" doc:"any edit of the action"`
}

// loadParkedFile finds a file of an open or settled action that the reader may see. It fails with fault.NotFound.
func loadParkedFile(ctx context.Context, v *site.Services, edit, item string) (*attachment.File, error) {
	const op = "api.conflictFile"
	id, err := record.ParseEditID(edit)
	if err != nil {
		return nil, err
	}
	actions, err := site.OpenActions(ctx, v)
	if _, isOpen := site.ActionsByEdit(actions)[id]; !isOpen && err == nil {
		actions, _, err = site.SettledActions(ctx, v)
	}
	if err != nil {
		return nil, err
	}
	for _, file := range site.ActionsByEdit(actions)[id].Files(v) {
		if file.ID.String() == item {
			return &file, nil
		}
	}
	return nil, fault.New(
		fault.NotFound, op, i18n.T("api.conflictFileNotFound", "This file is no longer available here. Ask the person who attached it."),
	)
}

// fetchParkedFile asks peers for a file's content, and responds at once with its download status.
func fetchParkedFile(ctx context.Context, r *site.ReadContext, in *parkedFileInput) (site.ParkedFile, error) {
	file, err := loadParkedFile(ctx, r.Services, in.Edit, in.Item)
	if err != nil {
		return site.ParkedFile{}, err
	}
	err = r.Files.Fetch(file.Blob)
	return site.ParkedFileView(r.Services, file), err
}

// parkedFileContent streams a file of a parked action, whole or by range.
func parkedFileContent(ctx context.Context, r *site.ReadContext, in *parkedFileInput) (*huma.StreamResponse, error) {
	file, err := loadParkedFile(ctx, r.Services, in.Edit, in.Item)
	if err != nil {
		return nil, err
	}
	return fileResponse(r.Services, file)
}
