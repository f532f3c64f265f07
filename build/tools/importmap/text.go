package main

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"strings"
)

// bannedText is a pattern that must not appear in the repository.
type bannedText struct {
	pattern     *regexp.Regexp
	appliesTo   func(path string) bool   // selects files; nil means every text file
	isExcusedBy func(before string) bool // tests the preceding line; nil means no exceptions
	reason      string
}

// The patterns are written in pieces so that this file does not break its own rules.
var bannedTexts = []bannedText{
	{regexp.MustCompile(`/ho` + `me/[a-z]|/ro` + `ot/|/Us` + `ers/[A-Za-z]|[A-Z]:\\\\?Us` + `ers\\|/wo` + `rk/(main|steer` + `ing|shared)`),
		nil, nil, "a machine-specific path: it does not exist on other machines"},
	{regexp.MustCompile(`(proxy|sum)[.]go` + `lang[.]org|registry[.]np` + `mjs|deb[.]deb` + `ian[.]org`), nil, nil,
		"a registry's host: each machine configures its own registry"},
	{regexp.MustCompile(`\b(TO` + `DO|FIX` + `ME)\b|not impl` + `emented|unimpl` + `emented`), isCode, nil,
		"unfinished work: finish it or remove it"},
	{regexp.MustCompile(`\bt\.Sk` + `ip(f|Now)?\(|\b(it|test|describe)\.(sk` + `ip|on` + `ly)\(`), mustNotSkip, nil,
		"a skipped or focused test: a test that does not run proves nothing"},
	{regexp.MustCompile(`no` + `lint|(es|ox)lint-dis` + `able|@ts-ig` + `nore|@ts-noc` + `heck|\bas a` + `ny\b`), isCode,
		isExplanatoryComment,
		"a silenced warning: fix its cause, or give the reason on the line before"},
}

// isExplanatoryComment reports whether a line is a comment of at least five words separated by white space, counting the comment marker.
func isExplanatoryComment(line string) bool {
	line = strings.TrimSpace(line)
	comment := strings.HasPrefix(line, "//") || strings.HasPrefix(line, "{/*") || strings.HasPrefix(line, "/*")
	return comment && len(strings.Fields(line)) >= 5
}

// isCode reports whether a file's extension is that of Go, TypeScript or a shell script.
func isCode(file string) bool {
	switch path.Ext(file) {
	case ".go", ".ts", ".tsx", ".sh":
		return true
	}
	return false
}

// mustNotSkip selects all code except the two files that leave a test to the extended checks, where it does run.
func mustNotSkip(file string) bool {
	return isCode(file) && file != "backend/core/testtier/testtier.go" && file != "backend/core/testinput/testinput.go"
}

// isScript reports whether a file's extension is that of TypeScript or JavaScript. Shell scripts do not count.
func isScript(file string) bool {
	ext := path.Ext(file)
	return ext == ".ts" || ext == ".tsx" || ext == ".js" || ext == ".mjs"
}

// checkText returns the banned text in a file. Some bans apply only to certain files, or are excused by the preceding line. Binary files
// and lock files are skipped.
func checkText(file string, source []byte) (found []finding) {
	if bytes.IndexByte(source, 0) >= 0 || path.Base(file) == "package-lock.json" || path.Base(file) == "go.sum" {
		return nil
	}
	lines := strings.Split(strings.TrimSuffix(string(source), "\n"), "\n")
	for i, line := range lines {
		for _, m := range bannedTexts {
			if m.appliesTo != nil && !m.appliesTo(file) {
				continue
			}
			text := m.pattern.FindString(line)
			if text != "" && (m.isExcusedBy == nil || i == 0 || !m.isExcusedBy(lines[i-1])) {
				found = append(found, finding{file, i + 1, fmt.Sprintf("%q: %s", text, m.reason)})
			}
		}
	}
	return found
}
