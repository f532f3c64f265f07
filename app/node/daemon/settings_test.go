package daemon

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
)

func TestValuesStayAsTyped(t *testing.T) {
	got, err := parseSettings("f", "# note\r\ndevice: 007\r\ndata: D:\\new # note\nadvertise: [a:1, '[::1]:2']\nsite:\njoin: >\n  HF1\n")
	want := []Setting{
		{"device", []string{"007"}, "f:2"}, {"data", []string{`D:\new`}, "f:3"}, {"advertise", []string{"a:1", "[::1]:2"}, "f:4"},
		{"site", nil, "f:5"}, {"join", []string{"HF1"}, "f:6"},
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
	if got, err := parseSettings("f", "# only a comment\n"); err != nil || got != nil {
		t.Errorf("a comment gives %v, %v", got, err)
	}
}

var malformedSettings = map[string]string{
	"join: SECRET\njoin: SECRET": "f:2", "join=SECRET": "f:1", "site: A\njoin: 'SECRET": "f:2", "join: {a: SECRET}": "f:1",
	"join: &a SECRET": "f:1", "site: A\n---\njoin: SECRET": "f:", "join:SECRET\nsite: A": "f:",
}

func TestErrorsNameTheLineWithoutQuotingIt(t *testing.T) {
	for text, source := range malformedSettings {
		_, err := parseSettings("f", text)
		if err == nil || !strings.HasPrefix(fault.SentenceOf(err), source) || strings.Contains(err.Error(), "SECRET") {
			t.Errorf("%q: got %v, want an error at %s", text, err, source)
		}
	}
}

func TestTextFilesOfWindowsAreRead(t *testing.T) {
	path := filepath.Join(t.TempDir(), "text")
	for _, content := range []string{"aä", "\xef\xbb\xbfaä", "\xff\xfea\x00\xe4\x00"} {
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := ReadText(path); err != nil || got != "aä" {
			t.Errorf("%q is read as %q, %v", content, got, err)
		}
	}
}

func FuzzParseSettings(f *testing.F) {
	f.Add("listen: ':7420'\nadvertise:\n  - a:1\n")
	for text := range malformedSettings {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if settings, err := parseSettings("f", text); err != nil && (settings != nil || !fault.Is(err, fault.Invalid)) {
			t.Errorf("got %v, %v", settings, err)
		}
	})
}
