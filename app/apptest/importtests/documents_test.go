package importtests_test

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"net/http"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/site"
)

const (
	tunnelPage = "# Tunnel\n\n1. Install the client from the share.\n2. Connect to port 443.\n\n![Dialog](dialog.png)\n\n[More](token.md)\n"
	tokenPage  = "# Token\n\nCollect your token at the desk in room 443.\n"
)

// wikiFiles returns two pages, which both contain the number, and a picture.
func wikiFiles(t *testing.T, number string) map[string]string {
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8))); err != nil {
		t.Fatal(err)
	}
	with := strings.NewReplacer("443", number).Replace
	return map[string]string{"README.md": with(tunnelPage), "token.md": with(tokenPage), "dialog.png": picture.String()}
}

// expectPages runs a planned import. Both its preview and its result must have the wanted titles and outcomes.
func expectPages(t *testing.T, p *apptest.App, planned imports.Import, want string) string {
	t.Helper()
	for _, stage := range []imports.Import{planned, p.RunImport(t, planned.ID)} {
		var got []string
		for _, page := range stage.Documents.Pages {
			got = append(got, page.Title+" "+page.Outcome)
		}
		if slices.Sort(got); strings.Join(got, ", ") != want {
			t.Fatalf("%s: %v, want %s: %+v", stage.State, got, want, stage.Documents)
		}
	}
	return planned.ID
}

func expectContains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Fatalf("%q lacks %q", text, part)
		}
	}
}

func TestDocumentsBecomeLinkedDraftsAlsoAfterAnUndo(t *testing.T) {
	p, files := apptest.New(t), wikiFiles(t, "443")
	for range 2 {
		planned := p.PlanDocuments(t, "", files)
		expectContains(t, planned.Documents.Pages[0].HTML+planned.Documents.Pages[1].HTML, `src="data:image/png;base64,`)
		if counts := planned.Plan.Create; len(counts) != 1 || counts[knowledge.Article] != 2 {
			t.Errorf("the plan creates %v, want two articles", counts)
		}
		id := expectPages(t, p, planned, "Token create, Tunnel create")
		tunnel := activeTitled(t, p, "Tunnel")
		picture := attachment.Path(tunnel.ID, attachment.Of(tunnel)[0].ID)
		expectContains(t, tunnel.Text("body"), picture, "(/knowledge/"+activeTitled(t, p, "Token").ID.String()+")")
		if p.Body(t, strings.TrimPrefix(picture, "/api/v1")) != files["dialog.png"] {
			t.Error("the picture differs")
		}
		if tunnel.Text("status") != "draft" || tunnel.Shown("in_portal").AsFlag() {
			t.Error("the article is not an internal draft")
		}
		expectPages(t, p, p.PlanDocuments(t, "", files), "Token skip, Tunnel skip")
		expectUndo(t, p, id, "map[article:2] 0 []")
		expectNoConflicts(t, p)
	}
}

func TestCorrectedDocumentsKeepEditsAndPublishedTexts(t *testing.T) {
	p := apptest.New(t)
	expectPages(t, p, p.PlanDocuments(t, "", wikiFiles(t, "443")), "Token create, Tunnel create")
	expectPages(t, p, p.PlanDocuments(t, "", wikiFiles(t, "444")), "Token update, Tunnel update")
	tunnel, token := activeTitled(t, p, "Tunnel").ID.String(), activeTitled(t, p, "Token")
	p.Transition(t, tunnel, "published")
	p.CommitMutations(t, token.ID, knowledge.Write(token, "body", record.Text("Use the app.")))
	id := expectPages(t, p, p.PlanDocuments(t, "", wikiFiles(t, "445")), "Token skip, Tunnel update")
	expectContains(t, p.Record(t, tunnel).Text("body"), "port 444")
	expectContains(t, p.Record(t, tunnel).Text("draft_body"), "port 445")
	expectContains(t, activeTitled(t, p, "Token").Text("body"), "Use the app.")
	expectUndo(t, p, id, "map[] 1 []")
	if expectNoConflicts(t, p); knowledge.HasDraft(p.Record(t, tunnel)) {
		t.Error("the undo left the draft")
	}
}

