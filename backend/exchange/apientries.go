package exchange

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/google/uuid"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/migration"
)

// itemSourceID is the key under which a reply, note or attachment holds its id in the tool.
const itemSourceID = "source_id"

func fileID(state *record.State, id string) record.ID {
	return uuid.NewSHA1(state.ID, []byte("file "+id))
}

// MissingFiles returns the files of a ticket that its record never had and has room for. An erased file does not come back.
func MissingFiles(t *migration.Ticket, state *record.State) (missing []migration.File) {
	items := state.Fields[attachment.Field].Items
	known := map[string]bool{}
	for _, item := range items {
		known[item.ID.String()], known[item.Value.AsNamed()[itemSourceID].AsText()] = true, true
	}
	for _, file := range t.Files {
		isKnown := known[file.ID] || known[fileID(state, file.ID).String()]
		if !isKnown && file.Size <= limit.BlobBytesMax && len(items)+len(missing) < limit.AttachmentsMax {
			missing, known[file.ID] = append(missing, file), true
		}
	}
	return missing
}

// addFiles attaches the missing files that were downloaded.
func (u *apiUpdate) addFiles(downloads map[string]attachment.File) error {
	for _, file := range MissingFiles(u.ticket, u.state) {
		attached, isStored := downloads[file.ID]
		if !isStored {
			continue
		}
		author, err := u.person(file.Author)
		if err != nil {
			return err
		}
		entry := attached.Value().AsNamed()
		entry[itemSourceID] = record.Text(file.ID)
		u.addEntry(attachment.Field, fileID(u.state, file.ID), author, record.Named(entry), file.Created)
	}
	return nil
}

// storedComment is an imported reply or note that has not been retracted.
type storedComment struct {
	record.Item
	field, text string
	fromFile    bool
}

func commentField(c *migration.Comment) string {
	if c.IsPublic {
		return trait.FieldReplies
	}
	return trait.FieldNotes
}

// commentText returns a comment's text. An entry needs one, even if it only brings files.
func commentText(c *migration.Comment) string { return cmp.Or(normaliseText(c.Text), "–") }

// storedComments returns a record's imported comments by their id in the tool. Those from a file have none, and are recognised by text.
func storedComments(t *migration.Ticket, state *record.State) map[string]storedComment {
	found := map[string]storedComment{}
	var fromFile []storedComment
	for _, field := range commentFields {
		retracted := trait.Retracted(state.Fields[field].Items)
		for _, item := range state.Fields[field].Items {
			if _, isVoid := retracted[item.ID]; isVoid {
				continue
			}
			entry := item.Value.AsNamed()
			if id, text := entry[itemSourceID].AsText(), entry[trait.ItemText].AsText(); id != "" {
				found[id] = storedComment{item, field, text, false}
			} else if item.On != 0 || item.Edit == state.Created.Edit {
				fromFile = append(fromFile, storedComment{item, field, text, true})
			}
		}
	}
	for _, c := range t.Comments {
		if _, isFound := found[c.ID]; isFound {
			continue
		}
		if at := slices.IndexFunc(fromFile, func(s storedComment) bool {
			isErased := s.text == record.Removed && c.Created.Truncate(time.Minute).Equal(s.When().Time().Truncate(time.Minute))
			return isErased || sameComment(record.Text(s.text), record.Text(c.Text)) || sameWords(s.text, c.Text)
		}); at >= 0 {
			found[c.ID] = fromFile[at]
			fromFile = slices.Delete(fromFile, at, at+1)
		}
	}
	return found
}

// sameWords reports whether two texts differ only in punctuation, as they do when a file and an API write the same markup differently.
func sameWords(a, b string) bool {
	isSeparator := func(char rune) bool { return !unicode.IsLetter(char) && !unicode.IsDigit(char) }
	words := strings.FieldsFunc(a, isSeparator)
	return len(words) > 0 && slices.Equal(words, strings.FieldsFunc(b, isSeparator))
}

// stands reports whether a stored comment needs no replacement. An erased one does not come back, and a note from a file, which does not
// say what is public, stays a note.
func (s *storedComment) stands(c *migration.Comment) bool {
	if s.fromFile {
		return s.field == trait.FieldNotes || c.IsPublic
	}
	return s.text == record.Removed || s.field == commentField(c) && s.text == cutText(commentText(c), apiTextBytesMax)
}

// updateComments adds the new comments. Entries cannot be edited, so one that was edited, made internal or deleted in the tool is
// retracted, which hides it from requesters.
func (u *apiUpdate) updateComments() error {
	stored := storedComments(u.ticket, u.state)
	retract := func(s storedComment) {
		id := uuid.NewSHA1(s.ID, []byte("retraction"))
		u.addEntry(s.field, id, s.Author, trait.Retraction(s.ID), s.When().Time().Add(time.Millisecond))
	}
	for _, c := range u.ticket.Comments {
		before, exists := stored[c.ID]
		delete(stored, c.ID)
		if exists && before.stands(&c) {
			continue
		}
		if exists {
			retract(before)
		}
		author, err := u.person(c.Author)
		if err != nil {
			return err
		}
		var files []record.ID
		for _, id := range c.Files {
			files = append(files, fileID(u.state, id))
		}
		entry := map[string]record.Value{
			trait.ItemText: record.Text(cutText(commentText(&c), apiTextBytesMax)), itemSourceID: record.Text(c.ID),
			entryfile.ItemFiles: entryfile.List(files),
		}
		field := commentField(&c)
		id := uuid.NewSHA1(u.state.ID, fmt.Appendln(nil, field, c.ID, len(u.state.Fields[field].Items)))
		u.addEntry(field, id, author, record.Named(entry), c.Created)
	}
	for _, deleted := range stored {
		retract(deleted)
	}
	return nil
}
