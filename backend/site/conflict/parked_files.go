package conflict

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/parked"
)

// ParkedFile is a file that a parked action would attach.
type ParkedFile struct {
	Item  string `json:"item"`
	Name  string `json:"name"`
	Media string `json:"media"`
	Size  int64  `json:"size"`
	State string `json:"state" enum:"here,coming,waiting,elsewhere"`
}

// filesOf returns the files that came with an action, or that its replies list. Those of compromised devices are not offered.
func filesOf(v *Reviewer, a parked.Action) (files []attachment.File) {
	for _, p := range a.Parts {
		for _, m := range p.Edit.Mutations {
			if m.Op != record.OpAppend || parked.IsQuarantined(p) {
				continue
			}
			found := listedFiles(v, &m)
			if file, ok := attachment.Read(m.Value); ok && m.Field == attachment.Field && slices.Contains(p.Edit.Blobs, file.Blob) {
				file.ID = m.Item
				found = append(found, file)
			}
			for _, file := range found {
				if !slices.ContainsFunc(files, func(other attachment.File) bool { return other.ID == file.ID }) {
					files = append(files, file)
				}
			}
		}
	}
	return files
}

// listedFiles returns the files of a record that a new reply or note lists.
func listedFiles(v *Reviewer, m *record.Mutation) []attachment.File {
	state, _ := v.Store.View(m.Record) // without it, the card has only the files that came with the action
	if state == nil {
		return nil
	}
	return slices.DeleteFunc(attachment.Of(state), func(file attachment.File) bool { return !entryfile.Lists(m.Value, file.ID) })
}

func parkedFileViews(v *Reviewer, action parked.Action) (views []ParkedFile) {
	for _, f := range filesOf(v, action) {
		views = append(views, ParkedFileView(v, &f))
	}
	return views
}

func ParkedFileView(v *Reviewer, f *attachment.File) ParkedFile {
	return ParkedFile{Item: f.ID.String(), Name: f.Name, Media: f.Media, Size: f.Size, State: v.FileStatus(f.Blob).State}
}

// LoadParkedFile finds a file of an open or settled action that the reader may see. It fails with fault.NotFound.
func LoadParkedFile(ctx context.Context, v *Reviewer, edit, item string) (*attachment.File, error) {
	const op = "api.conflictFile"
	id, err := record.ParseEditID(edit)
	if err != nil {
		return nil, err
	}
	actions, err := v.Parked.Open(ctx)
	if _, isOpen := parked.ByEdit(actions)[id]; !isOpen && err == nil {
		actions, _, err = settledActions(ctx, v)
	}
	if err != nil {
		return nil, err
	}
	for _, file := range filesOf(v, parked.ByEdit(actions)[id]) {
		if file.ID.String() == item {
			return &file, nil
		}
	}
	return nil, fault.New(
		fault.NotFound, op, i18n.T("api.conflictFileNotFound", "This file is no longer available here. Ask the person who attached it."),
	)
}
