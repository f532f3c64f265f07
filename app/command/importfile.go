package command

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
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
		return nil, nil, fault.Newf(fault.Invalid, op, "%s is a folder. Name one file in it.%s", path, exampleFileHint(path))
	case info.Mode().IsRegular():
		return nil, nil, fault.Newf(fault.Invalid, op, "The file %s is empty. Save the list again, or choose another file.", path)
	}
	return nil, nil, fault.Newf(fault.Invalid, op, "%s is no file. Save the list in one, and name that.", path)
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
			return fault.Newf(fault.NotFound, op, "There is no file %s in %s. Did you mean %s?", filepath.Base(path), folder, meant)
		}
		return fault.Newf(fault.NotFound, op, "There is no file %s in %s. Check the name and the folder.", filepath.Base(path), folder)
	case errors.Is(err, fs.ErrPermission):
		return fault.Wrap(err, fault.Forbidden, op, "You may not read the file "+path+". Have its owner allow it, or copy it.")
	}
	return fault.Wrap(err, fault.NotFound, op, "The file "+path+" cannot be read.")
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

// exampleFileHint returns a sentence that names an importable file in a folder, or "".
func exampleFileHint(folder string) string {
	for _, name := range listFiles(folder) {
		switch filepath.Ext(name) {
		case ".csv", ".xlsx", ".jsonl", ".json", ".txt":
			return " For example " + filepath.Join(folder, name) + "."
		}
	}
	return ""
}
