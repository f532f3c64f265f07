package channels

import (
	"context"
	"fmt"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/sms"
	"holdfast/backend/itsm/paging/channel"
)

// storeReports asks the modem to store status reports, and reports whether it will. One that only prints them would do so to a closed port.
func (s *modemSession) storeReports() bool {
	_, err := s.command("AT+CNMI=2,1,0,2,0")
	return err == nil
}

// expectReport returns the receipt for the response to a submitted PDU, or "" if it names no reference. References repeat after 256
// messages, so the receipt also holds the time, and an earlier report with that reference is forgotten.
func (s *modemSession) expectReport(response []string) string {
	for _, line := range response {
		var reference byte
		if _, err := fmt.Sscanf(line, "+CMGS:%d", &reference); err == nil {
			delete(s.line.reports, reference)
			return fmt.Sprintf("%d@%d", reference, time.Now().UnixNano())
		}
	}
	return ""
}

// keepReport reports whether a PDU is a status report, and remembers it if it is final.
func (s *modemSession) keepReport(pdu []byte) bool {
	report, isReport := sms.DecodeReport(pdu)
	if isReport && (report.IsDelivered() || report.HasFailed()) {
		s.line.reports[report.Reference] = report
	}
	return isReport
}

// collectReports moves the stored status reports into memory. Some modems keep them with the messages, and others in the storage SR.
func (s *modemSession) collectReports() error {
	keep := func([]byte) bool { return false }
	if err := s.sweep(keep); err != nil || !s.selectsStorage {
		return err
	}
	if _, err := s.command(`AT+CPMS="SR"`); err == nil {
		_ = s.sweep(keep) // not every modem that has this storage can list it
	}
	return nil
}

// status returns what the mobile network has reported about the message with a receipt.
func (d modem) status(ctx context.Context, receipt string) (status channel.DeliveryStatus, err error) {
	var reference byte
	if _, err := fmt.Sscanf(receipt, "%d@", &reference); err != nil {
		return status, unknownReceipt()
	}
	err = d.withSession(ctx, func(s *modemSession) error {
		err := s.collectReports()
		switch report, isFinal := s.line.reports[reference]; {
		case !isFinal:
			status.State = channel.Accepted
			return err
		case report.IsDelivered():
			status.State = channel.Delivered
		default:
			status.State, status.Reason = channel.Undelivered, i18n.T(
				"channel.networkUndelivered", "The mobile network could not deliver the SMS (status {{.status}}). Check the phone number.",
				"status", fmt.Sprintf("0x%02X", report.Status),
			)
		}
		return nil
	})
	return status, err
}
