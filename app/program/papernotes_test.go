package program

import (
	"testing"

	"holdfast/app/api"
)

func TestThePDFWithoutNotesRevealsNothingOfThem(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	id := newTicket(t, p)
	lawyer := made(t, p, "person", facts{"title": "Lena Lawyer"})
	pasted := attachedItem(t, p, id, "pasted.png", "image/png", png)
	for _, name := range []string{"warning.txt", "guide.txt", "invoice.txt"} {
		attachedItem(t, p, id, name, "text/plain", []byte(name))
	}
	asked[api.RecordView](t, p, "POST", "/records/"+id+"/changes", facts{"changes": []facts{
		{"op": "append", "field": "notes", "value": facts{"text": "@Lena Lawyer see warning.txt and guide.txt " + pictureIn(id, pasted)}},
		{"op": "add", "field": "mentioned", "value": lawyer}, {"op": "add", "field": "watchers", "value": lawyer},
	}})
	sayOn(t, p, id, "replies", "Please follow guide.txt")
	public := handedOver(t, p, "/records/"+id+"/paper", "public")
	holds(t, public, "Please follow", "invoice.txt")
	holdsNone(t, public, "Lena", "Mentioned", "warning.txt", "pasted.png")
	holds(t, handedOver(t, p, "/records/"+id+"/paper?notes=true", "internal"), "Mentioned", "Lena Lawyer", "pasted.png")
}
