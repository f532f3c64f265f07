package imports

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/exchange/pagematch"
	"holdfast/backend/format/document"
	"holdfast/backend/format/markdown"
)

// rememberedAnswers are the answers about one document, which apply again when it is imported next on this device. The title is only a
// checksum, because the journal is neither encrypted nor erased.
type rememberedAnswers struct {
	Title string `json:"title,omitempty"`
	Page  string `json:"page,omitempty"`
}

// sourceKey identifies a document across its corrections. The path alone would also fit another folder's README.md.
func sourceKey(source *document.Page) string { return checksum(source.Path + "\n" + source.Title) }

// answersToRemember returns the answers of this import by sourceKey.
func (d *documentSource) answersToRemember(sources []document.Page) map[string]rememberedAnswers {
	all := map[string]rememberedAnswers{}
	for i := range sources {
		source := &sources[i]
		title, isRenamed := d.view.PageAnswers["title:"+source.Path]
		if page := d.view.PageAnswers["page:"+source.Path]; isRenamed || page != "" {
			all[sourceKey(source)] = rememberedAnswers{Title: checksum(title), Page: page}
		}
	}
	return all
}

// recallAnswers adds the answers of earlier imports to those that the user has given. A title is taken from the existing page that has it.
func (d *documentSource) recallAnswers(sources []document.Page, existing []pagematch.Page) {
	earlier, titles, byPath := map[string]rememberedAnswers{}, map[string]string{}, map[pagematch.PathKey][]pagematch.Page{}
	for _, r := range d.journal.all() {
		maps.Copy(earlier, r.PageAnswers)
	}
	for _, version := range existing {
		path := pagematch.PathOf(version.ID)
		titles[checksum(version.Title)], byPath[path] = version.Title, append(byPath[path], version)
	}
	suggest := func(about, answer string) {
		if _, isGiven := d.view.PageAnswers[about]; !isGiven && answer != "" {
			d.view.PageAnswers[about] = answer
		}
	}
	for i := range sources {
		source := &sources[i]
		kept := earlier[sourceKey(source)]
		if len(sources) > 1 { // Whoever imports one file wants it.
			suggest("page:"+source.Path, kept.Page)
		}
		stored := byPath[pagematch.PathOf(pagematch.New(d.view.Kind, source.Path, "", "").ID)]
		suggest("title:"+source.Path, cmp.Or(storedTitle(source, d.view.Kind, stored), titles[kept.Title]))
	}
}

// storedTitle returns the other title that a document got in an earlier import, or "". It is read from the pages with the document's path,
// because only the importing device has a journal. Either the file is unchanged, or the title is one of its lines.
func storedTitle(source *document.Page, kind string, versions []pagematch.Page) string {
	if !slices.ContainsFunc(versions, func(stored pagematch.Page) bool { return stored.Title != source.Title }) {
		return ""
	}
	for _, stored := range slices.Backward(versions) { // An article's imported version follows its edited one.
		renamed := newPage(source, 0, &ImportDocuments{Kind: kind, PageAnswers: map[string]string{"title:" + source.Path: stored.Title}})
		words, storedWords := wordsOf(renamed.version.Text), wordsOf(stored.Text)
		// A runbook's text ends with links to its files.
		hasSameWords := words == storedWords || kind == ImportRunbook && len(source.Files) > 0 && strings.HasPrefix(storedWords, words)
		if pagematch.IsSameFile(stored.ID, renamed.version.ID) && hasSameWords ||
			pagematch.ShowsTitleOf(newPage(source, 0, &ImportDocuments{Kind: kind}).version, stored) {
			if stored.Title == source.Title {
				break
			}
			return stored.Title
		}
	}
	return ""
}

// wordsOf ignores formats and links, which become text where a page was left out.
func wordsOf(source string) string {
	return strings.Join(strings.Fields(markdown.PlainText(source)), "")
}
