package command

import (
	"io"
	"net/http"
	"sync"
)

// inProcessTransport is an http.RoundTripper that calls a handler in this process.
type inProcessTransport struct{ handler http.Handler }

// RoundTrip runs the handler in its own goroutine, which ends with the request, and streams the response.
func (t inProcessTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	reader, writer := io.Pipe()
	w := &pipeResponseWriter{head: http.Header{}, body: writer, headerWritten: make(chan struct{})}
	if r.Body == nil {
		r = r.Clone(r.Context())
		r.Body = http.NoBody
	}
	go func() {
		defer func() {
			w.WriteHeader(http.StatusOK)
			if recover() != nil {
				// The reader gets an error, as it would when net/http's server closes the connection after a panic.
				_ = writer.CloseWithError(io.ErrUnexpectedEOF)
				return
			}
			_ = writer.Close()
		}()
		t.handler.ServeHTTP(w, r)
	}()
	select {
	case <-w.headerWritten:
	case <-r.Context().Done():
		_ = reader.CloseWithError(r.Context().Err())
		return nil, r.Context().Err()
	}
	return &http.Response{
		StatusCode: w.status, Status: http.StatusText(w.status), Header: w.sent, Body: reader, Request: r,
		Trailer: w.head, // complete when the body ends
		Proto:   "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1, ContentLength: -1,
	}, nil
}

type pipeResponseWriter struct {
	head, sent    http.Header
	status        int
	body          *io.PipeWriter
	once          sync.Once
	headerWritten chan struct{}
}

func (w *pipeResponseWriter) Header() http.Header { return w.head }

// WriteHeader records the status and a copy of the headers, and lets RoundTrip return. Later calls do nothing.
func (w *pipeResponseWriter) WriteHeader(status int) {
	w.once.Do(func() {
		w.status, w.sent = status, w.head.Clone()
		close(w.headerWritten)
	})
}

func (w *pipeResponseWriter) Write(part []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	return w.body.Write(part)
}

// Flush only sends the header, because the pipe has no buffer.
func (w *pipeResponseWriter) Flush() { w.WriteHeader(http.StatusOK) }
