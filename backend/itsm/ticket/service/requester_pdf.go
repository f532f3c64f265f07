package service

import (
	"maps"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// withoutOtherRequesters returns a ticket and those merged into it, without the tickets, replies and files that belong to the requesters
// of others.
func withoutOtherRequesters(records *desk.RecordCache, target *record.State, merged []*record.State) (own []*record.State) {
	requester, formers := target.Ref(trait.FieldCaller), lineage.Former(records.Reader(), target)
	own = append(own, target)
	for _, other := range merged {
		if requester != (record.ID{}) && other.Ref(trait.FieldCaller) == requester || containsRecord(formers, other.ID) {
			own = append(own, other)
		}
	}
	for i, state := range own {
		own[i] = withoutReplies(state, func(reply record.Item) bool {
			if audience := ticket.AudienceOf(state.ID, reply); len(audience) > 0 {
				return !slices.ContainsFunc(audience, func(id record.ID) bool { return containsRecord(own, id) })
			}
			return reply.Value.AsNamed()[trait.ItemExternal].AsFlag() && JoinedByMerge(records, state, reply.Author)
		})
	}
	return own
}

func containsRecord(states []*record.State, id record.ID) bool {
	return slices.ContainsFunc(states, func(state *record.State) bool { return state.ID == id })
}

// withoutReplies returns a copy of a ticket without some replies and their files.
func withoutReplies(state *record.State, isLeftOut func(record.Item) bool) *record.State {
	index, replies, files := entryfile.Of(state), state.Fields[trait.FieldReplies], state.Fields[attachment.Field]
	filesLeftOut := map[record.ID]bool{}
	replies.Items = slices.DeleteFunc(slices.Clone(replies.Items), func(reply record.Item) bool {
		if !isLeftOut(reply) {
			return false
		}
		for _, file := range index.Files(reply.ID) {
			filesLeftOut[file.ID] = true
		}
		return true
	})
	files.Items = slices.DeleteFunc(slices.Clone(files.Items), func(file record.Item) bool { return filesLeftOut[file.ID] })
	rest := *state
	rest.Fields = maps.Clone(state.Fields)
	rest.Fields[trait.FieldReplies], rest.Fields[attachment.Field] = replies, files
	return &rest
}
