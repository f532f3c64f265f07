package docs

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"testing"
)

func TestEveryTaskIsInBothLanguages(t *testing.T) {
	english, german := Manual("en"), Manual("de")
	if !slices.EqualFunc(english, german, func(a, b Page) bool { return a.Name == b.Name && (a.Part == Tasks) == (a.Text != b.Text) }) {
		t.Error("the two manuals have different pages")
	}
	written, err := fs.Glob(files, "manual/*/*.md")
	for _, file := range written {
		isListed := slices.ContainsFunc(slices.Concat(english, german), func(p Page) bool { return p.file == file })
		if path.Base(file) != "README.md" && !isListed {
			t.Errorf("no table of contents has %s", file)
		}
	}
	if len(written) == 0 {
		t.Error("there are no tasks", err)
	}
}

func TestNoLinkIsBroken(t *testing.T) {
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range slices.Concat(Manual("en"), Manual("de"), []Page{{Text: string(readme), file: "../../README.md"}}) {
		for _, found := range markdownLink.FindAllStringSubmatch(page.Text, -1) {
			if _, err := os.Stat(path.Join(path.Dir(page.file), found[3])); err != nil {
				t.Errorf("%s: %v", page.file, err)
			}
		}
	}
}

func TestSearchRanksTheMatchingTaskFirst(t *testing.T) {
	for query, want := range map[[2]string]string{
		{"en", "Back up"}: "back-up", {"en", "second laptop"}: "add-a-laptop",
		{"de", "sichern"}: "back-up", {"de", "INVENTUR"}: "take-stock",
		{"en", "help"}: "get-help", {"en", "backup"}: "back-up",
	} {
		if found := Find(Manual(query[0]), query[1]); len(found) == 0 || found[0].Name != want {
			t.Errorf("%s does not find %s first", query, want)
		}
	}
}
