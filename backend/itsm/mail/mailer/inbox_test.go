package mailer

import (
	"context"
	"errors"
	"net"
	"testing"
)

// A postponed message is imported after newer ones, so a reply could overtake the mail that it answers.
func TestStoppingTheJobDoesNotPostponeAMessage(t *testing.T) {
	stopped, stop := context.WithCancel(t.Context())
	stop()
	for wantPostponed, ctx := range []context.Context{stopped, t.Context()} {
		r := newMailReader(nil)
		if err := r.postpone(ctx, "1", net.ErrClosed); !errors.Is(err, net.ErrClosed) || len(r.bookmark.Retry) != wantPostponed {
			t.Errorf("with the context error %v: %v, and %v are postponed", ctx.Err(), err, r.bookmark.Retry)
		}
	}
}
