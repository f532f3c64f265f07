package portal

import (
	"cmp"
	"context"
	"errors"
	"mime/multipart"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

const (
	// agreeTime is how long a visitor waits for a number. Where no group is reached they get the provisional one.
	agreeTime     = 2 * time.Second
	filesMax      = 20
	messagesMax   = 60 // of one visitor in linkTime
	titleRunesMax = 200
)

func (v *visit) save(drafts []record.Draft, err error) error {
	if err != nil {
		return err
	}
	ids, err := v.node.Write(v.r.Context(), drafts...)
	ctx, cancel := context.WithTimeout(v.r.Context(), agreeTime)
	defer cancel()
	_ = v.node.Await(ctx, ids) // it is on the disk either way
	return err
}

// message has an id that follows from all that was typed: a double click sends once, and going back to write something else sends that too.
func (v *visit) message() (*ticketservice.Message, error) {
	m := &ticketservice.Message{ID: uuid.NewSHA1(v.me.ID, []byte(v.Once()+v.r.URL.Path+v.r.Form.Encode())), Action: desk.ActionPortal, From: v.me.ID, Text: v.Typed("text")}
	files := cmp.Or(v.r.MultipartForm, &multipart.Form{}).File["files"]
	if len(files) > filesMax {
		return nil, fault.New(fault.Invalid, "portal", "Go back and send at most 20 files at once.")
	}
	if !v.portal.tries.allow(v.me.ID.String(), messagesMax, v.services.Now()) {
		return nil, fault.New(fault.Invalid, "portal", "That was tried too often. Wait a quarter of an hour.")
	}
	for _, sent := range files {
		content, err := sent.Open()
		if err != nil {
			return nil, err
		}
		file, err := v.node.StoreFile(v.r.Context(), sent.Filename, sent.Header.Get("Content-Type"), content)
		if err := errors.Join(err, content.Close()); err != nil {
			return nil, err
		}
		m.Files = append(m.Files, file)
	}
	return m, nil
}

func (v *visit) reportPage() error { return v.show("report", v.Say("Report a problem"), nil) }

func (v *visit) report() error {
	title := strings.Join(strings.Fields(v.Typed("title")), " ")
	if title == "" || utf8.RuneCountInString(title) > titleRunesMax {
		v.Mistake = "Say in one line what does not work."
		return v.reportPage()
	}
	return v.open(desk.Creation{Kind: ticket.Incident, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(title), trait.FieldDescription: record.Text(markdown.Escape(v.Typed("text"))), ticket.FieldLocation: record.Text(v.Typed("place")),
		trait.FieldCaller: record.Ref(v.me.ID), ticket.FieldChannel: record.Text("self_service"),
	}})
}

func (v *visit) open(c desk.Creation) error {
	m, err := v.message()
	if err != nil {
		return err
	}
	if c.Site = v.site(); v.shelf.One(m.ID) == nil {
		draft, err := ticketservice.OpeningEdit(v.services.Desk, c, m)
		if err := v.save([]record.Draft{draft}, err); err != nil {
			return err
		}
	}
	return v.goTo("records/" + m.ID.String() + "?sent=1")
}

// answer is taken also where the ticket was closed while it was typed.
func (v *visit) answer() error {
	state := v.named()
	if state == nil || !v.follows(state) {
		return errNotHere
	}
	if current := ticketservice.CurrentTicket(v.shelf, state); v.follows(current) { // it may have been merged while the page was open
		state = current
	}
	if v.Typed("text") == "" {
		v.Mistake = "Write something first."
		return v.recordPage()
	}
	m, err := v.message()
	if err != nil {
		return err
	}
	m.Text, m.Audience = markdown.Escape(m.Text), ticketservice.MergeAudience(v.shelf, state, v.followsDirectly)
	if err := v.save(ticketservice.MessageEdits(v.services.Desk, state, m), nil); err != nil {
		return err
	}
	return v.goTo("records/" + state.ID.String() + "?sent=1")
}

func (v *visit) rate() error {
	state := v.named()
	if state == nil || state.Ref(trait.FieldCaller) != v.me.ID {
		return errNotHere
	}
	m, err := v.message()
	if err != nil {
		return err
	}
	rating := &ticket.Rating{Text: m.Text}
	rating.Mark, _ = strconv.ParseInt(v.Typed("mark"), 10, 64) // the desk refuses what is none
	if recommend, err := strconv.ParseInt(v.Typed("recommend"), 10, 64); err == nil {
		rating.Recommend = &recommend
	}
	draft, err := ticketservice.RatingEdit(v.services.Desk, state, rating, m)
	if err := v.save([]record.Draft{draft}, err); err != nil {
		return err
	}
	return v.goTo("records/" + state.ID.String() + "?sent=1")
}
