package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
)

// silentActions are the actions that trigger no notifications.
var silentActions = []string{
	desk.ActionImport, desk.ActionArrive, desk.ActionCopyEntries, desk.ActionUpsert, desk.ActionAdvance, record.ActionReserve,
	record.ActionTransfer, record.ActionSeal,
}

// IsSilent reports whether an edit triggers neither emails nor webhook calls: its action is among silentActions, such as an import, it
// clears what a restricted record has left behind, or it only writes the alert log.
func IsSilent(edit *record.Edit) bool {
	return slices.Contains(silentActions, edit.Action) || edit.IsVacating() || desk.IsBookkeeping(edit)
}

// EditsSince returns the edits of a record that were made after a time, except those with one of silentActions, such as imports. It returns
// none if the history cannot be read.
func EditsSince(d *desk.Desk, id record.ID, since time.Time) (edits []record.EditID) {
	rows, _ := d.History(id)
	for _, row := range rows {
		if row.At.Time().After(since) && !slices.Contains(silentActions, row.Action) && !slices.Contains(edits, row.Edit) {
			edits = append(edits, row.Edit)
		}
	}
	return edits
}

// IsSubscribed reports whether a webhook wants events for a kind. A webhook that lists no kinds gets those of tickets.
func IsSubscribed(d *desk.Desk, hook *record.State, kindName string) bool {
	kind, known := d.Kinds().Kind(kindName)
	wanted := hook.Texts(connection.FieldKinds)
	return len(wanted) == 0 && ticket.IsTicket(kindName) ||
		known && slices.ContainsFunc(wanted, func(word string) bool { return connection.MatchesKind(word, kind) })
}

// MayReport reports whether a webhook may be told about a record: it is unrestricted, or the webhook lists its team.
func MayReport(hook, state *record.State) bool {
	team := state.RestrictedTo()
	return !state.IsPlaceholder() && (team == record.ID{} || slices.Contains(hook.Refs(connection.FieldHookTeams), team))
}

// ShouldMail reports whether a notice about a record is sent by mail. The recipient must have an address and want that type of notice. No
// receipt is sent if the mail that opened the ticket came from a file or is marked as wanting none, and only agents are mailed about
// mentions and about entries that arrived by mail, which the external participants already have. Nobody is notified of a reply that they
// receive as one of its own recipients.
func ShouldMail(records *desk.RecordCache, notice *notification.Notice, about *record.State) bool {
	person := records.Desk().Records().Get(notice.Person) // a new sender may be committed a moment after their ticket
	switch {
	case identity.Address(person) == "" || !notification.PreferencesOf(person).IsEnabled(notification.ByMail, notice.Category()):
		return false
	case isAddressedDirectly(records, notice, about, person):
		return false
	case notice.Occasion == notification.Receipt:
		first := cmp.Or(records.Referring(connection.KindMail, connection.FieldAbout, about.ID)...)
		if first == nil || first.Created.Edit != about.Created.Edit {
			return !isFromMailFile(records.Desk(), about)
		}
		return !first.Shown(connection.FieldNoReceipt).AsFlag()
	}
	return !notice.Mailed && notice.Occasion != notification.Mention || records.Desk().IsAgent(notice.Person)
}
