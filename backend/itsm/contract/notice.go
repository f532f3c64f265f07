package contract

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Notice computes the end of a self-renewing contract from the day on which notice was given, however late that day is entered.
type Notice struct {
	Terms Terms
	Zone  *time.Location
	// Automatic reports whether a row of the history is an automatic renewal, or the undoing of an edit.
	Automatic func(row *record.Change) bool
}

// End returns when a contract ends if notice is given on noticeDate: at the end of the first term whose notice deadline that date
// meets. It takes the agreed end from history, ignoring automatic renewals. It returns false if there is no end, or if somebody set the
// end manually with or after the notice, as in a termination agreement; that end is kept.
func (n Notice) End(noticeDate record.Value, history []record.Change) (end record.Value, follows bool) {
	notices := map[record.EditID]record.Value{}
	for i := range history {
		if row := &history[i]; row.Field == FieldNoticeGiven {
			notices[row.Edit] = row.To
		}
	}
	agreed, noticed, negotiated := n.Terms.End, false, false
	for i := range history {
		row := &history[i]
		if row.Field == FieldNoticeGiven {
			noticed = len(row.To) > 0
			negotiated = negotiated && noticed
		}
		if row.Field != FieldEnd || n.Automatic(row) {
			continue
		}
		to, notice := dateFromValue(row.To, n.Zone), notices[row.Edit]
		if len(notice) == 0 || len(row.From) == 0 || to != n.endAfter(agreed, notice) {
			agreed, negotiated = to, noticed || len(notice) > 0
		}
	}
	if negotiated || agreed.IsZero() {
		return nil, false
	}
	return dateValue(n.endAfter(agreed, noticeDate), n.Zone), true
}

// endAfter returns when a contract with the agreed end terminates if notice is given on the given day.
func (n Notice) endAfter(agreed sla.Date, noticeDate record.Value) sla.Date {
	terms := n.Terms
	terms.End = agreed
	return terms.AsOf(dateFromValue(noticeDate, n.Zone)).End
}

// IsReactivated reports whether an edit shows that an expired contract is still running today: its end has moved from the past to today
// or later, or the notice that stopped its automatic renewal is withdrawn. replaced is true if a successor contract exists.
func IsReactivated(before, after func(field string) record.Value, zone *time.Location, replaced bool, today sla.Date) bool {
	was, terms := TermsOf(before, zone), TermsOf(after, zone)
	if was.End.IsZero() || !was.End.Before(today) || terms.End.IsZero() {
		return false
	}
	withdrawn := len(before(FieldNoticeGiven)) > 0 && len(after(FieldNoticeGiven)) == 0
	return !terms.End.Before(today) || withdrawn && !replaced && terms.RenewsAutomatically()
}
