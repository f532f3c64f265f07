package channels

import (
	"context"
	"encoding/json"
	"regexp"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
)

// twilioSID matches the id of a message or a call.
var twilioSID = regexp.MustCompile(`^(SM|MM|CA)[0-9a-fA-F]{32}$`)

// status fetches the message or call with a SID. Twilio's "sent" only means that a carrier has taken the message.
func (t twilio) status(ctx context.Context, sid string) (channel.DeliveryStatus, error) {
	if !twilioSID.MatchString(sid) {
		return channel.DeliveryStatus{}, unknownReceipt()
	}
	resource := "Messages/"
	if strings.HasPrefix(sid, "CA") {
		resource = "Calls/"
	}
	body, err := t.do(ctx, request{url: t.resource(resource + sid), header: t.authorization()})
	if err != nil {
		return channel.DeliveryStatus{}, err
	}
	var found struct {
		Status  string
		Code    json.Number `json:"error_code"`
		Message string      `json:"error_message"`
	}
	if err := json.Unmarshal(body, &found); err != nil {
		return channel.DeliveryStatus{}, remote.NetworkFault(err)
	}
	switch found.Status {
	case "delivered", "read", "in-progress", "completed":
		return channel.DeliveryStatus{State: channel.Delivered}, nil
	case "busy":
		return channel.DeliveryStatus{State: channel.Undelivered, Reason: channel.LineBusy}, nil
	case "no-answer":
		return channel.DeliveryStatus{State: channel.Undelivered, Reason: channel.NoAnswer}, nil
	case "failed", "undelivered", "partially_delivered", "canceled":
		response := t.excerpt([]byte(join(", ", found.Status, join(" ", found.Code.String(), found.Message))))
		return channel.DeliveryStatus{State: channel.Undelivered, Reason: i18n.Verbatim("Twilio: " + response)}, nil
	}
	return channel.DeliveryStatus{State: channel.Accepted}, nil
}
