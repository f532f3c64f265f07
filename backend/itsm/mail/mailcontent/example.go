package mailcontent

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/people/notification"
)

// Example returns a copy of c with an invented ticket and the notice in which a template is used. links gives the record its addresses.
func (c Content) Example(template string, links func(about *Record, toAgent bool)) *Content {
	const requester, agent, colleague = "Eva Kern", "Alex Morgan", "Sam Weber"
	say := c.Locale.Text
	about := &Record{
		Number: "INC-HQ-00042", Title: say(i18n.T("mailexample.title", "VPN disconnects every hour")),
		Description: say(i18n.T(
			"mailexample.description", "Since Monday, the VPN disconnects about once an hour. I then have to sign in again.",
		)),
	}
	question := say(i18n.T("mailexample.question", "Could you tell us which version of the VPN client you use? You find it under **Help → About**."))
	answer := say(i18n.T("mailexample.answer", "It is version 5.1."))
	item := Item{Notice: notification.Notice{Occasion: template}, About: about, By: agent}
	item.At = clock.At(c.Now)
	history := []Message{
		{requester, c.Now.Add(-time.Hour), answer}, {agent, c.Now.Add(-2 * time.Hour), question},
		{requester, c.Now.Add(-3 * time.Hour), about.Description},
	}
	switch template {
	case notification.Receipt, notification.Survey: // the requester creates the ticket, and a timer closes it
		item.By = ""
	case notification.Answer, notification.Footer, notification.Link:
		item.Occasion, item.Text, c.History, c.Continues = notification.Answer, question, history[2:], true
	case notification.Resolved:
		item.Text = say(i18n.T("mailexample.resolution", "We have updated your VPN client to version 5.2, which keeps the connection."))
		c.History, c.Reopens = history, true
	case notification.Rejected:
		item.Text, c.History = say(i18n.T("mailexample.rejection", "There is no budget for this request this year.")), history[2:]
	case notification.Reply:
		item.By, item.Text, item.Outside, c.History, c.Continues = requester, answer, true, history[1:], true
	case notification.Mention:
		item.Text, c.History = say(i18n.T("mailexample.note", "Could you check the gateway's log for this user?")), history
	case notification.Approval:
		item.By, item.Text, about.DecisionDue = requester, about.Description, c.Now.AddDate(0, 0, 3)
	case notification.Page:
		item.By, item.Text = "", about.Description
	case notification.SLAWarning:
		item.By, item.SLATarget = "", say(i18n.T("mailexample.slaTarget", "Resolution"))
	case notification.Shifts:
		*about = Record{Title: say(i18n.T("mailexample.schedule", "Network on-call"))}
		item.Text = c.time(c.Now.AddDate(0, 0, 7))
	case notification.Digest:
		item.Occasion = notification.Assigned
	}
	c.Recipient, c.Primary, c.Items = requester, item.Occasion, []Item{item}
	toAgent := !notification.IsForRequester(item.Occasion) && template != notification.Approval
	if !notification.IsForRequester(item.Occasion) {
		c.Recipient = colleague
	}
	if c.AcceptsReplies = about.Number != ""; c.AcceptsReplies {
		links(about, toAgent)
		if c.Recipient == colleague {
			about.Requester = requester
		}
		if toAgent {
			about.Priority, about.Due = say(i18n.T("mailexample.priority", "High")), c.Now.Add(2*time.Hour)
		}
	}
	if template == notification.Digest {
		other := *about
		other.Number, other.Title = "INC-HQ-00043", say(i18n.T("mailexample.otherTitle", "The printer on the second floor is jammed"))
		links(&other, true)
		other.Description, item.About = "", &other
		c.Items = append(c.Items, item)
	}
	return &c
}
