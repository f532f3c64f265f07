package site

import (
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
)

// EntryFile is an attached file that belongs to a reply or a note.
type EntryFile struct {
	Item  string `json:"item"`
	Name  string `json:"name"`
	Media string `json:"media"`
	Size  int64  `json:"size" doc:"in bytes"`
}

// EntryFiles returns the id, name, media type and size of each file that is attached to a reply or note.
func EntryFiles(files []attachment.File) (views []EntryFile) {
	for _, f := range files {
		views = append(views, EntryFile{f.ID.String(), f.Name, f.Media, f.Size})
	}
	return views
}

// ParseFileList parses attachment ids. It preserves the difference between a nil list and an empty one.
func ParseFileList(items []string) ([]record.ID, error) {
	if items == nil {
		return nil, nil
	}
	return ParseIDs(items)
}

// DescriptionFiles returns the files that a record's description embeds or arrived with, such as the attachments of its first email.
func DescriptionFiles(state *record.State) []EntryFile {
	return EntryFiles(entryfile.Of(state).Files(state.ID))
}
