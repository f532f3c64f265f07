package channel

import (
	"time"

	"holdfast/backend/engine/record"
)

// Message is one notification for one recipient. Its texts are plain: clients escape them for their provider, and shorten them if the
// provider has a limit.
type Message struct {
	ID record.ID // the same for every attempt to send the message
	// To is a route's address. If it is empty, the channel's default recipient gets the message. In a chat it is the person to mention.
	To          string
	Title, Text string
	Language    string // a language tag, for the words that clients add, such as the button's label
	// AckLink acknowledges a page. A voice call posts the key press to it, as a form with the field Digits, and expects TwiML back.
	AckLink string
	// AckCode acknowledges a page in a reply. Only channels whose type HasReplies ask for it.
	AckCode string
	Urgent  bool
	// Prompt says how to answer a message that is no page. It replaces the wording around AckLink, and is never shortened.
	Prompt  string
	Buttons []Button // for ntfy
}

// Button sends a reply when it is pressed.
type Button struct{ Label, Reply string }

// Reply is an incoming SMS, or the press of a button in ntfy.
type Reply struct {
	From, Text string // From is a phone number or an ntfy topic; compare it with SameAddress
	At         time.Time
}
