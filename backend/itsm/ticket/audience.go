package ticket

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// ItemAudience is the key under which a reply on a merge target lists the tickets whose requesters and watchers may read it, separated
// by spaces. A reply without it is for all of them. It is stored with the reply so that it still applies after the merge is undone.
const ItemAudience = "audience"

// ownTicket stands for the ticket that holds the reply, whose id changes when it moves to another site.
const ownTicket = "own"

// EncodeAudience returns the value of ItemAudience that restricts a reply to the requesters and watchers of the given merged tickets.
// holder is the ticket that stores the reply; its id is written as a placeholder.
func EncodeAudience(holder record.ID, tickets []record.ID) record.Value {
	return record.Text(strings.ReplaceAll(strings.Join(uuid.UUIDs(tickets).Strings(), " "), holder.String(), ownTicket))
}

// AudienceOf returns the merged tickets to whose requesters and watchers a reply is restricted, or none if it is for everybody. holder is
// the ticket that stores the reply.
func AudienceOf(holder record.ID, reply record.Item) (tickets []record.ID) {
	for word := range strings.FieldsSeq(reply.Value.AsNamed()[ItemAudience].AsText()) {
		id, _ := uuid.Parse(strings.Replace(word, ownTicket, holder.String(), 1)) // an unreadable id matches no ticket
		tickets = append(tickets, id)
	}
	return tickets
}

// AudienceIncludes reports whether a reply is addressed to the people of a ticket. audience lists tickets, and is empty for everybody.
func AudienceIncludes(audience []record.ID, ticket record.ID) bool {
	return len(audience) == 0 || slices.Contains(audience, ticket)
}
