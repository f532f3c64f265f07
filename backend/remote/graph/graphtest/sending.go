package graphtest

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/mail"
	"regexp"
	"strings"

	"github.com/jhillyerd/enmime/v2"
)

// uploadBytesMin is the size below which an attachment cannot have an upload session.
const uploadBytesMin = 3 << 20

var bccHeader = regexp.MustCompile(`(?im)^Bcc:.*\n([ \t].*\n)*`)

// Sent is a mail that a mailbox has sent.
type Sent struct {
	Recipients []string // from To, Cc and Bcc
	Raw        string   // as the recipients get it, without Bcc
}

// attachment has the properties of both fileAttachment and attachmentItem.
type attachment struct {
	Type                                         string `json:"@odata.type"`
	AttachmentType, Name, ContentType, ContentID string
	IsInline                                     bool
	Size                                         int
	ContentBytes                                 []byte
}

// upload is an upload session.
type upload struct {
	attachment
	draft *Message
}

// TakeSent returns the mails that have been sent since the last call.
func (s *Server) TakeSent() (sent []Sent) {
	s.mu.Lock()
	defer s.mu.Unlock()
	sent, s.sent = s.sent, nil
	return sent
}

// readMIME returns the message in the request's body, or refuses the request and returns nil.
func (c call) readMIME() *Message {
	if c.request.Header.Get("Content-Type") != "text/plain" {
		Refuse(c, http.StatusBadRequest, "BadRequest", "Unable to read JSON request payload.")
		return nil
	}
	raw, err := io.ReadAll(base64.NewDecoder(base64.StdEncoding, c.request.Body))
	parsed, malformed := mail.ReadMessage(bytes.NewReader(raw))
	if err != nil || malformed != nil {
		Refuse(c, http.StatusBadRequest, "ErrorMimeContentInvalidBase64String", "Invalid base64 string for MIME content.")
		return nil
	}
	return &Message{Raw: string(raw), IsRead: true, header: parsed.Header}
}

func (m *Mailbox) sendMail(c call) {
	if message := c.readMIME(); message != nil {
		m.send(c, message)
	}
}

func (m *Mailbox) createDraft(c call) {
	if draft := c.readMIME(); draft != nil {
		m.add(draft, m.folderByID("drafts"))
		respond(c, http.StatusCreated, c.describe(draft))
	}
}

func (m *Mailbox) sendDraft(c call) {
	if m.send(c, c.message) {
		m.remove(c.message)
	}
}

func (m *Mailbox) addAttachment(c call) {
	var file attachment
	if !decode(c, c.request, &file) {
		return
	}
	if file.Type != "#microsoft.graph.fileAttachment" || file.Name == "" || file.ContentBytes == nil || file.AttachmentType != "" {
		Refuse(c, http.StatusBadRequest, "BadRequest", "The attachment must be a fileAttachment with a name and contentBytes.")
		return
	}
	c.message.attachments = append(c.message.attachments, file)
	respond(c, http.StatusCreated, item{"id": newID(), "name": file.Name})
}

func (m *Mailbox) createUploadSession(c call) {
	var request struct{ AttachmentItem attachment }
	switch file := &request.AttachmentItem; {
	case !decode(c, c.request, &request):
	case file.AttachmentType != "file" || file.Name == "":
		Refuse(c, http.StatusBadRequest, "BadRequest", "The attachment item must have a type and a name.")
	case file.Size < uploadBytesMin:
		Refuse(
			c, http.StatusBadRequest, "ErrorAttachmentSizeShouldNotBeLessThanMinimumSize",
			"Attachment size must be greater than the minimum size.",
		)
	default:
		id := rand.Text()
		m.server.uploads[id] = &upload{*file, c.message}
		respond(c, http.StatusCreated, item{
			"uploadUrl": m.server.URL + "/api/v2.0/AttachmentSessions/" + id, "nextExpectedRanges": []string{"0-"},
		})
	}
}