func TestAPictureThatIsReplacedTwiceGetsOneWarning(t *testing.T) {
	p := apptest.New(t)
	var warnings string
	for width := range 3 {
		files := wikiFiles(t, fmt.Sprint(443+width))
		var picture bytes.Buffer
		if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8+width, 8))); err != nil {
			t.Fatal(err)
		}
		files["dialog.png"], warnings = picture.String(), ""
		for _, page := range p.RunImport(t, p.PlanDocuments(t, "", files).ID).Documents.Pages {
			for _, warning := range page.Warnings {
				warnings += warning.String()
			}
		}
	}
	if strings.Count(warnings, "stays attached") != 1 {
		t.Errorf("the warnings are %s", warnings)
	}
}

func TestANamesakeIsReplacedOnlyOnRequest(t *testing.T) {
	p := apptest.New(t)
	expectPages(t, p, p.PlanDocuments(t, "", map[string]string{"notes.md": tokenPage}), "Token create")
	other := map[string]string{"notes.md": "# Plotter\n\nChange the roll."}
	expectUndo(t, p, expectPages(t, p, p.PlanDocuments(t, "", other), "Plotter create"), "map[article:1] 0 []")
	token, replace := activeTitled(t, p, "Token"), imports.ImportCorrections{Answers: map[string]string{"namesakes": "replace"}}
	expectPages(t, p, p.ReplanImport(t, p.PlanDocuments(t, "", other).ID, replace), "Plotter update")
	expectContains(t, p.Record(t, token.ID.String()).Text("body"), "Change the roll.")
}

func TestAPageBeyondTheLimitFailsWhole(t *testing.T) {
	p := apptest.New(t)
	long := "# Log\n\n```\n" + strings.Repeat(strings.Repeat("x", 1023)+"\n", 351) + "```\n"
	planned := p.PlanDocuments(t, "", map[string]string{"log.md": long, "token.md": tokenPage})
	if expectPages(t, p, planned, "Log fail, Token create"); planned.Plan.Failed != 1 {
		t.Errorf("%+v", planned.Plan)
	}
}

func TestDocumentsBecomeRunbooksInTheDraft(t *testing.T) {
	p := apptest.New(t)
	first := expectPages(t, p, p.PlanDocuments(t, "runbook", wikiFiles(t, "443")), "Token create, Tunnel create")
	if strings.Contains(p.Body(t, "/runbooks"), "Tunnel") {
		t.Fatal("the import has published")
	}
	p.Publish(t)
	holder := activeTitled(t, p, "Files of the runbook “Tunnel”")
	expectContains(t, p.Body(t, "/runbooks"), `src=\"`+attachment.Path(holder.ID, attachment.Of(holder)[0].ID), "file=runbooks%2Ftoken.md")
	expectContains(t, p.Body(t, "/runbooks/paper?path=runbooks/tunnel.md"), "/Subtype /Image")
	apptest.Call[site.RecordView](t, p, http.MethodPost, "/plans/from-runbook", apptest.Fields{"path": "runbooks/tunnel.md"})
	expectContains(t, activeTitled(t, p, "Connect to port 443.").Text("description"), "![Dialog](/api/v1/records/")
	expectPages(t, p, p.PlanDocuments(t, "runbook", wikiFiles(t, "443")), "Token skip, Tunnel skip")

	drafted := func(name string) string {
		file, _ := p.Services().Config.File(t.Context(), "runbooks/"+name, "")
		return file.Text
	}
	p.PublishFile(t, "runbooks/tunnel.md", drafted("tunnel.md")+"\nAsk Bo first.\n")
	second := expectPages(t, p, p.PlanDocuments(t, "runbook", wikiFiles(t, "444")), "Token update, Tunnel skip")
	expectContains(t, drafted("token.md"), "room 444")
	if undo := apptest.Call[imports.ImportUndo](t, p, http.MethodPost, "/imports/"+second+"/undo", nil); undo.Runbooks != 1 {
		t.Errorf("%+v", undo)
	}
	expectContains(t, drafted("token.md"), "room 443")
	expectUndo(t, p, first, "map[] 0 [Files of the runbook “Tunnel” Tunnel]")
	if expectContains(t, drafted("tunnel.md"), "Ask Bo first."); drafted("token.md") != "" {
		t.Error("the undo left the runbook")
	}
}

