package channels

import (
	"cmp"
	"context"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
)

// subjectBytesMax keeps a subject without spaces, which cannot be folded, below SMTP's limit for a line.
const subjectBytesMax = 250

// email sends plain text mail through a fallback SMTP account.
type email struct {
	config   channel.Config
	password string
	trust    remote.Trust
}

// send connects to the SMTP server, sends the message as one plain text email and disconnects. Its Message-ID is the same for every
// attempt, so that mail systems can drop a duplicate.
func (e email) send(ctx context.Context, m channel.Message) (string, error) {
	account := &remote.Account{
		SMTP: e.config.URL, User: cmp.Or(e.config.Account, e.config.From), Password: e.password, Domain: mail.Domain(e.config.From),
		Trust: e.trust,
	}
	connection, err := account.OpenSender(ctx)
	if err != nil {
		return "", err
	}
	defer connection.Close()
	return "", connection.Send(&mail.Outgoing{
		ID:   uuid.NewSHA1(m.ID, []byte(m.To)).String() + "@" + account.Domain,
		From: mail.Address{Email: e.config.From}, To: []mail.Address{{Email: m.To}},
		Subject: shorten(withoutEncodedWords(m.Title), subjectBytesMax), Date: time.Now(), Submitted: "auto-generated",
		Text: join("\n\n", cmp.Or(m.Text, m.Title), linkLine(m)),
	})
}
