package module_test

import (
	"bytes"
	"crypto/rand"
	"image"
	"image/png"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection/connectiontest"
	mailapi "holdfast/backend/itsm/mail/httpapi"
	"holdfast/backend/itsm/mail/mailtest"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site/configedit"
)

// textsByRecipient is sentByRecipient for the text parts.
func textsByRecipient(t *testing.T, o *mailtest.MailSite, waiting int) map[string]string {
	t.Helper()
	texts := sentByRecipient(t, o, waiting)
	for address, raw := range texts {
		texts[address] = mail.Read([]byte(raw)).Text
	}
	return texts
}

func TestMailsRepeatOnlyWhatTheirRecipientMaySee(t *testing.T) {
	o := mailtest.NewMailSite(t)
	const eva, early, late = "eva@k.example", "early@k.example", "late@k.example"
	connectiontest.Connect(t, o.App, "portal", apptest.Fields{"url": "help.northlake.example"})
	id := o.Receive(t, mailtest.Message(eva, "Cc: "+early+"\r\nSubject: VPN", "It drops every hour"))[0].ID.String()
	receipt := mail.Read([]byte(sentByRecipient(t, o, 1)[eva]))
	apptest.AssertContains(t, receipt.Text, "You reported:", "It drops every hour")
	apptest.AssertContains(t, receipt.Text, "https://help.northlake.example/portal/tickets/INC-LYO-00001")

	o.Comment(t, id, "notes", "She never reads the manual")
	o.Comment(t, id, "replies", "Which version is it")
	sentByRecipient(t, o, 2)
	const answer = "Version five\n\nOn 1 May 2026, IT wrote:\n> A collapsed quote"
	o.Receive(t, mailtest.Message(eva, "In-Reply-To: <"+receipt.ID+">", answer))
	o.Comment(t, id, "replies", "Meant for another ticket")
	replies := o.Record(t, id).Fields["replies"].Items
	o.CommitMutations(t, uuid.MustParse(id), record.Mutation{
		Op: record.OpAppend, Field: "replies", Value: trait.Retraction(replies[len(replies)-1].ID),
	})
	o.Clock.Advance(time.Second)
	lee := o.Create(t, "person", apptest.Fields{"title": "Lee", "email": late})
	o.CommitEdit(t, id, apptest.Fields{"op": "add", "field": "watchers", "value": lee})
	apptest.Call[any](t, o.App, http.MethodPut, "/mail/signature", apptest.Fields{"text": "Yours, **Ana** from the 2nd level"})
	o.Clock.Advance(time.Second)
	o.Comment(t, id, "replies", "Please update it")
	out := textsByRecipient(t, o, 3)
	for _, address := range []string{eva, early} {
		apptest.AssertContains(t, out[address], "Please update it", "Earlier messages", "Version five", "Which version", "every hour")
		apptest.AssertOmits(t, out[address], "manual", "A collapsed quote", "another ticket")
	}
	apptest.AssertContainsVerbatim(t, out[eva], "Hello,\n\nPlease update it\n\nYours, Ana from the 2nd level")
	apptest.AssertContains(t, out[late], "Please update it")
	apptest.AssertOmits(t, out[late], "Earlier messages", "Version five", "Which version", "every hour")
}

func TestAMailToSeveralPeopleRepeatsOnlyWhatAllOfThemHaveReceived(t *testing.T) {
	e := newEmailTicket(t, "")
	send := func(text, to, cc, bcc string) string {
		request := mailservice.EmailRequest{Text: text}
		request.To, request.Cc, request.Bcc = recipients(to), recipients(cc), recipients(bcc)
		e.save(len(request.To)+len(request.Cc)+len(request.Bcc), request)
		return mail.Read([]byte(e.flush()[0])).Text
	}
	apptest.AssertContains(t, send("Only for you", "eva@k.example", "", ""), "payslip")
	apptest.AssertOmits(t, send("A blind copy", "eva@k.example", "", "audit@k.example"), "payslip", "Only for you")
	apptest.AssertOmits(t, send("Tom joins", "eva@k.example", "tom@k.example", ""), "payslip", "Only for you", "blind")
	shared := send("Tom stays", "eva@k.example", "tom@k.example", "")
	apptest.AssertContains(t, shared, "Tom joins")
	apptest.AssertOmits(t, shared, "payslip", "Only for you", "blind")
	send("Without Eva", "tom@k.example", "", "")
	alone := send("Eva again", "eva@k.example", "", "")
	apptest.AssertContains(t, alone, "payslip", "Only for you", "A blind copy", "Tom stays")
	apptest.AssertOmits(t, alone, "Without Eva", "audit@")
}

func TestAnAgentsNotificationHasTheFactsInTheirLanguageAndZone(t *testing.T) {
	o := mailtest.NewMailSite(t)
	id := o.Receive(t, mailtest.Message("Eva Kern <eva@k.example>", "Subject: VPN", "It drops every hour"))[0].ID
	o.Create(t, "site", apptest.Fields{"title": "Tokyo", "code": "TYO", "zone": "Asia/Tokyo"})
	agent := o.Create(t, "person", apptest.Fields{
		"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}, "language": "de", "site": "TYO",
	})
	o.Set(t, id.String(), "assignee", agent)
	tokyo, _ := time.LoadLocation("Asia/Tokyo")
	apptest.AssertContains(
		t, textsByRecipient(t, o, 2)["ben@northlake.example"], "Anfragende Person: Eva Kern", "Priorität: ", "It drops every hour",
		o.NextDue(t, id).Time().In(tokyo).Format("02.01.2006 15:04")+" (Asia/Tokyo)", "holdfast://INC-LYO-00001",
	)
}

