package httpapi

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
)

// markUnsentReplies sets Unsent on those entries of a ticket's conversation that are replies not yet sent to its requester.
func markUnsentReplies(v *site.Services, state *record.State, entries []site.ConversationEntry) error {
	if len(entries) == 0 {
		return nil
	}
	records := v.Desk.Records()
	unsent := uuid.UUIDs(integrationservice.UnsentReplies(records, state, v.Now())).Strings()
	for i := range entries {
		entries[i].Unsent = slices.Contains(unsent, entries[i].Item)
	}
	return records.Err()
}
