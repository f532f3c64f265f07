package command

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
	"holdfast/backend/core/i18n"
)

// openImport opens a file for import. It refuses anything but a non-empty regular file, and says what to do instead.
func openImport(path string) (*os.File, os.FileInfo, error) {
	const op = "command.import"
	file, err := os.Open(path)
	if err != nil {
		return nil, nil, openError(path, err)
	}
	info, err := file.Stat()
	if err == nil && info.Mode().IsRegular() && info.Size() > 0 {
		return file, info, nil
	}
	// Nothing was written.
	_ = file.Close()
	switch {
	case err != nil:
		return nil, nil, err
	case info.IsDir():
		return nil, nil, fault.New(
			fault.Invalid, op,
			i18n.Join(" ", i18n.T("command.isFolder", "{{.path}} is a folder. Specify a file in it.", "path", path), exampleFileHint(path)),
		)
	case info.Mode().IsRegular():
		return nil, nil, fault.New(
			fault.Invalid, op,
			i18n.T("command.emptyFile", "The file {{.path}} is empty. Save it again, or choose another file.", "path", path),
		)
	}
	return nil, nil, fault.New(
		fault.Invalid, op,
		i18n.T("command.notRegularFile", "{{.path}} is not a regular file. Save the list to a file and import that.", "path", path),
	)
}

// openError explains why a file cannot be opened, and suggests a similar name if it does not exist.
func openError(path string, err error) error {
	const op = "command.import"
	switch {
	case errors.Is(err, fs.ErrNotExist):
		folder := filepath.Dir(path)
		if whole, err := filepath.Abs(folder); err == nil {
			folder = whole
		}
		if meant := finding.Nearest(filepath.Base(path), listFiles(folder)); meant != "" {
			return fault.New(
				fault.NotFound, op,
				i18n.T(
					"command.similarFile", "There is no file {{.name}} in {{.folder}}. Did you mean {{.suggestion}}?", "name",
					filepath.Base(path), "folder", folder, "suggestion", meant,
				),
			)
		}
		return fault.New(
			fault.NotFound, op,
			i18n.T(
				"command.fileNotFound", "There is no file {{.name}} in {{.folder}}. Check the name and the folder.", "name",
				filepath.Base(path), "folder", folder,
			),
		)
	case errors.Is(err, fs.ErrPermission):
		return fault.Wrap(
			err, fault.Forbidden, op,
			i18n.T(
				"command.fileForbidden", "You do not have permission to read the file {{.path}}. Ask its owner for access or for a copy.",
				"path", path,
			),
		)
	}
	return unreadableFileError(err, op, path)
}

func unreadableFileError(err error, op, path string) error {
	return fault.Wrap(err, fault.NotFound, op, i18n.T("command.unreadableFile", "The file {{.path}} cannot be read.", "path", path))
}

// listFiles returns the names of the files in a folder, or none if it cannot be read.
func listFiles(folder string) []string {
	var names []string
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if !entry.IsDir() {
			names = append(names, entry.Name())
		}
	}
	return names
}

// exampleFileHint returns a sentence that names an importable file in a folder, if there is one.
func exampleFileHint(folder string) i18n.Text {
	for _, name := range listFiles(folder) {
		switch filepath.Ext(name) {
		case ".csv", ".xlsx", ".jsonl", ".json", ".txt":
			return i18n.T("command.exampleFile", "For example {{.path}}.", "path", filepath.Join(folder, name))
		}
	}
	return i18n.Text{}
}
