// Package entryfile determines which attached files belong to a reply or an internal note, and so which ones a requester may get.
package entryfile

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// BytesMax limits the total size of the files of one reply.
const BytesMax = 25 << 20

// ItemFiles is the key under which a reply or note lists its files, as ids separated by spaces.
const ItemFiles = "files"

// noFiles is stored for an empty list, because an empty text is no value.
const noFiles = "none"

// List encodes the ids of the files that a reply or note includes, as the value to store under its key ItemFiles.
func List(files []record.ID) record.Value {
	return record.Text(cmp.Or(strings.Join(uuid.UUIDs(files).Strings(), " "), noFiles))
}

// listedIDs returns the file ids that an entry lists. Entries from older releases, e-mails and most scripts have no list.
func listedIDs(entry record.Value) (ids []string, hasList bool) {
	list := entry.AsNamed()[ItemFiles].AsText()
	return slices.DeleteFunc(strings.Fields(list), func(id string) bool { return id == noFiles }), list != ""
}

// Index assigns the files of one record to its replies and notes. The first entry that has a file decides whether it is internal.
type Index struct {
	files   []attachment.File
	byEntry map[record.ID][]attachment.File
	// public is false for the files of notes, and has no key for a file that belongs to no entry.
	public      map[record.ID]bool
	namedInNote map[record.ID]bool
	// retracted holds the replies that their authors took back.
	retracted []record.Item
}

type entry struct {
	record.Item
	note bool
}

// Of works out which attachments of a record belong to its description and to each of its entries (replies and notes). A file belongs to an
// entry that lists it or arrived with it. An entry without a list also gets the files of its author that its text embeds or, for a reply
// that was not imported or moved, names. Retracted replies get no files, and no reply gets a file that a note had first. The
// description also gets the files that it embeds or that answer a question of its form, except those of notes.
func Of(state *record.State) *Index { return indexOf(state, entriesOf(state)) }

func indexOf(state *record.State, entries []entry) *Index {
	x := &Index{
		files: attachment.Of(state), byEntry: map[record.ID][]attachment.File{},
		public: map[record.ID]bool{}, namedInNote: map[record.ID]bool{},
	}
	if len(x.files) == 0 {
		return x
	}
	replies := state.Fields[trait.FieldReplies].Items
	if retracted := trait.Retracted(replies); len(retracted) > 0 {
		x.retracted = slices.DeleteFunc(slices.Clone(replies), func(reply record.Item) bool { return !retracted[reply.ID] })
	}
	for _, f := range x.files {
		isDeleted := f.Inline && !strings.Contains(state.Text(trait.FieldDescription), attachment.Path(state.ID, f.ID))
		// An import or a move brings internal files in the first edit too.
		if f.Origin.Edit == state.Created.Edit && state.Created.On == 0 && !isDeleted {
			x.assign(state.ID, f, false)
		}
	}
	for _, e := range entries {
		ids, hasList := listedIDs(e.Value)
		text, _ := trait.SplitComment(e.Value)
		var named []record.ID
		if !hasList {
			named = x.namedIn(text, e.Origin)
		}
		for _, f := range x.files {
			shown := !hasList && f.Origin.Author == e.Author && strings.Contains(text, attachment.Path(state.ID, f.ID))
			switch isNamed := slices.Contains(named, f.ID); {
			case e.note && slices.Contains(ids, f.ID.String()) && e.forwardsFromDescription(&f, state):
				x.byEntry[e.ID] = append(x.byEntry[e.ID], f)
			case slices.Contains(ids, f.ID.String()), shown, e.arrivedWith(&f, state), isNamed && !e.note && e.On == 0:
				x.assign(e.ID, f, e.note)
			case isNamed && e.note:
				x.namedInNote[f.ID] = true
			}
		}
	}
	for _, f := range append(attachment.Embedded(state.ID, x.files, state.Text(trait.FieldDescription)), inAnswers(state, x.files)...) {
		if !slices.ContainsFunc(x.byEntry[state.ID], func(other attachment.File) bool { return other.ID == f.ID }) {
			x.assign(state.ID, f, false)
		}
	}
	return x
}

// inAnswers returns those files that the answers of a request form list, by a line that begins with the file's id.
func inAnswers(state *record.State, files []attachment.File) (listed []attachment.File) {
	answers := state.Shown(trait.FieldAnswers).AsNamed()
	for _, f := range files {
		for _, answer := range answers {
			if strings.Contains("\n"+answer.AsText(), "\n"+f.ID.String()+" ") {
				listed = append(listed, f)
			}
		}
	}
	return listed
}

// entriesOf returns the notes, and the replies that were not retracted, oldest first. It skips a record without files.
func entriesOf(state *record.State) (entries []entry) {
	if len(state.Fields[attachment.Field].Items) == 0 {
		return nil
	}
	for _, item := range state.Fields[trait.FieldNotes].Items {
		entries = append(entries, entry{item, true})
	}
	replies := state.Fields[trait.FieldReplies].Items
	retracted := trait.Retracted(replies)
	for _, item := range replies {
		if _, void := retracted[item.ID]; !void && !release(entries, item.ID) {
			entries = append(entries, entry{item, false})
		}
	}
	slices.SortStableFunc(entries, func(a, b entry) int { return cmp.Compare(a.When(), b.When()) })
	return entries
}

// release turns the note that withheld a reply back into that reply, which thus gets its files. It reports whether there was such a note.
func release(entries []entry, reply record.ID) bool {
	id := trait.WithheldID(reply)
	at := slices.IndexFunc(entries, func(e entry) bool { return e.ID == id })
	if at >= 0 {
		entries[at].ID, entries[at].note = reply, false
	}
	return at >= 0
}

