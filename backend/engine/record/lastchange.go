package record

import (
	"slices"

	"holdfast/backend/core/clock"
)

// LastChange gives when the record was changed last. What an import brought was changed when its source says so, not when it was brought, nor when one of the
// fields beside it says that something became of it.
func (s *State) LastChange(beside ...string) clock.Stamp {
	last := clock.Stamp(0)
	take := func(of *Origin) {
		if of.Edit == s.Changed.Edit {
			last = max(last, of.On)
		}
	}
	take(&s.Created)
	for name, field := range s.Fields {
		if slices.Contains(beside, name) {
			continue
		}
		for i := range field.Values {
			take(&field.Values[i].Origin)
		}
		for i := range field.Items {
			take(&field.Items[i].Origin)
		}
	}
	if last == 0 || last > s.Changed.At {
		return s.Changed.At
	}
	return last
}
