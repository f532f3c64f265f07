package program

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/service/sla"
)

const benAtDesk = "ben@northlake.example"

// agentMailSpacing is the least time between two mails to an agent about one ticket.
const agentMailSpacing = 5 * time.Minute

func (o *postOffice) addBen(t *testing.T) string {
	id := made(t, o.Program, "person", facts{"title": "Ben Agent", "email": benAtDesk, "roles": []string{"technician"}})
	agreed(t, o.Program)
	return id
}

func letterWithParts(address, subject, text string, parts ...string) string {
	boundary := uuid.NewString()
	body := "--" + boundary + "\r\nContent-Type: text/plain\r\n\r\n" + text
	for _, part := range parts {
		body += "\r\n--" + boundary + "\r\n" + part
	}
	return letterFrom(address, "Subject: "+subject+"\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary="+boundary,
		body+"\r\n--"+boundary+"--")
}

func filePart(name string) string {
	return "Content-Type: text/plain\r\nContent-Disposition: attachment; filename=" + name + "\r\n\r\nContent of " + name
}

func mailPart(raw string) string {
	return "Content-Type: message/rfc822\r\nContent-Disposition: attachment\r\n\r\n" + raw
}

func TestAForwardPublishesOnlyTheRequestersFilesUnderTheirName(t *testing.T) {
	o := newPostOffice(t)
	o.addBen(t)
	const cem = "cem@northlake.example"
	made(t, o.Program, "person", facts{"title": "Cem", "email": cem, "roles": []string{"technician"}})
	agreed(t, o.Program)
	const inline = "SECRET\r\n\r\n---------- Forwarded message ---------\r\nFrom: Fritz Kunde <fritz@k.example>\r\nDate: Monday\r\n\r\nIt jams"
	original := mailPart(letterWithParts("Fritz Kunde <fritz@k.example>", "Scanner", "It jams", filePart("log.txt")))
	forward := func(from, subject, text string, parts ...string) string {
		return letterWithParts(from, "Fwd: "+subject, text, append(parts, filePart("salary.txt"))...)
	}
	cases := []struct{ raw, public string }{
		{forward(benAtDesk, "Scanner", "SECRET", original), "[log.txt]"},
		{forward(benAtDesk, "Scanner", inline), "[]"},
		{forward(benAtDesk, "Scanner", "SECRET", mailPart(forward(cem, "Scanner", inline))), "[]"},
		{forward(benAtDesk, "Scanner", "SECRET", mailPart(forward(cem, "Scanner", "SECRET", original))), "[log.txt]"},
	}
	for _, c := range cases {
		o.receive(t, c.raw)
	}
	fritz := o.portalLogin(t)("fritz@k.example")
	for i, state := range o.receive(t) {
		path := "records/" + state.ID.String()
		page := fritz.sees(path, "", "It jams", "Fritz Kunde")
		lacksAll(t, page, "SECRET", "salary.txt", ".eml", "Ben Agent")
		var all, public []string
		for _, file := range attachment.Of(state) {
			all = append(all, file.Name)
			if content := fritz.sees(path+"/attachments/"+file.ID.String()+"/content", ""); !strings.Contains(content, "<html") {
				public = append(public, file.Name)
			}
		}
		if fmt.Sprint(public) != cases[i].public || !slices.Contains(all, "salary.txt") {
			t.Errorf("forward %d: the requester downloads %v of %v, want %s", i, public, all, cases[i].public)
		}
	}
}

