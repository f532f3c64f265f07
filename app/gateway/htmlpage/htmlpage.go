// Package htmlpage writes the pages that a node renders on the server: the portal and the agents' sign-in.
package htmlpage

import (
	"bytes"
	"html/template"
	"net/http"
)

// Write answers with the named template between the templates "head" and "foot". If one of them fails, it writes nothing and returns
// the error, so that the caller can still answer with an error page.
func Write(w http.ResponseWriter, status int, templates *template.Template, name string, data any) error {
	return write(w, status, templates, data, "head", name, "foot")
}

// WritePart is like Write, but answers with the named template alone, for a script that inserts it into a page.
func WritePart(w http.ResponseWriter, templates *template.Template, name string, data any) error {
	return write(w, http.StatusOK, templates, data, name)
}

func write(w http.ResponseWriter, status int, templates *template.Template, data any, parts ...string) error {
	var out bytes.Buffer
	for _, part := range parts {
		if err := templates.ExecuteTemplate(&out, part, data); err != nil {
			return err
		}
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, _ = out.WriteTo(w) // a failure means that the browser has disconnected
	return nil
}
