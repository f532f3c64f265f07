package api

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type parkedFileInput struct {
	Item string `path:"item" format:"uuid"`
	Edit string `query:"edit" required:"true" doc:"any edit of the action"`
}

// loadParkedFile finds a file of an open or settled action that the reader may see. It fails with fault.NotFound.
func (s *routes) loadParkedFile(ctx context.Context, in *parkedFileInput) (*site.Services, *attachment.File, error) {
	const op = "api.conflictFile"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, nil, err
	}
	id, err := record.ParseEditID(in.Edit)
	if err != nil {
		return nil, nil, err
	}
	actions, err := site.OpenActions(ctx, v)
	if _, isOpen := site.ActionsByEdit(actions)[id]; !isOpen && err == nil {
		actions, _, err = site.SettledActions(ctx, v)
	}
	if err != nil {
		return nil, nil, err
	}
	for _, file := range site.ActionsByEdit(actions)[id].Files(v) {
		if file.ID.String() == in.Item {
			return v, &file, nil
		}
	}
	return nil, nil, fault.New(
		fault.NotFound, op, i18n.T("api.conflictFileNotFound", "This file is no longer available here. Ask the person who attached it."),
	)
}

// fetchParkedFile asks peers for a file's content, and responds at once with its download status.
func (s *routes) fetchParkedFile(ctx context.Context, in *parkedFileInput) (*web.Body[site.ParkedFile], error) {
	v, file, err := s.loadParkedFile(ctx, in)
	if err != nil {
		return nil, err
	}
	err = v.Files.Fetch(file.Blob)
	return web.Respond(site.ParkedFileView(v, file), err)
}

// parkedFileContent streams a file of a parked action, whole or by range.
func (s *routes) parkedFileContent(ctx context.Context, in *parkedFileInput) (*huma.StreamResponse, error) {
	v, file, err := s.loadParkedFile(ctx, in)
	if err != nil {
		return nil, err
	}
	return fileResponse(v, file)
}
