package exchange

import (
	"slices"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// conversationFields are the lists that every ticket accepts entries for after its creation, even a moved or restricted one.
var conversationFields = []string{trait.FieldReplies, trait.FieldNotes, trait.FieldWork, attachment.Field}

// splitConversation moves the conversation of a large record into follow-up edits, so that each edit stays within the limits.
func (i *Item) splitConversation() {
	const mutationsMax, bytesMax = limit.MutationsMax / 2, recordBytesMax / 2
	if len(i.Mutations) <= mutationsMax && valueBytes(i.Mutations) <= bytesMax {
		return
	}
	var creation, part []record.Mutation
	size := 0
	for _, m := range i.Mutations {
		if m.Op != record.OpAppend || !slices.Contains(conversationFields, m.Field) {
			creation = append(creation, m)
			continue
		}
		if len(part) == mutationsMax || len(part) > 0 && size+len(m.Value) > bytesMax {
			i.FollowUps, part, size = append(i.FollowUps, part), nil, 0
		}
		part, size = append(part, m), size+len(m.Value)
	}
	if i.Mutations = creation; len(part) > 0 {
		i.FollowUps = append(i.FollowUps, part)
	}
}

// restoreConflicts recreates the unresolved sync conflicts of a line's title, long texts, impact and urgency. One edit holds one value per
// field, so the record is created with the oldest, and each newer one follows in an edit that has not seen it. Other conflicts are reported
// as skipped, because rules would act on the losing value, or refuse the later edit.
func (i *Item) restoreConflicts(line *exportLine, kind *record.Kind) {
	if len(line.Others) == 0 {
		return
	}
	isEditable := kind.Has(trait.HasComments) && len(line.value(sitemove.FieldMovedTo))+len(line.value(trait.FieldSource)) == 0
	for n := range i.Mutations {
		m := &i.Mutations[n]
		field, _ := kind.Field(m.Field)
		isRestorable := slices.Contains([]string{kind.Title, trait.FieldImpact, trait.FieldUrgency}, m.Field) ||
			field.Rule == record.RuleText
		isUnderApproval := field.Judged && kind.Has(trait.HasApprovals)
		shown := m.Value
		for _, other := range line.Others[m.Field] {
			switch value, err := valueFromJSON(other.Value); {
			case value.Equal(shown):
			case err != nil || !isEditable || !isRestorable || isUnderApproval || value.AsText() == "" || shown.AsText() == "":
				i.LostConflicts++
			default:
				i.FollowUps = slices.Insert(i.FollowUps, 0, []record.Mutation{*m})
				m.Value, m.By, m.On = value, other.author(), other.stamp()
			}
		}
	}
}
