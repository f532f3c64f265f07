package site

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

// MergedConversation returns the conversation entries of merged tickets, each marked with its ticket. They begin with its
// description, unless a conversion has copied that.
func (se *Services) MergedConversation(merged []*record.State) (entries []ConversationEntry) {
	for _, other := range merged {
		on := se.Ref(other.ID)
		own := se.Conversation(other)
		if len(other.Shown(conversion.FieldMergedInto)) > 0 && !conversion.IsFormer(other) {
			own = append(openingMessage(se, other), own...)
		}
		for _, entry := range own {
			entry.On = on
			entries = append(entries, entry)
		}
	}
	return entries
}

// openingMessage returns a ticket's description with its files as one entry, or none if it has neither.
func openingMessage(v *Services, state *record.State) []ConversationEntry {
	text, files := state.Text(trait.FieldDescription), DescriptionFiles(state)
	if text == "" && len(files) == 0 {
		return nil
	}
	whole := lineage.Whole(v.Desk.Views(), state)
	origin := whole.Created
	if written := whole.Origin(trait.FieldDescription); written.Edit == origin.Edit { // as of a forwarded email
		origin.Author = cmp.Or(written.Author, origin.Author)
	}
	return []ConversationEntry{{
		Item: state.ID.String(), Kind: "reply", IsDescription: true, Text: text, HTML: v.RenderMarkdown(text), Files: files,
		By: v.Ref(origin.Author), At: origin.When().Time(),
	}}
}

// ConversationEntry is one reply, note or event of a ticket.
type ConversationEntry struct {
	Item       string      `json:"item"`
	Kind       string      `json:"kind" enum:"reply,note,event"`
	Text       string      `json:"text"`
	HTML       string      `json:"html" doc:"sanitised"`
	By         *Ref        `json:"by"`
	At         time.Time   `json:"at"`
	Pending    bool        `json:"pending"`
	Unsent     bool        `json:"unsent,omitempty" doc:"a ticket's reply that has yet to leave for the requester"`
	Device     string      `json:"device,omitempty"`
	Quoted     string      `json:"quoted,omitempty" doc:"the signature and quoted history below an email"`
	QuotedHTML string      `json:"quotedHtml,omitempty" doc:"the signature and quoted history, rendered and sanitised"`
	TakenBack  bool        `json:"takenBack,omitempty" doc:"retracted by its author; somebody may have read it"`
	On         *Ref        `json:"on,omitempty" doc:"the merged ticket on which it was written"`
	Files      []EntryFile `json:"files,omitempty" doc:"the attached files that belong to it"`
	Mail       *EntryMail  `json:"mail,omitempty" doc:"on a ticket, the recipients of an entry that was sent or received by email"`

	IsDescription bool `json:"isDescription,omitempty" doc:"the description of a merged ticket; item is that ticket's id"`
}

// Recipient is somebody to whom an email is addressed.
type Recipient struct {
	Name     string `json:"name,omitempty"`
	Address  string `json:"address"`
	Delivery string `json:"delivery,omitempty" enum:"waiting,sent,failed,dropped" doc:"for an outgoing email; ignored in requests"`
}

// Recipients holds the To, Cc and Bcc of an email.
type Recipients struct {
	To  []Recipient `json:"to,omitempty"`
	Cc  []Recipient `json:"cc,omitempty"`
	Bcc []Recipient `json:"bcc,omitempty"`
}

// EntryMail describes a reply or note as an email.
type EntryMail struct {
	Recipients
	Outgoing         bool   `json:"outgoing,omitempty" doc:"the service desk sent it"`
	SideConversation string `json:"sideConversation,omitempty" doc:"the id of the side conversation that it belongs to"`
}

// Conversation returns a record's replies and internal notes in chronological order, rendered as HTML. Retracted entries are included
// and marked.
func (se *Services) Conversation(state *record.State) []ConversationEntry {
	entries, files := []ConversationEntry{}, entryfile.Of(state)
	tentative := map[record.EditID]bool{}
	for _, edit := range se.Store.PendingOf(state.ID) {
		tentative[edit.ID] = true
	}
	for _, list := range []struct{ field, kind string }{{trait.FieldReplies, "reply"}, {trait.FieldNotes, "note"}} {
		items := state.Fields[list.field].Items
		retracted := trait.Retracted(items)
		for _, item := range items {
			takenBack, doesNotCount := retracted[item.ID]
			if doesNotCount && !takenBack {
				continue
			}
			text, quoted := trait.SplitComment(item.Value)
			if list.field == trait.FieldNotes {
				text = noteText(se, state, &item, text)
			}
			entries = append(entries, ConversationEntry{
				Files: EntryFiles(files.Files(item.ID)),
				Item:  item.ID.String(), Kind: list.kind, Text: text, HTML: se.RenderMarkdown(text), By: se.Ref(item.Author),
				At: item.Origin.When().Time(), Pending: tentative[item.Edit], Device: se.DeviceName(item.Edit.Device).Name,
				TakenBack: takenBack, Quoted: markdown.Unescape(quoted), QuotedHTML: se.RenderMarkdown(quoted),
			})
		}
	}
	slices.SortStableFunc(entries, CompareEntryTimes)
	return entries
}

func CompareEntryTimes(a, b ConversationEntry) int { return a.At.Compare(b.At) }
