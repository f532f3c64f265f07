package api

import (
	"context"
	"net/http/httptest"
	"testing"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// subscriptionSpy is a Program that records whether its change events were subscribed to.
type subscriptionSpy struct {
	Program
	changes chan site.ChangeEvent
	heard   bool
}

func (s *subscriptionSpy) Changes(context.Context) <-chan site.ChangeEvent {
	s.heard = true
	return s.changes
}

// flushSpy is a response writer that observes when the client sees the stream open.
type flushSpy struct {
	*httptest.ResponseRecorder
	opened func()
}

func (s flushSpy) Flush() {
	s.ResponseRecorder.Flush()
	s.opened()
}

// A client loads the current data when the stream opens, and must receive every event after that.
func TestEventStreamSubscribesBeforeItOpens(t *testing.T) {
	program := &subscriptionSpy{changes: make(chan site.ChangeEvent)}
	ctx, end := context.WithCancel(t.Context())
	defer end()
	opened := 0
	browser := flushSpy{httptest.NewRecorder(), func() {
		if opened++; opened == 1 && !program.heard {
			t.Error("the stream is open, and nobody listens for what it is to tell")
		}
		end()
	}}
	(&routes{program: program}).streamEvents(browser, httptest.NewRequest("GET", web.Base+"/events", nil).WithContext(ctx))
	if opened == 0 {
		t.Error("the stream was not opened")
	}
}
