package module_test

import (
	"testing"

	"holdfast/app/api"
	"holdfast/app/apptest"
)

func TestThePDFWithoutNotesRevealsNothingOfThem(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	id := p.ReportIncident(t).String()
	lawyer := p.Create(t, "person", apptest.Fields{"title": "Lena Lawyer"})
	pasted := p.AttachItem(t, id, "pasted.png", "image/png", apptest.PNG(t))
	for _, name := range []string{"warning.txt", "guide.txt", "invoice.txt"} {
		p.AttachItem(t, id, name, "text/plain", []byte(name))
	}
	apptest.Post[api.RecordView](t, p, "/records/"+id+"/changes", apptest.Fields{"changes": []apptest.Fields{
		{
			"op": "append", "field": "notes",
			"value": apptest.Fields{"text": "@Lena Lawyer see warning.txt and guide.txt " + apptest.ImageMarkdown(id, pasted)},
		},
		{"op": "add", "field": "mentioned", "value": lawyer}, {"op": "add", "field": "watchers", "value": lawyer},
	}})
	p.Comment(t, id, "replies", "Please follow guide.txt")
	public := p.PDFText(t, "/records/"+id+"/paper", "public")
	apptest.AssertContainsVerbatim(t, public, "Please follow", "invoice.txt")
	apptest.AssertOmits(t, public, "Lena", "Mentioned", "warning.txt", "pasted.png")
	apptest.AssertContainsVerbatim(
		t, p.PDFText(t, "/records/"+id+"/paper?notes=true", "internal"), "Mentioned", "Lena Lawyer", "pasted.png",
	)
}
