package entryfile

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// history builds a ticket on which one author makes one edit after another.
type history struct {
	record.State
	last record.Origin
}

func newHistory() *history {
	return &history{record.State{ID: uuid.New(), Fields: map[string]record.Field{}}, record.Origin{Author: uuid.New()}}
}

func (h *history) nextEdit() *history {
	h.last.At++
	h.last.Edit.Sequence++
	return h
}

func (h *history) add(field string, value record.Value) record.ID {
	id := uuid.New()
	h.Fields[field] = record.Field{Items: append(h.Fields[field].Items, record.Item{ID: id, Origin: h.last, Value: value})}
	return id
}

func (h *history) attach(name string) record.ID {
	return h.add(attachment.Field, (&attachment.File{Name: name, Media: attachment.OctetStream}).Value())
}

func (h *history) comment(field, text string, list record.Value) record.ID {
	return h.add(field, record.Named(map[string]record.Value{trait.ItemText: record.Text(text), ItemFiles: list}))
}

func (h *history) expect(t *testing.T, entry record.ID, want ...record.ID) {
	t.Helper()
	var got []record.ID
	for _, f := range Of(&h.State).Files(entry) {
		got = append(got, f.ID)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the entry has %v, want %v", got, want)
	}
}

func TestAReplyWithoutAListTakesTheNewestFileThatItNames(t *testing.T) {
	h := newHistory()
	h.nextEdit().attach("log.txt")
	newest := h.nextEdit().attach("log.txt")
	h.nextEdit().attach("og.txt")
	h.expect(t, h.nextEdit().comment(trait.FieldReplies, "See log.txt.", nil), newest)
	h.expect(t, h.nextEdit().comment(trait.FieldReplies, "See log.txt.", List(nil)))
}

func TestAFileThatCameWithANoteStaysInternal(t *testing.T) {
	h := newHistory()
	file := h.nextEdit().attach("salary.pdf")
	h.expect(t, h.comment(trait.FieldNotes, "From HR", nil), file)
	h.expect(t, h.nextEdit().comment(trait.FieldReplies, "See salary.pdf", nil))
	h.expect(t, h.nextEdit().comment(trait.FieldReplies, "Here", List([]record.ID{file})))
}

func TestALaterNoteDoesNotHideAFileThatWasSent(t *testing.T) {
	h := newHistory()
	file := h.nextEdit().attach("guide.pdf")
	reply := h.nextEdit().comment(trait.FieldReplies, "Here", List([]record.ID{file}))
	h.nextEdit().comment(trait.FieldNotes, "I sent this", List([]record.ID{file}))
	h.expect(t, reply, file)
}

func TestAfterAMoveOnlyListedFilesArePublic(t *testing.T) {
	h := newHistory().nextEdit()
	h.last.On = clock.Stamp(1)
	h.Created = h.last
	listedFile := h.attach("guide.pdf")
	h.attach("internal.pdf")
	h.expect(t, h.ID)
	h.expect(t, h.comment(trait.FieldReplies, "See internal.pdf", nil))
	h.expect(t, h.comment(trait.FieldReplies, "Here", List([]record.ID{listedFile})), listedFile)
}

func TestTheDescriptionGetsThePicturesThatItEmbedsExceptThoseOfNotes(t *testing.T) {
	h := newHistory()
	shown, internal := h.nextEdit().attach("shown.png"), h.nextEdit().attach("internal.png")
	h.nextEdit().attach("other.png")
	h.nextEdit().comment(trait.FieldNotes, "For us", List([]record.ID{internal}))
	text := "![](" + attachment.Path(h.ID, shown) + ") ![](" + attachment.Path(h.ID, internal) + ")"
	h.Fields[trait.FieldDescription] = record.Field{Values: []record.Held{{Value: record.Text(text)}}}
	h.expect(t, h.ID, shown)
}
