package node

import (
	"github.com/hashicorp/raft"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Format is an encoding of log entries. In every format an entry must begin as a CBOR map of fewer than 24 keys whose first key, 1,
// holds the format's number (1 to 23). That lets an older program detect an entry that it cannot read.
type Format struct {
	Encode func(*record.Entry) ([]byte, error)
	Decode func([]byte, *record.Entry) error // fault.Invalid means that the bytes are not an entry; every replica skips them
}

// Formats returns the formats that this program reads; the one at i has the number i+1.
func Formats() []Format {
	return []Format{{
		Encode: func(e *record.Entry) ([]byte, error) { return record.Encode(e) },
		Decode: func(raw []byte, into *record.Entry) error { return record.Decode(raw, into) },
	}}
}

// formats lists the formats that a member reads. An empty list means Formats().
type formats []Format

// decode reads an entry of the log. Errors: fault.Invalid, and fault.NewerFormat for one that only a newer program reads.
func (f formats) decode(raw []byte, into *record.Entry) error {
	const op = "node.decode"
	if len(f) == 0 {
		f = Formats()
	}
	number := formatOf(raw)
	switch {
	case number == 0:
		return fault.New(fault.Invalid, op, i18n.T("syncNode.noFormat", "A log entry has no format number and was skipped."))
	case number > uint64(len(f)):
		return fault.New(
			fault.NewerFormat,
			op,
			i18n.T(
				"syncNode.newerEntry",
				"The cluster's log was written by a newer version of Holdfast (format {{.format}}). Install the newer version on this node. It will resume where it stopped, and no data is lost.",
				"format", number,
			),
		)
	}
	return f[number-1].Decode(raw, into)
}

// formatOf returns an entry's format number, or 0 if the bytes are not an entry.
func formatOf(raw []byte) uint64 {
	const maps, small = 5, 24
	if len(raw) < 3 || raw[0]>>5 != maps || raw[0]&31 >= small || raw[1] != 1 || raw[2] >= small {
		return 0
	}
	return uint64(raw[2])
}

// commonFormat returns the newest format that every voter reads. A voter that this node has not met since it started is assumed to read
// only the first.
func (n *Node) commonFormat() uint64 {
	newest := uint64(len(n.cfg.Formats))
	if newest == 1 || n.Embedded() {
		return newest
	}
	configuration, err := n.configuration()
	if err != nil {
		return 1
	}
	for _, server := range configuration.Servers {
		if server.Suffrage == raft.Voter && string(server.ID) != n.cfg.Device.String() {
			newest = min(newest, max(n.memberFormat(server.ID), 1))
		}
	}
	return newest
}

// memberFormat returns the newest format that a member has said it reads, or 0 if unknown.
func (n *Node) memberFormat(member raft.ServerID) uint64 {
	device, err := record.ParseDevice(string(member))
	if err != nil || n.cfg.MemberFormat == nil {
		return 0
	}
	return n.cfg.MemberFormat(device)
}

// checkVoterFormat returns an error for a member that cannot read what the Raft cluster writes. Giving it a vote would make the leader
// write an older format than the log already contains.
func (n *Node) checkVoterFormat(member raft.ServerID) error {
	const op = "node.Promote"
	clusterFormat := n.commonFormat()
	switch reads := n.memberFormat(member); {
	case clusterFormat == 1 || reads >= clusterFormat:
		return nil
	case reads == 0:
		return fault.New(fault.Unavailable, op, i18n.T("syncNode.notReached", "The node has not been reached yet. Try again in a moment."))
	default:
		return fault.New(
			fault.NewerFormat,
			op,
			i18n.T(
				"syncNode.olderNode",
				"The node runs an older version of Holdfast that cannot read this cluster's log (it reads format {{.reads}}, the cluster writes {{.writes}}). Install the newer version on it first.",
				"reads", reads, "writes", clusterFormat,
			),
		)
	}
}
