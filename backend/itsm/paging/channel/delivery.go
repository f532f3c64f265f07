package channel

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// The topic of a channel's delivery record starts with one of these.
const (
	TestTopic = "test " // followed by the recipient's address
	// PostTopic is followed by a rule's text with its placeholders still in it, so that a delivery holds nothing from a ticket.
	PostTopic = "post "
)

// TestMessage returns the message that tries out a channel, with the message id id and the recipient's address to. It is in the language
// of the person who asked for it, who may be nil.
func TestMessage(c Config, id record.ID, to string, person *record.State) Message {
	m := Message{ID: id, To: to}
	if person != nil {
		m.Language = person.Text(identity.FieldLanguage)
	}
	locale := i18n.For(m.Language)
	m.Title = locale.Text(i18n.T("channel.testTitle", "Test message from Holdfast"))
	m.Text = locale.Text(i18n.T("channel.testText", "The channel “{{.name}}” works. You do not need to do anything.", "name", c.Name))
	return m
}
