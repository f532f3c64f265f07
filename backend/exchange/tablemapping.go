package exchange

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
)

// TableMapping says how a table becomes records. Whatever it leaves empty is suggested, and a doubtful suggestion is a Question.
type TableMapping struct {
	Kind string `yaml:"kind" json:"kind"` // of the records
	// Key is the column that permanently identifies a row. If it is empty, every row is a new record unless it equals one that was
	// imported before.
	Key     string                  `yaml:"key" json:"key,omitempty"`
	Fields  map[string]string       `yaml:"fields" json:"fields"`                       // column -> field
	Formats map[string]ColumnFormat `yaml:"formats,omitempty" json:"formats,omitempty"` // by column
	State   string                  `yaml:"state" json:"state,omitempty"`               // the state of records whose row names none
	Words   map[string]Words        `yaml:"words,omitempty" json:"words,omitempty"`     // field -> choice keys for the table's words
	Partial bool                    `yaml:"partial,omitempty" json:"partial,omitempty"` // empty cells do not clear fields
	Answers `yaml:",inline"`

	// NamesByValues names the records after their first values if no column does.
	NamesByValues bool `yaml:"names_by_values,omitempty" json:"namesByValues,omitempty"`

	// These are only read, from the mappings that release 0.4 wrote.
	AssumedRatings string `yaml:"assumed_ratings,omitempty" json:"assumedRatings,omitempty"`
	Unconfirmed    bool   `yaml:"unconfirmed,omitempty" json:"unconfirmed,omitempty"`
}

// ColumnFormat says how the values of one column are written. It outranks the column's heading and the answers for the whole table.
type ColumnFormat struct {
	Dates    string `yaml:"dates,omitempty" json:"dates,omitempty"`
	Zone     string `yaml:"zone,omitempty" json:"zone,omitempty"`
	Unit     string `yaml:"unit,omitempty" json:"unit,omitempty"` // of bare numbers, such as thousands, mb or days
	Currency string `yaml:"currency,omitempty" json:"currency,omitempty"`
}

// answerTo returns where the answer to a question about the column is stored, or nil.
func (f *ColumnFormat) answerTo(about string) *string {
	return map[string]*string{questionDates: &f.Dates, questionZone: &f.Zone, questionUnit: &f.Unit, questionCurrency: &f.Currency}[about]
}

// Words maps the words of a table to choice keys. An empty key leaves the field empty.
type Words map[string]string

// Answers are the user's answers to the questions about an ambiguous file.
type Answers struct {
	Encoding  string `yaml:"encoding,omitempty" json:"encoding,omitempty"`
	Separator string `yaml:"separator,omitempty" json:"separator,omitempty"`
	Sheet     string `yaml:"sheet,omitempty" json:"sheet,omitempty"`
	Dates     string `yaml:"dates,omitempty" json:"dates,omitempty"`   // day-first or month-first
	Zone      string `yaml:"zone,omitempty" json:"zone,omitempty"`     // for times without a zone, such as Europe/Berlin
	Commas    string `yaml:"commas,omitempty" json:"commas,omitempty"` // in tags: separate or belong
	// for active people whom the list marks inactive: stay or leave
	Inactive string `yaml:"inactive,omitempty" json:"inactive,omitempty"`
	Edited   string `yaml:"edited,omitempty" json:"edited,omitempty"` // manually entered values: keep or replace
	Cost     string `yaml:"cost,omitempty" json:"cost,omitempty"`     // of a licence: total or seat
	Keys     string `yaml:"keys,omitempty" json:"keys,omitempty"`     // product keys: omit, or the team that may read them
	Item     string `yaml:"item,omitempty" json:"item,omitempty"`     // the record whose checkouts the table lists

	Amounts string `yaml:"amounts,omitempty" json:"amounts,omitempty"` // after the comma of KWD 1,234: thousands or decimals

	Headings string `yaml:"headings,omitempty" json:"headings,omitempty"` // present, absent, or the line that holds them
	Values   string `yaml:"values,omitempty" json:"values,omitempty"`     // unknown choices: unmapped or suggested
	Columns  string `yaml:"columns,omitempty" json:"columns,omitempty"`   // doubtful ones: suggested
	Scale    string `yaml:"scale,omitempty" json:"scale,omitempty"`       // of numeric priorities, such as 4-highest
	Ratings  string `yaml:"ratings,omitempty" json:"ratings,omitempty"`   // the scale of a risk's likelihood and impact, such as 3-highest

	Unreadable string `yaml:"unreadable,omitempty" json:"unreadable,omitempty"` // dates and numbers: reject or as-text
	Equal      string `yaml:"equal,omitempty" json:"equal,omitempty"`           // rows that nothing tells apart: one record, or each its own
	Changed    string `yaml:"changed,omitempty" json:"changed,omitempty"`       // possible corrections: update or add
	Seats      string `yaml:"seats,omitempty" json:"seats,omitempty"`           // a licence's rows for each user: together or apart
	Status     string `yaml:"status,omitempty" json:"status,omitempty"`         // of new records, if no column has one
	Renewal    string `yaml:"renewal,omitempty" json:"renewal,omitempty"`       // the months for which contracts renew if no column says so

	// the currencies for which $, ¥, kr and Rs stand
	Dollar string `yaml:"dollar,omitempty" json:"dollar,omitempty"`
	Yen    string `yaml:"yen,omitempty" json:"yen,omitempty"`
	Krone  string `yaml:"krone,omitempty" json:"krone,omitempty"`
	Rupee  string `yaml:"rupee,omitempty" json:"rupee,omitempty"`
}

