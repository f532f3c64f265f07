package command

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/imports"
)

// toolFolders hold no documents, and are often larger than an import may be.
var toolFolders = []string{".git", ".hg", ".svn", "node_modules"}

// openUpload returns the content of a file or of a folder with documents, and sets the request's size and files.
func (e *environment) openUpload(path string, request *imports.ImportRequest) (io.ReadCloser, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		files, err := e.listFolder(path)
		if err != nil {
			return nil, err
		}
		hasDocument := slices.ContainsFunc(files, func(file imports.ImportFile) bool {
			return imports.IsDocumentName(file.Path) || filepath.Base(file.Path) == "entities.xml" // of an extracted Confluence export
		})
		if hasDocument || len(files) > 0 && imports.HoldsDocuments(*request) {
			request.Files = files
			return readFolder(path, request)
		}
	}
	file, info, err := openImport(path)
	if err != nil {
		return nil, err
	}
	request.Size = info.Size()
	return file, nil
}

// listFolder returns the regular files in a folder and below it. It follows no links, which could lead to private files.
func (e *environment) listFolder(folder string) (files []imports.ImportFile, err error) {
	err = fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = entry.Info()
		}
		switch {
		case err != nil:
			return openError(filepath.Join(folder, name), err)
		case info.IsDir() && slices.Contains(toolFolders, info.Name()):
			return fs.SkipDir
		case info.Mode().IsRegular():
			files = append(files, imports.ImportFile{Path: name, Size: info.Size()})
		case !info.IsDir():
			e.stderr().println(i18n.T("command.linkSkipped", "Warning: {{.path}} is a link or special file and is skipped.", "path", name))
		}
		return nil
	})
	return files, err
}

// readFolder returns the request's files, one after another.
func readFolder(folder string, request *imports.ImportRequest) (io.ReadCloser, error) {
	for _, file := range request.Files {
		request.Size += file.Size
	}
	if err := imports.CheckDocumentUpload(*request); err != nil {
		return nil, err
	}
	all := make([]byte, 0, request.Size)
	for i, file := range request.Files {
		content, err := os.ReadFile(filepath.Join(folder, file.Path))
		if err != nil {
			return nil, openError(filepath.Join(folder, file.Path), err)
		}
		all, request.Files[i].Size = append(all, content...), int64(len(content))
	}
	request.Size = int64(len(all))
	return io.NopCloser(bytes.NewReader(all)), nil
}

// printDocuments lists the pages with their warnings, the skipped files, and what to do next.
func printDocuments(w printer, documents *imports.ImportDocuments) {
	if documents == nil {
		return
	}
	hasRestricted, hasNamesake := false, false
	for _, page := range documents.Pages {
		hasRestricted, hasNamesake = hasRestricted || page.Restricted, hasNamesake || page.Namesake
		fmt.Fprintf(w, "%s: %s\n", page.Path, page.Title)
		if page.Reason != nil {
			fmt.Fprintf(w, "  %s\n", w.text(*page.Reason))
		} else if page.Outcome == "update" {
			fmt.Fprintf(w, "  %s\n", w.text(i18n.T("command.pageUpdates", "This updates an existing page.")))
		}
		for _, warning := range page.Warnings {
			fmt.Fprintf(w, "  %s\n", w.text(warning))
		}
	}
	for _, file := range documents.Skipped {
		w.println(i18n.T("command.fileSkipped", "Skipped {{.path}}: {{.reason}}", "path", file.Path, "reason", file.Reason))
	}
	if hasRestricted && !documents.ImportsRestricted {
		w.println(i18n.T("command.restrictedPages", "To import restricted pages too, use --answer restricted=import."))
	}
	if hasNamesake && !documents.ReplacesNamesakes {
		w.println(i18n.T("command.namesakePages", "Existing pages with the same name are kept, unless you use --answer namesakes=replace."))
	}
	if documents.Kind == imports.ImportRunbook {
		w.println(runbooksInDraft)
	}
}

// unansweredReadersError returns an error with the flags that say who may read the pages, if the import needs one of them.
func unansweredReadersError(documents *imports.ImportDocuments) error {
	if !documents.LacksReaders() {
		return nil
	}
	question := i18n.T(
		"command.pageReaders",
		"Nothing was imported, because Confluence's permissions cannot be read. If all agents may read these pages, use --answer readers=agents. Leave out others with --answer page:PATH=skip.",
	)
	if documents.Kind != imports.ImportRunbook {
		question = i18n.Join(" ", question, i18n.T(
			"command.pageReadersPortal", "If everybody in the portal may read them once they are published, use --answer readers=portal.",
		))
	}
	return fault.New(fault.Invalid, "command.import", question)
}

var runbooksInDraft = i18n.T("command.runbooksInDraft", "Changes to runbooks take effect when you publish the configuration.")
