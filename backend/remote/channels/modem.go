package channels

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"time"

	"holdfast/backend/format/sms"
	"holdfast/backend/itsm/integration/channel"
)

// submitTimeout is how long the network may take to accept one part of a message.
const submitTimeout = time.Minute

// listedMessage matches the line that precedes a PDU in the modem's list, if the message was received (status 0 or 1).
var listedMessage = regexp.MustCompile(`^\+CMGL: *(\d+), *[01],`)

// modem sends and receives SMS with the AT commands of 3GPP TS 27.005. It uses PDU mode, in which text travels as hexadecimal digits and
// so cannot end a command.
type modem struct{ port, pin string }

// send sends a message as an SMS through the GSM modem, in several parts if it is long. It stops at the first part that fails.
func (d modem) send(ctx context.Context, m channel.Message) error {
	var reference [1]byte
	rand.Read(reference[:])
	return d.withSession(ctx, func(s *modemSession) error {
		for _, pdu := range sms.Submit(m.To, smsText(m, true), reference[0]) {
			// The length leaves out the octet of the empty service centre address.
			if _, err := s.exchange(fmt.Sprintf("AT+CMGS=%d\r", len(pdu)-1), prompt, commandTimeout); err != nil {
				return err
			}
			if _, err := s.exchange(fmt.Sprintf("%X\x1a", pdu), "OK", submitTimeout); err != nil {
				return err
			}
		}
		return nil
	})
}

// consumeReplies calls handle for each SMS that the GSM modem has received, whatever its age, and then deletes it. One for which handle
// fails stays on the SIM card for the next call. Messages that are not text are only deleted.
func (d modem) consumeReplies(ctx context.Context, handle func(channel.Reply) error) error {
	return d.withSession(ctx, func(s *modemSession) error {
		lines, failures := s.command("AT+CMGL=4")
		for i := 0; i+1 < len(lines); i++ {
			listed := listedMessage.FindStringSubmatch(lines[i])
			if listed == nil {
				continue
			}
			pdu, _ := hex.DecodeString(lines[i+1]) // a damaged line fails to decode below
			if message, err := sms.Decode(pdu); err == nil {
				if err := handle(channel.Reply{From: message.Address, Text: message.Text, At: message.At}); err != nil {
					failures = errors.Join(failures, err)
					continue
				}
			}
			_, _ = s.command("AT+CMGD=" + listed[1]) // the next call tries again, and an error must not hold up the other replies
		}
		return failures
	})
}
