package document

import (
	"bytes"
	"strings"

	"holdfast/backend/format/charset"
)

const compoundFileMagic, pdfMagic, rtfMagic = "\xd0\xcf\x11\xe0", "%PDF-", `{\rtf`

// isBinary reports whether content is in another format than text, HTML or Markdown.
func isBinary(content []byte) bool {
	start := string(beginning(content))
	return strings.HasPrefix(start, compoundFileMagic) || strings.HasPrefix(start, pdfMagic) || strings.HasPrefix(start, rtfMagic) ||
		strings.Contains(start, "\x00") && charset.Marked(content) == ""
}

// isPointer reports whether a file only stands for one that Git LFS has not downloaded.
func isPointer(content []byte) bool {
	return bytes.HasPrefix(content, []byte("version https://git-lfs."))
}

// unsupported returns the error that says what a file is, and how to make it importable.
func unsupported(file File) error {
	begins := func(magic string) bool { return bytes.HasPrefix(file.Content, []byte(magic)) }
	encryptedStream := strings.Join(strings.Split("EncryptedPackage", ""), "\x00")
	switch kind := extension(file.Path); {
	case begins(pdfMagic):
		return invalid(isPDF)
	case begins(compoundFileMagic) && bytes.Contains(file.Content, []byte(encryptedStream)):
		return invalid(encrypted)
	case begins(compoundFileMagic) && among(kind, ".doc .dot .docx"):
		return invalid(oldWord)
	case begins(rtfMagic) || among(kind, ".odt .pages .one .wpd"):
		return invalid(otherDocument)
	case among(kind, ".7z .rar .tar .gz .tgz .bz2 .xz"):
		return invalid(otherArchive)
	case among(kind, ".docx .doc .html .htm .md .txt"):
		return invalid(damaged)
	case pictureExtension(file.Content) != "":
		return invalid(unused)
	}
	return invalid(otherFormat)
}
