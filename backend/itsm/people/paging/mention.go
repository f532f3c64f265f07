package paging

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// IsMentionAnswered reports whether a person is mentioned on a record only by pages that somebody has since acknowledged. It is derived
// instead of stored, because the leader may add the mention after the acknowledgement, and only its person may remove it.
func IsMentionAnswered(incident *record.State, person record.ID) bool {
	var mentions []record.EditID
	for _, element := range incident.Fields[trait.FieldMentioned].Elements {
		if element.Value.AsRef() == person {
			mentions = element.Adds
		}
	}
	if len(mentions) == 0 {
		return false
	}
	lastPages := map[record.EditID]clock.Stamp{} // when the person's last page in each edit was due
	for _, note := range incident.Fields[trait.FieldNotes].Items {
		if note.Value.AsNamed()[trait.ItemPaged].AsRef() == person {
			lastPages[note.Edit] = max(lastPages[note.Edit], clock.At(dueOf(note)))
		}
	}
	return !slices.ContainsFunc(mentions, func(edit record.EditID) bool {
		due, isPage := lastPages[edit]
		_, isAcknowledged := FirstAcknowledgement(incident, due)
		return !isPage || !isAcknowledged
	})
}

// IsPageFor reports whether a note of an incident records a page to a person. Such a note is backdated to when the page was due.
func IsPageFor(incident *record.State, note, person record.ID) bool {
	return slices.ContainsFunc(incident.Fields[trait.FieldNotes].Items, func(item record.Item) bool {
		return item.ID == note && item.Value.AsNamed()[trait.ItemPaged].AsRef() == person
	})
}
