package s3

import (
	"context"
	"net"
	"net/http"
	"time"

	"holdfast/backend/remote"
)

const dialTimeout, stallTimeout = 10 * time.Second, 2 * time.Minute

// transferClient returns a client whose requests may take any time, unless no byte moves for the duration stall.
func transferClient(trust remote.Trust, stall time.Duration) *http.Client {
	client := trust.Client()
	client.Timeout = 0
	client.Transport.(*http.Transport).DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := (&net.Dialer{Timeout: dialTimeout}).DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return deadlineConn{conn, stall}, nil
	}
	return client
}

// deadlineConn extends the deadline of both directions whenever it is used, because the wait for a response begins during the upload.
type deadlineConn struct {
	net.Conn
	stall time.Duration
}

func (c deadlineConn) Read(into []byte) (int, error) {
	if err := c.SetDeadline(time.Now().Add(c.stall)); err != nil {
		return 0, err
	}
	return c.Conn.Read(into)
}

func (c deadlineConn) Write(data []byte) (int, error) {
	if err := c.SetDeadline(time.Now().Add(c.stall)); err != nil {
		return 0, err
	}
	return c.Conn.Write(data)
}
