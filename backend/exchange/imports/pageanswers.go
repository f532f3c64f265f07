package imports

import (
	"regexp"
	"strings"

	"holdfast/backend/core/i18n"
)

// pageAnswer matches the subject of an answer about one page and the answer, joined by a zero byte.
var pageAnswer = regexp.MustCompile(`^(?s:title:.+\x00.*|page:.+\x00(import|skip))$`)

// dropStrayAnswers removes the answers about pages that do not exist, and returns an error for one of them.
func (d *documentSource) dropStrayAnswers() (err error) {
	for about := range d.view.PageAnswers {
		if _, path, _ := strings.Cut(about, ":"); d.byPath[path] == nil {
			err = invalidDocuments(i18n.T("imports.noSuchPage", "There is no page {{.path}}. Use a path from the preview.", "path", path))
			delete(d.view.PageAnswers, about)
		}
	}
	return err
}
