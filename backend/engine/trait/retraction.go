package trait

import (
	"bytes"

	"holdfast/backend/engine/record"
)

// ItemRetracts is the key under which a comment names an earlier one that its author retracts. Both stay in the list, because someone
// may have read the first.
const ItemRetracts = "takes_back"

// ItemReturned is the key under which a reply that the undo of a merge has returned names the ticket on which it was written. The
// retraction there names the reply's new ticket under it.
const ItemReturned = "returned"

// ReturnedWith returns the ticket that an entry names under ItemReturned, or the zero id.
func ReturnedWith(entry record.Value) record.ID {
	if !bytes.Contains(entry, []byte(ItemReturned)) { // decoding is slow
		return record.ID{}
	}
	return entry.AsNamed()[ItemReturned].AsRef()
}

// Retraction returns the entry that retracts an earlier one. Stored entries are compared with it, so its text must not change.
func Retraction(item record.ID) record.Value {
	return record.Named(map[string]record.Value{
		ItemText: record.Text("Retracted: please disregard the previous message."), ItemRetracts: record.Ref(item),
	})
}

// Retracted returns the entries of a list that do not count: true for those that their authors retracted, and false for the retractions
// themselves and for replies that have returned to another ticket.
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
			found[of], found[item.ID] = ReturnedWith(item.Value) == record.ID{}, false
		}
	}
	return found
}
