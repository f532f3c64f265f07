package imports

import (
	"cmp"

	"holdfast/backend/exchange"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/site"
)

// tableView converts a table's layout to its API form.
func (im *Imports) tableView(layout *exchange.Layout) *ImportTable {
	view := &ImportTable{
		Kind: layout.Mapping.Kind, Tool: layout.Tool, Key: layout.Mapping.Key, Columns: []ImportColumn{}, Fields: []site.Choice{},
		Words: []ImportValueMapping{}, Questions: []ImportQuestion{}, Assumptions: layout.Assumptions,
	}
	for i, heading := range layout.Headings {
		column := ImportColumn{Name: heading, Field: layout.FieldOf(heading), Samples: []string{}}
		column.Due = column.Field == "" && vocabulary.IsDue(heading)
		column.Doubt = layout.Doubts[heading]
		if i < len(layout.Samples) {
			column.Samples = append(column.Samples, layout.Samples[i]...)
		}
		view.Columns = append(view.Columns, column)
	}
	if kind, known := im.config.Kinds().Kind(layout.Mapping.Kind); known {
		for _, name := range exchange.TableFields(kind) {
			if field, _ := kind.Field(name); !field.Hidden {
				view.Fields = append(view.Fields, site.Choice{Key: name, Label: cmp.Or(field.Label, virtualFieldLabels[name])})
			}
		}
	}
	for _, word := range layout.Words {
		view.Words = append(view.Words, ImportValueMapping{
			Field: word.Field, Word: word.Word, Key: word.Key, Known: word.Known,
			Kept: !word.Known && exchange.AcceptsUnknownWords(word.Field), Count: word.Count, Suggested: word.Suggested,
		})
		if !word.Known {
			view.Words[len(view.Words)-1].Choices = layout.Choices[word.Field]
		}
	}
	for _, question := range layout.Questions {
		asked := ImportQuestion{
			About: question.About, Column: question.Column, Answer: question.Answer, Suggested: question.Suggested,
			Choices: []ImportAnswer{},
		}
		for _, choice := range question.Choices {
			asked.Choices = append(asked.Choices, ImportAnswer{Key: choice.Key, Sample: choice.Sample})
		}
		view.Questions = append(view.Questions, asked)
	}
	return view
}

// virtualFieldLabels are the labels of the column targets that are not ticket fields.
var virtualFieldLabels = map[string]string{
	"created_at":     "Created at",
	"changed_at":     "Updated at",
	"caller_address": "Requester email",
	"ticket_kind":    "Ticket type",
	"other_details":  "Additional details",
}
