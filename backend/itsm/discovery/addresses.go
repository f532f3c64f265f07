package discovery

import (
	"maps"
	"net/netip"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// AddressesMax limits the addresses of one range, before its exclusions.
const AddressesMax = 4096

// span is a run of consecutive addresses, including both ends.
type span struct{ first, last netip.Addr }

func (s span) contains(a netip.Addr) bool { return s.first.Compare(a) <= 0 && a.Compare(s.last) <= 0 }

// Expand returns the sorted addresses that included names and excluded does not. Both are lists of addresses, CIDR networks and spans.
func Expand(included, excluded string) ([]netip.Addr, error) {
	wanted, err := parseSpans(included, true)
	if err != nil {
		return nil, err
	}
	unwanted, err := parseSpans(excluded, false)
	if err != nil {
		return nil, err
	}
	all := map[netip.Addr]bool{}
	for _, s := range wanted {
		for a := s.first; s.contains(a); a = a.Next() {
			if all[a] = true; len(all) > AddressesMax {
				return nil, invalid(i18n.T(
					"netscan.tooLarge", "A range can have at most {{.maximum}} addresses. Split it into several ranges.",
					"maximum", i18n.Number(AddressesMax),
				))
			}
		}
	}
	addresses := slices.DeleteFunc(slices.SortedFunc(maps.Keys(all), netip.Addr.Compare), func(a netip.Addr) bool {
		return slices.ContainsFunc(unwanted, func(s span) bool { return s.contains(a) })
	})
	for _, a := range addresses {
		if !a.IsGlobalUnicast() && !a.IsLoopback() || a.Is4In6() {
			return nil, invalid(i18n.T(
				"netscan.notUnicast", "{{.address}} is a multicast, broadcast, link-local or reserved address. Remove it from the range.",
				"address", a.String(),
			))
		}
	}
	if len(addresses) == 0 {
		return nil, invalid(i18n.T("netscan.noAddresses", "The range is empty. Enter at least one address that is not excluded."))
	}
	return addresses, nil
}

// Contains reports whether a result of Expand has an address.
func Contains(sorted []netip.Addr, address netip.Addr) bool {
	_, found := slices.BinarySearchFunc(sorted, address, netip.Addr.Compare)
	return found
}

// parseSpans reads a list that is separated by commas, semicolons or white space.
func parseSpans(list string, hostsOnly bool) (spans []span, err error) {
	isSeparator := func(r rune) bool { return r == ',' || r == ';' || unicode.IsSpace(r) }
	for _, entry := range strings.FieldsFunc(strings.ReplaceAll(list, " - ", "-"), isSeparator) {
		s, ok := parseSpan(entry, hostsOnly)
		if !ok {
			return nil, invalid(i18n.T(
				"netscan.invalidAddress",
				"“{{.entry}}” is not an IP address or a network. Write it like 192.0.2.7, 192.0.2.0/24 or 192.0.2.10-192.0.2.50.",
				"entry", entry,
			))
		}
		spans = append(spans, s)
	}
	return spans, nil
}

// parseSpan reads one entry. hostsOnly leaves out the network and broadcast addresses of an IPv4 network.
func parseSpan(entry string, hostsOnly bool) (s span, ok bool) {
	if network, err := netip.ParsePrefix(entry); err == nil {
		s.first = network.Masked().Addr()
		last := s.first.AsSlice()
		for bit := network.Bits(); bit < s.first.BitLen(); bit++ {
			last[bit/8] |= 0x80 >> (bit % 8)
		}
		s.last, ok = netip.AddrFromSlice(last)
		if hostsOnly && s.first.Is4() && network.Bits() < 31 {
			s = span{s.first.Next(), s.last.Prev()}
		}
		return s, ok
	}
	from, to, isSpan := strings.Cut(entry, "-")
	if !isSpan {
		to = from
	} else if !strings.ContainsAny(to, ".:") { // 192.0.2.10-50
		to = from[:strings.LastIndex(from, ".")+1] + to
	}
	s.first, _ = netip.ParseAddr(from) // an error leaves the address invalid
	s.last, _ = netip.ParseAddr(to)
	return s, s.first.IsValid() && s.first.BitLen() == s.last.BitLen() && !s.last.Less(s.first) && !strings.Contains(entry, "%")
}

func invalid(message i18n.Text) error { return fault.New(fault.Invalid, "discovery.Validate", message) }
