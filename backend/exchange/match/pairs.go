// Package match holds the rules by which imports recognise a record, as far as they need neither a source nor a store.
package match

import "slices"

// Pairs gives each row at most one record, and each record at most one row. Rows and Records hold those that have no partner yet.
type Pairs[Row, Record comparable] struct {
	Rows    []Row
	Records []Record
	Found   map[Row]Record
}

// First pairs each row with the first record that fits it.
func (p *Pairs[Row, Record]) First(fits func(Row, Record) bool) {
	for _, row := range slices.Clone(p.Rows) {
		if at := slices.IndexFunc(p.Records, func(r Record) bool { return fits(row, r) }); at >= 0 {
			p.pair(row, p.Records[at])
		}
	}
}

// Only pairs a row with a record if neither fits any other.
func (p *Pairs[Row, Record]) Only(fits func(Row, Record) bool) {
	partner, ofRow, ofRecord := map[Row]Record{}, map[Row]int{}, map[Record]int{}
	for _, row := range p.Rows {
		for _, r := range p.Records {
			if fits(row, r) {
				partner[row], ofRow[row], ofRecord[r] = r, ofRow[row]+1, ofRecord[r]+1
			}
		}
	}
	for row, r := range partner {
		if ofRow[row] == 1 && ofRecord[r] == 1 {
			p.pair(row, r)
		}
	}
}

func (p *Pairs[Row, Record]) pair(row Row, with Record) {
	if p.Found == nil {
		p.Found = map[Row]Record{}
	}
	p.Found[row] = with
	p.Rows = slices.DeleteFunc(p.Rows, func(other Row) bool { return other == row })
	p.Records = slices.DeleteFunc(p.Records, func(other Record) bool { return other == with })
}