func TestARestrictedPageIsImportedOnlyOnRequest(t *testing.T) {
	p, files := apptest.New(t), wikiFiles(t, "443")
	files["token.md"] = "---\nrestricted: true\n---\n" + tokenPage
	expectPages(t, p, p.PlanDocuments(t, "", files), "Token skip, Tunnel create")
	include := imports.ImportCorrections{Answers: map[string]string{"restricted": "import"}}
	expectPages(t, p, p.ReplanImport(t, p.PlanDocuments(t, "", files).ID, include), "Token create, Tunnel update")
	expectContains(t, activeTitled(t, p, "Tunnel").Text("body"), activeTitled(t, p, "Token").ID.String())
	expectContains(t, p.Body(t, "/imports/"+p.PlanDocuments(t, "", files).ID), "imported earlier")
}

func TestAnUndoKeepsACorrectionThatWasPublishedSince(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	page := func(port string) map[string]string {
		return map[string]string{"vpn.md": "# VPN\n\nConnect to port " + port + ".\n\nRestart the client.\n\nCheck the log.\n"}
	}
	expectPages(t, ana, ana.PlanDocuments(t, "", page("443")), "VPN create")
	id := activeTitled(t, ana, "VPN").ID
	ana.Transition(t, id.String(), "published")
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	seen := activeTitled(t, ben, "VPN")
	draft := knowledge.Write(seen, "draft_body", record.Text(seen.Text("body")+"\n\nTell Bo."))
	draft.Base = seen.Shown("body")
	ben.Mutate(t, id, draft)
	correction := expectPages(t, ana, ana.PlanDocuments(t, "", page("444")), "VPN update")
	apptest.Post[any](t, ana, "/articles/"+id.String()+"/draft", apptest.Fields{"action": "publish"})
	expectUndo(t, ana, correction, "map[] 0 [VPN/Draft text]")
	reconnect(t, ben, ana)
	expectContains(t, activeTitled(t, ana, "VPN").Text("draft_body"), "port 444", "Tell Bo.")
}

func TestAnUndoKeepsTheFilesOfAPublishedRunbook(t *testing.T) {
	p := apptest.New(t)
	id := expectPages(t, p, p.PlanDocuments(t, "runbook", wikiFiles(t, "443")), "Token create, Tunnel create")
	p.Publish(t)
	expectUndo(t, p, id, "map[] 0 [Files of the runbook “Tunnel”]")
}

func TestDocumentsNeedThePermissionToWriteThemByHand(t *testing.T) {
	p := apptest.New(t)
	p.PublishFile(t, "rights/import.yaml", "rights: [{role: requester, may: [ticket.import]}]\n")
	rita := p.As(p.Create(t, "person", apptest.Fields{"title": "Rita", "active": true, "roles": []string{"requester"}}))
	p.Settle(t)
	for kind, want := range map[string]string{"article": `"outcome":"fail"`, "runbook": "do not allow you to change runbooks"} {
		request := imports.ImportRequest{As: imports.ImportAuto, Kind: kind, Name: "token.md", Size: int64(len(tokenPage))}
		path := "/imports/" + apptest.Call[imports.Import](t, rita, http.MethodPost, "/imports", request).ID
		apptest.Call[imports.Import](t, rita, http.MethodPut, path+"/chunks/0", apptest.Fields{"data": []byte(tokenPage)})
		apptest.Call[imports.Import](t, rita, http.MethodPost, path+"/dry-run", apptest.Fields{})
		rita.WaitForText(t, path, want)
	}
	p.AssertRefused(t, "/imports", imports.ImportRequest{As: imports.ImportAuto, Name: "wiki.zip", Size: 1 << 30}, "in parts")
}

func TestOfflineWorkOnARunbooksFilesReachesTheirReplacement(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	const title = "Files of the runbook “Tunnel”"
	id := expectPages(t, ana, ana.PlanDocuments(t, "runbook", wikiFiles(t, "443")), "Token create, Tunnel create")
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	ben.Edit(t, activeTitled(t, ben, title).ID.String(), apptest.Fields{"op": "add", "field": "tags", "value": "checked"})
	expectUndo(t, ana, id, "map[article:1] 0 []")
	expectPages(t, ana, ana.PlanDocuments(t, "runbook", wikiFiles(t, "444")), "Token create, Tunnel create")
	reconnect(t, ben, ana)
	apptest.AssertContains(t, ana.Body(t, "/records?kind=article"), `"total":1`)
	if holder := activeTitled(t, ana, title); !slices.Contains(holder.Texts("tags"), "checked") {
		t.Errorf("the files are in %+v", holder)
	}
}
