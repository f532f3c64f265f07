package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

var languageTag = regexp.MustCompile(`^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$`)

// createLanguage creates a language's folder with all English texts, for a translator to overwrite. It fails if the folder exists.
func createLanguage(root, tag string) error {
	if !languageTag.MatchString(tag) {
		return fmt.Errorf("%q is not a language tag such as fr or pt-BR", tag)
	}
	var problems report
	messages, err := readSource(os.DirFS(root), &problems)
	if err != nil {
		return err
	}
	if len(problems) > 0 {
		return fmt.Errorf("fix the messages in the source first:\n%s", strings.Join(problems, "\n"))
	}
	folder := filepath.Join(root, localesFolder, tag)
	if err := os.Mkdir(folder, 0o755); err != nil {
		return err
	}
	if err := os.CopyFS(folder, os.DirFS(filepath.Join(root, localesFolder, "en"))); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(folder, "server"), 0o755); err != nil {
		return err
	}
	files := serverFiles(messages)
	files["former-terms.json"] = map[string]any{}
	files["language.json"] = map[string]any{"name": tag, "date": "2006-01-02", "time": "15:04"}
	for name, entries := range files {
		if err := writeJSON(filepath.Join(folder, name), entries); err != nil {
			return err
		}
	}
	return nil
}

// serverFiles groups the English texts into one file for each prefix of an id.
func serverFiles(messages map[string]message) map[string]map[string]any {
	files := map[string]map[string]any{}
	for id, m := range messages {
		prefix, _, _ := strings.Cut(id, ".")
		name := filepath.Join("server", prefix+".json")
		if files[name] == nil {
			files[name] = map[string]any{}
		}
		if m.english.isPlural() {
			files[name][id] = m.english
		} else {
			files[name][id] = m.english[""]
		}
	}
	return files
}

func writeJSON(file string, value any) error {
	var content bytes.Buffer
	encoder := json.NewEncoder(&content)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(value); err != nil {
		return err
	}
	return os.WriteFile(file, content.Bytes(), 0o644)
}
