package discovery

import (
	"cmp"
	"net/netip"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// Sighting is what is known of one device. It is stored again only when a scan finds something different.
type Sighting struct {
	Device  Device    `json:"device"`
	At      time.Time `json:"at"`
	Missing bool      `json:"missing,omitempty"` // the scan at At was the first that did not find the device
	// ReadAt is earlier than At if the device's values were kept from an earlier scan.
	ReadAt time.Time `json:"readAt"`
	// FormerKey is the address by which the device was known before SNMP identified it.
	FormerKey string `json:"formerKey,omitempty"`
}

// Finding is the newest sighting of a device in a range.
type Finding struct {
	Sighting
	// Records holds one record for each computer that has reported the device, so that offline scans never conflict.
	Records []*record.State
}

// FindingID returns the id of the record in which a scanning computer reports a device.
func FindingID(r Range, scanner record.ID, device *Device) record.ID {
	return uuid.NewSHA1(r.ID, []byte(r.Site+" "+scanner.String()+" "+device.Key()))
}

// FindingsOf merges the finding records of a range, and returns the findings at its present addresses, newest first.
func FindingsOf(r Range, records []*record.State) (findings []*Finding) {
	byKey := map[string]*Finding{}
	for _, state := range records {
		sighting, ok := decodeResult[Sighting](state)
		if !ok || state.Space.Site() != r.Site {
			continue
		}
		f := byKey[sighting.Device.Key()]
		if f == nil {
			f = &Finding{Sighting: sighting}
			byKey[sighting.Device.Key()], findings = f, append(findings, f)
		}
		if f.Records = append(f.Records, state); sighting.At.After(f.At) {
			f.Sighting = sighting
		}
	}
	for _, f := range findings {
		if former := byKey[f.FormerKey]; former != nil { // so that an ignored device stays ignored
			f.Records = append(f.Records, former.Records...)
		}
	}
	slices.SortStableFunc(findings, func(a, b *Finding) int { return b.ReadAt.Compare(a.ReadAt) })
	addresses, _ := Expand(r.Addresses, r.Exclusions) // an invalid range has no findings
	return slices.DeleteFunc(findings, func(f *Finding) bool { return !Contains(addresses, f.Device.Address) })
}

// Ignores reports whether somebody has ignored a proposal for this device.
func (f *Finding) Ignores(proposal string) bool {
	return slices.ContainsFunc(f.Records, func(state *record.State) bool { return slices.Contains(state.Texts(FieldIgnored), proposal) })
}

// mayBe reports whether the device that now has the finding's address is probably the same one. After an absence, that takes a host name.
func (f *Finding) mayBe(d *Device) bool {
	return f.Device.DNSName == d.DNSName && (!f.Missing || d.DNSName != "")
}

// Updates returns the sightings to store after a scan that has ended. known is a result of FindingsOf, and found is sorted by address.
func Updates(known []*Finding, found []Device, scan Progress) (updates []Sighting) {
	previous, seen := map[string]*Finding{}, map[string]bool{}
	for _, f := range known {
		previous[f.Device.Key()] = f
	}
	report := func(s Sighting) {
		key := s.Device.Key()
		if seen[key] {
			return // another address of the same device
		}
		seen[key], s.At = true, scan.Updated
		if before := previous[key]; before != nil {
			s.Device.DNSName, s.FormerKey = cmp.Or(s.Device.DNSName, before.Device.DNSName), before.FormerKey
			isSame := EncodeResult(Sighting{Device: s.Device}).Equal(EncodeResult(Sighting{Device: before.Device}))
			if isSame && s.Missing == before.Missing {
				return
			}
			if !s.At.After(before.At) { // the other computer's clock is ahead
				s.At = before.At.Add(time.Millisecond)
			}
		} else if former := previous[s.Device.Address.String()]; former != nil && former.mayBe(&s.Device) {
			s.FormerKey = former.Device.Key()
		}
		updates = append(updates, s)
	}
	var unread []Device
	for _, d := range found {
		if d.HasSNMP && d.Problem == "" {
			report(Sighting{Device: d, ReadAt: scan.Updated})
		} else {
			unread = append(unread, d)
		}
	}
	// A wrong credential must not turn a known switch into one new anonymous device and one that is missing.
	identified := map[netip.Addr]*Finding{}
	for _, f := range slices.Backward(known) {
		if f.Device.HasSNMP && !seen[f.Device.Key()] {
			identified[f.Device.Address] = f
		}
	}
	for _, d := range unread {
		s := Sighting{Device: d, ReadAt: scan.Updated}
		if f := identified[d.Address]; f != nil && (!f.Missing || f.mayBe(&d)) {
			s = f.Sighting
			s.Missing, s.Device.Problem = false, cmp.Or(d.Problem, Silent)
		}
		report(s)
	}
	for _, f := range known {
		if scan.WouldFind(&f.Device) {
			report(Sighting{Device: f.Device, Missing: true, ReadAt: f.ReadAt})
		}
	}
	return updates
}
