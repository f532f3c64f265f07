package channel

import "time"

// WebPush is the type of the channel that a paired phone stands for. Its id is the phone's, and no channel record has this type.
const WebPush Type = "web_push"

// PushMessage is the payload that the phone app's service worker receives. Phones may run an earlier release, so its fields must keep their
// meaning.
type PushMessage struct {
	Title string      `json:"title"`
	Text  string      `json:"text"`
	Page  *PushedPage `json:"page,omitempty"` // nil in a test message
}

// PushedPage is what a phone needs to show and acknowledge a page while it cannot reach a gateway.
type PushedPage struct {
	ID          string    `json:"id"`
	Incident    string    `json:"incident"`
	At          time.Time `json:"at"`
	Description string    `json:"description,omitempty"`
	// IsWithheld says that the incident is restricted and not allowed on phones, so the phone can neither download nor acknowledge it.
	IsWithheld bool `json:"isWithheld,omitempty"`
}
