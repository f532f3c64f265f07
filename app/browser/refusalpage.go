package browser

import (
	"html/template"
	"net/http"
	"strings"

	"golang.org/x/text/language"
)

// refusalLanguages are the languages of the refusal page. The first is the default.
var refusalLanguages = language.NewMatcher([]language.Tag{language.English, language.German})

// germanRefusals translates the refusals, by error code.
var germanRefusals = map[string]string{
	"wrong_host":    "Diese Adresse ist nur für Programme auf diesem Rechner. Öffnen Sie die Adresse, die Holdfast ausgegeben hat.",
	"wrong_origin":  "Eine andere Webseite hat versucht, Holdfast zu benutzen. Das wurde abgelehnt.",
	"token_missing": "Holdfast kennt diesen Browser nicht. Öffnen Sie die Adresse, die Holdfast beim Start ausgegeben hat; sie enthält den Schlüssel.",
	"token_wrong":   "Diese Adresse gehört zu einem früheren Start von Holdfast. Öffnen Sie die, die es jetzt ausgegeben hat.",
}

var refusalPage = template.Must(template.New("stranger").Parse(`<!doctype html>
<html lang="{{.Language}}"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<title>Holdfast</title>
<style>body{font:16px/1.5 system-ui,sans-serif;max-width:32em;margin:20vh auto;padding:0 1em}code{font-size:13px;opacity:.75}</style>
<h1>Holdfast</h1><p>{{.Sentence}}</p><p>{{.Again}}</p><p><code>{{.Code}}</code></p></html>
`))

// These hints tell somebody who has lost the address how to find it.
const (
	lostAddressHint       = "Whoever has lost it starts Holdfast once more on the same data folder: it names the address and ends."
	germanLostAddressHint = "Wer sie nicht mehr hat, startet Holdfast noch einmal mit demselben Datenordner: Es nennt die Adresse und endet."
)

// wantsHTML reports whether a request comes from a browser that is opening a page.
func wantsHTML(r *http.Request) bool {
	return r.Method == http.MethodGet && strings.Contains(r.Header.Get("Accept"), "text/html")
}

// writeRefusalPage explains to a person why the page does not open.
func writeRefusalPage(w http.ResponseWriter, r *http.Request, status int, code, sentence string) {
	content := struct{ Language, Sentence, Again, Code string }{"en", sentence, lostAddressHint, code}
	wanted, _, _ := language.ParseAcceptLanguage(r.Header.Get("Accept-Language"))
	if _, at, _ := refusalLanguages.Match(wanted...); at == 1 && germanRefusals[code] != "" {
		content.Language, content.Sentence, content.Again = "de", germanRefusals[code], germanLostAddressHint
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	// A failure means that the client has disconnected.
	_ = refusalPage.Execute(w, content)
}
