package outbound

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
)

// AckPath is the URL path below which acknowledgement links are served.
const AckPath = "/ack/"

// signatureBytes keeps a link short enough for an SMS, and still leaves 112 bits to guess.
const signatureBytes = 14

// sign returns the HMAC-SHA256 of a person's page under a channel's acknowledgement key. purpose keeps the signatures for a link, a button
// and a code apart.
func sign(key []byte, purpose string, alert, person record.ID) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write(slices.Concat([]byte(purpose), alert[:], person[:]))
	return mac.Sum(nil)
}

// AckToken returns the last element of the link with which a person acknowledges the page with the id alert. It is the ticket's id and a
// signature of alert and person under the channel's key, as 40 URL-safe characters.
func AckToken(key []byte, ticket, alert, person record.ID) string {
	return base64.RawURLEncoding.EncodeToString(slices.Concat(ticket[:], sign(key, "link", alert, person)[:signatureBytes]))
}

// TicketOfToken returns the id of the ticket in an acknowledgement link's token, or false if the token is malformed. It does not check the
// signature.
func TicketOfToken(token string) (ticket record.ID, ok bool) {
	raw, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil || len(raw) != len(ticket)+signatureBytes {
		return ticket, false
	}
	return record.ID(raw[:len(ticket)]), true
}

// AckLink returns the URL that acknowledges a page: base, AckPath unless base already ends in it, and token. It returns "" for an empty
// base.
func AckLink(base, token string) string {
	if base == "" {
		return ""
	}
	return strings.TrimSuffix(strings.TrimRight(base, "/"), strings.TrimRight(AckPath, "/")) + AckPath + token
}

// AckCode returns what acknowledges a person's page in a reply through a type of channel: six digits, of which the first is never zero.
// For ntfy it is 43 URL-safe characters, because anyone can post guesses to the reply topic, and a button does the typing.
func AckCode(kind channel.Type, key []byte, alert, person record.ID) string {
	if kind == channel.Ntfy {
		return base64.RawURLEncoding.EncodeToString(sign(key, "button", alert, person))
	}
	return fmt.Sprint(100_000 + binary.BigEndian.Uint64(sign(key, "code", alert, person))%900_000)
}

var (
	digits     = regexp.MustCompile(`[0-9]+`)
	spacedCode = regexp.MustCompile(`^[0-9][0-9 ]*$`)
)

const codesPerReply = 3

// ContainsCode reports whether a reply to a page gives its acknowledgement code. Words around it are ignored, and so are spaces in a reply
// of digits only. Only the first three numbers of the code's length count, so that one message cannot try many codes.
func ContainsCode(reply, code string) bool {
	if reply = strings.TrimSpace(reply); reply == code || spacedCode.MatchString(reply) && strings.ReplaceAll(reply, " ", "") == code {
		return true
	}
	numbers := slices.DeleteFunc(digits.FindAllString(reply, -1), func(number string) bool { return len(number) != len(code) })
	return slices.Contains(numbers[:min(len(numbers), codesPerReply)], code)
}
