package service

import (
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/ticket/correspondence"
	"holdfast/backend/site"
)

// Correspondence is what the composer needs to address an email on a ticket.
type Correspondence struct {
	CanSend           bool               `json:"canSend" doc:"a mailbox can send email"`
	ReplyAll          site.Recipients    `json:"replyAll" doc:"whom a reply to all addresses"`
	SideConversations []SideConversation `json:"sideConversations,omitempty" doc:"oldest first"`
}

// SideConversation is an email thread on a ticket that its requester does not see. Its messages are notes in the ticket's conversation.
type SideConversation struct {
	ID       string          `json:"id"`
	Subject  string          `json:"subject"`
	ReplyAll site.Recipients `json:"replyAll" doc:"whom a reply to all addresses"`
}

func RecipientsView(header correspondence.Header) site.Recipients {
	convert := func(list []mail.Address) (all []site.Recipient) {
		for _, one := range list {
			all = append(all, site.Recipient{Name: one.Name, Address: one.Email})
		}
		return all
	}
	return site.Recipients{To: convert(header.To), Cc: convert(header.Cc), Bcc: convert(header.Bcc)}
}
