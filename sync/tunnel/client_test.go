package tunnel

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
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

func TestTheProxyIsReachedSoonAfterALongSilence(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		linkReturns := time.Now().Add(connectTimeout + 1100*time.Millisecond)
		client := &Client{
			Proxy: func(*url.URL) (*url.URL, error) { return &url.URL{Scheme: "http", Host: "proxy.test:3128"}, nil },
			Connect: func(ctx context.Context, address string) (net.Conn, error) {
				if address != "proxy.test:3128" || time.Now().Before(linkReturns) {
					<-ctx.Done()
					return nil, ctx.Err()
				}
				conn, proxy := net.Pipe()
				go func() {
					if _, err := http.ReadRequest(bufio.NewReader(proxy)); err == nil {
						_, _ = io.WriteString(proxy, "HTTP/1.1 200 OK\r\n\r\n")
					}
				}()
				return conn, nil
			},
		}
		a := attempt{client: client, gateway: &url.URL{Scheme: "https", Host: "gateway.test"}}
		if _, err := a.reach(t.Context()); err != nil || time.Since(linkReturns) > connectInterval {
			t.Errorf("%v after the link returned, the result is %v", time.Since(linkReturns), err)
		}
	})
}