// SetAnswer stores the answer to the named question, and reports whether there is such a question. One about a column is named like
// "zone:Created".
func (m *TableMapping) SetAnswer(name, answer string) bool {
	about, column, isAboutColumn := strings.Cut(name, ":")
	format, place := m.Formats[column], m.answerTo(about)
	if isAboutColumn {
		place = format.answerTo(about)
	}
	if place == nil {
		return false
	}
	if *place = answer; isAboutColumn {
		m.Formats = withEntry(m.Formats, column, format)
	}
	return true
}

// withEntry returns a copy of a map with one entry set, because saved mappings are shared.
func withEntry[M ~map[string]V, V any](original M, key string, value V) M {
	next := M{}
	maps.Copy(next, original)
	next[key] = value
	return next
}

// SetWord maps a value in a field to a choice.
func (m *TableMapping) SetWord(field, word, key string) {
	m.Words = withEntry(m.Words, field, withEntry(m.Words[field], word, key))
}

// answerTo returns where the answer to a question is stored, or nil.
func (a *Answers) answerTo(about string) *string {
	return map[string]*string{
		"encoding": &a.Encoding, "separator": &a.Separator, questionSheet: &a.Sheet, questionDates: &a.Dates, questionZone: &a.Zone,
		"commas": &a.Commas, "inactive": &a.Inactive, QuestionHeadings: &a.Headings, QuestionValues: &a.Values, questionScale: &a.Scale,
		"edited": &a.Edited, QuestionColumns: &a.Columns, questionUnreadable: &a.Unreadable, questionEqualRows: &a.Equal,
		"cost": &a.Cost, "keys": &a.Keys, "item": &a.Item, questionSeats: &a.Seats, questionRatings: &a.Ratings,
		"dollar": &a.Dollar, "yen": &a.Yen, "krone": &a.Krone, "rupee": &a.Rupee, questionAmounts: &a.Amounts,
		questionStatus: &a.Status, questionRenewal: &a.Renewal, questionChanged: &a.Changed,
	}[about]
}

// mapsAnyOf reports whether any column is mapped to one of the fields.
func (m *TableMapping) mapsAnyOf(fields ...string) bool {
	for _, field := range m.Fields {
		if slices.Contains(fields, field) {
			return true
		}
	}
	return false
}

// mapAddressToRequester makes the requester's address the requester if no other column names them.
func (m *TableMapping) mapAddressToRequester() {
	if m.mapsAnyOf(trait.FieldCaller) {
		return
	}
	for column, field := range m.Fields {
		if field == vocabulary.CallerAddress {
			m.Fields[column] = trait.FieldCaller
		}
	}
}