// forwardsFromDescription reports whether the entry is an outgoing email and the description shows the file, which then stays public.
func (e *entry) forwardsFromDescription(f *attachment.File, state *record.State) bool {
	return e.Value.AsNamed()[trait.ItemOutgoing].AsFlag() && strings.Contains(state.Text(trait.FieldDescription), f.ID.String())
}

// arrivedWith reports whether a file arrived together with the entry, in the same edit and from the same author, as the attachments of an
// e-mail do. An imported or moved entry counts only if it is a note with the file's source time. Any other entry does not count if its edit
// created the record, or if the leader made it from a parked transition.
func (e *entry) arrivedWith(f *attachment.File, state *record.State) bool {
	if f.Origin.Edit != e.Edit || f.Origin.Author != e.Author {
		return false
	}
	if e.On != 0 { // after an import or a move only the time connects them, which is too weak a reason to publish a file
		return e.note && f.Origin.On == e.On
	}
	return e.Edit != state.Created.Edit && (!e.note || !record.IsKeptNote(state.ID, &e.Item))
}

// namedIn returns, for each file name in a text, the id of the newest such file that the text's author had attached when they wrote it.
// origin holds that author and time. It ignores file names without a dot.
func (i *Index) namedIn(text string, origin record.Origin) (ids []record.ID) {
	found := map[string]bool{}
	for _, f := range slices.Backward(i.files) {
		own := f.Origin.Author == origin.Author && f.Origin.When() <= origin.When()
		if !own || found[f.Name] || !strings.Contains(f.Name, ".") || !strings.Contains(text, f.Name) {
			continue
		}
		if regexp.MustCompile(`(^|[^\pL\d_.-])` + regexp.QuoteMeta(f.Name) + `($|[^\pL\d_-])`).MatchString(text) {
			found[f.Name], ids = true, append(ids, f.ID)
		}
	}
	return ids
}

// assign adds a file to an entry, which is an internal note if note is set and otherwise a reply. The first assignment decides whether
// the file is public, and an internal file is never added to a reply.
func (i *Index) assign(entry record.ID, f attachment.File, note bool) {
	if _, decided := i.public[f.ID]; !decided {
		i.public[f.ID] = !note
	}
	if note || i.public[f.ID] {
		i.byEntry[entry] = append(i.byEntry[entry], f)
	}
}

// Files returns the files of a reply or note, oldest first. For the record's own id it returns those of its description.
func (i *Index) Files(entry record.ID) []attachment.File { return i.byEntry[entry] }

// Internal reports whether a file was attached to an internal note before any reply or the description had it. No reply can include it.
func (i *Index) Internal(file record.ID) bool {
	public, decided := i.public[file]
	return decided && !public
}

// Current returns the record's files except those that were taken back with a reply: its author attached them, and nothing else uses them.
// They stay stored, so that the corrected reply can list them again.
func (i *Index) Current() []attachment.File {
	return slices.DeleteFunc(slices.Clone(i.files), func(f attachment.File) bool {
		_, isUsed := i.public[f.ID]
		return !isUsed && slices.ContainsFunc(i.retracted, func(reply record.Item) bool {
			return reply.Author == f.Origin.Author && f.Signer == "" && Lists(reply.Value, f.ID)
		})
	})
}

// WithoutNotes returns the current files except those that are internal (see Internal), or are named in notes only.
func (i *Index) WithoutNotes() []attachment.File {
	return slices.DeleteFunc(i.Current(), func(f attachment.File) bool {
		return i.Internal(f.ID) || i.namedInNote[f.ID] && !i.public[f.ID]
	})
}

// Size returns the total size of some files.
func Size(files []attachment.File) (bytes int64) {
	for _, f := range files {
		bytes += f.Size
	}
	return bytes
}

// Validate refuses a new reply or note that lists a file which is not attached to the record. It also refuses a reply with a file of an
// internal note, or with more than BytesMax in total.
func Validate(state *record.State, m *record.Mutation) error {
	const op = "enclosure.Validate"
	if m.Field != trait.FieldReplies && m.Field != trait.FieldNotes {
		return nil
	}
	ids, _ := listedIDs(m.Value)
	if len(ids) == 0 {
		return nil
	}
	entries := entriesOf(state)
	release(entries, m.Item)
	x, reply := indexOf(state, entries), m.Field == trait.FieldReplies
	files := slices.DeleteFunc(slices.Clone(x.files), func(f attachment.File) bool { return !slices.Contains(ids, f.ID.String()) })
	switch {
	case len(files) < len(slices.Compact(slices.Sorted(slices.Values(ids)))):
		return fault.New(
			fault.Invalid, op,
			i18n.T("entryFile.notAttached", "One of the files is not attached to this record. Attach it first, or leave it out."),
		)
	case reply && slices.ContainsFunc(files, func(f attachment.File) bool { return x.Internal(f.ID) }):
		return fault.New(
			fault.Invalid, op,
			i18n.T("entryFile.internal", "A file of an internal note cannot be sent with a reply. Attach it to the reply as a new file."),
		)
	case reply && Size(files) > BytesMax:
		return fault.New(
			fault.Invalid, op,
			i18n.T("entryFile.tooLarge", "The files of a reply can be at most 25 MiB in total. Remove some, or send a link instead."),
		)
	}
	return nil
}

// Lists reports whether a reply or note lists a file.
func Lists(entry record.Value, file record.ID) bool {
	ids, _ := listedIDs(entry)
	return slices.Contains(ids, file.String())
}
