package icalendar

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
)

// zoneRulesEnd is as far as the daylight saving rules of a VTIMEZONE are expanded.
var zoneRulesEnd = time.Date(2100, time.January, 1, 0, 0, 0, 0, time.UTC)

// zone resolves a TZID. An IANA name comes first, because the time zone database knows a zone's whole history, then the file's own
// VTIMEZONE, then the names that Windows uses. An unknown zone is noted and read as the default zone.
func (f *file) zone(id string) *time.Location {
	zone, seen := f.zones[id]
	if !seen {
		if zone = ianaZone(id); zone == nil {
			zone = cmp.Or(f.definedZone(id), ics.WindowsTimezoneToIANA(id))
		}
		f.zones[id] = zone
	}
	if zone == nil {
		f.unknownZone = id
		return f.defaultZone
	}
	return zone
}

// ianaZone returns the zone with an IANA name, or nil if the name is unknown, empty or "Local".
func ianaZone(name string) *time.Location {
	zone, err := time.LoadLocation(name)
	if err != nil || name == "" || zone == time.Local {
		return nil
	}
	return zone
}

// transition is a change of a zone's UTC offset. Offsets are in seconds east of UTC.
type transition struct {
	at            time.Time
	before, after int
}

// definedZone builds a zone from the file's VTIMEZONE with that id. It returns nil if there is none or it cannot be read.
func (f *file) definedZone(id string) *time.Location {
	for _, definition := range f.calendar.Timezones() {
		// Some programs end the id with a colon, which a TZID parameter without quotes cannot contain.
		if strings.TrimSuffix(valueOf(&definition.ComponentBase, ics.ComponentPropertyTzid), ":") != strings.TrimSuffix(id, ":") {
			continue
		}
		var transitions []transition
		for _, component := range definition.Components {
			switch observance := component.(type) {
			case *ics.Standard:
				transitions = append(transitions, f.transitions(&observance.ComponentBase)...)
			case *ics.Daylight:
				transitions = append(transitions, f.transitions(&observance.ComponentBase)...)
			}
		}
		return zoneOf(id, transitions)
	}
	return nil
}

// transitions returns the offset changes of a VTIMEZONE's STANDARD or DAYLIGHT block, with its rules expanded up to zoneRulesEnd, or nil if
// the block cannot be read.
func (f *file) transitions(observance *ics.ComponentBase) []transition {
	before, hasBefore := utcOffset(valueOf(observance, ics.ComponentProperty(ics.PropertyTzoffsetfrom)))
	after, hasAfter := utcOffset(valueOf(observance, ics.ComponentProperty(ics.PropertyTzoffsetto)))
	zone := time.FixedZone("", before)
	first, hasFirst := parseMoment(valueOf(observance, ics.ComponentPropertyDtStart), zone, zone)
	if !hasBefore || !hasAfter || !hasFirst {
		return nil
	}
	onsets := []moment{first}
	for _, property := range observance.GetProperties(ics.ComponentPropertyRrule) {
		repeated, err := f.expandRule(property.Value, first, zoneRulesEnd)
		if err != nil {
			return nil
		}
		onsets = append(onsets, repeated...)
	}
	for _, property := range observance.GetProperties(ics.ComponentPropertyRdate) {
		for value := range strings.SplitSeq(property.Value, ",") {
			if onset, valid := parseMoment(value, zone, zone); valid {
				onsets = append(onsets, onset)
			}
		}
	}
	transitions := make([]transition, len(onsets))
	for i, onset := range onsets {
		transitions[i] = transition{at: onset.instant(), before: before, after: after}
	}
	return transitions
}

// utcOffset reads "+0530" or "-000115" as seconds.
func utcOffset(text string) (seconds int, valid bool) {
	for _, layout := range []string{"-0700", "-070000"} {
		if at, err := time.Parse(layout, text); err == nil {
			_, seconds = at.Zone()
			return seconds, true
		}
	}
	return 0, false
}

// zoneOf builds a time zone from transitions, which it sorts in place, or returns nil if there are none or they are unusable. It goes
// through TZif version 2 (RFC 8536), the only form in which package time accepts a zone with several offsets.
func zoneOf(name string, transitions []transition) *time.Location {
	if len(transitions) == 0 {
		return nil
	}
	slices.SortFunc(transitions, func(a, b transition) int { return a.at.Compare(b.at) })
	offsets := []int{transitions[0].before} // the first applies before all transitions
	var instants, indexes, types []byte
	for _, change := range transitions {
		index := slices.Index(offsets[1:], change.after) + 1
		if index == 0 {
			index, offsets = len(offsets), append(offsets, change.after)
		}
		if index > math.MaxUint8 {
			return nil
		}
		instants = binary.BigEndian.AppendUint64(instants, uint64(change.at.Unix()))
		indexes = append(indexes, byte(index))
	}
	for _, offset := range offsets {
		types = append(binary.BigEndian.AppendUint32(types, uint32(offset)), 0, 0)
	}
	abbreviations := []byte{0}
	data := slices.Concat(
		tzifHeader(0, 0, 0), // an empty version 1 block
		tzifHeader(len(transitions), len(offsets), len(abbreviations)), instants, indexes, types, abbreviations,
	)
	zone, err := time.LoadLocationFromTZData(name, data)
	if err != nil {
		return nil
	}
	return zone
}

// tzifHeader returns a TZif version 2 header with the given counts and no leap seconds.
func tzifHeader(transitions, types, abbreviationBytes int) []byte {
	const reservedBytes = 15
	header := append([]byte("TZif2"), make([]byte, reservedBytes)...)
	for _, count := range []int{0, 0, 0, transitions, types, abbreviationBytes} {
		header = binary.BigEndian.AppendUint32(header, uint32(count))
	}
	return header
}
