// Package audit writes a cluster's committed history to a file and verifies such a file without any of its devices. Every outcome is
// chained to the hash of the previous one and contains the hash of its edit, and every edit is signed, through its incarnation's chain,
// by the device that wrote it.
//
// The file is JSON Lines: a Head, one Device for each author, and then each space's commits in order, closed by an End. Bytes are in
// base64, exactly as they were hashed and signed.
package audit

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// FormatVersion is the version of a file with the complete history.
const FormatVersion = 1

// ExcerptFormat is the version of an excerpt, which holds only some of the commits. Each names the chain hash before it, so the excerpt
// proves who signed its edits and where they stand in the history, but not that none is missing.
const ExcerptFormat = 2

// Altered is the error code for a history that differs from what was committed.
const Altered fault.Code = "history_altered"

// Head is the first line.
type Head struct {
	Format  int       `json:"holdfastAudit"`
	Cluster string    `json:"cluster"`
	Made    time.Time `json:"made"`
}

// IsExcerpt reports whether the file holds only some of the commits.
func (h *Head) IsExcerpt() bool { return h.Format == ExcerptFormat }

// Device holds an author's public key. A device's id is derived from its key, so the line verifies itself.
type Device struct {
	ID   string `json:"device"`
	Name string `json:"name"`
	Key  []byte `json:"key"` // Ed25519
}

// Commit is one entry in a space's committed history.
type Commit struct {
	Space      record.Space `json:"space"`
	Number     uint64       `json:"commit"`
	Generation uint64       `json:"generation"`
	Time       clock.Stamp  `json:"time"`
	Outcome    []byte       `json:"outcome"`
	Header     []byte       `json:"header"`
	Payload    []byte       `json:"payload,omitempty"` // left out when it was redacted
	Signature  []byte       `json:"signature,omitempty"`
	// Removed means that the commit's content was erased. Outcome then holds the decision without the written values, and Chain is the
	// hash that the later erasing commit records for this one.
	Removed bool   `json:"removed,omitempty"`
	Chain   string `json:"chain"` // hex: record.ChainHash over every outcome up to this one
	// Before is the chain hash of the previous commit, in hex. Only an excerpt has it.
	Before string `json:"before,omitempty"`
	// Withheld marks a commit outside an excerpt whose header leads to the signature of an earlier one. It has no payload and no outcome.
	Withheld bool `json:"withheld,omitempty"`
}

// End closes a space with the last commit number and chain hash that its replica reports.
type End struct {
	Space record.Space `json:"end"`
	Last  uint64       `json:"last"`
	Chain string       `json:"head"` // hex: the chain at the last one
}

// line is any line of the file; the fields that are set show which.
type line struct {
	Head
	Device
	Commit
	End
}
