// Package attachment defines the files attached to a record: the field that any kind can have, the content of its entries, and how
// untrusted file names and media types are sanitised.
package attachment

import (
	"mime"
	"path"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Field is the name of the field, on every kind that has it.
const Field = "attachments"

// Keys in the value of an attachment entry.
const (
	itemBlob  = "blob"  // SHA-256 of the content
	itemName  = "name"  // of the file
	itemSize  = "size"  // in bytes
	itemMedia = "media" // type and subtype

	itemInline = "inline" // it was added as a picture in a text

	itemSigner = "signer" // for a signature: who signed
	itemSigned = "signed" // for a signature: the text that was signed
)

// Definition returns the definition of the list field that holds a record's attachments.
func Definition() record.Definition {
	return record.Definition{Name: Field, Label: "Attachments", Rule: record.RuleList, Type: record.TypeEntry, Searchable: true}
}

// File is one attachment. Origin says who attached it, when and on which device.
type File struct {
	ID     record.ID
	Blob   record.Hash
	Name   string
	Size   int64
	Media  string
	Origin record.Origin
	// Inline says that it was added as a picture in a text, so that it is meant for readers only while a text shows it.
	Inline bool
	// Signer and Signed are set for a signature: who signed, and the text above it. They are stored in the same entry as the image, so
	// that they cannot be separated.
	Signer, Signed string
}

// signedBytesMax bounds the signed text.
const signedBytesMax = 64 << 10

// Check validates the file's size, name, type and signature. The error is a message for the person who attaches it.
func (f *File) Check() error {
	const op = "attachment.Check"
	switch {
	case f.Size < 0 || f.Size > limit.BlobBytesMax:
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"attachmentFile.tooLarge", "The file is larger than {{.max}} MiB. Split it, or store it elsewhere and add a link.", "max",
				limit.BlobBytesMax>>20,
			),
		)
	case f.Name == "" || f.Name != SanitiseName(f.Name):
		return fault.New(
			fault.Invalid, op, i18n.T("attachmentFile.invalidName", "The file needs a name without folders or control characters."),
		)
	case f.Media != NormaliseMediaType(f.Media):
		return fault.New(fault.Invalid, op, i18n.T("attachmentFile.invalidType", "“{{.type}}” is not a valid file type.", "type", f.Media))
	case (f.Signer == "") != (f.Signed == ""):
		return fault.New(
			fault.Invalid, op,
			i18n.T("attachmentFile.signatureIncomplete", "A signature needs the signer's name and the text that is being signed."),
		)
	case f.Signer != "" && !IsSafeImage(f.Media):
		return fault.New(fault.Invalid, op, i18n.T("attachmentFile.signatureNotImage", "A signature must be an image."))
	case len(f.Signer) > limit.FileNameBytesMax || len(f.Signed) > signedBytesMax:
		return fault.New(
			fault.Invalid, op,
			i18n.T("attachmentFile.signatureTooMuch", "This is too much for one signature. Have the visits signed one at a time."),
		)
	}
	return nil
}

// Value returns the stored form of the file's entry.
func (f *File) Value() record.Value {
	named := map[string]record.Value{
		itemBlob: record.Bytes(f.Blob[:]), itemName: record.Text(f.Name), itemSize: record.Integer(f.Size), itemMedia: record.Text(f.Media),
	}
	if f.Inline {
		named[itemInline] = record.Flag(true)
	}
	if f.Signer != "" {
		named[itemSigner], named[itemSigned] = record.Text(f.Signer), record.Text(f.Signed)
	}
	return record.Named(named)
}

// Read decodes a stored entry and reports whether it is valid. A peer may have written it, so the name and the media type are
// sanitised.
func Read(value record.Value) (File, bool) {
	named := value.AsNamed()
	blob := named[itemBlob].AsBytes()
	if len(blob) != len(record.Hash{}) {
		return File{}, false
	}
	f := File{
		Name: SanitiseName(named[itemName].AsText()), Size: named[itemSize].AsInteger(),
		Media: NormaliseMediaType(named[itemMedia].AsText()), Signer: named[itemSigner].AsText(), Signed: named[itemSigned].AsText(),
		Inline: named[itemInline].AsFlag(),
	}
	if f.Size < 0 || f.Size > limit.BlobBytesMax {
		return File{}, false
	}
	f.Blob = record.Hash(blob)
	return f, true
}

// Of returns the attachments of a record, oldest first.
func Of(state *record.State) []File {
	items := state.Fields[Field].Items
	files := make([]File, 0, len(items))
	for _, item := range items {
		if f, ok := Read(item.Value); ok {
			f.ID, f.Origin = item.ID, item.Origin
			files = append(files, f)
		}
	}
	return files
}

// Find returns one attachment of a record by its id.
func Find(state *record.State, id record.ID) (File, bool) {
	files := Of(state)
	i := slices.IndexFunc(files, func(f File) bool { return f.ID == id })
	if i < 0 {
		return File{}, false
	}
	return files[i], true
}

