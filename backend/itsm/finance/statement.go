package finance

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/record"
)

// Statement holds the entries of one book in a closed month. The field names are stored.
type Statement struct {
	// Sites lists the sites that have a statement with the same restriction. Only the statement without a site has it.
	Sites  []string
	Groups []EntryGroup
	// Splits holds the month's splits, and the revised ones of earlier months. Only the organisation's unrestricted statement has it.
	Splits []Split
}

// EntryGroup holds similar entries by column, which takes about 23 bytes for each.
type EntryGroup struct {
	Service        record.ID
	Category       string
	Corrects       Month
	Records        []byte // the concatenated ids
	Days, PaidDays []byte
	Costs, Paid    []int64
}

const (
	// groupEntries keeps a group's columns below the CBOR decoder's limit for arrays.
	groupEntries = 1 << 16
	idBytes      = len(record.ID{})
)

// StatementID returns the id of the record that holds a part of a book's statement. Parts are counted from 0.
func StatementID(batch record.ID, book Book, part int) record.ID {
	return uuid.NewSHA1(batch, fmt.Appendf(nil, "%s %d", book.Space(), part))
}

// Statements returns, by site, the statements of those entries that are restricted to a team, which may be zero. There is always one for
// the empty site.
func Statements(entries []Entry, team record.ID) map[string]*Statement {
	type groupKey struct {
		site, category string
		service        record.ID
		corrects       Month
	}
	statements, groups := map[string]*Statement{"": {}}, map[groupKey]int{}
	for _, e := range entries {
		if e.Team != team {
			continue
		}
		if statements[e.Site] == nil {
			statements[e.Site], statements[""].Sites = &Statement{}, append(statements[""].Sites, e.Site)
		}
		s, key := statements[e.Site], groupKey{e.Site, e.Category, e.Service, e.Corrects}
		if at, known := groups[key]; !known || len(s.Groups[at].Costs) == groupEntries {
			groups[key] = len(s.Groups)
			s.Groups = append(s.Groups, EntryGroup{Service: e.Service, Category: e.Category, Corrects: e.Corrects})
		}
		g := &s.Groups[groups[key]]
		g.Records, g.Days, g.PaidDays = append(g.Records, e.Record[:]...), append(g.Days, e.Day), append(g.PaidDays, e.PaidDay)
		g.Costs, g.Paid = append(g.Costs, e.Cost), append(g.Paid, e.Paid)
	}
	return statements
}

// Parts encodes the statement as values of FieldContent.
func (s *Statement) Parts() ([]record.Value, error) { return finishing.Split(s, record.ID{}) }

// readStatement returns a book's statement, or nil if a part is missing, hidden or malformed.
func readStatement(get func(record.ID) *record.State, batch record.ID, book Book) *Statement {
	part := func(position int) record.Value {
		return cmp.Or(get(StatementID(batch, book, position)), &record.State{}).Shown(FieldContent)
	}
	var s Statement
	isRagged := func(g EntryGroup) bool {
		n := len(g.Costs)
		return len(g.Records) != n*idBytes || len(g.Days) != n || len(g.PaidDays) != n || len(g.Paid) != n
	}
	if !finishing.Join(part, &s) || slices.ContainsFunc(s.Groups, isRagged) {
		return nil
	}
	return &s
}
