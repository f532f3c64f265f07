package imports

import (
	"fmt"
	"maps"

	"holdfast/backend/exchange/pagematch"
	"holdfast/backend/format/document"
)

// rememberedAnswers are the answers about one document, which apply again when it is imported next on this device. They hold only
// checksums of its texts, because the journal is neither encrypted nor erased.
type rememberedAnswers struct {
	Title  string            `json:"title,omitempty"`
	Page   string            `json:"page,omitempty"`
	Levels map[string]string `json:"levels,omitempty"` // by lineKeys
}

// sourceKey identifies a document across its corrections. The path alone would also fit another folder's README.md.
func sourceKey(source *document.Page) string { return checksum(source.Path + "\n" + source.Title) }

// lineKeys identifies the lines of a document's outline wherever they move. A line that its author has reformatted gets another key.
func lineKeys(source *document.Page) (keys []string) {
	counts := map[string]int{}
	for _, line := range source.Outline() {
		name := fmt.Sprintf("%d %s", line.Level, line.Text)
		counts[name]++
		keys = append(keys, checksum(fmt.Sprintf("%d %s", counts[name], name)))
	}
	return keys
}

// answersToRemember returns the answers of this import by sourceKey.
func (d *documentSource) answersToRemember(sources []document.Page) map[string]rememberedAnswers {
	all := map[string]rememberedAnswers{}
	for i := 0; i < len(sources) && len(d.view.PageAnswers) > 0; i++ {
		source, given := &sources[i], d.view.PageAnswers
		title, isRenamed := given["title:"+source.Path]
		kept := rememberedAnswers{Title: checksum(title), Page: given["page:"+source.Path], Levels: map[string]string{}}
		for n, key := range lineKeys(source) {
			if level := given[headingSubject(n+1, source.Path)]; level != "" {
				kept.Levels[key] = level
			}
		}
		if isRenamed || kept.Page != "" || len(kept.Levels) > 0 {
			all[sourceKey(source)] = kept
		}
	}
	return all
}

// recallAnswers adds the answers of earlier imports to those that the user has given. A title is taken from the existing page that has it.
func (d *documentSource) recallAnswers(sources []document.Page, existing []pagematch.Page) {
	earlier, titles := map[string]rememberedAnswers{}, map[string]string{}
	for _, r := range d.journal.all() {
		maps.Copy(earlier, r.PageAnswers)
	}
	for _, version := range existing {
		titles[checksum(version.Title)] = version.Title
	}
	suggest := func(about, answer string) {
		if _, isGiven := d.view.PageAnswers[about]; !isGiven && answer != "" {
			d.view.PageAnswers[about] = answer
		}
	}
	for i := range sources {
		source := &sources[i]
		kept, isKnown := earlier[sourceKey(source)]
		if len(sources) > 1 { // Whoever imports one file wants it.
			suggest("page:"+source.Path, kept.Page)
		}
		if answers, isUnchanged := storedAnswers(source, d.view.Kind, existing); isUnchanged {
			for about, answer := range answers {
				suggest(about, answer)
			}
			continue
		}
		if !isKnown {
			continue
		}
		suggest("title:"+source.Path, titles[kept.Title])
		for n, key := range lineKeys(source) {
			suggest(headingSubject(n+1, source.Path), kept.Levels[key])
		}
	}
}
