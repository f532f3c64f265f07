package mailmodel

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/connection"
)

// A mailbox's test uses two progress records, so that the administrator and the leader never write the same field. These are their names
// for ProgressID.
const (
	TestRequestJob = "test request"
	TestResultJob  = "test result"
)

// The steps of a test. StepFolder is the last inbound one, and StepSend the last outbound one.
const (
	StepConnect = "connect"
	StepTLS     = "tls"
	StepSignIn  = "sign_in"
	StepFolder  = "folder"
	StepSend    = "send"
)

// The statuses of a step.
const (
	StepPending = "pending"
	StepPassed  = "passed"
	StepWarning = "warning"
	StepFailed  = "failed"
	StepSkipped = "skipped"
)

// TestRequest asks the leader to test a mailbox.
type TestRequest struct {
	ID       string
	To       string // the recipient of the test mail; empty for none
	Language string // of the test mail
}

// TestResult is what the leader has found so far.
type TestResult struct {
	Request  string // the ID of the request that it answers
	Node     string // the name of the node that runs the test
	Finished bool
	Steps    map[string][]TestStep // by direction, Inbound or Outbound
}

// TestStep is the outcome of one step.
type TestStep struct {
	Name, Status string
	Response     string `json:",omitempty"` // the server's own words
	// Message and English hold the explanation; see Explanation.
	Message, English string `json:",omitempty"`
}

// NewTestStep returns the outcome of a step with its explanation, which may be the zero Text.
func NewTestStep(name, status string, explanation i18n.Text) TestStep {
	return TestStep{Name: name, Status: status, Message: explanation.Encode(), English: explanation.String()}
}

// Explanation says what the step has found or, if it failed, what to do.
func (s TestStep) Explanation() i18n.Text { return i18n.Decode(s.Message, s.English) }

// TestStepNames returns the steps of one direction in their order.
func TestStepNames(direction string) []string {
	if direction == connection.Inbound {
		return []string{StepConnect, StepTLS, StepSignIn, StepFolder}
	}
	return []string{StepConnect, StepTLS, StepSignIn, StepSend}
}
