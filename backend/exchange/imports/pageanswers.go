package imports

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/document"
)

// pageAnswer matches the subject of an answer about one page and the answer, joined by a zero byte.
var pageAnswer = regexp.MustCompile(`^(?s:title:.+\x00.*|page:.+\x00(import|skip)|heading:[1-9]\d{0,5}:.+\x00[0-6])$`)

func headingSubject(number int, path string) string {
	return fmt.Sprintf("heading:%d:%s", number, path)
}

// withAnswers returns a copy of a converted page with the chosen headings and title, and its outline if that is doubtful.
func withAnswers(source document.Page, answers map[string]string) (_ *document.Page, outline []ImportOutlineLine) {
	lines := source.Outline()
	for i := range lines {
		if level, err := strconv.Atoi(answers[headingSubject(i+1, source.Path)]); err == nil {
			lines[i].Level = level
		}
		line := lines[i]
		outline = append(outline, ImportOutlineLine{Number: i + 1, Text: line.Text, Level: line.Level, IsPlain: line.IsPlain})
	}
	source.SetLevels(lines)
	if title := answers["title:"+source.Path]; title != "" {
		source.Rename(title)
	}
	return &source, outline
}

// dropStrayAnswers removes the answers about pages or lines that do not exist, and returns an error for one of them.
func (d *documentSource) dropStrayAnswers() (err error) {
	for about := range d.view.PageAnswers {
		subject, path, _ := strings.Cut(about, ":")
		number := 0
		if subject == "heading" {
			subject, path, _ = strings.Cut(path, ":")
			number, _ = strconv.Atoi(subject) // pageAnswer has checked it
		}
		switch p := d.byPath[path]; {
		case p == nil:
			err = invalidDocuments(i18n.T("imports.noSuchPage", "There is no page {{.path}}. Use a path from the preview.", "path", path))
		case number > len(p.outline):
			err = invalidDocuments(i18n.T(
				"imports.noSuchLine", "The outline of {{.path}} has no line {{.number}}. Use a number from the preview.",
				"path", path, "number", number,
			))
		default:
			continue
		}
		delete(d.view.PageAnswers, about)
	}
	return err
}
