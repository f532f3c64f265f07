package site

import (
	"context"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
)

// RunbookAddressPrefix is followed by a runbook's path in a link to it.
const RunbookAddressPrefix = "/configuration/runbooks?file="

var runbookAddress = regexp.MustCompile(regexp.QuoteMeta(RunbookAddressPrefix) + `([\w%.+-]+)`)

// earlierVersions returns the attachments of a record that a corrected document, or the undo of one, has left unused.
func earlierVersions(v *Services, state *record.State) map[record.ID]bool {
	text := sync.OnceValue(func() string { return textsUsingFiles(v, state) })
	return attachment.EarlierVersions(attachment.Of(state), func(file attachment.File) bool {
		return strings.Contains(text(), attachment.Path(state.ID, file.ID))
	})
}

// textsUsingFiles joins a record's texts with those of the runbooks that they link to, since a runbook keeps its files on an article.
// Drafts count as well as published texts. A runbook that cannot be read uses no file.
func textsUsingFiles(v *Services, state *record.State) string {
	var texts []string
	for _, field := range state.Fields {
		for _, held := range field.Values {
			texts = append(texts, held.Value.AsText())
		}
	}
	for _, link := range runbookAddress.FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
		path, _ := url.QueryUnescape(link[1])
		drafted, _ := v.Config.File(context.Background(), path, "")
		published, _ := v.Config.Runbooks(context.Background())
		texts = append(texts, drafted.Text)
		if at := slices.IndexFunc(published, func(book Runbook) bool { return book.Path == path }); at >= 0 {
			texts = append(texts, published[at].Text)
		}
	}
	return strings.Join(texts, "\n")
}

// WithoutEarlierVersions returns a record without the attachments that are earlier versions. state may be nil.
func (se *Services) WithoutEarlierVersions(state *record.State) *record.State {
	if state == nil {
		return nil
	}
	earlier, files, current := earlierVersions(se, state), state.Fields[attachment.Field], *state
	files.Items = slices.DeleteFunc(slices.Clone(files.Items), func(item record.Item) bool { return earlier[item.ID] })
	current.Fields = maps.Clone(state.Fields)
	current.Fields[attachment.Field] = files
	return &current
}