func TestMailOnAMergeTargetStaysWithOneRequester(t *testing.T) {
	o := newPostOffice(t)
	p, ben := o.Program, o.addBen(t)
	const anna, bert = "anna@k.example", "bert@other.example"
	annasMail, bertsMail := letterFrom(anna, "Subject: No network", "x"), letterFrom(bert, "Subject: No login", "x")
	o.receive(t, annasMail)
	all := o.receive(t, bertsMail)
	target, merged := all[0].ID.String(), all[1].ID.String()
	setOn(t, p, target, "assignee", ben)
	o.sentTo(t, 3)
	o.now.pass(agentMailSpacing)
	setOn(t, p, merged, "merged_into", target)
	toBert := letterFrom(benAtDesk, "To: "+bert+"\r\n"+inReplyTo(bertsMail), "BERT password")
	o.receive(t, toBert,
		letterFrom(benAtDesk, "To: "+anna+"\r\n"+inReplyTo(annasMail), "ANNA password"),
		letterFrom(benAtDesk, "To: "+anna+", "+bert+"\r\n"+inReplyTo(annasMail), "For both"),
		letterFrom("boss@other.example", inReplyTo(bertsMail), "BERT is away"),
		letterFrom(anna, inReplyTo(annasMail), "ANNA asks"))
	var notification string
	for _, m := range o.sent(t, 5) {
		if strings.Contains(m.Text, "BERT is away") {
			notification = m.ID
			lacksAll(t, m.Text, "ANNA")
		}
	}
	o.receive(t, letterFrom(benAtDesk, "In-Reply-To: <"+notification+">", "BERT can wait"))
	out := o.sentTo(t, 1)
	saysAll(t, out[bert], "BERT can wait")
	lacksAll(t, out[anna], "BERT")

	login := o.portalLogin(t)
	asAnna, asBert := login(anna), login(bert)
	lacksAll(t, asBert.sees("records/"+merged, "text=BERT+phone", "BERT password", "BERT is away", "BERT phone", "For both"), "ANNA")
	lacksAll(t, asAnna.sees("records/"+target, "", "ANNA password", "ANNA asks", "For both"), "BERT")

	o.receive(t, letterFrom(bert, inReplyTo(bertsMail), "BERT by mail"))
	setOn(t, p, merged, "merged_into", nil)
	o.receive(t, letterFrom(bert, inReplyTo(toBert), "BERT afterwards"))
	lacksAll(t, asAnna.sees("records/"+target, "", "ANNA password", "For both"), "BERT", "bert@")
	asBert.sees("records/"+merged, "", "BERT afterwards")
}

func TestAnAgentsMailToTheDeskAloneIsANote(t *testing.T) {
	o := newPostOffice(t)
	o.addBen(t)
	question := letterFrom("eva@k.example", "Subject: Scanner", "It jams")
	const toDesk = "To: help@northlake.example\r\n"
	o.receive(t, question)
	state := o.receive(t,
		letterFrom(benAtDesk, toDesk+"Subject: [INC-LYO-00001] Scanner", "By number"),
		letterFrom(benAtDesk, toDesk+inReplyTo(question), "By thread"))[0]
	if got := fmt.Sprint(entriesOf(state, "replies"), entriesOf(state, "notes")); got != "[] [By number By thread]" {
		t.Errorf("replies and notes: %s", got)
	}
	if first := o.site.desk.Clocks(state, o.config.Wall())[0]; first.Condition == sla.Met {
		t.Errorf("the first response is %+v", first)
	}
}

func TestARequestersAnswerInAnInternalThreadResumesTheTicket(t *testing.T) {
	o := newPostOffice(t)
	p, ben := o.Program, o.addBen(t)
	id := o.receive(t, letterFrom("Eva <eva@k.example>", "Subject: Scanner", "It jams"))[0].ID.String()
	setOn(t, p, id, "assignee", ben)
	assignment := mailTo(t, o.sent(t, 2), benAtDesk)
	o.now.pass(agentMailSpacing)
	toEva := letterFrom(benAtDesk, "To: eva@k.example\r\nIn-Reply-To: <"+assignment.ID+">", "Please restart it")
	o.receive(t, toEva)
	changeOn(t, p, id, facts{"op": "transition", "to": "on_hold", "with": facts{"hold_reason": "Waiting for Eva"}})
	agreed(t, p)
	if state := o.receive(t, letterFrom("eva@k.example", inReplyTo(toEva), "Still broken"))[0]; state.Text("status") != "in_progress" {
		t.Errorf("the ticket is %s", state.Text("status"))
	}
	told := mailTo(t, o.sent(t, 3), benAtDesk)
	saysAll(t, told.Text, "Eva answered", "Still broken")
	lacksAll(t, told.Text, "mentions")
	if state := o.receive(t, letterFrom(benAtDesk, "In-Reply-To: <"+told.ID+">", "Again"))[0]; len(entriesOf(state, "replies")) > 0 {
		t.Errorf("the internal thread became public: %q", entriesOf(state, "replies"))
	}
}
