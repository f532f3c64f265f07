package imports

import (
	"context"
	"io"
	"path"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/document"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/knowledge"
)

// documentExtensions omits .txt, .xml and .xls, which tables and inventories use.
var documentExtensions = []string{
	".docx", ".docm", ".dotx", ".doc", ".odt", ".html", ".htm", ".xhtml", ".mht", ".mhtml", ".md", ".markdown", ".mdx", ".zip",
}

// IsDocumentName reports whether a file of this name is read as documents unless another format is chosen.
func IsDocumentName(name string) bool {
	return slices.Contains(documentExtensions, strings.ToLower(path.Ext(name)))
}

// HoldsDocuments reports whether an upload is read as documents.
func HoldsDocuments(r ImportRequest) bool {
	return r.As == ImportAsDocuments || r.As == ImportAuto &&
		(len(r.Files) > 0 || r.Kind == ImportRunbook || IsDocumentName(r.Name) && (r.Kind == "" || r.Kind == knowledge.Article))
}

// CheckDocumentUpload fails with fault.Invalid if a request has too many documents, or lists files that cannot be imported together.
func CheckDocumentUpload(r ImportRequest) error {
	rest := r.Size
	for _, file := range r.Files {
		if rest -= file.Size; rest < 0 {
			break
		}
	}
	switch {
	case len(r.Files) > 0 && !HoldsDocuments(r):
		return invalidDocuments(i18n.T("imports.severalFiles", "Only documents can be imported together. Choose a single file."))
	case len(r.Files) > 0 && rest != 0:
		return errIncompleteUpload
	case HoldsDocuments(r) && (r.Size > document.BytesMax || len(r.Files) > document.FilesMax):
		return invalidDocuments(i18n.T(
			"imports.documentsTooLarge", "One import takes up to {{.size}} MiB of documents in {{.files}} files. Import them in parts.",
			"size", document.BytesMax>>20, "files", document.FilesMax,
		))
	}
	return nil
}

var errIncompleteUpload = invalidDocuments(
	i18n.T("imports.incompleteUpload", "The files do not have their declared sizes. Choose them again."),
)

func invalidDocuments(message i18n.Text) error {
	return fault.New(fault.Invalid, "imports.documents", message)
}

// readDocuments splits an upload into its files and converts them. It fails if none of them is a document.
func readDocuments(ctx context.Context, upload io.ReadSeeker, r ImportRequest) (*document.Collection, error) {
	listed := r.Files
	if len(listed) == 0 {
		listed = []ImportFile{{Path: r.Name, Size: r.Size}}
	}
	files := make([]document.File, len(listed))
	for i, file := range listed {
		files[i] = document.File{Path: file.Path, Content: make([]byte, file.Size)}
		if _, err := io.ReadFull(upload, files[i].Content); err != nil {
			return nil, errIncompleteUpload
		}
	}
	collection, err := document.Read(ctx, files)
	if err != nil || len(collection.Pages) > 0 {
		return collection, err
	}
	message := i18n.T("imports.noDocuments", "No document can be imported. Choose Word, HTML or Markdown files, or a Confluence export.")
	if len(collection.Skipped) > 0 {
		first := collection.Skipped[0]
		if r.As == ImportAuto && len(r.Files) == 0 && !IsDocumentName(first.Path) { // probably a table in a ZIP file
			if _, err := tabular.Open(upload, tabular.Options{}); err != nil {
				return nil, err
			}
		}
		message = i18n.Join(" ", message, i18n.Verbatim(first.Path+":"), first.Reason)
	}
	return nil, invalidDocuments(message)
}
