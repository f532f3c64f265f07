package channel

import "holdfast/backend/core/i18n"

// DeliveryState says how far a message has come after its provider accepted it.
type DeliveryState string

// The delivery states. Only Accepted can still change.
const (
	Accepted    DeliveryState = "accepted"
	Delivered   DeliveryState = "delivered"
	Undelivered DeliveryState = "undelivered"
)

// DeliveryStatus is what a provider knows about a message that it has accepted.
type DeliveryStatus struct {
	State  DeliveryState `json:"state" enum:"accepted,delivered,undelivered"`
	Reason i18n.Text     `json:"reason,omitzero" doc:"why it was not delivered"`
}

// The reasons for which a call through a working channel does not reach a person.
var (
	LineBusy = i18n.T("channel.lineBusy", "The line was busy, or the call was declined.")
	NoAnswer = i18n.T("channel.noAnswer", "Nobody answered the call.")
)

// IsMissedCall reports whether a reason is LineBusy or NoAnswer.
func IsMissedCall(reason i18n.Text) bool {
	return reason.ID() == LineBusy.ID() || reason.ID() == NoAnswer.ID()
}

// ReportsDelivery reports whether the channel's provider can be asked for a DeliveryStatus.
func (t Type) ReportsDelivery() bool { return t == TwilioSMS || t == TwilioVoice || t == Modem }
