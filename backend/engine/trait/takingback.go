package trait

import "holdfast/backend/engine/record"

// ItemTakesBack names, in an entry of what was said, an earlier one that its author takes back. Both stay in the list, as somebody may have read it.
const ItemTakesBack = "takes_back"

// TakingBack gives the entry that takes an earlier one back. Programs that do not know this show its text.
func TakingBack(item record.ID) record.Value {
	return record.Named(map[string]record.Value{ItemText: record.Text("Taken back: what was said last here does not count."), ItemTakesBack: record.Ref(item)})
}

// TakenBack tells of the entries of a list which ones do not count: true for those that their authors took back, false for the entries that do so.
func TakenBack(items []record.Item) map[record.ID]bool {
	var found map[record.ID]bool
	authors := map[record.ID]record.ID{}
	for i := range items {
		item := &items[i]
		authors[item.ID] = item.Author
		if of := item.Value.AsNamed()[ItemTakesBack].AsRef(); of != (record.ID{}) && authors[of] == item.Author {
			if found == nil {
				found = map[record.ID]bool{}
			}
			found[of], found[item.ID] = true, false
		}
	}
	return found
}
