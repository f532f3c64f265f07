package outage

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// Combined is one outage that has one or more records. It has their earliest start and all their services.
type Combined struct {
	Outage
	Records  []*record.State // the first gives the title
	Services []record.ID
}

// Combine groups the outage records of one major incident and its duplicates. Records are one outage if they have the same extent and
// either the same end, or the same services at overlapping times.
func Combine(states []*record.State) (all []Combined) {
	for _, state := range states {
		period, services := FromRecord(state), state.Refs(FieldServices)
		at := slices.IndexFunc(all, func(c Combined) bool { return c.isRepeatedBy(state) })
		if at < 0 {
			all = append(all, Combined{period, []*record.State{state}, services})
			continue
		}
		c := &all[at]
		c.Absorb(period)
		c.From, c.Records = clock.Earlier(c.From, period.From), append(c.Records, state)
		c.Services = append(c.Services, slices.DeleteFunc(services, func(id record.ID) bool { return slices.Contains(c.Services, id) })...)
	}
	return all
}

func (c *Combined) isRepeatedBy(state *record.State) bool {
	other := FromRecord(state)
	if other.Extent != c.Extent || other.Extent == Maintenance {
		return false
	}
	overlaps := (c.To.IsZero() || other.From.Before(c.To)) && (other.To.IsZero() || c.From.Before(other.To))
	if overlaps && len(c.Services) > 0 && slices.Equal(c.Services, state.Refs(FieldServices)) {
		return true
	}
	// Records for different services that people have linked to one and the same major incident are separate on purpose.
	own, first := record.LinksOf(state), record.LinksOf(c.Records[0])
	return other.To.Equal(c.To) && len(own) > 0 && len(first) > 0 &&
		!slices.ContainsFunc(own, func(l record.Link) bool { return slices.Contains(first, l) })
}

// Newest returns the record whose message was written last.
func (c *Combined) Newest() *record.State {
	return slices.MaxFunc(c.Records, func(a, b *record.State) int { return cmp.Compare(WrittenAt(a), WrittenAt(b)) })
}

// WrittenAt returns when an outage record's message was written, or else when the record was created.
func WrittenAt(state *record.State) clock.Stamp {
	return max(state.Created.At, state.Origin(FieldMessage).When())
}
