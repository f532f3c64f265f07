package textextract

import (
	"archive/zip"
	"encoding/xml"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/format/budget"
)

// officeTextPart matches the parts of Office Open XML and OpenDocument files that hold what their authors wrote.
var officeTextPart = regexp.MustCompile(`^(?:(?:Object \d+/)?content|styles|word/(?:document|header|footer|footnotes|endnotes|comments)` +
	`|xl/(?:sharedStrings|comments|worksheets/\w+|drawings/drawing)|ppt/(?:slides|notesSlides)/\w+|\w+/diagrams/data)\d*\.xml$`)

// isOffice reports whether a ZIP archive is an office document.
func isOffice(packed *zip.Reader) bool {
	return slices.ContainsFunc(packed.File, func(file *zip.File) bool {
		return slices.Contains([]string{"[Content_Types].xml", "word/document.xml", "META-INF/manifest.xml", "content.xml"}, file.Name)
	})
}

// officeText returns the text of a part that officeTextPart matches, up to its first syntax error. Runs are joined, because editors split
// words wherever the style changes or typing paused. It fails for XML beyond the budget.
func officeText(part []byte) (string, error) {
	var text strings.Builder
	var isOpenDocument, inText, inSharedCell bool
	decoder, err := budget.NewXMLDecoder(part)
	if err != nil {
		return "", err
	}
	for {
		token, err := decoder.Token()
		if err != nil {
			return text.String(), nil
		}
		switch token := token.(type) {
		case xml.StartElement:
			name := token.Name.Local
			inText = name == "t" || name == "v" && !inSharedCell
			switch name {
			case "document-content", "document-styles":
				isOpenDocument = true
			case "rPh", "Fallback", "tracked-changes", "binary-data", "styles", "automatic-styles", "note-citation":
				_ = decoder.Skip() // the next token reports the error
			case "c": // the value of a cell with a shared string is only that string's index
				inSharedCell = slices.Contains(token.Attr, xml.Attr{Name: xml.Name{Local: "t"}, Value: "s"})
				text.WriteByte(' ')
			case "p", "h", "si", "comment", "creator", "date", "br", "cr", "tab", "ptab", "s", "line-break":
				text.WriteByte(' ')
			case "noBreakHyphen":
				text.WriteByte('-')
			}
		case xml.EndElement:
			if inText = false; token.Name.Local == "p" {
				text.WriteByte('\n')
			}
		case xml.CharData:
			if inText || isOpenDocument {
				text.Write(token)
			}
		}
	}
}
