package exchange

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
)

// comment is one reply or note in a cell.
type comment struct {
	when, account, text string
	journal             string // the label of ServiceNow's field, such as "Work notes"
	written             string // the text with its time and author
	// history is the cell as it was when the comment was the newest, so it identifies the comment in every later export.
	history string
}

var (
	jiraComment = regexp.MustCompile(`(?s)^(\d[^;\n]{5,40});([^;\n]{1,100});(.*)$`)
	// journalEntry matches the line with which ServiceNow begins an entry: "2026-04-03 14:05:00 - Bo Holt (Work notes)".
	journalEntry = regexp.MustCompile(`(?m)^(\d.{5,20}?:\d\d(?::\d\d)?(?: [AP]M)?) - (.{1,100}?) \(((?:[^()\n]|\([^()\n]*\))+)\)[ \r]*$`)
)

// journalEntriesMax bounds the comments of one cell. The last one takes all older entries.
const journalEntriesMax = 500

// parseComments reads Jira's "time;account;text" or ServiceNow's journal, which has the newest entry first. Any other cell is one text.
func parseComments(cell string) (comments []comment) {
	var entries [][]int
	if cell != "" && isDigits(cell[:1]) {
		entries = journalEntry.FindAllStringSubmatchIndex(cell, journalEntriesMax)
	}
	if len(entries) == 0 || entries[0][0] > 0 {
		only := comment{text: cell, written: cell, history: cell}
		if m := jiraComment.FindStringSubmatch(cell); m != nil {
			only.when, only.account, only.text = m[1], m[2], strings.TrimSpace(m[3])
		}
		return []comment{only}
	}
	for n, at := range entries {
		end := len(cell)
		if n+1 < len(entries) {
			end = entries[n+1][0]
		}
		comments = append(comments, comment{
			when: cell[at[2]:at[3]], account: cell[at[4]:at[5]], journal: cell[at[6]:at[7]], text: strings.TrimSpace(cell[at[1]:end]),
			written: strings.TrimSpace(cell[at[0]:end]), history: cell[at[0]:],
		})
	}
	return comments
}

// addComments adds the row's replies and notes, oldest first. problem says why an author could not be resolved.
func (b *rowBuilder) addComments() (problem i18n.Text, err error) {
	for i, target := range b.table.targets {
		cell := strings.TrimSpace(b.cells[i])
		if !slices.Contains(commentFields, target) || isDash(cell) || b.table.keepsRest() && vocabulary.IsNoValue(cell) {
			continue
		}
		comments := parseComments(cell)
		// Earlier releases stored a journal as one comment, which has the id of its newest entry.
		if stored := slices.IndexFunc(comments, func(c comment) bool { return b.hasEntry(i, c) }); stored >= 0 {
			comments = comments[:stored]
		}
		for _, c := range slices.Backward(comments) {
			if c.journal != "" && c.text == "" || b.repeatsOtherColumn(i, c) {
				continue
			}
			if problem, err := b.addComment(i, c); !problem.IsZero() || err != nil {
				return problem, err
			}
		}
	}
	return i18n.Text{}, nil
}

// repeatsOtherColumn reports whether a comment in ServiceNow's combined journal also stands in the column of its own field.
func (b *rowBuilder) repeatsOtherColumn(column int, c comment) bool {
	t := b.table
	if vocabulary.Joined(t.Headings[column]) != "commentsandworknotes" {
		return false
	}
	for i, cell := range b.cells {
		if t.Headings[i] != t.Headings[column] && slices.Contains(commentFields, t.targets[i]) &&
			slices.ContainsFunc(parseComments(strings.TrimSpace(cell)), func(other comment) bool { return other.written == c.written }) {
			return true
		}
	}
	return false
}

func (b *rowBuilder) commentID(column int, c comment) record.ID {
	return b.table.deriveID("said", fmt.Sprint(b.item.Record, column, c.history))
}

// hasEntry reports whether an earlier import has stored a journal's entry, as a reply or a note.
func (b *rowBuilder) hasEntry(column int, c comment) bool {
	if b.update == nil || c.journal == "" {
		return false
	}
	id := b.commentID(column, c)
	return slices.ContainsFunc(commentFields, func(field string) bool {
		return slices.ContainsFunc(b.update.existing.Fields[field].Items, func(item record.Item) bool { return item.ID == id })
	})
}

// addComment adds one comment with its time and author, and queues an unknown author as a new person. What cannot be read stays in the
// text.
func (b *rowBuilder) addComment(column int, c comment) (problem i18n.Text, err error) {
	t := b.table
	m := record.Mutation{Op: record.OpAppend, Field: t.commentField(column, c), Item: b.commentID(column, c)}
	at, isDated := t.parseDate(column, c.when)
	if person := parsePerson(t.nameOfAccount(b.cells, c.account)); isDated && person != (personRef{}) {
		author := record.Definition{Name: m.Field, Target: identity.Person}
		if m.By, problem, err = b.resolveName(author, person.cellText()); err != nil || !problem.IsZero() && c.journal == "" {
			return problem, err
		}
		t.reportMissingName(m.By, person.name)
	}
	if !isDated || !problem.IsZero() {
		c.text = c.written
	}
	if isDated {
		m.On = b.commentStamp(at, c)
	}
	m.Value = record.Named(map[string]record.Value{trait.ItemText: record.Text(t.toMarkdown(c.text))})
	b.add(m)
	return i18n.Text{}, nil
}

// commentStamp sorts a comment after the row's earlier ones of the same time, which their ids would otherwise order.
func (b *rowBuilder) commentStamp(at time.Time, c comment) clock.Stamp {
	on := stamp(at)
	follow := func(other clock.Stamp) {
		if other >= on && other.Time().Equal(on.Time()) {
			on = other + 1
		}
	}
	for _, m := range b.item.Mutations {
		if slices.Contains(commentFields, m.Field) {
			follow(m.On)
		}
	}
	if b.update != nil && c.journal != "" { // The stored entries of a journal are not added again.
		for _, field := range commentFields {
			for _, item := range b.update.existing.Fields[field].Items {
				follow(item.On)
			}
		}
	}
	return on
}

// lastCommentTime returns the time of the row's latest dated comment, or zero.
func (t *Table) lastCommentTime(cells []string) (last time.Time) {
	for i, target := range t.targets {
		if !slices.Contains(commentFields, target) {
			continue
		}
		if at, ok := t.parseDate(i, parseComments(strings.TrimSpace(cells[i]))[0].when); ok && at.After(last) {
			last = at
		}
	}
	return last
}

// describeUnsignedComments names the columns of a ticket's comments whose first rows include one without a time and an author.
func (t *Table) describeUnsignedComments() (texts []i18n.Text) {
	var headings []string
	for i, heading := range t.Headings {
		isUnsigned := func(cell string) bool { return parseComments(cell)[0].when == "" }
		if slices.Contains(commentFields, t.targets[i]) && t.hasField(trait.FieldCaller) && !slices.Contains(headings, heading) &&
			slices.ContainsFunc(t.sample.columns[i], isUnsigned) {
			headings = append(headings, heading)
		}
	}
	if len(headings) == 0 {
		return nil
	}
	return []i18n.Text{i18n.T(
		"exchange.assumedAuthor",
		"Where these columns give no time and author in a known form, each cell becomes one comment of yours, dated to the ticket: {{.columns}}.",
		"columns", strings.Join(headings, ", "),
	)}
}
