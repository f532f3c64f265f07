package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
)

// MajorOutages returns the outage records of a major incident. Unless it was rejected, those of the other declarations follow.
func MajorOutages(records *desk.RecordCache, state *record.State) []*record.State {
	if isRejected(state) {
		return records.Linked(outage.Kind, state)
	}
	return outagesOf(records, slices.Insert(Declarations(records, state), 0, state))
}

func outagesOf(records *desk.RecordCache, majors []*record.State) (outages []*record.State) {
	for _, state := range majors {
		for _, linked := range records.Linked(outage.Kind, state) {
			if !containsRecord(outages, linked) {
				outages = append(outages, linked)
			}
		}
	}
	return outages
}

func containsRecord(states []*record.State, state *record.State) bool {
	return slices.ContainsFunc(states, func(other *record.State) bool { return other.ID == state.ID })
}

// CombinedOutage returns an outage record combined with those that repeat it because the outage was declared or published twice.
func CombinedOutage(records *desk.RecordCache, state *record.State) outage.Combined {
	type key record.ID
	return desk.Memoise(records, key(state.ID), func() outage.Combined {
		if majors := records.Linked(major.Kind, state); len(majors) > 0 {
			for _, combined := range outage.Combine(outagesOf(records, Declarations(records, majors[0]))) {
				if containsRecord(combined.Records, state) {
					return combined
				}
			}
		}
		return outage.Combine([]*record.State{state})[0]
	})
}
