package channelstest

import (
	"bufio"
	"encoding/hex"
	"fmt"
	"io"
	"strconv"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/creack/pty"
	"github.com/google/uuid"

	"holdfast/backend/format/sms"
	"holdfast/backend/itsm/paging/channel"
)

const (
	simPIN       = "1234"
	responseOK   = "\r\nOK\r\n"
	pduRefused   = "\r\n+CMS ERROR: 304\r\n"
	simBusy      = "\r\n+CME ERROR: 14\r\n"
	pinAttempts  = 3
	userDataSize = 140
)

// modem emulates a GSM modem that starts with echo on, in text mode, and with a locked SIM card that is busy around unlocking.
type modem struct {
	standIn                     *StandIn
	input                       *bufio.Reader
	output                      io.Writer
	quiet, pduMode, isUnlocked  bool
	wrongPINs                   int
	deleted                     map[int]bool
	parts                       string // the parts of a concatenated message so far
	busyAnswers                 int    // how many more commands the SIM card is too busy for
	wasOfferedPIN, readsReports bool
	awaitsReport                map[int]bool // by position in Received, which is also the reference
}

// startModem runs a fake GSM modem behind a pseudo-terminal until the test ends, and sets the channel's port and PIN to match. Other
// processes can open the port too.
func (s *StandIn) startModem(t testing.TB) {
	controller, terminal, err := pty.Open()
	if err != nil {
		t.Fatal(err)
	}
	// The terminal stays open, because reading the controller fails while nobody has it open.
	t.Cleanup(func() { terminal.Close(); controller.Close() })
	s.Config.Port, s.Config.ModemDevice, s.Credential = terminal.Name(), uuid.New(), simPIN
	m := &modem{standIn: s, input: bufio.NewReader(controller), output: controller, deleted: map[int]bool{}}
	m.awaitsReport = map[int]bool{}
	go func() {
		for line, err := m.input.ReadString('\r'); err == nil; line, err = m.input.ReadString('\r') {
			if !m.quiet {
				fmt.Fprint(m.output, line)
			}
			if _, command, found := strings.Cut(strings.TrimSpace(line), "AT"); found {
				fmt.Fprint(m.output, m.execute(command))
			}
		}
	}()
}

// execute runs an AT command, given without its "AT" prefix, on the fake modem and returns the modem's response.
func (m *modem) execute(command string) string {
	name, argument, _ := strings.Cut(command, "=")
	number, _ := strconv.Atoi(argument) // commands without a number do not use it
	switch {
	case name == "E0":
		m.quiet = true
	case name == "+CMEE":
	case name == "+CPIN" && !m.wasOfferedPIN:
		m.wasOfferedPIN = true
		return simBusy
	case m.busyAnswers > 0 && name == "+CMGS":
		m.busyAnswers--
		return "\r\n+CMS ERROR: 314\r\n"
	case m.busyAnswers > 1:
		m.busyAnswers--
		return simBusy
	case name == "+CPIN?" || name == "+CPIN":
		return m.unlock(argument)
	case !m.isUnlocked:
		return "\r\n+CMS ERROR: 311\r\n"
	case name == "+CNMI":
	case name == "+CPMS":
		m.readsReports = strings.HasPrefix(argument, `"SR"`)
	case name == "+CMGL" && m.readsReports:
		return m.listReports()
	case name == "+CMGD" && m.readsReports:
		delete(m.awaitsReport, number)
	case name == "+CMGF":
		m.pduMode = argument == "0"
	case name == "+CMGS" && m.pduMode:
		return m.submit(number)
	case name == "+CMGL" && m.pduMode:
		return m.list()
	case name == "+CMGD":
		m.deleted[number] = true
	default:
		return "\r\nERROR\r\n"
	}
	return responseOK
}

