//holdfast:serial

package texttest

import (
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/format/markdown"
	governanceservice "holdfast/backend/itsm/governance/service"
)

// answer finds each entry's ticket, puts it on the agent's phone, and sends a reply, whose email repeats the conversation.
func (w *world) answer(t *testing.T, entries []*entry) {
	t.Helper()
	w.Settle(t)
	for _, e := range entries {
		found := slices.Concat(w.Tables().For("incident").FindByTitle(e.word), w.Tables().For("request").FindByTitle(e.word))
		if len(slices.Compact(found)) != 1 {
			t.Fatalf("%s made %d tickets", e.way, len(found))
		}
		e.id = found[0].String()
		w.Set(t, e.id, "assignee", w.Actor().Person)
		w.Comment(t, e.id, "replies", "Answered-"+e.word)
	}
	w.Settle(t)
	waittest.For(t, "an email for each answer", func() (int, bool) {
		w.Clock.Advance(time.Second * 10)
		w.mails = append(w.mails, w.SMTP.TakeRaw(t)...)
		all := strings.Join(w.mails, "")
		return len(w.mails), !slices.ContainsFunc(entries, func(e *entry) bool { return !strings.Contains(all, "Answered-"+e.word) })
	})
	w.Settle(t)
}

func (e *entry) check(t *testing.T, outputs map[string]string) {
	t.Helper()
	for way, output := range outputs {
		if !e.isIn(output) {
			t.Errorf("from %s to %s, %q became %q", e.way, way, e.typed, output)
		}
	}
}

// importedCopy returns an empty site into which a full export was imported.
func importedCopy(t *testing.T, app *apptest.App) *apptest.App {
	t.Helper()
	var export strings.Builder
	if err := app.Imports().Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}
	other := apptest.New(t)
	other.Import(t, export.String())
	other.Settle(t)
	return other
}

func TestATextComesOutAsItWentIn(t *testing.T) {
	w, random := newWorld(t), rand.New(rand.NewPCG(4, 72))
	var entries []*entry
	for _, way := range slices.Sorted(maps.Keys(waysIn)) {
		for _, lines := range []string{samples, drawLines(random), drawLines(random)} {
			e := newEntry(way, len(entries), lines)
			waysIn[way](t, w, e)
			entries = append(entries, e)
		}
	}
	planted := newEntry("an input that does not escape", len(entries), samples)
	w.ticket(t, planted.word, planted.typed)
	w.answer(t, append(entries, planted))

	other := importedCopy(t, w.App)
	for _, e := range entries {
		e.check(t, w.outputs(t, e))
		e.way += " and a full export"
		e.check(t, recordOutputs(t, other, e))
	}
	for way, output := range w.outputs(t, planted) {
		if planted.isIn(output) || !strings.Contains(output, "init") {
			t.Errorf("the planted fault does not show in the %s: %q", way, output)
		}
	}
}

func TestSpacesAndTabsComeOutAsTheSameCharacters(t *testing.T) {
	paragraphs := []string{"hosts:\n  - name:  a   b\n one\n\tcc\t-o \t x", "    indented\n\t\ttwice"}
	w := newWorld(t)
	var entries []*entry
	for _, way := range []string{"plain input", "phone", "portal report", "portal reply", "form answer", "plain email"} {
		e := newEntry(way, len(entries), strings.Join(paragraphs, "\n\n"))
		waysIn[way](t, w, e)
		entries = append(entries, e)
	}
	w.answer(t, entries)
	reply := w.open(t, "records/"+entries[0].id, url.Values{"once": {"indented"}, "text": {" \r\n\t first line"}})
	apptest.AssertContainsVerbatim(t, visible(reply), "\t first line")
	for _, e := range entries {
		outputs := w.outputs(t, e)
		for _, way := range []string{"screen", "portal", "phone", "plain email", "HTML email"} {
			for _, want := range paragraphs {
				if e.way == "form answer" && way == "plain email" { // an answer is a list item, whose lines are aligned behind its dash
					want = "  " + strings.ReplaceAll(want, "\n", "\n  ")
				}
				if !strings.Contains(strings.ReplaceAll(outputs[way], "\r", ""), "\n"+want+"\n") {
					t.Errorf("from %s to %s, %q became %q", e.way, way, want, outputs[way])
				}
			}
		}
	}
}

