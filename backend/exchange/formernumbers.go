package exchange

import (
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/engine/record"
)

// series are the records that are numbered together.
type series struct {
	space record.Space
	kind  string
}

// count takes note of a record's number.
func (d *Directory) count(state *record.State) {
	if number := state.Shown(record.FieldNumber).AsText(); number != "" {
		of := series{state.Space, state.Kind}
		d.last[of] = max(d.last[of], place(number))
	}
}

// place gives the 42nd place of INC-LYO-00042.
func place(number string) int64 {
	n, _ := strconv.ParseInt(number[strings.LastIndexByte(number, '-')+1:], 10, 64)
	return n
}

// renumbering foresees the numbers that new records get.
type renumbering struct {
	Source
	kinds record.Catalogue
	space record.Space
	last  map[series]int64
}

// KeepingNumbers has records keep the number that they had where an export was written as a former one, unless they get the same again. It goes behind all that
// refuses items: these get no number.
func KeepingNumbers(source Source, kinds record.Catalogue, space record.Space, here *Directory) Source {
	return &renumbering{source, kinds, space, here.last}
}

// Next gives the source's next item.
func (r *renumbering) Next() (Item, error) {
	item, err := r.Source.Next()
	kind, known := r.kinds.Kind(item.Kind)
	if err != nil || !known || kind.Prefix == "" || !item.Fresh || item.Skip != "" || item.Problem != "" {
		return item, err
	}
	of := series{r.space, item.Kind}
	if item.Space != "" {
		of.space = item.Space
	}
	r.last[of]++
	if item.Number == "" || len(item.Mutations) == 0 || r.isNext(item.Number, kind.Prefix, of) {
		return item, nil
	}
	made := item.Mutations[0]
	former := record.Mutation{
		Op:     record.OpAdd,
		Record: item.Record,
		Field:  record.FieldFormerNumbers,
		Value:  record.Text(item.Number),
		By:     made.By,
		On:     made.On,
	}
	item.Mutations = slices.Insert(item.Mutations, 1, former)
	return item, nil
}

// isNext reports whether a record gets the number that it had.
func (r *renumbering) isNext(number, prefix string, of series) bool {
	if site := of.space.Site(); site != "" {
		prefix += "-" + site
	}
	return strings.HasPrefix(number, prefix+"-") && place(number) == r.last[of]
}
