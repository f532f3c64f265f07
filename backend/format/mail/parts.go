package mail

import (
	"bytes"
	"cmp"
	"image"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/jhillyerd/enmime/v2"
)

const (
	unknownMedia   = "application/octet-stream"
	wrappersMax    = 4  // signatures in one mail that enclose their content
	partNestingMax = 30 // Each level reads all that it contains once more.
)

// mimeParser only splits a mail into parts. Its own decoding would drop a part for one wrong character, and would change the bytes of
// attached text files.
var mimeParser = enmime.NewParser(
	enmime.RawContent(true), enmime.DisableTextConversion(true), enmime.SkipMalformedParts(true), enmime.MaxMIMEParts(partsMax),
	enmime.MaxMIMEDepth(partNestingMax),
)

// readEnvelope parses a mail, decodes its parts and unwraps signed ones. Content that may be lost is reported as a severe error in the
// envelope.
func readEnvelope(source []byte) (*enmime.Envelope, error) {
	root, err := mimeParser.ReadParts(bytes.NewReader(source))
	if err != nil || root.FirstChild == nil && strings.HasPrefix(root.ContentType, "multipart/") {
		if root, err = mimeParser.ReadParts(bytes.NewReader(repairHeaders(source))); err != nil {
			return nil, err
		}
		root.Errors = append(root.Errors, &enmime.Error{Name: enmime.ErrorMalformedHeader, Severe: true})
	}
	wrappersLeft := wrappersMax
	decodePart(root, &wrappersLeft)
	envelope, err := mimeParser.EnvelopeFromPart(root)
	if err != nil {
		return nil, err
	}
	var pages []string
	for _, part := range leavesOf(root) {
		if isText(part) && part.ContentType == "text/html" {
			pages = append(pages, string(part.Content))
		}
	}
	envelope.HTML = strings.Join(pages, "\n")
	return envelope, envelope.GatherNestedErrors()
}

var (
	headerLines   = regexp.MustCompile(`^(?:(?:[!-9;-~]+:|[ \t]).*\n)+`)
	multipartType = regexp.MustCompile(`(?im)^content-type:\s*multipart/`)
)

// repairHeaders ends the headers before the first line that is not a header, and makes a mail plain text if it has no boundary.
func repairHeaders(source []byte) []byte {
	head := headerLines.Find(source)
	body := source[len(head):]
	if !bytes.Contains(bytes.ToLower(head), []byte("boundary")) {
		head = multipartType.ReplaceAll(head, []byte("X-$0"))
	}
	return bytes.Join([][]byte{head, body}, []byte("\n"))
}

// leavesOf returns the parts that have content of their own, in the sender's order.
func leavesOf(root *enmime.Part) []*enmime.Part {
	return root.DepthMatchAll(func(part *enmime.Part) bool { return part.FirstChild == nil })
}

// decodePart decodes a part and those inside it. The mail's text becomes UTF-8, and attachments keep their bytes.
func decodePart(part *enmime.Part, wrappersLeft *int) {
	if part.FirstChild == nil {
		completeHeaders(part)
		content, damaged := decodeTransfer(part.Content, part.Header.Get("Content-Transfer-Encoding"), isText(part))
		switch part.Content = content; {
		case isText(part):
			part.Content = decodeBody(content, part.ContentType, part.Charset)
		case isSMIMEBody(part.FileName, part.ContentType):
			*wrappersLeft--
			damaged = *wrappersLeft < 0 || !unwrapSigned(part) || damaged
		case part.ContentType == unknownMedia && part.ContentID != "":
			if _, format, err := image.DecodeConfig(bytes.NewReader(content)); err == nil {
				part.ContentType = "image/" + format
			}
		}
		if damaged {
			part.Errors = append(part.Errors, &enmime.Error{Name: enmime.ErrorContentEncoding, Severe: true})
		}
	}
	for child := part.FirstChild; child != nil; child = child.NextSibling {
		decodePart(child, wrappersLeft)
	}
}

// completeHeaders fills in the name, disposition and type of a part where the parser has missed them. It ignores all headers of a part
// without a Content-Type.
func completeHeaders(part *enmime.Part) {
	disposition := part.Header.Get("Content-Disposition")
	if part.ContentType == "" {
		typed, err := mimeParser.ReadParts(strings.NewReader(
			"Content-Disposition: " + disposition + "\nContent-ID: " + part.Header.Get("Content-ID") + "\n\n",
		))
		if err == nil {
			part.Disposition, part.FileName, part.ContentID = typed.Disposition, typed.FileName, typed.ContentID
		}
	}
	both := disposition + ";" + part.Header.Get("Content-Type")
	if piece := namePiece.FindStringSubmatch(both); piece != nil && strings.ContainsRune(part.FileName, utf8.RuneError) {
		part.FileName = piece[3] + strings.TrimSpace(piece[4]) // The parser has replaced the bytes that are not UTF-8.
	}
	part.FileName = decodeHeader(cmp.Or(extendedName(disposition), extendedName(part.Header.Get("Content-Type")), part.FileName))
	// The first part may be the mail's text although it has a name.
	isLaterFile := part.FileName != "" && part.Parent != nil && part.Parent.FirstChild != part &&
		part.Parent.ContentType != "multipart/alternative"
	if isLaterFile && part.Disposition != "inline" || strings.HasPrefix(strings.ToLower(disposition), "attachment") {
		part.Disposition = "attachment"
	}
	switch {
	case part.Header.Get("Content-Type") != "":
	case part.Parent != nil && part.Parent.ContentType == "multipart/digest":
		part.ContentType = "message/rfc822"
	case part.FileName != "" || part.Disposition == "attachment":
		part.ContentType = mediaOfName(part.FileName)
	}
}

// isFile reports whether the sender would call a part an attachment. The text, its versions for watches and for Gmail, and a digital
// signature are not.
func isFile(part *enmime.Part) bool {
	if part.FileName == "" && (len(part.Content) == 0 || isText(part)) {
		return false
	}
	if part.Parent == nil || part.Parent.FirstChild == part {
		return true
	}
	switch part.Parent.ContentType {
	case "multipart/signed":
		return !strings.HasSuffix(part.ContentType, "-signature")
	case "multipart/alternative":
		return !strings.HasSuffix(part.ContentType, "-html")
	}
	return true
}
