package session

import (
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
var errorMessages = map[fault.Code]string{
	CodeDone:             "The exchange is finished.",
	CodeViolation:        "The other device sent something that does not fit the conversation. The exchange was stopped; nothing was changed by it.",
	CodeProtocol:         "The two devices run versions of Holdfast that are too far apart to talk. Update the older one.",
	CodeSameDevice:       "This device reached itself. Check the address of the other device.",
	CodeWrongDevice:      "The other device is not the one that its certificate names. Nothing was exchanged.",
	CodeOtherCluster:     "The other device belongs to another organisation's cluster. Nothing was exchanged.",
	CodeGenerationBehind: "The site was begun anew since one of the two devices last took part. It has to catch up with a node first; that happens by itself.",
	CodeHistoryDiffers:   "The two devices have different histories. Nothing was exchanged; check both devices.",
	CodeFailure:          "The other device could not go on. Nothing was lost; the exchange is tried again.",
}

// sessionError returns the error for one of the codes that end a session.
func sessionError(code fault.Code, op string) error { return fault.New(code, op, errorMessages[code]) }

// violation returns the error for a peer that breaks the protocol. what describes the broken rule for engineers.
func violation(op, what string) error {
	return &fault.Fault{Code: CodeViolation, Op: op, Message: i18n.Verbatim(errorMessages[CodeViolation]), Err: fault.New(fault.Invalid, op, what)}
}
