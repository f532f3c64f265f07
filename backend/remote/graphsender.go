package remote

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/mail"
	"holdfast/backend/remote/graph"
)

const (
	// graphContentBytesMax is what fits into Graph's limit of 4 MB for a request once it is encoded in base64.
	graphContentBytesMax = 2_950_000
	// graphMailBytesMax is the highest limit that an Exchange Online mailbox can be given.
	graphMailBytesMax = 150 << 20
)

// graphSender is a Sender for a mailbox in Exchange Online.
type graphSender struct {
	*graphMailbox
	ctx    context.Context // the connection's lifetime
	locale i18n.Locale
}

// openGraphSender signs in and, the first time, checks that the mailbox exists and the application may send from it.
func (a *Account) openGraphSender(ctx context.Context) (Sender, error) {
	mailbox, err := a.openGraph()
	if err != nil {
		return nil, err
	}
	if !mailbox.canSend {
		// Graph has no dry run. Content that is not base64 cannot be sent, and is refused with status 400 if nothing else is wrong.
		probe := graph.Request{
			Method: http.MethodPost, URL: mailbox.path + "/sendMail", ContentType: "text/plain", Body: []byte("?"), Idempotent: true,
		}
		if _, err := mailbox.Do(ctx, probe); graph.HasCode(err, "ErrorAccessDenied") {
			return nil, fault.Wrap(err, fault.Forbidden, op, graphSendForbidden)
		} else if err != nil && !concernsOneMessage(err) {
			return nil, graphFault(err)
		}
		mailbox.canSend = true
	}
	return &graphSender{graphMailbox: mailbox, ctx: ctx}, nil
}

// SetLocale sets the language of the rejections that do not come from the server.
func (s *graphSender) SetLocale(locale i18n.Locale) { s.locale = locale }

// Send submits a mail as MIME. Graph refuses the whole mail for an address that it considers malformed, so the mail is then submitted
// again without that recipient. Unknown recipients cause a bounce later.
func (s *graphSender) Send(message *mail.Outgoing) error {
	recipients, refused := slices.Clone(message.Recipients()), RecipientRejections{}
	for {
		err := s.submit(addressedTo(message, recipients))
		if err == nil && len(refused) > 0 {
			return refused
		}
		at := slices.IndexFunc(recipients, func(address string) bool {
			return graph.HasCode(err, "ErrorInvalidRecipients") &&
				strings.Contains(strings.ToLower(err.Error()), "'"+strings.ToLower(address)+"'")
		})
		if at < 0 {
			return graphRejection(err)
		}
		rejection := &Rejection{Response: err.Error(), Status: "5.1.3", Permanent: true}
		if len(message.Recipients()) == 1 {
			return rejection
		}
		refused[recipients[at]] = rejection
		if recipients = slices.Delete(recipients, at, at+1); len(recipients) == 0 {
			return refused
		}
	}
}

// addressedTo returns a copy of a mail that names exactly the given recipients. Graph has no envelope, and delivers to the headers.
func addressedTo(message *mail.Outgoing, recipients []string) *mail.Outgoing {
	copied, rest := *message, slices.Clone(recipients)
	take := func(addresses []mail.Address) (kept []mail.Address) {
		for _, address := range addresses {
			if at := slices.IndexFunc(rest, func(email string) bool { return strings.EqualFold(email, address.Email) }); at >= 0 {
				kept, rest = append(kept, address), slices.Delete(rest, at, at+1)
			}
		}
		return kept
	}
	copied.To, copied.Cc, copied.Bcc, copied.Only = take(message.To), take(message.Cc), nil, nil
	for _, email := range rest {
		copied.Bcc = append(copied.Bcc, mail.Address{Email: email})
	}
	return &copied
}

// submit sends a mail in one request if it fits, and otherwise by way of a draft.
func (s *graphSender) submit(message *mail.Outgoing) error {
	raw, err := encodeForSending(message, graphMailBytesMax, s.locale)
	if err != nil {
		return err
	}
	if len(raw) > graphContentBytesMax {
		return s.submitDraft(message)
	}
	_, err = s.postMIME("/sendMail", message, raw)
	return err
}

// postMIME posts an encoded mail to a path of the mailbox. It adds the Bcc header, which Exchange removes before delivery.
func (s *graphSender) postMIME(path string, message *mail.Outgoing, raw []byte) ([]byte, error) {
	var blind []string
	for _, address := range message.Bcc {
		blind = append(blind, "<"+address.Email+">")
	}
	if len(blind) > 0 {
		raw = append([]byte("Bcc: "+strings.Join(blind, ",\r\n ")+"\r\n"), raw...)
	}
	body := base64.StdEncoding.AppendEncode(nil, raw)
	return s.Do(s.ctx, graph.Request{Method: http.MethodPost, URL: s.path + path, ContentType: "text/plain", Body: body})
}

// submitDraft creates a draft from the mail's headers and text, attaches the files one by one and sends it. It deletes the draft if that
// fails, because the next attempt makes a new one.
func (s *graphSender) submitDraft(message *mail.Outgoing) error {
	raw, files, err := message.BytesWithoutFiles()
	if err != nil {
		return err
	}
	response, err := s.postMIME("/messages", message, raw)
	if graph.HasCode(err, "ErrorAccessDenied") { // only drafts need Mail.ReadWrite, so smaller mails can still be sent
		return &Rejection{Response: s.locale.Text(graphForbidden), Status: "5.7.1"}
	} else if err != nil {
		return err
	}
	var draft graph.Entity
	if err := json.Unmarshal(response, &draft); err != nil {
		return err
	}
	path := s.messagePath(draft.ID)
	for _, file := range files {
		if err == nil {
			err = s.attach(path, file)
		}
	}
	if err == nil {
		err = s.JSON(s.ctx, http.MethodPost, path+"/send", nil, nil)
	}
	if err != nil {
		_ = s.JSON(s.ctx, http.MethodDelete, path, nil, nil) // a draft that is left behind is never sent
	}
	return err
}

// attach adds a file to a draft. Graph requires an upload session for a large file, and refuses one for a small file.
func (s *graphSender) attach(draftPath string, file mail.DetachedFile) error {
	item := map[string]any{"name": file.Name, "contentType": file.Media, "isInline": file.ContentID != ""}
	if file.ContentID != "" {
		item["contentId"] = file.ContentID
	}
	if len(file.Content) > graphContentBytesMax {
		item["attachmentType"], item["size"] = "file", len(file.Content)
		err := s.Upload(s.ctx, draftPath+"/attachments/createUploadSession", map[string]any{"AttachmentItem": item}, file.Content)
		if !graph.HasCode(err, "ErrorAttachmentSizeShouldNotBeLessThanMinimumSize") {
			return err
		}
		delete(item, "attachmentType")
	}
	item["@odata.type"], item["contentBytes"] = "#microsoft.graph.fileAttachment", base64.StdEncoding.EncodeToString(file.Content)
	return s.JSON(s.ctx, http.MethodPost, draftPath+"/attachments", item, nil)
}

// graphRejection turns Graph's refusal of one mail into a *Rejection, and any other error into a fault.
func graphRejection(err error) error {
	if _, is := errors.AsType[*Rejection](err); is {
		return err
	}
	switch {
	case !concernsOneMessage(err):
		return graphFault(err)
	case graph.HasStatus(err, http.StatusRequestEntityTooLarge), graph.HasCode(err, "ErrorMessageSizeExceeded"):
		return &Rejection{Response: err.Error(), Status: "5.3.4", Permanent: true}
	}
	return &Rejection{Response: err.Error(), Permanent: graph.HasStatus(err, http.StatusBadRequest)}
}
