package audit

import (
	"encoding/json"
	"io"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// Writer writes a history file. Its methods return the errors of the underlying writer.
type Writer struct {
	out   *json.Encoder
	chain record.Hash
}

// NewWriter begins a history on w, which the caller buffers, flushes and closes.
func NewWriter(w io.Writer, head Head) (*Writer, error) {
	head.Format = FormatVersion
	out := json.NewEncoder(w)
	return &Writer{out: out}, out.Encode(head)
}

// Device adds an author, before the first of its edits.
func (w *Writer) Device(d Device) error { return w.out.Encode(d) }

// Commit writes the next commit of a space, starting at number 1, and sets its chain hash. For an erased commit that hash is after.
func (w *Writer) Commit(c *Commit, after record.Hash) error {
	if c.Number == 1 {
		w.chain = record.Hash{}
	}
	if w.chain = record.ChainHash(w.chain, c.Outcome); c.Removed {
		w.chain = after
	}
	c.Chain = w.chain.String()
	return w.out.Encode(c)
}

// End closes the current space, whose replica is at frontier f. It fails with Altered if the written commits do not lead to f.
func (w *Writer) End(f record.Frontier) error {
	if w.chain != f.Chain {
		return fault.Newf(Altered, "audit.Writer.End",
			"The history of %q on this device is not the one that was agreed. Run “holdfast doctor”, and export it on another device.",
			f.Space)
	}
	return w.out.Encode(End{Space: f.Space, Last: f.Commit, Chain: f.Chain.String()})
}
