package transport

import (
	"net"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
)

// ReachableAddresses returns the addresses at which others can reach a port that listens at address. That is the address itself or, if
// it listens on all interfaces, up to limit.AddressesMax of the machine's addresses in the order routable, IPv4 link-local, loopback.
func ReachableAddresses(address string) ([]string, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, fault.Wrap(
			err, fault.Invalid, "transport.Reachable",
			i18n.T("transport.invalidAddress", "The address {{.address}} is not valid.", "address", address),
		)
	}
	if ip := net.ParseIP(host); host != "" && (ip == nil || !ip.IsUnspecified()) {
		return []string{address}, nil
	}
	interfaces, err := net.InterfaceAddrs()
	if err != nil {
		return nil, fault.Wrap(
			err, fault.Unavailable, "transport.Reachable",
			i18n.T("transport.noInterfaces", "This computer's network addresses could not be listed."),
		)
	}
	var network, linkLocal, loopback []string
	for _, a := range interfaces {
		prefix, isNet := a.(*net.IPNet)
		if !isNet || prefix.IP.IsLinkLocalUnicast() && prefix.IP.To4() == nil {
			continue // a link-local IPv6 address is useless without the other side's interface name
		}
		switch joined := net.JoinHostPort(prefix.IP.String(), port); {
		case prefix.IP.IsLoopback():
			loopback = append(loopback, joined)
		case prefix.IP.IsLinkLocalUnicast():
			linkLocal = append(linkLocal, joined)
		default:
			network = append(network, joined)
		}
	}
	all := slices.Concat(network, linkLocal, loopback)
	return all[:min(len(all), limit.AddressesMax)], nil
}