func TestAReportCommentIsLiteralInTheReportAndOnItsRecord(t *testing.T) {
	app, e := apptest.New(t), newEntry("the owner's comment", 0, samples)
	saved := apptest.Call[struct{ ID, Text string }](
		t, app, http.MethodPut, "/service-report/comment?period=month", apptest.Fields{"text": e.typed},
	)
	stored := app.Record(t, saved.ID).Text("owner_comment")
	e.check(t, map[string]string{"report": saved.Text, "record": visible(app.Services().RenderMarkdown(stored))})
}

func TestAnEscapedPasswordIsFoundAndErased(t *testing.T) {
	const password = "Xy*7k*Q_2"
	app := apptest.New(t)
	for _, stored := range []string{markdown.Escape(password), asReferences(password)} {
		id := app.CreateIncident(t, apptest.Fields{"description": stored})
		app.Edit(t, id, apptest.Fields{"op": "text", "field": "description", "base": stored, "value": "Corrected"})
		app.Comment(t, id, "replies", stored)
		app.Settle(t)
		search := "/search?complete=true&q=" + url.QueryEscape(password)
		app.WaitForText(t, search, id)
		places := apptest.Get[governanceservice.PersonalData](t, app, "/personal-data?also="+url.QueryEscape(password)).Places
		if len(places) != 2 {
			t.Fatalf("%s is found in %+v, want the reply and the former description", stored, places)
		}
		for _, place := range places {
			apptest.Post[any](t, app, "/records/"+id+"/remove", apptest.Fields{"field": place.Field, "item": place.Item, "why": "A password"})
		}
		app.Settle(t)
		apptest.AssertOmits(t, app.Body(t, "/records/"+id+"/history"), "7k")
		waittest.Equal(t, "a search hit", false, func() bool { return strings.Contains(app.Body(t, search), id) })
	}
}

func TestAPDFHasItsPicturesWhereTheyStand(t *testing.T) {
	app := apptest.New(t)
	id := app.CreateIncident(t, apptest.Fields{})
	picture := func(name string) string {
		return apptest.ImageMarkdown(id, app.AttachItem(t, id, name, "image/png", apptest.PNG(t)))
	}
	second, first, third := picture("second.png"), picture("first.png"), picture("third.png")
	text := "1. Open " + first + " and click\n2. Close\n" + second + "\n\nDone"
	app.Edit(t, id, apptest.Fields{"op": "text", "field": "description", "value": text})
	app.Comment(t, id, "replies", third+"\nBelow")
	printed := strings.Join(strings.Fields(app.PDFText(t, "/records/"+id+"/paper", "pictures")), " ")
	apptest.AssertContains(t, printed, "1. Open first.png and click 2. Close second.png Done", "third.png Below")
	if strings.Count(printed, ".png") != 3 {
		t.Errorf("a picture is repeated in %s", printed)
	}
}

func TestVisitReportsAndEmergencyPacksHaveTheirPicturesWhereTheyStand(t *testing.T) {
	app := apptest.New(t)
	job, plan := app.CreateIncident(t, apptest.Fields{}), app.Create(t, "plan", apptest.Fields{"title": "Power"})
	app.Create(t, "plan_step", apptest.Fields{"of_plan": plan, "title": "Switch", "step_minutes": 5})
	for name, id := range map[string]string{"job.png": job, "plan.png": plan} {
		picture := apptest.ImageMarkdown(id, app.AttachItem(t, id, name, "image/png", apptest.PNG(t)))
		app.Edit(t, id, apptest.Fields{"op": "text", "field": "description", "value": "Above " + picture + " below"})
	}
	app.Settle(t)
	printed := app.PDFText(t, "/records/"+job+"/visits/report", "visit") + app.PDFText(t, "/continuity/pack/paper", "pack")
	// Only a printed picture has its file name as a caption.
	apptest.AssertContains(t, strings.Join(strings.Fields(printed), " "), "Above job.png below", "Above plan.png below")
}
