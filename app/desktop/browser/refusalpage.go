package browser

import (
	"html/template"
	"net/http"
	"strings"

	"holdfast/backend/core/i18n"
)

var refusalPage = template.Must(template.New("refusal").Parse(`<!doctype html>
<html lang="{{.Language}}"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<title>Holdfast</title>
<style>body{font:16px/1.5 system-ui,sans-serif;max-width:32em;margin:20vh auto;padding:0 1em}code{font-size:13px;opacity:.75}</style>
<h1>Holdfast</h1><p>{{.Message}}</p><p>{{.Hint}}</p><p>{{.CodeLabel}} <code>{{.Code}}</code></p></html>
`))

// wantsHTML reports whether a request comes from a browser that is opening a page.
func wantsHTML(r *http.Request) bool {
	return r.Method == http.MethodGet && strings.Contains(r.Header.Get("Accept"), "text/html")
}

// writeRefusalPage explains to a person why the page does not open.
func writeRefusalPage(w http.ResponseWriter, locale i18n.Locale, status int, code string, message i18n.Text) {
	hint := i18n.T(
		"browser.lostAddress",
		"If you have lost the address, start Holdfast again on the same data folder. It shows the address and exits.",
	)
	content := struct{ Language, Message, Hint, CodeLabel, Code string }{
		locale.Tag(), locale.Text(message), locale.Text(hint), locale.Text(i18n.T("browser.errorCode", "Error code:")), code,
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	// A failure means that the client has disconnected.
	_ = refusalPage.Execute(w, content)
}
