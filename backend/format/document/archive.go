package document

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"holdfast/backend/format/charset"
)

// openArchive lists the files of a ZIP archive and counts their declared sizes, which package zip enforces, before anything is unpacked.
func (r *reader) openArchive(content []byte) ([]*zip.File, error) {
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return nil, invalid(damaged)
	}
	entries := slices.DeleteFunc(archive.File, func(entry *zip.File) bool {
		if !utf8.ValidString(entry.Name) { // Windows Explorer writes names in the OEM code page.
			entry.Name = charset.From("ibm850", []byte(entry.Name))
		}
		entry.Name = strings.ReplaceAll(entry.Name, `\`, "/")
		return strings.HasSuffix(entry.Name, "/") || systemFile.MatchString(entry.Name)
	})
	for _, entry := range entries {
		if entry.Flags&1 != 0 {
			return nil, invalid(encrypted)
		}
		r.unpacked += min(entry.UncompressedSize64, UnpackedBytesMax+1)
	}
	if len(entries) > FilesMax {
		r.exceeded = invalid(tooManyFiles)
	} else if r.unpacked > UnpackedBytesMax {
		r.exceeded = invalid(unpackedTooLarge)
	} else if err := r.archived.SpendOnArchive(entries); err != nil {
		r.exceeded = err
	}
	return entries, r.stopped()
}

// unpack returns the content of an entry that openArchive has counted.
func unpack(entry *zip.File) ([]byte, error) {
	from, err := entry.Open()
	if errors.Is(err, zip.ErrAlgorithm) {
		return nil, invalid(otherArchive)
	} else if err != nil {
		return nil, invalid(damaged)
	}
	defer from.Close()
	content := bytes.NewBuffer(make([]byte, 0, entry.UncompressedSize64+bytes.MinRead))
	if _, err := io.Copy(content, from); err != nil {
		return nil, invalid(damaged)
	}
	return content.Bytes(), nil
}

// spendOnMarkup counts the tags and lines of an unpacked file, before it is parsed.
func (r *reader) spendOnMarkup(content []byte) error {
	const elementBytes = 8
	elements := bytes.Count(content, []byte("<")) + bytes.Count(content, []byte("\n"))
	return r.spend(r.converted, elements*elementBytes+len(content)/elementBytes)
}

// readArchive converts the files of a ZIP archive, and puts the prefix before their paths.
func (r *reader) readArchive(file File, prefix string, depth int) {
	if depth > ArchiveNestingMax {
		r.skip(file.Path, invalid(archiveTooDeep))
		return
	}
	entries, err := r.openArchive(file.Content)
	if err == nil && len(entries) == 0 {
		err = invalid(empty)
	}
	if err != nil {
		r.skip(file.Path, err)
		return
	}
	var files []File
	for _, entry := range entries {
		if r.stopped() != nil {
			return
		}
		if content, err := unpack(entry); err != nil {
			r.skip(within(prefix, entry.Name), err)
		} else {
			files = append(files, File{entry.Name, content})
			if among(extension(entry.Name), ".xml .html .htm .xhtml .mht .mhtml .doc .txt .text "+markdownExtensions) {
				_ = r.spendOnMarkup(content) // It ends the whole call.
			}
		}
	}
	r.readFolder(files, prefix, depth)
}
