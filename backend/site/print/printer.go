// Package print lays out records as PDF documents, with their letterhead, conversation and pictures.
package print

import (
	"io"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
)

// Printer prints records for one reader.
type Printer struct {
	Records

	Desk   *desk.Desk
	Kinds  record.Catalogue
	Tables *query.Tables
	Files  Files
	Site   string // the code of the reader's site
	Now    func() time.Time

	TaskList func(id record.ID) (site.TaskList, error)
	// Conversation returns the replies and notes of a record and of those merged into it.
	Conversation func(locale i18n.Locale, state *record.State, merged []*record.State) []site.ConversationEntry
}

// Files opens the content of an attachment that is on this device.
type Files interface {
	Open(hash record.Hash) (io.ReadSeekCloser, error)
}

// Records gives what the reader sees of a record, and what the areas add to a PDF. site.Services documents its methods.
type Records interface {
	RecordView(state *record.State) site.RecordView
	NumberOf(state *record.State) string
	SiteByCode(code string) (*record.State, error)
	WithoutEarlierVersions(state *record.State) *record.State

	Brand(letterhead *pdf.Options)
	FieldHas(name string, option site.FieldOptions) bool
	Presenter(kind string) site.Presenter
	NewReadContext() *site.ReadContext
}

// For returns the printer for the reader of v.
func For(v *site.Services) *Printer {
	return &Printer{
		Records: v, Desk: v.Desk, Kinds: v.Kinds, Tables: v.Tables, Files: v.Files, Site: v.Actor.Site, Now: v.Now,
		TaskList: func(id record.ID) (site.TaskList, error) { return site.BuildTaskList(v, id) },
		Conversation: func(locale i18n.Locale, state *record.State, merged []*record.State) []site.ConversationEntry {
			translating := v.InLocale(locale)
			return append(translating.Conversation(state), translating.MergedConversation(merged)...)
		},
	}
}
