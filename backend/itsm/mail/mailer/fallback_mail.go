package mailer

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/notification"
)

// fallbackOccasions are the notices that a fallback email account may send instead of the leader's mailbox.
var fallbackOccasions = []string{notification.Page, notification.Answer, notification.Status}

// withoutFallbackMail keeps the leader from repeating email that a laptop (an emergency sender) sent through a fallback account during an
// outage. It returns the notices that may be mailed now, and the delivery records of those already sent that way. Notices that may have
// been sent are in neither list until the laptop's log has had outbound.ReturnHold to arrive.
func (s *mailSender) withoutFallbackMail(pending []pendingNotice) (remaining []pendingNotice, sent []*record.State) {
	if len(pending) == 0 {
		return nil, nil
	}
	records, now := s.Desk.Records(), s.Now()
	hasSenders := pagingservice.HasFallbackSenders(records)
	for _, notice := range pending {
		seen := slices.MaxFunc([]time.Time{notice.delivery.Created.At.Time(), s.started}, time.Time.Compare)
		switch {
		case !slices.Contains(fallbackOccasions, notice.Occasion):
			remaining = append(remaining, notice)
		case pagingservice.IsMailedByFallback(records, &notice.Notice):
			sent = append(sent, notice.delivery)
		case !hasSenders || !outbound.MayBeSentAlready(notice.At.Time(), seen, s.started) || now.Sub(seen) >= outbound.ReturnHold:
			remaining = append(remaining, notice)
		}
	}
	return remaining, sent
}
