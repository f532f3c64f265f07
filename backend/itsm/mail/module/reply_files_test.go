package module_test

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/jhillyerd/enmime/v2"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/mail/mailtest"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// announceFile attaches a file whose bytes this node does not have, as if they were still on the author's laptop.
func announceFile(t *testing.T, p *apptest.App, id string, file attachment.File) string {
	t.Helper()
	file.ID, file.Media = uuid.New(), attachment.OctetStream
	_, err := p.Desk().Edit(t.Context(), p.Actor(), desk.Intent{Record: uuid.MustParse(id), Mutations: []record.Mutation{{
		Op: record.OpAppend, Field: attachment.Field, Item: file.ID, Value: file.Value(),
	}}})
	if err != nil {
		t.Fatal(err)
	}
	return file.ID.String()
}

func TestAReplySendsItsFilesAndNeverThoseOfANote(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Scanner", "It jams"))[0].ID.String()
	o.Sent(t, 1)
	shot, guide := p.AttachItem(t, id, "shot.png", "image/png", apptest.PNG(t)),
		p.AttachItem(t, id, "guide.txt", "text/plain", []byte("Open it"))
	secret := p.AttachItem(t, id, "passwords.png", "image/png", apptest.PNG(t))
	p.AttachItem(t, id, "unsent.txt", "text/plain", []byte("x"))
	apptest.Post[ticketservice.TicketView](t, p, "/tickets/"+id+"/note", apptest.Fields{"text": "For us", "files": []string{secret}})

	huge := announceFile(t, p, id, attachment.File{Name: "huge.bin", Size: 26 << 20})
	for file, why := range map[string]string{secret: "internal note", huge: "at most 25 MiB", uuid.NewString(): "not attached"} {
		apptest.AssertContains(
			t, p.Request(t, "POST", "/tickets/"+id+"/reply", apptest.Fields{"text": "Here", "files": []string{file}}).Body.String(), why,
		)
	}
	p.Edit(t, id, apptest.Fields{"op": "append", "field": "replies", "value": apptest.Fields{
		"text": "Press here, not as in unsent.txt:\n" + apptest.ImageMarkdown(id, shot), "files": []string{shot, guide},
	}})
	p.Comment(t, id, "replies", "See passwords.png "+apptest.ImageMarkdown(id, secret))
	o.WaitForDeliveries(t, "waiting", 2)
	o.Clock.Advance(time.Minute)
	o.WaitForDeliveries(t, "waiting", 0)

	sent, err := enmime.ReadEnvelope(strings.NewReader(o.SMTP.TakeRaw(t)[0]))
	if err != nil || len(sent.Inlines) != 1 || len(sent.Attachments) != 1 {
		t.Fatalf("want one embedded picture and one attachment: %+v, %v", sent, err)
	}
	if !bytes.Equal(sent.Inlines[0].Content, apptest.PNG(t)) || sent.Inlines[0].FileName != "shot.png" ||
		sent.Attachments[0].FileName != "guide.txt" {
		t.Errorf("it has %s and %s", sent.Inlines[0].FileName, sent.Attachments[0].FileName)
	}
	apptest.AssertContains(t, sent.HTML, `<img src="cid:`+sent.Inlines[0].ContentID+`"`)
	apptest.AssertOmits(t, sent.Text+sent.HTML, "/api/v1/")

	connectiontest.Connect(t, p, "portal", apptest.Fields{})
	eva := portaltest.SignedInByMail(t, o, portaltest.Serve(t, p), "eva@k.example")
	eva.Open("records/"+id, "", guide+`/content">guide.txt`, `<img src="/portal/records/`+id+"/attachments/"+shot)
	eva.Open("records/"+id+"/attachments/"+guide+"/content", "", "Open it")
	eva.Open("records/"+id+"/attachments/"+secret+"/content", "", "page does not exist")
}

func TestAReplyWaitsForAFileThatHasNotArrived(t *testing.T) {
	o := mailtest.NewMailSite(t)
	p := o.App
	id := o.Receive(t, mailtest.Message("eva@k.example", "Subject: Scanner", "It jams"))[0].ID.String()
	o.Sent(t, 1)
	content := []byte("The driver")
	late := announceFile(t, p, id, attachment.File{Name: "driver.bin", Size: int64(len(content)), Blob: sha256.Sum256(content)})
	apptest.Post[ticketservice.TicketView](t, p, "/tickets/"+id+"/reply", apptest.Fields{"text": "Install this", "files": []string{late}})
	o.WaitForDeliveries(t, "waiting", 1)
	o.Clock.Advance(2 * time.Hour)
	p.WaitForText(t, "/records/"+id+"/traffic", "has not reached the sync node yet")
	p.WaitForText(t, "/tickets/"+id, "A reply has not been emailed yet")
	if early := o.SMTP.Take(t); len(early) > 0 {
		t.Fatalf("it went out without its file: %+v", early[0])
	}
	if _, _, err := p.Store().Blobs().Put(t.Context(), bytes.NewReader(content)); err != nil {
		t.Fatal(err)
	}
	if out := o.Sent(t, 2); len(out) != 1 || len(out[0].Files) != 1 || !slices.Equal(out[0].Files[0].Content, content) {
		t.Errorf("after the file arrived: %+v", out)
	}
}
