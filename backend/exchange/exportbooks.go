package exchange

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance"
)

// exportedBooks describes the month-end closes in an export.
type exportedBooks struct {
	events     []finance.Event
	statements map[record.ID]bool
	books      map[finance.Book]bool
	// renamed holds the new ids of the statements whose team exists under another id, because a statement's id follows from its team.
	renamed map[record.ID]record.ID
	// diverges is true if the importing organisation has another chain of closes, which the file's would break.
	diverges bool
}

// add notes a line if it is a close, a reopening or a statement.
func (b *exportedBooks) add(line *exportLine) {
	switch line.Kind {
	case finance.KindClose:
		b.events = append(b.events, finance.EventIn(line.value(finance.FieldEvent)))
	case finance.KindStatement:
		if b.books == nil {
			b.books, b.statements = map[finance.Book]bool{}, map[record.ID]bool{}
		}
		b.statements[line.ID], b.books[finance.Book{Site: line.Space.Site(), Team: line.team()}] = true, true
	}
}

// hasSiteStatement reports whether any costs are booked under a site's code.
func (b *exportedBooks) hasSiteStatement() bool {
	for book := range b.books {
		if book.Site != "" {
			return true
		}
	}
	return false
}

// compare sets renamed and diverges from the existing records.
func (b *exportedBooks) compare(views Views, ids idMap) error {
	b.renamed = map[record.ID]record.ID{}
	for _, event := range b.events {
		own, err := views.View(finance.EventID(event.Sequence))
		if err != nil {
			return err
		}
		b.diverges = b.diverges || own != nil && finance.EventIn(own.Shown(finance.FieldEvent)).Batch != event.Batch
		for book := range b.books {
			team, isMapped := ids[book.Team]
			target := finance.Book{Site: book.Site, Team: team.ID}
			for part := 0; isMapped && b.statements[finance.StatementID(event.Batch, book, part)]; part++ {
				b.renamed[finance.StatementID(event.Batch, book, part)] = finance.StatementID(event.Batch, target, part)
			}
		}
	}
	return nil
}

// refusal returns why the records of a kind cannot be imported, or the zero Text.
func (b *exportedBooks) refusal(kind string) i18n.Text {
	if !b.diverges || kind != finance.KindClose && kind != finance.KindStatement {
		return i18n.Text{}
	}
	return i18n.T(
		"exchange.otherClosedMonths",
		"This organisation has closed months of its own, so those in the file cannot be added. To keep them, import the file into a new site.",
	)
}
