package parked

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// WaitingReply is an agent's reply that is sent only if its parked action is applied.
type WaitingReply struct {
	Item string `json:"item"`
	Text string `json:"text"`
}

// WaitingReplies returns the agent's replies that applying the action would add to a record, which may be nil.
func (a Action) WaitingReplies(state *record.State) (replies []WaitingReply) {
	for _, m := range a.AsOneEdit().Mutations {
		if state == nil || m.Record != state.ID || m.Op != record.OpAppend || m.Field != trait.FieldReplies || m.Value.IsErased() {
			continue
		}
		entry := m.Value.AsNamed()
		isSent := slices.ContainsFunc(state.Fields[m.Field].Items, func(item record.Item) bool { return item.ID == m.Item })
		if text := entry[trait.ItemText].AsText(); text != "" && !isSent && !entry[trait.ItemExternal].AsFlag() {
			replies = append(replies, WaitingReply{m.Item.String(), text})
		}
	}
	return replies
}

// WithReplies returns a copy of the action in which waiting replies have other texts, given by item id. A blank text omits the reply.
func (a Action) WithReplies(state *record.State, texts map[string]string) (Action, error) {
	for item := range texts {
		if !slices.ContainsFunc(a.WaitingReplies(state), func(reply WaitingReply) bool { return reply.Item == item }) {
			return a, fault.New(fault.Invalid, OpSettle, i18n.T(
				"api.replyNotWaiting", "This reply is not waiting to be sent, so it cannot be changed. Review the conflict again.",
			))
		}
	}
	a.Parts = slices.Clone(a.Parts)
	for i := range a.Parts {
		edit := new(*a.Parts[i].Edit)
		a.Parts[i].Edit, edit.Mutations = edit, slices.Clone(edit.Mutations)
		for k, m := range edit.Mutations {
			switch text, isCorrected := texts[m.Item.String()]; {
			case !isCorrected || m.Op != record.OpAppend:
			case strings.TrimSpace(text) == "":
				// A retry skips this mutation, but needs one to find the record of an edit that held only the reply.
				edit.Mutations[k] = record.Mutation{Op: record.OpSettle, Record: m.Record}
			default:
				entry := maps.Clone(m.Value.AsNamed())
				entry[trait.ItemText] = record.Text(text)
				edit.Mutations[k].Value = record.Named(entry)
			}
		}
	}
	return a, nil
}
