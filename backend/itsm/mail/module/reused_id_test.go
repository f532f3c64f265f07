package module_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/mail/mailtest"
)

func TestADifferentMailWithAReusedMessageIDIsANewOne(t *testing.T) {
	o := mailtest.NewMailSite(t)
	message := func(subject, text string) string {
		return "From: scanner@k.example\r\nMessage-ID: <1@k.example>\r\nSubject: " + subject + "\r\n\r\n" + text + "\r\n"
	}
	different := []string{message("Toner empty", "Black"), message("Paper jam", "Tray 1"), message("Paper jam", "Tray 2")}
	if tickets := o.Receive(t, different...); len(tickets) != len(different) {
		t.Fatalf("%d different mails gave %d tickets", len(different), len(tickets))
	}
	const route, footer = "Received: by list.k.example\r\nList-Id: <it.k.example>\r\n", "\r\n-- \r\nTo unsubscribe, write to it@k.example."
	copies := append(
		different, route+message("[IT] Toner empty", "Black"+footer), route+message("[IT] Paper jam", "Tray 1"+footer),
		route+message("[IT] Paper jam", "Tray 2"+footer),
	)
	if tickets := o.Receive(t, copies...); len(tickets) != len(different) {
		t.Errorf("there are %d tickets after the copies", len(tickets))
	}
	received := o.Desk().Records().Find("mail", nil)
	for _, one := range received {
		if id := one.Text("message_id"); id != "1@k.example" || len(received) != len(different) {
			t.Errorf("one of %d received mails has the Message-ID %q", len(received), id)
		}
	}
}

func TestDifferentMailFilesWithOneMessageIDAreAllKept(t *testing.T) {
	o := mailtest.NewMailSite(t)
	message := func(headers, text string) string {
		return "From: scanner@k.example\r\nMessage-ID: <1@k.example>\r\nSubject: " + headers + "\r\n\r\n" + text + "\r\n"
	}
	different := []string{message("Toner empty", "Black"), message("Paper jam", "Tray 1"), message("Paper jam", "Tray 2")}
	addMailFiles(t, o.App, "created created created", different...)
	addMailFiles(t, o.App, "known known known", different...)
	const answers = "Re: Toner empty\r\nIn-Reply-To: <1@k.example>"
	reply := func(text string) string { return strings.Replace(message(answers, text), "<1@", "<2@", 1) }
	addMailFiles(t, o.App, "added added known known", reply("Cyan"), reply("Yellow"), reply("Cyan"), reply("Yellow"))
	o.WaitCommitted(t)
	if tickets := o.Receive(t, append(different, message("Door open", "Left"))...); len(tickets) != len(different)+1 {
		t.Errorf("there are %d tickets after the mailbox has received them and one more", len(tickets))
	}
	addMailFiles(t, o.App, "known created", message("Door open", "Left"), message("Door open", "Right"))
}

func scanWith(subject string, attachments ...string) string {
	text := "From: scanner@k.example\r\nMessage-ID: <1@k.example>\r\nSubject: " + subject +
		"\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n\r\nSee the scan.\r\n"
	for _, name := range attachments {
		text += "--b\r\nContent-Disposition: attachment; filename=" + name + ".txt\r\n\r\n" + name + "\r\n"
	}
	return text + "--b--\r\n"
}

func TestAMailFileWithAFurtherAttachmentIsNoCopy(t *testing.T) {
	addMailFiles(t, apptest.New(t), "created created known", scanWith("Scan", "a"), scanWith("Scan", "a", "b"), scanWith("Scan", "a", "b"))
}

func TestAnOfflineMailFileWithAnothersMessageIDIsListedAndChangesNothing(t *testing.T) {
	for _, subject := range []string{"Scan", "Sick note"} {
		ana, ben, _ := apptest.NewOffice(t)
		ben.GoOffline(t)
		id := addMailFiles(t, ana, "created", scanWith("Scan", "a"))[0].Ticket.ID
		addMailFiles(t, ben, "created", scanWith(subject, "b"))
		ben.Comment(t, id, "notes", "Meant for the second.")
		ana.Settle(t)
		ana.Clock.Advance(time.Minute)
		ben.GoOnline(t)
		ben.WaitForText(t, "/conflicts?mine=true", "Add your file again")
		ben.Settle(t)
		apptest.AssertContains(t, ben.Body(t, "/conflicts?mine=true"), "Meant for the second.")
		ben.Clock.Advance(time.Minute)
		ben.Comment(t, id, "notes", "Meant for the first.")
		ben.Settle(t)
		state := ana.CommittedRecord(t, id)
		if got := fmt.Sprint(attachedNames(state), entriesOf(state, "notes")); got != "[a.txt saved0.EML] [Meant for the first.]" {
			t.Errorf("the first ticket has %s", got)
		}
		addMailFiles(t, ben, "created", scanWith(subject, "b"))
	}
}

func TestAnAnswerToAReusedMessageIDFollowsItsSubject(t *testing.T) {
	o := mailtest.NewMailSite(t)
	answer := func(subject string) string {
		return mailtest.Message("scanner@k.example", "Subject: Re: "+subject+"\r\nIn-Reply-To: <1@k.example>", "About "+subject)
	}
	opened := addMailFiles(t, o.App, "created created", scanWith("Mouse dead"), scanWith("Sick note"))
	addMailFiles(t, o.App, "added", answer("Mouse dead"))
	o.WaitCommitted(t)
	o.Receive(t, answer("Sick note"))
	for _, one := range opened {
		if got := entriesOf(o.Record(t, one.Ticket.ID), "replies"); len(got) != 1 || got[0] != "About "+one.Ticket.Title {
			t.Errorf("%s has the replies %q", one.Ticket.Title, got)
		}
	}
}
