package lineage

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// SplitID returns the id of a ticket that is split from a message. n counts that message's splits from zero.
func SplitID(message record.ID, n int) record.ID {
	return uuid.NewSHA1(message, fmt.Append(nil, "split ", n))
}

// CopiedEntryID returns the id of the copy that a ticket has of another one's note or file.
func CopiedEntryID(ticket, entry record.ID) record.ID { return uuid.NewSHA1(ticket, entry[:]) }

// Shared is what a split has put on two tickets, as seen from one of them.
type Shared struct {
	Own   Place
	Other Copy
}

// SharedBySplits returns what a ticket, under any of its ids, shares with those that were split from it or that it was split from.
func SharedBySplits(r record.Reader, state *record.State) (shared []Shared) {
	for _, one := range Family(r, Current(r, state, Same), Same) {
		shared = append(shared, sharedByRecord(r, one)...)
	}
	return shared
}

// sharedByRecord is SharedBySplits for one record and the files that it has left on former ones.
func sharedByRecord(r record.Reader, state *record.State) (shared []Shared) {
	for _, holder := range WithFormer(r, Current(r, state, Conversion)) {
		shared = append(shared, splitFrom(r, holder)...)
	}
	if source := read(r, state.Ref(trait.FieldSplitFrom)); source != nil {
		for _, one := range splitFrom(r, source) {
			if one.Other.Holder.ID == state.ID {
				shared = append(shared, Shared{one.Other.Place, Copy{one.Own, Split, true}})
			}
		}
	}
	return shared
}

// splitFrom returns the messages and files of one record that were split into readable tickets.
func splitFrom(r record.Reader, holder *record.State) (shared []Shared) {
	messages := []Place{{Holder: holder, Field: trait.FieldDescription}}
	for _, field := range []string{trait.FieldReplies, trait.FieldNotes} {
		for _, item := range holder.Fields[field].Items {
			messages = append(messages, Place{holder, field, item.ID})
		}
	}
	for _, message := range messages {
		for n := 0; ; n++ {
			made := read(r, SplitID(cmp.Or(message.Item, holder.ID), n))
			if made == nil {
				break
			}
			if made.IsPlaceholder() {
				continue
			}
			copied := Place{Holder: made, Field: trait.FieldDescription}
			if message.Field == trait.FieldNotes {
				copied.Field, copied.Item = message.Field, CopiedEntryID(made.ID, message.Item)
			}
			shared = append(append(shared, Shared{message, Copy{Place: copied, Step: Split}}), splitFiles(r, holder, made)...)
		}
	}
	return shared
}

// splitFiles returns the files of a ticket, including those from before a conversion, of which another one has copies.
func splitFiles(r record.Reader, from, to *record.State) (shared []Shared) {
	for _, owner := range WithFormer(r, from) {
		for _, file := range owner.Fields[attachment.Field].Items {
			id := CopiedEntryID(to.ID, file.ID)
			if slices.ContainsFunc(to.Fields[attachment.Field].Items, func(item record.Item) bool { return item.ID == id }) {
				original, copied := Place{owner, attachment.Field, file.ID}, Place{to, attachment.Field, id}
				shared = append(shared, Shared{original, Copy{Place: copied, Step: Split}})
			}
		}
	}
	return shared
}
