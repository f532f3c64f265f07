package docs

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// packRunbook is translated, because every emergency pack contains it.
const packRunbook = "rebuild-from-a-laptop"

// The scenarios execute only the English runbook.
func TestATranslatedRunbookHasTheSameCommands(t *testing.T) {
	commands := regexp.MustCompile(`(?m)^holdfast .*`)
	english, _ := Runbook("en", packRunbook)
	german, err := Runbook("de", packRunbook)
	if err != nil || german == english {
		t.Fatal("there is no German runbook", err)
	}
	if got, want := commands.FindAllString(german, -1), commands.FindAllString(english, -1); len(want) == 0 || !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheUserGuideIsInBothLanguages(t *testing.T) {
	if !slices.EqualFunc(Manual("en"), Manual("de"), func(a, b Page) bool {
		return a.Name == b.Name && (a.Part == Tasks || a.Name == "emergency-"+packRunbook) == (a.Text != b.Text)
	}) {
		t.Error("the two manuals have different pages")
	}
	english, german := section{folder: "user/en"}.listedFiles(), section{folder: "user/de"}.listedFiles()
	if !slices.EqualFunc(english, german, func(a, b string) bool { return path.Base(a) == path.Base(b) }) {
		t.Errorf("the tables of contents differ: %v and %v", english, german)
	}
}

func TestALanguageWithoutATranslationGetsEnglish(t *testing.T) {
	for _, language := range []string{"tlh", "", "../admin"} {
		if !slices.Equal(Manual(language), Manual("en")) {
			t.Errorf("the manual for %q is not the English one", language)
		}
	}
}

func TestEveryPageIsInATableOfContents(t *testing.T) {
	pages := slices.Concat(Manual("en"), Manual("de"))
	for _, file := range markdownFiles(t, files) {
		isListed := slices.ContainsFunc(pages, func(p Page) bool { return p.file == file })
		if path.Base(file) != contentsFile && !isListed {
			t.Errorf("no table of contents has %s", file)
		}
	}
}

func TestGuidesAreInReadingOrder(t *testing.T) {
	var guides []string
	for _, page := range Manual("en") {
		guides = append(guides, page.Guide)
	}
	if got, want := slices.Compact(guides), []string{GettingStarted, UserGuide, AdminGuide, ReferenceGuide}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestNoLinkIsBroken(t *testing.T) {
	outside := []string{"../../README.md", "../../.github/CONTRIBUTING.md", "../../.github/SECURITY.md"}
	for _, file := range append(markdownFiles(t, os.DirFS(".")), outside...) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range markdownLink.FindAllStringSubmatch(string(text), -1) {
			target := file
			if found[3] != "" {
				target = path.Join(path.Dir(file), found[3])
			}
			_, anchor, hasAnchor := strings.Cut(strings.TrimSuffix(found[0], ")"), "]("+found[3]+"#")
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: %v", file, err)
			} else if hasAnchor && !slices.Contains(anchorsOf(t, target), anchor) {
				t.Errorf("%s: %s has no heading for #%s", file, target, anchor)
			}
		}
	}
}

// anchorsOf returns the anchors of a page's headings, as GitHub derives them.
func anchorsOf(t *testing.T, file string) (anchors []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	punctuation := regexp.MustCompile(`[^\pL\pN _-]`)
	for line := range strings.Lines(string(text)) {
		if heading, ok := strings.CutPrefix(strings.TrimLeft(line, "#"), " "); ok && line[0] == '#' {
			anchors = append(anchors, strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(heading), ""), " ", "-"))
		}
	}
	return anchors
}

func TestLinksLeadOnlyToPagesOfTheManual(t *testing.T) {
	page := Page{
		file: "user/de/settings.md",
		Text: "[a](keyboard.md) [b](../../admin/mail.md#setup) [c](../../contributing/README.md) [d](#e) ![f](../../pictures/sync-de.png)",
	}
	if got, want := page.RewriteLinks("/m/", "/p/"), "[a](/m/keyboard) [b](/m/admin-mail) c d ![f](/p/sync-de.png)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestThePagesForContributorsAreNotInTheProgram(t *testing.T) {
	if _, ok := Lookup("en", "architecture"); ok {
		t.Error("a page for contributors is in the manual")
	}
}

func TestSearchRanksTheMatchingPageFirst(t *testing.T) {
	for query, want := range map[[2]string]string{
		{"en", "Back up"}: "admin-backup", {"en", "second laptop"}: "admin-devices",
		{"de", "sichern"}: "getting-started", {"de", "INVENTUR"}: "take-stock",
		{"en", "help"}: "get-help", {"en", "backup"}: "admin-backup",
		{"en", "CMDB"}: "manage-assets", {"en", "CAB"}: "cab-meetings",
	} {
		if found := Find(Manual(query[0]), query[1]); len(found) == 0 || found[0].Name != want {
			t.Errorf("%s does not find %s first", query, want)
		}
	}
}

func markdownFiles(t *testing.T, folder fs.FS) []string {
	t.Helper()
	var found []string
	err := fs.WalkDir(folder, ".", func(file string, _ fs.DirEntry, err error) error {
		if path.Ext(file) == ".md" {
			found = append(found, file)
		}
		return err
	})
	if err != nil || len(found) == 0 {
		t.Fatal("there are no pages", err)
	}
	return found
}
