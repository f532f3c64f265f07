// Package generation defines the statements that a cluster's authority signs about forced recoveries: which generation begins, from
// what state, and which nodes are abandoned. It compares frontiers against them. Storage and signing are supplied by the caller.
package generation

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Unproven is the code of a statement that the cluster's authority has not signed.
const Unproven fault.Code = "unproven_generation"

const (
	// BytesMax bounds a signed statement: it must fit into a named value of the store.
	BytesMax = 48 << 10
	// spacesMax and formerMax bound what one statement names.
	spacesMax = 512
	formerMax = 256
	// TailsMax bounds the tails of all bases of a statement together.
	TailsMax = 512
	purpose  = "holdfast generation 1\x00"
	format   = 1
)

// Base is the frontier from which a generation continues a space.
type Base struct {
	Space      record.Space `cbor:"1,keyasint"`
	Generation uint64       `cbor:"2,keyasint"` // the generation that is continued
	Commit     uint64       `cbor:"3,keyasint"`
	Chain      record.Hash  `cbor:"4,keyasint"`
	// Tail holds the chain hash at each of the newest commits, ending at Commit. They were only in the founder's log, and the previous
	// Raft cluster may have committed others in their place.
	Tail []record.Hash `cbor:"5,keyasint,omitempty"`
}

// lastUndisputedCommit returns the number of the last commit before those in b.Tail. The previous Raft cluster may have committed
// others in their place, but not up to this one.
func (b *Base) lastUndisputedCommit() uint64 { return b.Commit - uint64(len(b.Tail)) }

// chainAt returns the chain hash at a commit number, which must be b.Commit (the last commit that a recovery keeps) or one of the
// commits leading up to it whose hashes b.Tail lists.
func (b *Base) chainAt(commit uint64) record.Hash {
	if commit == b.Commit {
		return b.Chain
	}
	return b.Tail[commit-b.lastUndisputedCommit()-1]
}

// Statement begins a generation. A space that it does not list starts without commits in that generation.
type Statement struct {
	Format     uint64            `cbor:"1,keyasint"`
	Cluster    string            `cbor:"2,keyasint"`
	Generation uint64            `cbor:"3,keyasint"`
	Bases      []Base            `cbor:"4,keyasint"` // by space
	Founder    record.DeviceID   `cbor:"5,keyasint"` // the first voter
	Former     []record.DeviceID `cbor:"6,keyasint"` // the nodes of earlier Raft clusters, which no longer take part
	Begun      int64             `cbor:"7,keyasint"` // Unix time
	// Abandoned lists frontiers known to lie on another branch, even if they precede the bases' tails.
	Abandoned []record.Frontier `cbor:"8,keyasint,omitempty"`
	// NumberGap is how many record numbers each sequence skips, because the lost cluster may have issued them.
	NumberGap uint32 `cbor:"9,keyasint,omitempty"`
}

type signedStatement struct {
	Statement []byte `cbor:"1,keyasint"`
	Signature []byte `cbor:"2,keyasint"`
}

// saltBits is how many low bits of a generation number distinguish two recoveries that were started independently.
const saltBits = 32

// After returns the number of the generation that follows the given one: the next ordinal in the high bits and the random salt in the
// low bits. Of two recoveries from the same generation, the higher number wins.
func After(generation uint64, salt uint32) uint64 {
	return (ordinal(generation)+1)<<saltBits | uint64(salt)
}

// ordinal returns a generation's number without its salt. A cluster's first generation has no salt.
func ordinal(generation uint64) uint64 {
	if generation < 1<<saltBits {
		return generation
	}
	return generation >> saltBits
}

// Name formats a generation for display: "1", "2-9f3a01c7".
func Name(generation uint64) string {
	if generation < 1<<saltBits {
		return fmt.Sprint(generation)
	}
	return fmt.Sprintf("%d-%08x", ordinal(generation), uint32(generation))
}

