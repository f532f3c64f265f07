package tabular

import (
	"archive/zip"
	"io"
	"path"
	"slices"
	"strings"

	"holdfast/backend/format/budget"
)

// Unzip returns the name and content of a table that is the only file in a ZIP archive, as in Intune's downloads. The name is "" for any
// other file, and for a table that is damaged or too large to hold in memory; Open says what to do with those. It leaves from at its start.
func Unzip(from io.ReadSeeker) (name string, content []byte, err error) {
	size, err := from.Seek(0, io.SeekEnd)
	if err != nil {
		return "", nil, err
	}
	if file := onlyTable(from, size); file != nil {
		if content, err = unpack(file); err == nil {
			name = path.Base(file.Name)
		}
	}
	return name, content, rewind(from)
}

func onlyTable(from io.ReadSeeker, size int64) *zip.File {
	archive, err := zip.NewReader(readerAt{from}, size)
	if err != nil {
		return nil
	}
	files := slices.DeleteFunc(archive.File, func(file *zip.File) bool {
		return file.FileInfo().IsDir() || strings.HasPrefix(file.Name, "__MACOSX/") || path.Base(file.Name) == ".DS_Store"
	})
	if len(files) != 1 || files[0].UncompressedSize64 > unpackedBytesMax || budget.Unpacked(int(size)).SpendOnArchive(files) != nil ||
		!slices.Contains([]string{".csv", ".tsv", ".xlsx", ".json"}, strings.ToLower(path.Ext(files[0].Name))) {
		return nil
	}
	return files[0]
}
