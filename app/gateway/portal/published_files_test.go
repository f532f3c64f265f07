package portal_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
)

func writeText(t *testing.T, p *apptest.App, id, field, text string) {
	t.Helper()
	state := p.Record(t, id)
	m := state.SetMutation(field, record.Text(text))
	m.Op, m.Base = record.OpText, state.Shown(field)
	p.Mutate(t, state.ID, m)
}

// requireFiles checks which of a record's files a portal page lists, and which of them their addresses serve.
func requireFiles(t *testing.T, v *portaltest.Visitor, p *apptest.App, section, id string, want ...string) {
	t.Helper()
	p.Settle(t)
	page := v.Open(section+"/"+id, "")
	for _, file := range attachment.Of(p.Record(t, id)) {
		answer, err := v.Get(v.Address + "records/" + id + "/attachments/" + file.ID.String() + "/content")
		if err != nil {
			t.Fatal(err)
		}
		_ = answer.Body.Close()
		isListed, isServed := strings.Contains(page, file.ID.String()), answer.StatusCode == http.StatusOK
		if isWanted := slices.Contains(want, file.Name); isListed != isWanted || isServed != isWanted {
			t.Errorf("%s is listed: %v, served: %v, want %v", file.Name, isListed, isServed, isWanted)
		}
	}
}

func TestRequestersGetOnlyThePublishedFilesOfAnArticle(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	p, eva := o.App, signIn("eva@k.example")
	id := p.Create(t, "article", apptest.Fields{"title": "Projector", "body": "Steps", "in_portal": true})
	picture := func(name string) string {
		return apptest.ImageMarkdown(id, p.AttachItem(t, id, name, "image/png", apptest.PNG(t)))
	}
	settle := func(action string) {
		apptest.Post[any](t, p, "/articles/"+id+"/draft", apptest.Fields{"action": action})
	}
	picture("chosen.png")
	first, second := picture("first.png"), picture("second.png")
	writeText(t, p, id, "body", first+second+picture("password.png"))
	writeText(t, p, id, "body", first+second)
	p.Transition(t, id, "published")
	requireFiles(t, eva, p, "articles", id, "chosen.png", "first.png", "second.png")

	writeText(t, p, id, "body", first)
	requireFiles(t, eva, p, "articles", id, "chosen.png", "first.png")

	writeText(t, p, id, "draft_body", "Discarded")
	p.AttachItem(t, id, "discarded.txt", "text/plain", []byte("Old prices"))
	requireFiles(t, eva, p, "articles", id, "chosen.png", "first.png")
	settle("discard")
	writeText(t, p, id, "draft_body", "Revised")
	p.AttachItem(t, id, "prices.txt", "text/plain", []byte("New prices"))
	requireFiles(t, eva, p, "articles", id, "chosen.png", "first.png")
	settle("publish")
	p.AttachItem(t, id, "manual.txt", "text/plain", []byte("Manual"))
	requireFiles(t, eva, p, "articles", id, "chosen.png", "prices.txt", "manual.txt")
}

func TestAFileOfSomebodyWhoMayNotPublishWaitsForTheNextDraft(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	p, eva := o.App, signIn("eva@k.example")
	technician := p.As(p.Create(t, "person", apptest.Fields{"title": "Tom", "roles": []string{"technician"}}))
	id := p.Create(t, "article", apptest.Fields{"title": "Projector", "body": "Steps", "in_portal": true}, "published")
	p.Settle(t)
	technician.AttachItem(t, id, "prices.txt", "text/plain", []byte("New prices"))
	requireFiles(t, eva, p, "articles", id)
	writeText(t, technician, id, "draft_body", "Revised")
	apptest.Post[any](t, p, "/articles/"+id+"/draft", apptest.Fields{"action": "publish"})
	requireFiles(t, eva, p, "articles", id, "prices.txt")
}

func TestRequestersGetOnlyTheImportedFilesThatAnArticleUses(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	p, eva := o.App, signIn("eva@k.example")
	files := map[string]string{"a.png": string(apptest.PNG(t)), "b.txt": "Manual"}
	const steps = "# VPN\n\nInstall the client, sign in with your usual account, and wait until the icon turns green. See [B](b.txt).\n"
	for _, files["vpn.md"] = range []string{steps + "\n![A](a.png)\n", steps} {
		p.RunImport(t, p.PlanDocuments(t, "article", files).ID)
		p.Settle(t)
	}
	found := p.Services().Tables.For("article").FindByTitle("VPN")
	if len(found) != 1 {
		t.Fatalf("the imports made %d articles", len(found))
	}
	id := found[0].String()
	p.Set(t, id, "in_portal", true)
	p.Transition(t, id, "published")
	requireFiles(t, eva, p, "articles", id, "b.txt")
}

func TestAPictureThatIsDeletedFromADescriptionLeavesThePortal(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	eva := signIn("eva@k.example")
	eva.UploadWith("report", url.Values{"title": {"Scanner"}, "text": {"It jams"}}, "password.png", "image/png", string(apptest.PNG(t)))
	o.WaitCommitted(t)
	ticket := o.Services().RecordByNumber("INC-LYO-00001")
	if len(attachment.Of(ticket)) != 1 {
		t.Fatal("the picture was not attached")
	}
	requireFiles(t, eva, o.App, "records", ticket.ID.String(), "password.png")
	writeText(t, o.App, ticket.ID.String(), "description", "It jams")
	requireFiles(t, eva, o.App, "records", ticket.ID.String())
}