// Sign validates the statement and returns it encoded, with the authority's signature from sign. It sorts s.Bases in place.
func (s Statement) Sign(sign func(message []byte) []byte) ([]byte, error) {
	s.Format = format
	slices.SortFunc(s.Bases, func(a, b Base) int { return cmp.Compare(a.Space, b.Space) })
	if problem := s.validate(); problem != "" {
		return nil, fault.New(
			fault.Invalid, "generation.Sign",
			i18n.T("generation.invalid", "The cluster recovery cannot be recorded ({{.detail}}).", "detail", problem),
		)
	}
	body, err := record.Encode(s)
	if err != nil {
		return nil, err
	}
	raw, err := record.Encode(signedStatement{body, sign(append([]byte(purpose), body...))})
	if err == nil && len(raw) > BytesMax {
		err = fault.New(
			fault.Invalid, "generation.Sign",
			i18n.T("generation.tooLarge", "The cluster recovery cannot be recorded because its description is too large."),
		)
	}
	return raw, err
}

// Open decodes and verifies a signed statement of a cluster. verify reports whether the authority signed a message. Errors: Unproven,
// fault.NewerFormat.
func Open(raw []byte, verify func(message, signature []byte) bool, cluster string) (*Statement, error) {
	const op = "generation.Open"
	refused := func(err error) error {
		return &fault.Fault{
			Code: Unproven,
			Op:   op,
			Err:  err,
			Message: i18n.T(
				"generation.unproven",
				"A message claims that the cluster was recovered, but it is not signed with the cluster's CA key. It was ignored.",
			),
		}
	}
	var outer signedStatement
	if len(raw) > BytesMax || record.Decode(raw, &outer) != nil || !verify(append([]byte(purpose), outer.Statement...), outer.Signature) {
		return nil, refused(nil)
	}
	s := &Statement{}
	if err := record.Decode(outer.Statement, s); err != nil {
		return nil, refused(err)
	}
	if s.Format > format {
		return nil, fault.New(
			fault.NewerFormat, op,
			i18n.T(
				"generation.newer",
				"The cluster was recovered by a newer version of Holdfast. Install the newer version. Nothing was changed.",
			),
		)
	}
	if problem := s.validate(); problem != "" || s.Cluster != cluster {
		return nil, refused(errors.New(cmp.Or(problem, "it belongs to another cluster")))
	}
	return s, nil
}

// validate describes what is wrong with the statement, or returns "".
func (s *Statement) validate() string {
	switch {
	case s.Generation < 2 || s.Cluster == "" || s.Founder.IsZero():
		return "it lacks its generation, its cluster or its first node"
	case len(s.Bases) > spacesMax || len(s.Former) > formerMax:
		return "there are too many spaces or nodes"
	}
	tails := 0
	for i, b := range s.Bases {
		tails += len(b.Tail)
		switch {
		case uint64(len(b.Tail)) > b.Commit || tails > TailsMax || len(b.Tail) > 0 && b.Tail[len(b.Tail)-1] != b.Chain:
			return "its chain hashes do not match its commits"
		case b.Space == "" || len(b.Space) > limit.NameBytesMax || b.Commit == 0 || b.Generation >= s.Generation:
			return "a space has no valid base"
		case i > 0 && s.Bases[i-1].Space >= b.Space:
			return "the spaces are not in order"
		}
	}
	return ""
}

// base returns the point from which this recovery continues a space's history. If the statement does not list the space, the result
// has no commits.
func (s *Statement) base(space record.Space) Base {
	at, found := slices.BinarySearchFunc(s.Bases, space, func(b Base, space record.Space) int { return cmp.Compare(b.Space, space) })
	if !found {
		return Base{Space: space}
	}
	return s.Bases[at]
}

// abandons reports whether the statement lists a frontier as abandoned.
func (s *Statement) abandons(f record.Frontier) bool {
	return slices.ContainsFunc(s.Abandoned, func(a record.Frontier) bool {
		return a.Space == f.Space && a.Commit == f.Commit && a.Chain == f.Chain
	})
}
