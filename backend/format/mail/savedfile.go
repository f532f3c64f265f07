package mail

import (
	"bytes"
	"regexp"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/charset"
)

// The reasons why a file is not accepted as an email.
var (
	emptyFileMessage = i18n.T("mailFile.empty", "The file is empty. Save the email again from your mail program.")
	damagedMessage   = i18n.T("mailFile.damaged", "The file is damaged or incomplete. Save the email again from your mail program.")
	notMailMessage   = i18n.T(
		"mailFile.notMail", "This file is not an email. Use an .eml or Outlook .msg file, or open a ticket and attach the file there.",
	)
	officeFileMessage = i18n.T("mailFile.officeFile", "This is an Office document, not an email. Open a ticket and attach the file there.")
	severalMessage    = i18n.T("mailFile.several", "This file contains several emails. Save each of them as a file of its own.")
)

// otherItemMessage says what an Outlook item of a message class is, if not an email.
func otherItemMessage(class string) i18n.Text {
	switch _, kind, _ := strings.Cut(strings.ToLower(class), "."); {
	case strings.HasPrefix(kind, "contact"), strings.HasPrefix(kind, "distlist"):
		return i18n.T("mailFile.contact", "This is an Outlook contact, not an email. Open a ticket and attach the file there.")
	case strings.HasPrefix(kind, "task"):
		return i18n.T("mailFile.task", "This is an Outlook task, not an email. Open a ticket and attach the file there.")
	case strings.HasPrefix(kind, "appointment"):
		return i18n.T("mailFile.appointment", "This is an Outlook appointment, not an email. Open a ticket and attach the file there.")
	}
	return i18n.T(
		"mailFile.otherItem", "This is an Outlook item of the type “{{.type}}”, not an email. Open a ticket and attach the file there.",
		"type", singleLine(class),
	)
}

func invalidFile(message i18n.Text) error { return fault.New(fault.Invalid, "mail.ReadFile", message) }

// CheckFileSize refuses a saved email that is empty or larger than BytesMax.
func CheckFileSize(size int64) error {
	switch {
	case size == 0:
		return invalidFile(emptyFileMessage)
	case size > BytesMax:
		return invalidFile(i18n.T(
			"mailFile.tooLarge", "The file is larger than {{.max}} MiB. Create the ticket by hand and attach the file to it.",
			"max", BytesMax>>20,
		))
	}
	return nil
}

var (
	senderHeader = regexp.MustCompile(`(?im)^(from|message-id|received|mime-version|x-unsent) *:`)
	// mboxSeparator starts a further message in an mbox file. Unlike a line of text, it has a time, and a header follows it.
	mboxSeparator = regexp.MustCompile(`\n\r?\nFrom \S+ .*\d\d:\d\d.*\n[!-9;-~]+:`)
)

// OutlookMedia is the media type of an Outlook .msg file.
const OutlookMedia = "application/vnd.ms-outlook"

// ReadFile parses an email that somebody has saved, as an Outlook .msg file or in MIME format. It goes by the content, because names are
// unreliable. It also returns the file's media type. The error tells a person what the file is instead.
func ReadFile(raw []byte) (m *Mail, media string, err error) {
	if err := CheckFileSize(int64(len(raw))); err != nil {
		return nil, "", err
	}
	if isCompoundFile(raw) {
		m, err = readMsg(raw)
		return m, OutlookMedia, err
	}
	if marked := charset.Marked(raw); marked != "" && marked != "utf-8" {
		raw = []byte(charset.From(marked, raw))
	}
	raw = bytes.TrimLeft(raw, "\uFEFF \t\r\n")
	separator := mboxLine.Find(raw)
	head := headerBlock(raw[len(separator):])
	switch {
	case len(raw) == 0:
		return nil, "", invalidFile(emptyFileMessage)
	case bytes.HasPrefix(raw, []byte("PK")) && bytes.Contains(raw, []byte("[Content_Types].xml")):
		return nil, "", invalidFile(officeFileMessage)
	case !startsWithHeader.Match(head) || !senderHeader.Match(head):
		return nil, "", invalidFile(notMailMessage)
	case separator != nil && mboxSeparator.Match(raw):
		return nil, "", invalidFile(severalMessage)
	}
	return Read(raw), "message/rfc822", nil
}
