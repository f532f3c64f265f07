package desk

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/record"
)

// AsOf returns a record, which may be nil, as it stood at an instant; see finishing.AsOf. It is nil if it was created or imported later.
func (d *Desk) AsOf(state *record.State, at clock.Stamp) (*record.State, error) {
	switch {
	case state == nil || state.IsPlaceholder() || state.Changed.At <= at:
		return state, nil
	case max(state.Created.At, state.Created.When()) > at:
		return nil, nil
	}
	history, err := d.AppliedHistory(state.ID)
	return finishing.AsOf(state, history, at), err
}

// WhenFinished returns the other records as they stood when one became final, or c itself unless it is. Work that was done offline
// before then is included.
func (c *RecordCache) WhenFinished(state *record.State) *RecordCache {
	if !c.desk.IsFinal(state) {
		return c
	}
	return c.desk.RecordsFrom(pastReader{c, state})
}

type pastReader struct {
	present *RecordCache // keeps any read error
	final   *record.State
}

// Committed implements record.Reader.
func (p pastReader) Committed(id record.ID) (*record.State, error) {
	if id == p.final.ID {
		return p.final, nil
	}
	state, err := p.present.desk.AsOf(p.present.Get(id), finishing.FinishedAt(p.final))
	p.present.Fail(err)
	return state, nil
}