// unlock answers the fake modem's AT+CPIN command: it returns the SIM card's state, or tries pin (in quotation marks) if one is given.
// Three wrong PINs block the card.
func (m *modem) unlock(pin string) string {
	switch {
	case m.wrongPINs >= pinAttempts:
		return "\r\n+CPIN: SIM PUK\r\n" + responseOK
	case m.isUnlocked:
		return "\r\n+CPIN: READY\r\n" + responseOK
	case pin == "":
		return "\r\n+CPIN: SIM PIN\r\n" + responseOK
	case pin != strconv.Quote(simPIN):
		m.wrongPINs++
		return "\r\n+CME ERROR: 16\r\n"
	}
	m.isUnlocked, m.busyAnswers = true, 2
	return responseOK
}

// submit answers the fake modem's AT+CMGS command: it prompts for an SMS PDU, reads it, and returns an error line unless it is valid and
// has the announced length. A message is recorded with its last part. An unsolicited line precedes the result, as it may on a real modem.
func (m *modem) submit(length int) string {
	fmt.Fprint(m.output, "\r\n> ")
	typed, _ := m.input.ReadString(0x1a) // an incomplete PDU fails below
	pdu, hexErr := hex.DecodeString(strings.TrimSuffix(typed, "\x1a"))
	message, err := sms.Decode(pdu)
	if hexErr != nil || err != nil || message.Incoming || len(pdu) != 1+int(pdu[0])+length ||
		length > 7+(int(pdu[int(pdu[0])+3])+1)/2+userDataSize {
		return pduRefused
	}
	if m.standIn.isFailing() {
		return "\r\n+CMS ERROR: 331\r\n" // no network service
	}
	if message.Part == 1 {
		m.parts = ""
	}
	reference := 255
	if m.parts += message.Text; message.Part == message.Parts {
		reference = m.standIn.accept(Message{To: message.Address, Text: m.parts})
		m.awaitsReport[reference] = pdu[1+pdu[0]]&0x20 != 0
	}
	return fmt.Sprintf("\r\n^RSSI: 17\r\n\r\n+CMGS: %d\r\n", reference) + responseOK
}

// list answers the fake modem's AT+CMGL command with the received SMS replies that have not been deleted, as PDUs.
func (m *modem) list() string {
	var lines strings.Builder
	for index, reply := range m.standIn.storedReplies() {
		if pdu := deliverPDU(reply); !m.deleted[index] {
			fmt.Fprintf(&lines, "\r\n+CMGL: %d,0,,%d\r\n%s", index, len(pdu)/2-1, pdu)
		}
	}
	return lines.String() + "\r\n" + responseOK
}

// listReports answers AT+CMGL for the storage SR, with an SMS-STATUS-REPORT for each message that asked for one and has an outcome.
func (m *modem) listReports() string {
	const recipient, stamp = "0C91447700091032", "72102021000000"
	var lines strings.Builder
	for reference, isWanted := range m.awaitsReport {
		if status := m.standIn.outcome(reference); isWanted && status != "" {
			fmt.Fprintf(&lines, "\r\n+CMGL: %d,0,,25\r\n0006%02X%s", reference, reference, recipient+stamp+stamp+status)
		}
	}
	return lines.String() + "\r\n" + responseOK
}

// deliverPDU returns a reply from an international number as an SMS-DELIVER in UTF-16, in hexadecimal.
func deliverPDU(reply channel.Reply) string {
	swapped := func(digits string) string {
		pairs := []byte(digits + strings.Repeat("F", len(digits)%2))
		for i := 0; i < len(pairs); i += 2 {
			pairs[i], pairs[i+1] = pairs[i+1], pairs[i]
		}
		return string(pairs)
	}
	number, units := strings.TrimPrefix(reply.From, "+"), utf16.Encode([]rune(reply.Text))
	stamp := swapped(reply.At.UTC().Format("060102150405"))
	pdu := fmt.Sprintf("0004%02X91%s0008%s00%02X", len(number), swapped(number), stamp, 2*len(units))
	for _, unit := range units {
		pdu += fmt.Sprintf("%04X", unit)
	}
	return pdu
}
