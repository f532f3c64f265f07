package service

import (
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/site"
)

// silentActions are the actions that trigger no notifications.
var silentActions = []string{
	desk.ActionImport, desk.ActionArrive, desk.ActionCopyEntries, desk.ActionUpsert, approvals.ActionAdvance, record.ActionReserve,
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

// MailDeliveryID returns the id of the delivery record by which the leader mails a notice.
func MailDeliveryID(n *notification.Notice) record.ID {
	return uuid.NewSHA1(n.Source, []byte(n.Person.String()+n.Key()))
}

// MailDeliveryStatus returns the status, such as waiting or sent, of the email that the leader has queued for a notice, or "" if this
// device knows of none.
func MailDeliveryStatus(records *desk.RecordCache, n *notification.Notice) string {
	if delivery := records.Get(MailDeliveryID(n)); delivery != nil {
		return delivery.Text(connection.FieldDeliveryStatus)
	}
	return ""
}

// CountWaiting counts the deliveries that the leader has queued for the connections and not sent.
func CountWaiting(r *site.ReadContext, connections []*record.State) (count int) {
	for _, state := range connections {
		count += len(r.Tables.For(connection.KindDelivery).Matching(connection.WaitingDeliveriesFilter(state.ID)))
	}
	return count
}