// Blobs returns the hashes of the files that the mutations attach. Their edit must list them, so that the content is synced.
func Blobs(mutations []record.Mutation) []record.Hash {
	var named []record.Hash
	for i := range mutations {
		m := &mutations[i]
		if m.Op != record.OpAppend || m.Field != Field {
			continue
		}
		if f, ok := Read(m.Value); ok && !slices.Contains(named, f.Blob) {
			named = append(named, f.Blob)
		}
	}
	return named
}

// fallbackName replaces a file name of which nothing usable is left.
const fallbackName = "file"

// SanitiseName returns a name that is safe to display and to save under on every system: no folders, no control or bidirectional
// characters, nothing that Windows reserves, and at most limit.FileNameBytesMax bytes.
func SanitiseName(raw string) string {
	name := path.Base(strings.ReplaceAll(strings.ToValidUTF8(raw, ""), `\`, "/"))
	name = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsControl(r), unicode.Is(unicode.Cf, r), r == '\u2028', r == '\u2029':
			return -1
		case strings.ContainsRune(`<>:"/|?*`, r):
			return '_'
		}
		return r
	}, name)
	name = strings.TrimLeft(strings.TrimRight(name, ". "), " ")
	if name == "" || strings.Trim(name, "._") == "" {
		return fallbackName
	}
	if isReservedName(name) {
		name = "_" + name
	}
	return truncateName(name)
}

// isReservedName reports whether Windows reserves the name for a device, with any extension.
func isReservedName(name string) bool {
	stem, _, _ := strings.Cut(strings.ToUpper(name), ".")
	stem = strings.TrimRight(stem, " ")
	switch stem {
	case "CON", "PRN", "AUX", "NUL":
		return true
	}
	return len(stem) == 4 && (strings.HasPrefix(stem, "COM") || strings.HasPrefix(stem, "LPT")) && stem[3] >= '0' && stem[3] <= '9'
}

// truncateName shortens a name to the limit, keeping its extension.
func truncateName(name string) string {
	if len(name) <= limit.FileNameBytesMax {
		return name
	}
	extension := path.Ext(name)
	if len(extension) > limit.FileNameBytesMax/4 {
		extension = ""
	}
	stem := name[:limit.FileNameBytesMax-len(extension)]
	for !utf8.ValidString(stem) {
		stem = stem[:len(stem)-1]
	}
	return strings.TrimRight(stem, ". ") + extension
}

// OctetStream is the media type of files of unknown type.
const OctetStream = "application/octet-stream"

// NormaliseMediaType returns type and subtype in lower case without parameters, or OctetStream if the input is invalid.
func NormaliseMediaType(raw string) string {
	media, _, err := mime.ParseMediaType(raw)
	kind, _, pair := strings.Cut(media, "/")
	if err != nil || !pair || kind == "" || len(media) > limit.MediaTypeBytesMax {
		return OctetStream
	}
	return media
}

// safeImageTypes are the types that a browser displays without executing anything.
var safeImageTypes = []string{"image/png", "image/jpeg", "image/gif", "image/webp"}

// IsSafeImage reports whether files of a type may be displayed inline. SVG and similar types may not, because they can carry scripts.
func IsSafeImage(media string) bool { return slices.Contains(safeImageTypes, media) }

// SVG is the media type of drawings that only an img element may show, because there they run no script and load nothing.
const SVG = "image/svg+xml"

// IsShownInText reports whether a Markdown text can show files of a type as pictures on screen.
func IsShownInText(media string) bool { return IsSafeImage(media) || media == SVG }

// ContentSecurityPolicy is sent with every file, so that it runs no script and loads nothing if its address is opened. It allows only
// the styles, pictures and fonts that an SVG file contains.
const ContentSecurityPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; sandbox"

// ServedType returns the media type with which a file is served, given the request's Accept header. Anything that a browser could treat
// as a page or a script becomes OctetStream. SVG keeps its type only if a picture is asked for.
func ServedType(media, accept string) string {
	switch {
	case media == SVG && strings.HasPrefix(accept, "image/"):
	case strings.HasSuffix(media, "+xml"), strings.HasSuffix(media, "/xml"), strings.Contains(media, "html"),
		strings.Contains(media, "script"), strings.HasPrefix(media, "multipart/"), strings.HasPrefix(media, "message/"),
		media == "application/x-shockwave-flash":
		return OctetStream
	}
	return media
}

// Path returns the API path of the content of the attachment file on the record of. Markdown texts embed images by it.
func Path(of, file record.ID) string {
	return "/api/v1/records/" + of.String() + "/attachments/" + file.String() + "/content"
}

// Embedded returns those files of the record of that a Markdown text refers to by their Path.
func Embedded(of record.ID, files []File, text string) []File {
	return slices.DeleteFunc(slices.Clone(files), func(f File) bool { return !strings.Contains(text, Path(of, f.ID)) })
}
