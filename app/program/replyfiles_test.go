package program

import (
	"bytes"
	"crypto/sha256"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/jhillyerd/enmime/v2"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
)

// attachedItem attaches a file and returns its id.
func attachedItem(t *testing.T, p *Program, id, name, media string, content []byte) string {
	t.Helper()
	address, _ := attach(t, p, id, name, media, content)
	return path.Base(address)
}

// announceFile attaches a file whose bytes this node does not have, as if they were still on the author's laptop.
func announceFile(t *testing.T, p *Program, id string, file attachment.File) string {
	t.Helper()
	file.ID, file.Media = uuid.New(), attachment.Anything
	_, err := p.site.desk.Change(t.Context(), p.site.actor(), desk.Intent{Record: uuid.MustParse(id), Mutations: []record.Mutation{{
		Op: record.OpAppend, Field: attachment.Field, Item: file.ID, Value: file.Value(),
	}}})
	if err != nil {
		t.Fatal(err)
	}
	return file.ID.String()
}

func pictureIn(id, item string) string {
	return "![shot](" + attachment.Path(uuid.MustParse(id), uuid.MustParse(item)) + ")"
}

// signedInByMail returns a visitor of the portal who followed the link that was mailed to them.
func (o *postOffice) signedInByMail(t *testing.T, browser func() *visitor, address string) *visitor {
	t.Helper()
	guest := browser()
	guest.sees("sign-in/mail", "email="+address)
	guest.sees(regexp.MustCompile(`sign-in/link/\w+`).FindString(o.out.Take(t)[0].Text), "go")
	return guest
}

func holdsNone(t *testing.T, text string, unwanted ...string) {
	t.Helper()
	for _, one := range unwanted {
		if strings.Contains(text, one) {
			t.Errorf("%q must not be in\n%s", one, text)
		}
	}
}

func TestAReplySendsItsFilesAndNeverThoseOfANote(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	id := o.receive(t, letterFrom("eva@k.example", "Subject: Scanner", "It jams"))[0].ID.String()
	o.sent(t, 1)
	shot, guide := attachedItem(t, p, id, "shot.png", "image/png", png), attachedItem(t, p, id, "guide.txt", "text/plain", []byte("Open it"))
	secret := attachedItem(t, p, id, "passwords.png", "image/png", png)
	attachedItem(t, p, id, "unsent.txt", "text/plain", []byte("x"))
	asked[ticketapi.TicketView](t, p, "POST", "/tickets/"+id+"/note", facts{"text": "For us", "files": []string{secret}})

	huge := announceFile(t, p, id, attachment.File{Name: "huge.bin", Size: 26 << 20})
	for file, why := range map[string]string{secret: "internal note", huge: "at most 25 MiB", uuid.NewString(): "not attached"} {
		saysAll(t, ask(t, p, "POST", "/tickets/"+id+"/reply", facts{"text": "Here", "files": []string{file}}).Body.String(), why)
	}
	changeOn(t, p, id, facts{"op": "append", "field": "replies", "value": facts{
		"text": "Press here, not as in unsent.txt:\n" + pictureIn(id, shot), "files": []string{shot, guide},
	}})
	sayOn(t, p, id, "replies", "See passwords.png "+pictureIn(id, secret))
	until(t, p, func() bool { return o.deliveries("waiting") == 2 })
	o.now.pass(time.Minute)
	until(t, p, func() bool { return o.deliveries("waiting") == 0 })

	sent, err := enmime.ReadEnvelope(strings.NewReader(o.out.TakeRaw(t)[0]))
	if err != nil || len(sent.Inlines) != 1 || len(sent.Attachments) != 1 {
		t.Fatalf("want one embedded picture and one attachment: %+v, %v", sent, err)
	}
	if !bytes.Equal(sent.Inlines[0].Content, png) || sent.Inlines[0].FileName != "shot.png" || sent.Attachments[0].FileName != "guide.txt" {
		t.Errorf("it has %s and %s", sent.Inlines[0].FileName, sent.Attachments[0].FileName)
	}
	saysAll(t, sent.HTML, `<img src="cid:`+sent.Inlines[0].ContentID+`"`)
	holdsNone(t, sent.Text+sent.HTML, "/api/v1/")

	connect(t, p, "portal", facts{})
	eva := o.signedInByMail(t, servePortal(t, p), "eva@k.example")
	eva.sees("records/"+id, "", guide+`/content">guide.txt`, `<img src="/portal/records/`+id+"/attachments/"+shot)
	eva.sees("records/"+id+"/attachments/"+guide+"/content", "", "Open it")
	eva.sees("records/"+id+"/attachments/"+secret+"/content", "", "no such page")
}

func TestAReplyWaitsForAFileThatHasNotArrived(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	id := o.receive(t, letterFrom("eva@k.example", "Subject: Scanner", "It jams"))[0].ID.String()
	o.sent(t, 1)
	content := []byte("The driver")
	late := announceFile(t, p, id, attachment.File{Name: "driver.bin", Size: int64(len(content)), Blob: sha256.Sum256(content)})
	asked[ticketapi.TicketView](t, p, "POST", "/tickets/"+id+"/reply", facts{"text": "Install this", "files": []string{late}})
	until(t, p, func() bool { return o.deliveries("waiting") == 1 })
	o.now.pass(2 * time.Hour)
	untilSays(t, p, "/records/"+id+"/traffic", "has not reached the node yet")
	untilSays(t, p, "/tickets/"+id, "A reply has not been mailed yet")
	if early := o.out.Take(t); len(early) > 0 {
		t.Fatalf("it went out without its file: %+v", early[0])
	}
	if _, _, err := p.site.store.Blobs().Put(t.Context(), bytes.NewReader(content)); err != nil {
		t.Fatal(err)
	}
	if out := o.sent(t, 2); len(out) != 1 || len(out[0].Files) != 1 || !slices.Equal(out[0].Files[0].Content, content) {
		t.Errorf("after the file arrived: %+v", out)
	}
}
