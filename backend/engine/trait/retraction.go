package trait

import "holdfast/backend/engine/record"

// ItemRetracts is the key under which a comment names an earlier one that its author retracts. Both stay in the list, because someone
// may have read the first.
const ItemRetracts = "takes_back"

// Retraction returns the entry that retracts an earlier one. Stored entries are compared with it, so its text must not change.
func Retraction(item record.ID) record.Value {
	return record.Named(map[string]record.Value{
		ItemText: record.Text("Retracted: please disregard the previous message."), ItemRetracts: record.Ref(item),
	})
}

// Retracted returns the entries of a list that do not count: true for those that their authors retracted, and false for the retractions
// themselves.
func Retracted(items []record.Item) map[record.ID]bool {
	var found map[record.ID]bool
	authors := map[record.ID]record.ID{}
	for i := range items {
		item := &items[i]
		authors[item.ID] = item.Author
		if of := item.Value.AsNamed()[ItemRetracts].AsRef(); of != (record.ID{}) && authors[of] == item.Author {
			if found == nil {
				found = map[record.ID]bool{}
			}
			found[of], found[item.ID] = true, false
		}
	}
	return found
}
