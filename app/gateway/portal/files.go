package portal

import (
	"cmp"
	"html"
	"mime"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
)

// Pictures returns the pictures among a message's files that its text does not already show.
func (m message) Pictures() []attachment.File {
	return slices.DeleteFunc(slices.Clone(m.Files), func(f attachment.File) bool {
		return !attachment.IsSafeImage(f.Media) || strings.Contains(m.Text+m.Quoted, attachment.Path(m.RecordID, f.ID))
	})
}

// Documents returns a message's files that are not pictures.
func (m message) Documents() []attachment.File {
	return slices.DeleteFunc(slices.Clone(m.Files), func(f attachment.File) bool { return attachment.IsSafeImage(f.Media) })
}

// withPictures appends the pictures among a message's files to its Markdown text, so that the desktop and emails show them in place too.
func withPictures(text string, on record.ID, files []attachment.File) string {
	brackets := strings.NewReplacer("[", "(", "]", ")")
	for _, f := range files {
		if attachment.IsSafeImage(f.Media) {
			text += "\n\n![" + markdown.Escape(brackets.Replace(f.Name)) + "](" + attachment.Path(on, f.ID) + ")"
		}
	}
	return strings.TrimLeft(text, "\n")
}

// linkOrPicture matches a whole link, or a picture outside one and its address, in sanitised HTML.
var linkOrPicture = regexp.MustCompile(`(?s)<a[ >].*?</a>|<img src="([^"]+)"[^>]*>`)

// linkPictures makes each picture in sanitised HTML a link to itself, unless it is in a link already. Screen readers read the label.
func linkPictures(text, label string) string {
	return linkOrPicture.ReplaceAllStringFunc(text, func(element string) string {
		address := linkOrPicture.FindStringSubmatch(element)[1]
		if address == "" {
			return element
		}
		return `<a class="picture" href="` + address + `">` + element + `<span class="visually-hidden">` + html.EscapeString(label) + "</span></a>"
	})
}

// embeddedFiles returns the attachments that a text of a record shows, except those of internal notes.
func embeddedFiles(state *record.State, text string) []attachment.File {
	return attachment.Embedded(state.ID, entryfile.Of(state).WithoutNotes(), text)
}

// visibleFiles returns the attachments of an article, policy or other record that the visitor may download.
func (v *visit) visibleFiles(state *record.State) (files []attachment.File, err error) {
	if article := v.publishedArticle(cmp.Or(state, &record.State{}).ID); article != nil {
		if slices.Contains(article.Refs(trait.FieldDeciders), v.person.ID) {
			return knowledgeservice.FilesUnderReview(v.services.Desk, article), nil
		}
		return knowledgeservice.PublishedFiles(v.services.Desk, article), nil
	}
	if policy := v.requestedPolicy(); policy != nil && state != nil {
		return embeddedFiles(state, policy.Text), nil
	}
	page, err := v.newRecordView(state)
	if err != nil {
		return nil, err
	}
	for _, entry := range page.Messages {
		if entry.RecordID == state.ID {
			files = append(files, entry.Files...)
		}
	}
	for _, shown := range page.Facts {
		if shown.Long {
			files = append(files, embeddedFiles(state, shown.Value)...)
		}
	}
	return append(files, embeddedFiles(state, page.Resolution)...), nil
}

// downloadFile serves an attachment that the visitor may see in a sandbox: a picture for display, and anything else as a download. Any
// other file is errPageNotFound.
func (v *visit) downloadFile() error {
	files, err := v.visibleFiles(v.requestedRecord())
	at := slices.IndexFunc(files, func(f attachment.File) bool { return f.ID.String() == v.r.PathValue("file") })
	if at < 0 {
		return cmp.Or[error](err, errPageNotFound)
	}
	content, err := v.services.Files.Open(files[at].Blob)
	if err != nil {
		return internalError(err)
	}
	defer content.Close()
	disposition := "attachment"
	if attachment.IsSafeImage(files[at].Media) {
		disposition = "inline"
	}
	v.w.Header().Set("Content-Type", attachment.ServedType(files[at].Media, v.r.Header.Get("Accept")))
	v.w.Header().Set("Content-Security-Policy", attachment.ContentSecurityPolicy)
	v.w.Header().Set("Content-Disposition", mime.FormatMediaType(disposition, map[string]string{"filename": files[at].Name}))
	http.ServeContent(v.w, v.r, "", time.Time{}, content)
	return nil
}
