package audit

import (
	"encoding/json"
	"io"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Writer writes a history file. Its methods return the errors of the underlying writer.
type Writer struct {
	out   *json.Encoder
	chain record.Hash

	// Only for an excerpt, by the current space:
	unsigned map[record.Incarnation]bool // whose last written edit has no signature yet
	last     *End                        // the last written commit; nil if there is none
}

// NewWriter writes the first line of an exported history to w and returns a writer for the rest. The caller buffers, flushes and closes
// w.
func NewWriter(w io.Writer, head Head) (*Writer, error) {
	head.Format = FormatVersion
	out := json.NewEncoder(w)
	return &Writer{out: out}, out.Encode(head)
}

// WriteDevice writes the line that introduces a device and its public key. It must precede the device's first edit.
func (w *Writer) WriteDevice(d Device) error { return w.out.Encode(d) }

// WriteCommit sets the chain hash of a space's next commit and writes it. Commits start at number 1. The chain hash of an erased commit
// (c.Removed) cannot be computed, so the caller supplies it in after, which is ignored for other commits.
func (w *Writer) WriteCommit(c *Commit, after record.Hash) error {
	w.advance(c, after)
	return w.out.Encode(c)
}

// advance extends the chain by a commit and sets c.Chain. It returns the chain hash before the commit.
func (w *Writer) advance(c *Commit, after record.Hash) (before record.Hash) {
	if c.Number == 1 {
		w.chain = record.Hash{}
	}
	before = w.chain
	if w.chain = record.ChainHash(before, c.Outcome); c.Removed {
		w.chain = after
	}
	c.Chain = w.chain.String()
	return before
}

// NewExcerptWriter is like NewWriter for an excerpt, whose commits are passed to Offer.
func NewExcerptWriter(w io.Writer, head Head) (*Writer, error) {
	head.Format = ExcerptFormat
	out := json.NewEncoder(w)
	return &Writer{out: out, unsigned: map[record.Incarnation]bool{}}, out.Encode(head)
}

// Offer adds a commit to an excerpt of the history, and must be called for every commit in order. A commit that is not wanted or was erased
// is left out, except for its header if the signature of a written edit depends on it. by is the device incarnation that made the commit's
// edit.
func (w *Writer) Offer(c *Commit, after record.Hash, by record.Incarnation, isWanted bool) error {
	c.Before = w.advance(c, after).String()
	if !isWanted || c.Removed {
		if !w.unsigned[by] {
			return nil
		}
		c.Withheld, c.Removed, c.Payload, c.Outcome = true, false, nil, nil
	}
	w.unsigned[by], w.last = len(c.Signature) == 0, &End{Space: c.Space, Last: c.Number, Chain: c.Chain}
	return w.out.Encode(c)
}

// WriteEnd closes the current space, whose replica is at frontier f. It fails with Altered if the written commits do not lead to f. In
// an excerpt, a space ends with its last written commit.
func (w *Writer) WriteEnd(f record.Frontier) error {
	if w.chain != f.Chain {
		return fault.New(Altered, "audit.Writer.End",
			i18n.T(
				"auditLog.localAltered",
				"The history of “{{.space}}” on this device differs from the committed one. Run “holdfast doctor”, and export the history on another device.",
				"space", f.Space,
			))
	}
	if w.unsigned == nil {
		return w.out.Encode(End{Space: f.Space, Last: f.Commit, Chain: f.Chain.String()})
	}
	clear(w.unsigned)
	last := w.last
	if w.last = nil; last == nil {
		return nil
	}
	return w.out.Encode(last)
}
