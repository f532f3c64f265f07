package command

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

func TestHelpAndErrorsAreTranslatedExceptForScripts(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"--help":               "Befehle:",
		"help list":            "(Standard: -changedAt)",
		"list --colour":        "Unbekannte Option --colour.",
		"list --limit":         "--limit benötigt einen Wert.",
		"list --limit x":       "„x“ ist kein gültiger Wert für --limit. --limit muss eine ganze Zahl sein.",
		"import --help":        "--answer KEY=VALUE",
		"restore nofile":       "Ergänzen Sie --recovery-key",
		"version --wait 20m":   "--wait muss zwischen 0 und 10m liegen",
		"bundle export":        "Aufruf: holdfast bundle export FILE",
		"list incident":        "enthält keinen Standort",
		"list incident --json": "contains no site",
		"list incident --csv":  "contains no site",
		"report backlog --csv": "contains no site",
	} {
		var out strings.Builder
		args := append([]string{"--data", t.TempDir()}, strings.Fields(line)...)
		Execute(t.Context(), Program{Stdout: &out, Stderr: &out, Language: i18n.For("de")}, args)
		if !strings.Contains(out.String(), want) {
			t.Errorf("holdfast %s prints %q, want %q", line, out.String(), want)
		}
	}
}

func TestRequestsCarryTheLanguageExceptForScripts(t *testing.T) {
	t.Parallel()
	echo := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, `"`+r.Header.Get("Accept-Language")+`"`)
	})
	german := Program{Language: i18n.For("de")}
	for e, want := range map[*environment]string{
		{Program: german}: "de", {Program: german, asJSON: true}: "", {Program: german, asCSV: true}: "",
	} {
		var got string
		if err := e.newClient(inProcessTransport{echo}, nil).call(t.Context(), http.MethodGet, "/", nil, &got); err != nil || got != want {
			t.Errorf("with --json=%t --csv=%t the language is %q, %v; want %q", e.asJSON, e.asCSV, got, err, want)
		}
	}
}

func TestAChoiceIsFoundByItsTranslatedLabel(t *testing.T) {
	t.Parallel()
	field := &site.FieldMeta{Type: "choice", Choices: []site.Choice{{Key: "new", Label: "New"}, {Key: "resolved", Label: "Resolved"}}}
	if key, err := parseChoice(field, "gelöst"); err != nil || key != "resolved" {
		t.Errorf("got %v, %v", key, err)
	}
}