func TestTheBrandingFallsBackToThePortalAndTheLetterhead(t *testing.T) {
	p := apptest.New(t)
	preview := func() string {
		return apptest.Post[mailservice.MailPreview](t, p, "/mail/preview", apptest.Fields{"template": "receipt", "language": "en"}).HTML
	}
	p.Create(t, "portal", apptest.Fields{"title": "Help", "house_colour": "teal"})
	p.PublishFile(t, "paper/letterhead.yaml", "organisation: Northlake Ltd\n")
	apptest.AssertContains(t, preview(), "#008080", ">Northlake Ltd<")

	noise, upload := image.NewGray(image.Rect(0, 0, 300, 128)), bytes.Buffer{} // it becomes a logo of nearly the largest size
	_, _ = rand.Read(noise.Pix)
	if err := png.Encode(&upload, noise); err != nil {
		t.Fatal(err)
	}
	logo := apptest.Post[mailapi.LogoPicture](t, p, "/mail/logo", apptest.Fields{"content": upload.Bytes()})
	form := apptest.Post[configedit.ConfigForm](t, p, "/config/form", apptest.Fields{
		"path": "branding/branding.yaml", "text": "",
		"value": apptest.Fields{"name": "Northlake", "colour": "#ffe000", "logo": logo.Content},
	})
	p.PublishFile(t, "branding/branding.yaml", form.Text)
	apptest.AssertContains(t, preview(), "#ffe000", `src="data:image/`)
	apptest.AssertOmits(t, preview(), "#008080", "Northlake Ltd")
}

func TestTheLeaderSendsATestMailForADesktopAndReportsTheOutcome(t *testing.T) {
	apptest.Parallel(t)
	smtp, node := remotetest.StartSMTP(t), apptest.New(t, apptest.Joinable())
	desktop := node.AddDesktop(t, "Ben")
	node.CatchUpWith(t, desktop)
	node.CommitEdit(t, desktop.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	request := apptest.Fields{
		"template": "receipt", "language": "de", "texts": apptest.Fields{"receipt": "Entwurf {number}"}, "to": "a@k.example",
	}
	desktop.AssertRefused(t, "/mail/test", request, "No mailbox can send")
	mailbox := connectiontest.Connect(t, node, "mailbox", apptest.Fields{"email": "help@northlake.example", "smtp_server": smtp.Address})
	send := func(want string) mailservice.TestMail {
		desktop.CatchUpWith(t, node)
		apptest.Post[any](t, desktop, "/mail/test", request)
		return waittest.For(t, "the state "+want, func() (mailservice.TestMail, bool) {
			test := apptest.Get[mailservice.TestMail](t, desktop, "/mail/test")
			return test, test.State == want
		})
	}
	send("sent")
	if sent := smtp.Take(t); len(sent) != 1 || sent[0].Others[0].Email != "a@k.example" {
		t.Fatalf("%+v", sent)
	} else {
		apptest.AssertContains(t, sent[0].Subject+sent[0].Text, "Test: [INC-", "Entwurf INC-")
	}

	apptest.Post[any](t, node, "/connections/"+mailbox+"/secret", apptest.Fields{"secret": "wrong"})
	node.WaitCommitted(t)
	apptest.AssertContains(t, send("failed").Response, "535")
	request["texts"] = apptest.Fields{"receipt": "{nummer}"}
	desktop.AssertRefused(t, "/mail/test", request, "only these placeholders")
}

func TestACustomReceiptIsSignedByTheMailboxAsInItsPreview(t *testing.T) {
	o := mailtest.NewMailSite(t)
	o.PublishFile(t, "mail/wording.yaml", `en: {receipt: "Thank you.\n\nYour desk, {by}"}`)
	o.Receive(t, mailtest.Message("Eva Kern <eva@k.example>", "Subject: VPN", "It drops"))
	receipt := o.Sent(t, 1)[0]
	example := apptest.Fields{"template": "receipt", "language": "en"}
	preview := apptest.Call[struct{ Text string }](t, o.App, http.MethodPost, "/mail/preview", example)
	apptest.AssertContains(t, receipt.Text, "Your desk, "+receipt.From.Name)
	apptest.AssertContains(t, preview.Text, "Your desk, "+receipt.From.Name)
}

func TestANotificationThatIsHeldBackSaysWhy(t *testing.T) {
	o := mailtest.NewMailSite(t)
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: VPN", "It drops"))[0].ID.String()
	ben := o.Create(t, "person", apptest.Fields{"title": "Ben", "email": "ben@northlake.example", "roles": []string{"technician"}})
	o.Set(t, id, "assignee", ben)
	receipt := sentByRecipient(t, o, 2)["eva@k.example"]
	o.Receive(t, mailtest.Message("eva@k.example", inReplyTo(receipt), "It has dropped again"))
	o.WaitForDeliveries(t, "waiting", 1)
	o.Clock.Advance(time.Minute)
	waittest.Equal(t, "whether the reason is shown", true, func() bool {
		return strings.Contains(o.Body(t, "/records/"+id+"/traffic"), "at most one email about a record in five minutes")
	})
}
