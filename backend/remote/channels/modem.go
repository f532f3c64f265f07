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
	"holdfast/backend/itsm/paging/channel"
)

// submitTimeout is how long the network may take to accept one part of a message.
const submitTimeout = time.Minute

// listedMessage matches the line that precedes a PDU in the modem's list, if the message was received (status 0 or 1).
var listedMessage = regexp.MustCompile(`^\+CMGL: *(\d+), *[01],`)

// modem sends and receives SMS with the AT commands of 3GPP TS 27.005. It uses PDU mode, in which text travels as hexadecimal digits and
// so cannot end a command.
type modem struct{ port, pin string }

// send sends a message as an SMS through the GSM modem, in several parts if it is long. It stops at the first part that fails. Only the
// last part asks for a status report, because reports take room on the SIM card.
func (d modem) send(ctx context.Context, m channel.Message) (receipt string, err error) {
	var reference [1]byte
	rand.Read(reference[:])
	pdus := sms.Submit(m.To, smsText(m, true), reference[0])
	err = d.withSession(ctx, func(s *modemSession) (err error) {
		storesReports := s.storeReports()
		if storesReports {
			sms.RequestReport(pdus[len(pdus)-1])
		}
		var response []string
		for _, pdu := range pdus {
			if response, err = s.submit(pdu); err != nil {
				return err
			}
		}
		if storesReports {
			receipt = s.expectReport(response)
		}
		return nil
	})
	return receipt, err
}

// submit hands one PDU to the network, and returns the modem's response.
func (s *modemSession) submit(pdu []byte) (response []string, err error) {
	err = s.retryWhileBusy(func() (err error) {
		// The length leaves out the octet of the empty service centre address.
		if _, err = s.exchange(fmt.Sprintf("AT+CMGS=%d\r", len(pdu)-1), prompt, commandTimeout); err == nil {
			response, err = s.exchange(fmt.Sprintf("%X\x1a", pdu), "OK", submitTimeout)
		}
		return err
	})
	return response, err
}

// consumeReplies calls handle for each SMS that the GSM modem has received, whatever its age, and then deletes it. One for which handle
// fails stays on the SIM card for the next call. Messages that are not text are only deleted.
func (d modem) consumeReplies(ctx context.Context, handle func(channel.Reply) error) error {
	return d.withSession(ctx, func(s *modemSession) error {
		var failures error
		err := s.sweep(func(pdu []byte) bool {
			message, err := sms.Decode(pdu)
			if err != nil {
				return true
			}
			err = handle(channel.Reply{From: message.Address, Text: message.Text, At: message.At})
			failures = errors.Join(failures, err)
			return err == nil
		})
		return errors.Join(err, failures)
	})
}

// sweep reads the received PDUs in the selected storage. It moves status reports into memory, and deletes the others if consume says so.
func (s *modemSession) sweep(consume func(pdu []byte) bool) error {
	lines, err := s.command("AT+CMGL=4")
	for i := 0; i+1 < len(lines); i++ {
		listed := listedMessage.FindStringSubmatch(lines[i])
		if listed == nil {
			continue
		}
		pdu, _ := hex.DecodeString(lines[i+1]) // a damaged line fails to decode below
		if s.keepReport(pdu) || consume(pdu) {
			_, _ = s.command("AT+CMGD=" + listed[1]) // the next call tries again, and an error must not hold up the other replies
		}
	}
	return err
}
