package exchange

import (
	"errors"
	"io"
	"slices"

	"holdfast/backend/engine/record"
)

// namesItself reports whether rows of the table refer to others of it, such as a duplicate to the problem that it doubles.
func (t *Table) namesItself() bool {
	return slices.ContainsFunc(t.targets, func(target string) bool {
		field, _ := t.kind.Field(target)
		return field.Type == record.TypeRef && field.Target == t.kind.Name || field.Type == record.TypeLink
	})
}

// meetRows takes note of which record each row becomes, by number and by name. A name that several rows have stands for none of them.
func (t *Table) meetRows(from io.ReadSeeker) error {
	t.own, t.ownKinds = map[string]record.ID{}, map[record.ID]string{}
	if err := t.open(from); err != nil {
		return err
	}
	for {
		row, err := t.next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if row.Problem != "" || t.isNote(row.Cells) {
			continue
		}
		if err := t.dropSharedTag(row.Cells); err != nil {
			return err
		}
		var item Item
		item.Title, _ = t.titleOf(row.Cells)
		if err := t.meetRow(&item, row.Cells); err != nil {
			return err
		}
		for _, name := range []string{t.number(row.Cells), item.Title} {
			name, of := plainName(name), item.Record
			if other, taken := t.own[name]; taken && other != of {
				of = record.ID{}
			}
			t.own[name] = of
		}
	}
}

// meetRow finds out which record a row becomes, and of which kind.
func (t *Table) meetRow(item *Item, cells []string) error {
	here, err := t.identify(item, cells)
	if err != nil {
		return err
	}
	t.as(t.kindNumbered(cells))
	defer t.as(t.most)
	if isOwnNumber(t.kind, t.number(cells)) || len(t.identifying) > 0 {
		holder, err := t.holder(cells)
		if err != nil {
			return err
		}
		if holder != (record.ID{}) {
			item.Record = holder
		}
	}
	t.ownKinds[item.Record] = t.kindOf(cells, here).Name
	return nil
}
