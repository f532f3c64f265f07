// Package form defines the request forms of the service catalogue: their questions and conditions, prices, approvals and fulfilment
// tasks. It validates and formats answers and does no I/O.
package form

import (
	"slices"

	"holdfast/backend/service/approval"
)

// Type is the answer type of a question.
type Type string

// Answer types.
const (
	Text   Type = "text" // one line
	Long   Type = "long" // many lines
	Choice Type = "choice"
	Number Type = "number" // a non-negative integer
	Date   Type = "date"   // such as 2026-12-01
	Flag   Type = "flag"   // yes or empty

	Multiple Type = "multiple" // the keys of choices, one on each line
	Person   Type = "person"   // a Reference
	Asset    Type = "asset"    // a Reference
	File     Type = "file"     // a Reference to an attachment of the request on each line
)

// Types returns all answer types.
func Types() []string {
	return []string{
		string(Text), string(Long), string(Choice), string(Number), string(Date), string(Flag), string(Multiple), string(Person),
		string(Asset), string(File),
	}
}

// HasOptions reports whether answers of the type are chosen among the question's options.
func (t Type) HasOptions() bool { return t == Choice || t == Multiple }

// NamesRecord reports whether an answer of the type refers to a record. The type is then the name of that record's kind.
func (t Type) NamesRecord() bool { return t == Person || t == Asset }

// Price is what something costs, in the smallest unit of the form's currency.
type Price struct{ Once, Monthly int64 }

func (p Price) times(n int64) Price    { return Price{p.Once * n, p.Monthly * n} }
func (p Price) plus(other Price) Price { return Price{p.Once + other.Once, p.Monthly + other.Monthly} }

// Option is one choice of a Choice or Multiple question.
type Option struct {
	Key, Label string
	Price      Price
}

// Question is one field of a form.
type Question struct {
	Key, Label, Hint string
	Type             Type
	Required         bool
	Options          []Option
	Price            Price               // the price of a yes, or the unit price of a number
	When             map[string][]string // shown only if each of these questions has one of the listed answers
	Min, Max         int64               // the bounds of a number; a Max of 0 means no upper bound
}

// Form is a service request form.
type Form struct {
	File                    string // the configuration file that defines it
	Key, Label, Description string
	Services                []string // the names of the services that offer it
	Sites                   []string // the sites whose people may order it; none means all
	Category, Subcategory   string
	Title                   string // the request's title; {key} stands for the answer to a question
	Currency                string
	Once, Monthly           string // the labels for one-off and monthly prices
	Questions               []Question
	Approval                *approval.Policy // nil if no approval is needed
	Tasks                   []Task           // the fulfilment tasks, created after approval
	Done                    string           // the message for the requester when all tasks are done
}

// Task is the template of one fulfilment task.
type Task struct {
	File                    string // the configuration file that defines it
	Key, Label, Description string // {key} stands for the answer to a question, as in the title
	Team                    string // the team's name; empty means the request's team
	After                   []string
	When                    map[string][]string // needed only if each of these questions has one of the listed answers
}

// Any matches every service, and every non-empty answer.
const Any = "*"

// RequesterKey is the answer key that holds the requester's name, unless a question has that key. Titles and tasks use it as {caller}.
const RequesterKey = "caller"

// ForAllServices reports whether every service offers the form.
func (f *Form) ForAllServices() bool { return slices.Contains(f.Services, Any) }

// option returns the choice with a key, or nil.
func (q *Question) option(key string) *Option {
	for i := range q.Options {
		if q.Options[i].Key == key {
			return &q.Options[i]
		}
	}
	return nil
}
