package api

import (
	"context"
	"net/http/httptest"
	"testing"
)

// subscriptionSpy is a Program that records whether its change events were subscribed to.
type subscriptionSpy struct {
	Program
	changes chan ChangeEvent
	heard   bool
}

func (l *subscriptionSpy) Changes(context.Context) <-chan ChangeEvent {
	l.heard = true
	return l.changes
}

// flushSpy is a response writer that observes when the client sees the stream open.
type flushSpy struct {
	*httptest.ResponseRecorder
	opened func()
}

func (o flushSpy) Flush() {
	o.ResponseRecorder.Flush()
	o.opened()
}

// A client loads the current data when the stream opens, and must receive every event after that.
func TestEventStreamSubscribesBeforeItOpens(t *testing.T) {
	program := &subscriptionSpy{changes: make(chan ChangeEvent)}
	ctx, end := context.WithCancel(t.Context())
	defer end()
	opened := 0
	browser := flushSpy{httptest.NewRecorder(), func() {
		if opened++; opened == 1 && !program.heard {
			t.Error("the stream is open, and nobody listens for what it is to tell")
		}
		end()
	}}
	(&Server{program: program}).streamEvents(browser, httptest.NewRequest("GET", Base+"/events", nil).WithContext(ctx))
	if opened == 0 {
		t.Error("the stream was not opened")
	}
}
