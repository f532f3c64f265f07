package apptest

import (
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/limit"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
	"holdfast/backend/web"
)

// Phone makes API requests as a person's paired phone. The leader accepts its edits if the device is a node or the person's own.
type Phone struct {
	*App
	last time.Time // of the newest action
}

// PhoneAction is an entry of a phone's outbox, and the body of the request that sends it.
type PhoneAction struct {
	Name string `json:"-"`
	web.PhoneActionRequest[any]
}

// Path returns the action's route.
func (a PhoneAction) Path() string { return "/phone/actions/" + a.Name }

// OnPhone returns a person's phone, which sees no restricted records.
func (a *App) OnPhone(personID string) *Phone {
	return a.OnPhoneAs(site.Principal{Person: uuid.MustParse(personID), Phone: uuid.New()})
}

// OnPhoneAs is [App.OnPhone] for a principal with a given scope or sign-in method.
func (a *App) OnPhoneAs(principal site.Principal) *Phone {
	principal.Channel = site.Phone
	return &Phone{App: a.via(principal)}
}

// NewAction returns an unsent action with the clock's time, but at least a millisecond after the previous one. To test offline work,
// advance the clock before sending it: a time before the record's creation would be corrected.
func (p *Phone) NewAction(name, recordID string, input any) PhoneAction {
	p.last = p.last.Add(time.Millisecond)
	if now := p.Services().Now().Truncate(time.Millisecond); now.After(p.last) {
		p.last = now
	}
	return PhoneAction{name, web.PhoneActionRequest[any]{ID: uuid.NewString(), At: p.last, Record: recordID, Input: input}}
}

// Send repeats an action until it is committed or parked, as the app does.
func (p *Phone) Send(t testing.TB, action PhoneAction) (result phone.PhoneActionResult) {
	t.Helper()
	waittest.True(t, "the action to be decided", func() bool {
		result = Post[phone.PhoneActionResult](t, p.App, action.Path(), action)
		return result.State != phone.Tentative
	})
	return result
}

// Do sends a new action, requires that it is committed, and returns it.
func (p *Phone) Do(t testing.TB, name, recordID string, input any) PhoneAction {
	t.Helper()
	action := p.NewAction(name, recordID, input)
	if result := p.Send(t, action); result.State != phone.Committed {
		t.Fatalf("the action %s is %s: %v", name, result.State, result.Detail)
	}
	return action
}

// PhoneFile returns the description of a file for an action's input.
func PhoneFile(name, media string, content []byte) phone.PhoneFile {
	sum := sha256.Sum256(content)
	return phone.PhoneFile{Name: name, Media: media, Size: int64(len(content)), SHA256: hex.EncodeToString(sum[:])}
}

// Upload sends the content of an action's file.
func (p *Phone) Upload(t testing.TB, action PhoneAction, content []byte) {
	t.Helper()
	offset := 0
	for chunk := range slices.Chunk(content, limit.BlobChunkBytes) {
		body := Fields{"size": len(content), "offset": offset, "data": chunk}
		Call[phone.PhoneUpload](t, p.App, http.MethodPut, "/phone/uploads/"+action.ID, body)
		offset += len(chunk)
	}
}

// PhoneData downloads a dataset.
func PhoneData[T any](t testing.TB, p *Phone, name string) T {
	t.Helper()
	return *Get[web.PhoneData[T]](t, p.App, "/phone/data/"+name).Data
}