// uploadRange accepts the next range of an upload session. Its URL is pre-authenticated, and a request must not have a token.
func (s *Server) uploadRange(w http.ResponseWriter, r *http.Request) {
	session := s.uploads[r.PathValue("session")]
	if session == nil || r.Header.Get("Authorization") != "" {
		Refuse(w, http.StatusUnauthorized, "InvalidAudienceForResource", "The audience claim value is invalid for current resource.")
		return
	}
	content, _ := io.ReadAll(r.Body) // it is in memory
	start, end := len(session.ContentBytes), len(session.ContentBytes)+len(content)
	if r.Header.Get("Content-Range") != fmt.Sprintf("bytes %d-%d/%d", start, end-1, session.Size) || end > session.Size ||
		r.Header.Get("Content-Type") != "application/octet-stream" {
		Refuse(w, http.StatusBadRequest, "InvalidStart", "The range is not the one that is expected.")
		return
	}
	if session.ContentBytes = append(session.ContentBytes, content...); end < session.Size {
		respond(w, http.StatusOK, item{"nextExpectedRanges": []string{fmt.Sprint(end)}})
		return
	}
	session.draft.attachments = append(session.draft.attachments, session.attachment)
	delete(s.uploads, r.PathValue("session"))
	w.WriteHeader(http.StatusCreated)
}

// send delivers a message to the recipients in its headers, or refuses it. An address that starts with "malformed@" stands for one that
// Exchange cannot resolve.
func (m *Mailbox) send(c call, message *Message) (accepted bool) {
	var sent Sent
	for _, name := range []string{"To", "Cc", "Bcc"} {
		addresses, _ := message.header.AddressList(name) // the header may be missing
		for _, address := range addresses {
			if strings.HasPrefix(address.Address, "malformed@") {
				text := "At least one recipient is not valid., Recipient '" + address.Address + "' is not resolved."
				Refuse(c, http.StatusBadRequest, "ErrorInvalidRecipients", text)
				return false
			}
			sent.Recipients = append(sent.Recipients, address.Address)
		}
	}
	from, err := mail.ParseAddress(message.header.Get("From"))
	switch sent.Raw = message.asDelivered(); {
	case err == nil && !strings.EqualFold(from.Address, m.address):
		Refuse(c, http.StatusForbidden, "ErrorSendAsDenied", "The user account does not have the right to send mail as this sender.")
	case len(sent.Recipients) == 0:
		Refuse(c, http.StatusBadRequest, "ErrorInvalidRecipients", "A message can't be sent because it contains no recipients.")
	case len(sent.Raw) > m.server.settings.MailBytesMax:
		Refuse(c, http.StatusBadRequest, "ErrorMessageSizeExceeded", "The message exceeds the maximum supported size.")
	default:
		m.server.sent = append(m.server.sent, sent)
		c.WriteHeader(http.StatusAccepted)
		return true
	}
	return false
}

// asDelivered returns a message without its Bcc header, and with the files that were attached to its draft.
func (message *Message) asDelivered() string {
	header, body, _ := strings.Cut(message.Raw, "\r\n\r\n")
	raw := bccHeader.ReplaceAllString(header+"\r\n", "") + "\r\n" + body
	if len(message.attachments) == 0 {
		return raw
	}
	text, err := enmime.ReadParts(strings.NewReader(raw))
	if err != nil {
		return raw
	}
	root := enmime.NewPart("multipart/mixed")
	for name, values := range text.Header {
		if !strings.HasPrefix(name, "Content-") {
			root.Header[name] = values
			delete(text.Header, name)
		}
	}
	root.AddChild(text)
	for _, file := range message.attachments {
		part := enmime.NewPart(file.ContentType)
		part.Content, part.FileName, part.ContentID, part.Disposition = file.ContentBytes, file.Name, file.ContentID, "attachment"
		if file.IsInline {
			part.Disposition = "inline"
		}
		root.AddChild(part)
	}
	var out strings.Builder
	_ = root.Encode(&out) // a strings.Builder does not fail
	return out.String()
}
