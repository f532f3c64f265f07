package command

import (
	"io"
	"net/http"
	"testing"
)

func TestOnlySearchesWaitForTheIndex(t *testing.T) {
	t.Parallel()
	resolve := func(word string) func(*client) error {
		return func(conn *client) error {
			_, err := resolveRecordID(t.Context(), conn, word, "person")
			return err
		}
	}
	list := func(text string) func(*client) error {
		return func(conn *client) error {
			_, err := fetchList(t.Context(), conn, []string{"person"}, listFlags{text: text})
			return err
		}
	}
	for _, c := range []struct {
		name  string
		run   func(*client) error
		waits bool
	}{
		{"a name", resolve("Carl Gauss"), true},
		{"an ID", resolve("0198c5f2-7a00-7000-8000-000000000001"), false},
		{"a list with a search", list("Gauss"), true},
		{"a list without a search", list(""), false},
	} {
		waited := false
		handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			waited = waited || r.URL.Query().Get("complete") == "true"
			if c.waits && !waited {
				t.Errorf("%s: the request was sent before the index was complete", c.name)
			}
			_, _ = io.WriteString(w, `{"hits": [{"title": "Carl Gauss"}], "records": []}`)
		})
		conn := &client{http: &http.Client{Transport: inProcessTransport{handler}}}
		if err := c.run(conn); err != nil || waited != c.waits {
			t.Errorf("%s: waited is %v, want %v: %v", c.name, waited, c.waits, err)
		}
	}
}
