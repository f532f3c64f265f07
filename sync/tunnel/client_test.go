package tunnel

import (
	"context"
	"net"
	"net/url"
	"testing"
	"testing/synctest"
	"time"

	"holdfast/backend/core/wakeup"
)

func TestAConnectionOpensSoonAfterItsLinkReturns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		linkReturns := time.Now().Add(3100 * time.Millisecond)
		client := &Client{Connect: func(ctx context.Context, _ string) (net.Conn, error) {
			for backoff := time.Second; time.Now().Before(linkReturns); backoff *= 2 {
				if !wakeup.Sleep(ctx, backoff) {
					return nil, ctx.Err()
				}
			}
			conn, _ := net.Pipe()
			return conn, nil
		}}
		a := attempt{client: client, gateway: &url.URL{Scheme: "https", Host: "gateway.test"}}
		if _, err := a.reach(t.Context()); err != nil || time.Since(linkReturns) > connectInterval {
			t.Errorf("%v after the link returned, the result is %v", time.Since(linkReturns), err)
		}
	})
}
