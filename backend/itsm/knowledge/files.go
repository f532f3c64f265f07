package knowledge

import (
	"slices"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
)

// FilesInTexts returns the attachments that the text or the draft shows, in any of their conflicting versions.
func FilesInTexts(article *record.State) (files []attachment.File) {
	attached := attachment.Of(article)
	for _, version := range slices.Concat(article.Fields[FieldBody].Values, article.Fields[FieldDraftBody].Values) {
		files = append(files, attachment.Embedded(article.ID, attached, version.Value.AsText())...)
	}
	return files
}

// FilesInHistory returns the attachments that any earlier text or draft in an article's history has shown.
func FilesInHistory(article *record.State, history []record.Change) (files []attachment.File) {
	attached := attachment.Of(article)
	for _, row := range history {
		if row.Field == FieldBody || row.Field == FieldDraftBody {
			files = append(files, attachment.Embedded(article.ID, attached, row.To.AsText())...)
		}
	}
	return files
}

// CurrentFiles returns the attachments of the published version. A file that belongs to a text is among them only while the published
// text shows it, and one that was attached to a draft only once that is published.
func CurrentFiles(article *record.State) []attachment.File {
	inTexts, marked := FilesInTexts(article), slices.Concat(article.Texts(FieldTextFiles), article.Texts(FieldUnpublishedFiles))
	return unlessShown(article, attachment.Of(article), func(file attachment.File) bool {
		return file.Inline || slices.Contains(inTexts, file) || slices.Contains(marked, file.ID.String())
	})
}

// PublishedFiles returns the attachments for requesters: those that the published text shows, and those that somebody attached beside it.
// Nobody has chosen the files that came with an imported document. history covers the texts that FieldTextFiles has no record of.
func PublishedFiles(article *record.State, history []record.Change) []attachment.File {
	inHistory := FilesInHistory(article, history)
	return unlessShown(article, CurrentFiles(article), func(file attachment.File) bool {
		return file.ID == attachment.ImportedID(file.Blob, file.Name) || slices.Contains(inHistory, file)
	})
}

// unlessShown removes the files that match, except those that the published text shows.
func unlessShown(article *record.State, files []attachment.File, matches func(attachment.File) bool) []attachment.File {
	shown := attachment.Embedded(article.ID, files, article.Text(FieldBody))
	return slices.DeleteFunc(files, func(file attachment.File) bool { return matches(file) && !slices.Contains(shown, file) })
}
