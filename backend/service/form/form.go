// Package form holds the forms with which people ask for what a service offers: questions, what is asked when, what it costs, and how the answers read. It is
// pure.
package form

import (
	"slices"

	"holdfast/backend/service/approval"
)

// Type says what the answer to a question is.
type Type string

// The types.
const (
	Text   Type = "text" // one line
	Long   Type = "long" // many lines
	Choice Type = "choice"
	Number Type = "number" // whole, and not below zero
	Date   Type = "date"   // such as 2026-12-01
	Flag   Type = "flag"   // yes or nothing
)

// Types gives all of them.
func Types() []string {
	return []string{string(Text), string(Long), string(Choice), string(Number), string(Date), string(Flag)}
}

// Price is what something costs, in the smallest unit of the form's currency.
type Price struct{ Once, Monthly int64 }

func (p Price) times(n int64) Price    { return Price{p.Once * n, p.Monthly * n} }
func (p Price) plus(other Price) Price { return Price{p.Once + other.Once, p.Monthly + other.Monthly} }

// Option is one answer that can be chosen.
type Option struct {
	Key, Label string
	Price      Price
}

// Question is asked in a form.
type Question struct {
	Key, Label, Hint string
	Type             Type
	Required         bool
	Options          []Option
	Price            Price               // of a yes, or of each one of a number
	When             map[string][]string // it is asked when each of these questions has one of these answers
	Min, Max         int64               // of a number; a Max of 0: any
}

// Form is what people fill in to ask for something.
type Form struct {
	File                    string // the configuration file that defines it
	Key, Label, Description string
	Services                []string // the names of those that it belongs to
	Category, Subcategory   string
	Title                   string // of the request; {key} stands for the answer to a question
	Currency                string
	Once, Monthly           string // what people call a price that is paid once, and each month
	Questions               []Question
	Approval                *approval.Policy // nil: nobody has to agree
	Tasks                   []Task           // what has to be done once everybody has agreed
	Done                    string           // what the caller is told when all of it is done
}

// Task is a part of the work that a request leads to.
type Task struct {
	File                    string // the configuration file that defines it
	Key, Label, Description string // {key} stands for the answer to a question, as in the title
	Team                    string // by name; "": whoever has the request
	After                   []string
	When                    map[string][]string // it is needed when each of these questions has one of these answers
}

// Any stands for every service, and for every answer but none.
const Any = "*"

// Caller stands among the answers for the name of whoever the request is for, unless a question has that key: {caller} in titles and tasks.
const Caller = "caller"

// ForAllServices reports whether every service offers the form.
func (f *Form) ForAllServices() bool { return slices.Contains(f.Services, Any) }

func (q *Question) option(key string) *Option {
	for i := range q.Options {
		if q.Options[i].Key == key {
			return &q.Options[i]
		}
	}
	return nil
}
