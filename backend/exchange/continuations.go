package exchange

import "holdfast/backend/core/limit"

// A record's mutations are split into edits of this size. A Linux computer has thousands of programs, and a licence as many users.
const (
	editMutationsMax = limit.MutationsMax / 2
	editBytesMax     = limit.EditBytesMax * 7 / 10
)

// Split moves the mutations that do not fit into one edit into continuation items.
func (i *Item) Split() []Item {
	item, all, size := *i, i.Mutations, 0
	item.Mutations = nil
	items := []Item{item}
	if !item.Problem.IsZero() {
		return items
	}
	for _, m := range all {
		if size += len(m.Value); size > editBytesMax || len(items[len(items)-1].Mutations) == editMutationsMax {
			size, items = len(m.Value), append(items, Item{
				Line: item.Line, Title: item.Title, Kind: item.Kind, Space: item.Space, Record: item.Record, Referenced: true,
				Continuation: true,
			})
		}
		last := &items[len(items)-1]
		last.Mutations = append(last.Mutations, m)
	}
	return items
}
