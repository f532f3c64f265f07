package mail

import (
	"bytes"
	"cmp"
	"path"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/jhillyerd/enmime/v2"
)

// Values of Auto-Submitted (RFC 3834).
const (
	Generated   = "auto-generated"
	AutoReplied = "auto-replied"
)

// Outgoing is a mail to be sent.
type Outgoing struct {
	ID         string
	From, To   Address
	Subject    string
	Date       time.Time
	References []string // the oldest first
	Submitted  string   // the Auto-Submitted header; "" if a person wrote the mail
	Text, HTML string
	Files      []File // a file is embedded where the address of an image in HTML ends with its Placeholder
}

// Bytes encodes the mail as a MIME message.
func (o *Outgoing) Bytes() ([]byte, error) {
	text, html, contentIDs := o.withEmbeddedPictures()
	b := enmime.Builder().From(
		singleLine(o.From.Name), o.From.Email,
	).To(singleLine(o.To.Name), o.To.Email).Subject(singleLine(o.Subject)).Date(o.Date)
	b = b.Header("Message-ID", "<"+o.ID+">").Header("X-Auto-Response-Suppress", "OOF, AutoReply").Text([]byte(text))
	if html != "" {
		b = b.HTML([]byte(html))
	}
	if len(o.References) > 0 {
		b = b.Header("In-Reply-To", "<"+o.References[len(o.References)-1]+">").Header(
			"References", "<"+strings.Join(o.References, "> <")+">",
		)
	}
	if o.Submitted != "" {
		b = b.Header("Auto-Submitted", o.Submitted)
	}
	for i, file := range o.Files {
		if id, embedded := contentIDs[i]; embedded {
			b = b.AddInline(file.Content, file.Media, file.Name, id)
		} else {
			b = b.AddAttachment(file.Content, file.Media, file.Name)
		}
	}
	root, err := b.Build()
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = root.Encode(&out)
	return out.Bytes(), err
}

// MessageID returns the Message-ID for a delivery about a record. It is the same for every attempt and on every node.
func MessageID(number string, delivery uuid.UUID, from string) string {
	return cmp.Or(number, "notice") + "." + delivery.String() + "@" + Domain(from)
}

// DeliveryIn returns the delivery id in one of Holdfast's Message-IDs, or zero for any other.
func DeliveryIn(id string) uuid.UUID {
	own, _, _ := strings.Cut(id, "@")
	delivery, err := uuid.Parse(strings.TrimPrefix(path.Ext(own), "."))
	if err != nil {
		return uuid.Nil
	}
	return delivery
}
