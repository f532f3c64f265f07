package httpapi

// ReportDelivery says whether scheduled reports can reach their recipients.
type ReportDelivery struct {
	CanSend bool `json:"canSend" doc:"a mailbox can send email"`
}
