package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

const (
	sourceFile   = "app/a.go"
	germanServer = "build/locales/de/server/a.json"
	germanTerms  = "build/locales/de/terms/a.json"
)

// validRepository returns a repository without problems.
func validRepository() fstest.MapFS {
	const formats = `{"name": "Name", "date": "2006", "time": "15"}`
	repository := fstest.MapFS{}
	for name, content := range map[string]string{
		sourceFile: `package a
			var _ = i18n.T("a.hello", "Hello, " + "{{.name}}.", "name", name)
			var _ = i18n.N("a.files", n, "One file", "{{.count}} files")`,
		"app/a_test.go":                      `package a; var _ = i18n.T(id, text)`,
		"build/locales/en/language.json":     formats,
		"build/locales/en/interface/a.json":  `{"save": "Save"}`,
		"build/locales/en/terms/a.json":      `{"new": "New", "open": "Open"}`,
		"build/locales/en/former-terms.json": `{"Fresh": "new"}`,
		"build/locales/de/language.json":     formats,
		germanTerms:                          `{"new": "Neu", "open": "Offen"}`,
		germanServer:                         `{"a.hello": "Hallo, {{.name}}.", "a.files": {"one": "Datei", "other": "Dateien"}}`,
	} {
		repository[name] = &fstest.MapFile{Data: []byte(content)}
	}
	return repository
}

func TestCheckAcceptsValidRepository(t *testing.T) {
	if problems, err := check(validRepository()); err != nil || len(problems) > 0 {
		t.Errorf("check returned %q, %v", problems, err)
	}
}

func TestCheckReportsProblems(t *testing.T) {
	for _, c := range []struct{ file, old, new, want string }{
		{sourceFile, `"a.hello"`, `id`, "must be string literals"},
		{sourceFile, `"One file"`, `text`, "must be string literals"},
		{sourceFile, `"a.hello"`, `"hello"`, "does not have the form prefix.name"},
		{sourceFile, `"name", name`, `"who", name`, "has the arguments [who], but the placeholders [name]"},
		{sourceFile, `"name", name`, `"name"`, "must be pairs"},
		{sourceFile, `"a.files"`, `"a.hello"`, "a.hello has a different English text"},
		{germanServer, `a.hello`, `a.other`, "a.hello is missing"},
		{germanServer, `a.hello`, `a.other`, "a.other is not used"},
		{germanServer, `{{.name}}`, `{{.wer}}`, "has the placeholders [wer]"},
		{germanServer, `Hallo`, `{{name}}`, "malformed placeholder"},
		{germanServer, `"one": "Datei", `, ``, "does not have the plural forms"},
		{germanServer, `"one"`, `"eins"`, "unknown plural form"},
		{germanTerms, `"open"`, `"shut"`, "open is missing"},
		{germanTerms, `"open"`, `"shut"`, "shut is not an English term"},
		{"build/locales/de/language.json", `"date"`, `"day"`, "has no date"},
		{"build/locales/en/terms/a.json", `"Open"`, `"New"`, "new and open have the same label"},
		{"build/locales/en/former-terms.json", `"new"`, `"old"`, "unknown term old"},
	} {
		repository := validRepository()
		file := repository[c.file]
		file.Data = []byte(strings.Replace(string(file.Data), c.old, c.new, 1))
		if problems, err := check(repository); err != nil || !strings.Contains(strings.Join(problems, "\n"), c.want) {
			t.Errorf("with %s for %s in %s, check returned %q, %v; want %q", c.new, c.old, c.file, problems, err, c.want)
		}
	}
}

func TestNewLanguagePassesTheCheck(t *testing.T) {
	root := t.TempDir()
	if err := os.CopyFS(root, validRepository()); err != nil {
		t.Fatal(err)
	}
	if err := run(root, "fr", io.Discard); err != nil {
		t.Fatal(err)
	}
	var problems strings.Builder
	if err := run(root, "", &problems); err != nil {
		t.Errorf("%v\n%s", err, &problems)
	}
	if _, err := os.Stat(filepath.Join(root, localesFolder, "fr/interface/a.json")); err != nil {
		t.Errorf("the interface's texts were not copied: %v", err)
	}
	for _, tag := range []string{"de", "../fr", "French"} {
		if run(root, tag, io.Discard) == nil {
			t.Errorf("-new %s succeeded, want an error", tag)
		}
	}
}
