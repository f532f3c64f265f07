// Package pagematch decides which imported documents are new versions of existing articles or runbooks. A name alone proves nothing,
// because many unrelated files are called README.md.
package pagematch

import (
	"crypto/sha256"
	"regexp"
	"slices"
	"strings"

	"github.com/google/uuid"
	"golang.org/x/text/unicode/norm"

	"holdfast/backend/engine/record"
)

// Page is a version of a document. Its Text must not depend on the addresses that an import assigns.
type Page struct {
	ID          record.ID
	Title, Text string

	hasCommonName bool // its file is called like many others
}

// PathKey is the half of an id that is derived from a document's path. It lets any device recognise a record's file without a field that
// earlier releases do not know.
type PathKey [8]byte

// PathOf returns the path's part of an id.
func PathOf(id record.ID) PathKey { return PathKey(id[:]) }

// New returns a page whose id is the same on every device.
func New(kind, path, title, text string) Page {
	id := uuid.NewSHA1(uuid.NameSpaceURL, []byte(kind+":"+norm.NFC.String(path)))
	return Page{Vary(id, title+"\n"+text), title, text, commonName.MatchString(path)}
}

// commonName matches the paths and titles that stand for any folder or wiki.
var commonName = regexp.MustCompile(`(?i)(^|/)(readme|_?index|home)(\.\w+)?$`)

// Vary returns another id for the same path.
func Vary(id record.ID, seed string) record.ID {
	other := uuid.NewHash(sha256.New(), id, []byte(seed), 5)
	copy(other[:], id[:len(PathKey{})])
	return other
}

// IsSameFile reports whether two ids derive from the same path, title and text. An undone page's replacement has other last bytes.
func IsSameFile(a, b record.ID) bool { return [12]byte(a[:]) == [12]byte(b[:]) }

// Match is the existing page that belongs to an imported one. The zero Match means that there is none.
type Match struct {
	ID         record.ID
	IsNamesake bool // only the path or the title is the same
}

// rules are ordered by the strength of their evidence. Each is tried on pages that share their path or their title.
var rules = []struct {
	isNamesake bool
	holds      func(a, b Page) bool
}{
	{false, func(a, b Page) bool { return hasSameNames(a, b) && a.Text == b.Text }},
	{false, func(a, b Page) bool { return a.ID == b.ID }},
	{false, func(a, b Page) bool { return hasSameNames(a, b) && isSimilar(a.Text, b.Text) }},
	{false, func(a, b Page) bool {
		return a.Text == b.Text && (a.Title == b.Title && a.Text != "" || len(a.Text) >= distinctiveBytes)
	}},
	{false, isReconverted},
	{true, func(a, b Page) bool { return hasSameNames(a, b) && !commonName.MatchString(a.Title) }},
	{true, func(a, b Page) bool {
		return a.Title == b.Title && (!commonName.MatchString(a.Title) || isSimilar(a.Text, b.Text))
	}},
	{true, func(a, b Page) bool {
		return PathOf(a.ID) == PathOf(b.ID) && (!a.hasCommonName || isSimilar(a.Text, b.Text))
	}},
}

// distinctiveBytes is the length from which an equal text identifies a page whose title has changed.
const distinctiveBytes = 40

func hasSameNames(a, b Page) bool { return PathOf(a.ID) == PathOf(b.ID) && a.Title == b.Title }

// Find returns a match for each imported page. existing may have several versions with one id, and no id is matched twice.
func Find(imported, existing []Page) []Match {
	byPath, byTitle := map[PathKey][]Page{}, map[string][]Page{}
	for _, page := range existing {
		byPath[PathOf(page.ID)] = append(byPath[PathOf(page.ID)], page)
		byTitle[page.Title] = append(byTitle[page.Title], page)
	}
	matches, taken := make([]Match, len(imported)), map[record.ID]bool{}
	for _, rule := range rules {
		for i, page := range imported {
			if matches[i] != (Match{}) {
				continue
			}
			for _, other := range slices.Concat(byPath[PathOf(page.ID)], byTitle[page.Title]) {
				if !taken[other.ID] && rule.holds(page, other) {
					matches[i], taken[other.ID] = Match{other.ID, rule.isNamesake}, true
					break
				}
			}
		}
	}
	return matches
}

// isSimilar reports whether the Dice coefficient of two texts' shingles is at least one half.
func isSimilar(a, b string) bool {
	ours, theirs, shared := shingles(a), shingles(b), 0
	for each := range ours {
		if theirs[each] {
			shared++
		}
	}
	return shared > 0 && 4*shared >= len(ours)+len(theirs)
}

// shingle is a run of characters. Words would not do, because some scripts do not separate them.
type shingle [6]rune

func shingles(text string) map[shingle]bool {
	set := map[shingle]bool{}
	for rest := []rune(strings.Join(strings.Fields(strings.ToLower(text)), " ")); len(rest) >= len(shingle{}); rest = rest[1:] {
		set[shingle(rest)] = true
	}
	return set
}
