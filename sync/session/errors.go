package session

import (
	"errors"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// The codes that end a session. They are sent in Goodbye.
const (
	CodeDone             fault.Code = "done"               // closed normally
	CodeViolation        fault.Code = "protocol_violation" // the peer broke the protocol
	CodeProtocol         fault.Code = "no_common_protocol" // one of the two programs is too old for the other
	CodeSameDevice       fault.Code = "same_device"        // both sides are one device
	CodeWrongDevice      fault.Code = "wrong_device"       // the peer is not the device that its certificate names
	CodeOtherCluster     fault.Code = "other_cluster"      // the peer belongs to another organisation's cluster
	CodeGenerationBehind fault.Code = "generation_behind"  // the two replicas have commits of different generations
	CodeHistoryDiffers   fault.Code = "history_differs"    // same generation and commit number, other history
	CodeFailure          fault.Code = "peer_failed"        // something failed inside the side that ended the session
)

// errorMessages holds the user-facing message for each code, whichever side detected the error.
var errorMessages = map[fault.Code]i18n.Text{
	CodeDone: i18n.T("syncSession.done", "The sync has finished."),
	CodeViolation: i18n.T(
		"syncSession.violation",
		"The other device sent a message that violates the sync protocol. The sync was stopped, and the message had no effect.",
	),
	CodeProtocol: i18n.T(
		"syncSession.incompatible", "The two devices run incompatible versions of Holdfast. Update the older one.",
	),
	CodeSameDevice: i18n.T("syncSession.sameDevice", "This device connected to itself. Check the address of the other device."),
	CodeWrongDevice: i18n.T(
		"syncSession.wrongDevice", "The other device is not the one named in its certificate. Nothing was synced.",
	),
	CodeOtherCluster: i18n.T(
		"syncSession.otherCluster", "The other device belongs to another organisation's cluster. Nothing was synced.",
	),
	CodeGenerationBehind: i18n.T(
		"syncSession.generationBehind",
		"The cluster was recovered after one of the two devices last synced. That device must catch up with a node first, which happens automatically.",
	),
	CodeHistoryDiffers: i18n.T(
		"syncSession.historyDiffers", "The two devices have different histories. Nothing was synced; check both devices.",
	),
	CodeFailure: i18n.T(
		"syncSession.peerFailed", "The sync failed on the other device. No data was lost, and Holdfast will try again.",
	),
}

// sessionError returns the error for one of the codes that end a session.
func sessionError(code fault.Code, op string) error { return fault.New(code, op, errorMessages[code]) }

// violation returns the error for a peer that breaks the protocol. what describes the broken rule for engineers.
func violation(op, what string) error {
	return &fault.Fault{Code: CodeViolation, Op: op, Message: errorMessages[CodeViolation], Err: errors.New(what)}
}
