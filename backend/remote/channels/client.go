// Package channels contains the clients that send notifications through SMS and voice providers, a GSM modem, ntfy, Slack, Microsoft
// Teams, Mattermost and a fallback SMTP account. Each client escapes the message for its provider, so that what people typed is never
// read as markup, a mention or a command. No client has a default address. Errors contain neither credentials nor URLs.
package channels

import (
	"cmp"
	"context"
	"errors"
	"path"
	"regexp"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
)

const op = "channels"

// Client sends through one channel. It is safe for concurrent use, and holds a connection or serial port only during a call.
type Client interface {
	// Send returns when the provider has accepted the message, which does not prove that it arrived. If the provider refuses it, or the
	// recipient's address is not valid, the error is or wraps a *remote.Rejection.
	// The receipt is empty unless the provider reports deliveries. It holds nothing personal or secret.
	Send(ctx context.Context, m channel.Message) (receipt string, err error)
	// Status asks the provider what has become of the message with a receipt.
	Status(ctx context.Context, receipt string) (channel.DeliveryStatus, error)
	// ReadReplies calls handle for each reply received at or after since, to the second, and returns the errors of both fetching and
	// handling. It does nothing if the channel's type has no replies. A modem ignores since. To keep room on the SIM card, it deletes
	// each reply that was handled without an error. handle must not use the client.
	ReadReplies(ctx context.Context, since time.Time, handle func(channel.Reply) error) error
}

// sender is a provider's way of sending a message whose texts are clean and whose address is valid.
type sender interface {
	send(ctx context.Context, m channel.Message) (receipt string, err error)
}

// reporter is implemented by the senders that return receipts.
type reporter interface {
	status(ctx context.Context, receipt string) (channel.DeliveryStatus, error)
}

// receiver is implemented by the senders that can also fetch replies, any number of times.
type receiver interface {
	replies(ctx context.Context, since time.Time) ([]channel.Reply, error)
}

// client does what all providers share before it hands over to one of them.
type client struct {
	config   channel.Config
	provider sender
}

// Open returns the client for a channel, without connecting. The error is a fault.Invalid if the settings or the credential are not valid.
func Open(c channel.Config, credential string) (Client, error) {
	trust, err := remote.NewTrust(c.Certificate)
	if err := cmp.Or(c.Validate(), c.Type.ValidateCredential(credential), err); err != nil {
		return nil, err
	}
	web := endpoint{config: c, credential: credential, http: trust.Client()}
	providers := map[channel.Type]sender{
		channel.HTTPSMS: httpProvider{web}, channel.HTTPVoice: httpProvider{web},
		channel.TwilioSMS: twilio{web}, channel.TwilioVoice: twilio{web},
		channel.Ntfy: ntfy{web}, channel.Slack: slack{web}, channel.Teams: teams{web}, channel.Mattermost: mattermost{web},
		channel.Modem: modem{port: c.Port, pin: credential},
		channel.SMTP:  email{config: c, password: credential, trust: trust},
	}
	return client{config: c, provider: providers[c.Type]}, nil
}

// Send checks the recipient's address, which defaults to the channel's, removes control characters from the texts and hands the message to
// the provider. An invalid address or a refusal is a *remote.Rejection, which never quotes a page's acknowledgement link or code.
func (c client) Send(ctx context.Context, m channel.Message) (string, error) {
	to, err := c.config.Type.ParseAddress(cmp.Or(m.To, c.config.To))
	if err != nil {
		return "", fault.Wrap(&remote.Rejection{Response: fault.SentenceOf(err), Permanent: true}, fault.Invalid, op, fault.MessageOf(err))
	}
	m.To, m.Title, m.Text = to, singleLine(clean(m.Title)), clean(m.Text)
	receipt, err := c.provider.send(ctx, m)
	if rejection, is := errors.AsType[*remote.Rejection](err); is {
		rejection.Response = withoutAcknowledgement(rejection.Response, m)
	}
	return receipt, err
}

// Status implements Client.
func (c client) Status(ctx context.Context, receipt string) (channel.DeliveryStatus, error) {
	if provider, reports := c.provider.(reporter); reports {
		return provider.status(ctx, receipt)
	}
	return channel.DeliveryStatus{}, unknownReceipt()
}

// unknownReceipt returns the error for a receipt that the channel's provider cannot have issued.
func unknownReceipt() error {
	return fault.New(fault.Invalid, op, i18n.T("channel.unknownReceipt", "This channel did not send that message. Send a new one."))
}

// tokenPrefixBytes is how much of a link's token identifies it in a response, which may be cut off in the middle of the token.
const tokenPrefixBytes = 8

// withoutAcknowledgement removes the token of a page's link, and its code, from a provider's response. Providers quote what they refuse,
// and the response goes into the program's log and the ticket's alert log.
func withoutAcknowledgement(response string, m channel.Message) string {
	if m.AckLink != "" {
		response = withoutToken(response, path.Base(m.AckLink))
	}
	if m.AckCode != "" {
		response = strings.ReplaceAll(withoutToken(response, m.AckCode), spokenCode(m.AckCode), "…")
	}
	return response
}

// withoutToken replaces each occurrence of a secret token in a provider's response with an ellipsis, even if only its first
// tokenPrefixBytes are there.
func withoutToken(response, token string) string {
	quoted := regexp.MustCompile(regexp.QuoteMeta(token[:min(len(token), tokenPrefixBytes)]) + `[\w-]*`)
	return quoted.ReplaceAllLiteralString(response, "…")
}

// ReadReplies calls handle for each message that the provider has received since a time, continuing after errors. A modem ignores since and
// deletes the messages that were handled. It does nothing for a provider that cannot receive messages.
func (c client) ReadReplies(ctx context.Context, since time.Time, handle func(channel.Reply) error) error {
	switch provider := c.provider.(type) {
	case modem:
		return provider.consumeReplies(ctx, handle)
	case receiver:
		replies, err := provider.replies(ctx, since.Truncate(time.Second))
		for _, reply := range replies {
			err = errors.Join(err, handle(reply))
		}
		return err
	}
	return nil
}

// OpenWithSecret is Open for a channel's decrypted secret, in the form of channel.Secret.Encode.
func OpenWithSecret(c channel.Config, plainSecret string) (Client, error) {
	secret, err := channel.ParseSecret(plainSecret)
	if err != nil {
		return nil, err
	}
	return Open(c, secret.Credential)
}
