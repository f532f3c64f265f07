package imports

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/google/uuid"
	"golang.org/x/text/unicode/norm"

	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/budget"
	"holdfast/backend/format/markdown"
)

const runbookFolder = "runbooks/"

// runbookFile is a runbook in the configuration.
type runbookFile struct {
	path, content string
	title, text   string // the text is without the front matter and the title's heading
	isAsImported  bool   // an import wrote it, and nobody has edited it
}

// checksum returns a short hash of a file, or "" for an absent one.
func checksum(content string) string {
	if content == "" {
		return ""
	}
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(content)))
}

func titleHeading(title string) string { return "# " + markdown.ForFile(markdown.Escape(title)) + "\n" }

// formatRunbook returns the file for an imported page.
func formatRunbook(id record.ID, title, text string) string {
	return config.MarkImported(id.String(), fmt.Sprintf("---\ntitle: %q\n---\n\n%s\n%s\n", title, titleHeading(title), text))
}

// runbookFiles returns a configuration's runbooks by the ids in their marks. One without a mark of its own gets an id from its path.
func runbookFiles(tree config.Tree) map[record.ID]runbookFile {
	files := map[record.ID]runbookFile{}
	for _, path := range slices.Sorted(maps.Keys(tree)) {
		if !strings.HasPrefix(path, runbookFolder) {
			continue
		}
		head, body, _ := strings.Cut(strings.TrimPrefix(tree[path], "---\n"), "\n---\n")
		var front config.Runbook
		_ = budget.UnmarshalYAML([]byte(head), &front) // the draft may have invalid files, which then match no title
		text := strings.TrimPrefix(strings.TrimLeft(body, "\n"), titleHeading(front.Title))
		file := runbookFile{path: path, content: tree[path], title: front.Title, text: text}
		id := uuid.NewSHA1(uuid.NameSpaceURL, []byte(path))
		importID, isAsImported := config.ImportOf(file.content)
		if marked, err := uuid.Parse(importID); err == nil && files[marked].path == "" {
			id, file.isAsImported = marked, isAsImported
		}
		files[id] = file
	}
	return files
}

var wordBreaks = regexp.MustCompile(`[^\pL\pN\pM]+`)

// runbookPath returns a portable path that is named after a title and is not taken.
func runbookPath(title string, taken map[string]bool) string {
	const nameBytesMax = 80
	name := wordBreaks.ReplaceAllString(strings.ToLower(norm.NFKC.String(title)), "-")
	name = cmp.Or(strings.Trim(strings.ToValidUTF8(name[:min(len(name), nameBytesMax)], ""), "-"), "runbook")
	if config.CheckPath(name) != nil {
		name = "runbook"
	}
	path := runbookFolder + name + ".md"
	for n := 2; taken[path]; n++ {
		path = fmt.Sprintf("%s%s-%d.md", runbookFolder, name, n)
	}
	return path
}
