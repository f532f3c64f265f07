package site

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// LastReply says who wrote a ticket's latest reply.
type LastReply struct {
	By          *Ref      `json:"by"`
	At          time.Time `json:"at"`
	ByRequester bool      `json:"byRequester"`
}

// lastReplyOf returns the latest reply that a person wrote and has not withdrawn, or nil if there is none. Automatic replies do not count.
func lastReplyOf(v *Services, state *record.State) *LastReply {
	replies := state.Fields[trait.FieldReplies].Items
	retracted := trait.Retracted(replies)
	var last *record.Item
	for i := range replies {
		reply := &replies[i]
		if _, isRetracted := retracted[reply.ID]; isRetracted || reply.Author == (record.ID{}) {
			continue
		}
		if last == nil || reply.Origin.When() >= last.Origin.When() {
			last = reply
		}
	}
	if last == nil {
		return nil
	}
	return &LastReply{
		By: v.Ref(last.Author), At: last.Origin.When().Time(), ByRequester: last.Author == state.Shown(trait.FieldCaller).AsRef(),
	}
}
