// Package s3test starts a loopback stand-in for an S3 bucket whose failures a test controls. It checks no signatures; the tests of
// package s3 use a real server for that.
package s3test

import (
	"fmt"
	"html"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
)

// Server holds the bucket "backups".
type Server struct {
	URL string

	mu        sync.Mutex
	objects   map[string][]byte
	intercept Interceptor
}

// Interceptor sees each request with the stored content of its object, and reports whether it has responded to it.
type Interceptor func(w http.ResponseWriter, r *http.Request, stored []byte) bool

// Start runs a server until the test ends.
func Start(t testing.TB) *Server {
	s := &Server{objects: map[string][]byte{}}
	server := httptest.NewServer(http.HandlerFunc(s.serve))
	t.Cleanup(server.Close)
	s.URL = server.URL
	return s
}

// Intercept replaces the interceptor, which may be nil.
func (s *Server) Intercept(intercept Interceptor) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.intercept = intercept
}

// Refuse responds with an S3 error document.
func Refuse(w http.ResponseWriter, status int, code string) {
	w.WriteHeader(status)
	fmt.Fprintf(w, "<Error><Code>%s</Code></Error>", code)
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	s.mu.Lock()
	defer s.mu.Unlock()
	key := strings.TrimPrefix(r.URL.Path, "/backups/")
	stored, exists := s.objects[key]
	switch {
	case s.intercept != nil && s.intercept(w, r, stored):
	case r.URL.Path == "/backups":
		s.list(w, r.URL.Query().Get("continuation-token"))
	case r.Method == http.MethodPut:
		s.objects[key] = body
	case r.Method == http.MethodDelete:
		delete(s.objects, key)
	case exists:
		w.Write(stored)
	default:
		Refuse(w, http.StatusNotFound, "NoSuchKey")
	}
}

// list responds with one object, so that every listing needs paging.
func (s *Server) list(w io.Writer, after string) {
	fmt.Fprint(w, "<ListBucketResult>")
	for _, key := range slices.Sorted(maps.Keys(s.objects)) {
		if key > after {
			fmt.Fprintf(w, "<Contents><Key>%s</Key><Size>%d</Size></Contents>", html.EscapeString(key), len(s.objects[key]))
			fmt.Fprintf(w, "<IsTruncated>true</IsTruncated><NextContinuationToken>%s</NextContinuationToken>", html.EscapeString(key))
			break
		}
	}
	fmt.Fprint(w, "</ListBucketResult>")
}
