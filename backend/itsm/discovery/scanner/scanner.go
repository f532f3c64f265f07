// Package scanner examines the addresses of a discovery range with ping, SNMP and reverse DNS. It contacts no other address than those and
// the DNS server, whatever the devices report about their neighbours.
package scanner

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"holdfast/backend/itsm/discovery"
	"holdfast/backend/itsm/monitoring/check"
	"holdfast/backend/itsm/monitoring/probe"
)

const (
	// addressesAtOnce is high because most of a scan is waiting for addresses that nobody uses.
	addressesAtOnce = 64
	pingTimeout     = 1900 * time.Millisecond // allows two echo requests, a second apart
	dnsTimeout      = 3 * time.Second
)

// Scanner scans one range once. Progress may be called while it runs.
type Scanner struct {
	settings    discovery.Range
	credentials []discovery.SNMPCredential
	addresses   []netip.Addr
	turns       <-chan time.Time // each request takes one

	mu       sync.Mutex
	progress discovery.Progress
	found    []discovery.Device
}

// New returns a scanner that tries the credentials in order. It fails if the range is invalid.
func New(r discovery.Range, credentials []discovery.SNMPCredential) (*Scanner, error) {
	if err := r.Validate(); err != nil {
		return nil, err
	}
	addresses, err := discovery.Expand(r.Addresses, r.Exclusions)
	return &Scanner{
		settings: r, credentials: credentials, addresses: addresses,
		progress: discovery.Progress{Status: discovery.Running, Total: len(addresses), TriesPing: r.Ping, TriesSNMP: len(credentials) > 0},
	}, err
}

// Progress returns the counts so far, without times.
func (s *Scanner) Progress() discovery.Progress {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.progress
}

// Run returns the devices that answered, by address. If ctx ends, it returns those that it has examined completely.
func (s *Scanner) Run(ctx context.Context) []discovery.Device {
	s.turns = time.Tick(time.Second / time.Duration(s.settings.Rate))
	var running errgroup.Group
	running.SetLimit(min(addressesAtOnce, 4*int(s.settings.Rate)))
	for _, address := range s.addresses {
		if ctx.Err() != nil {
			break
		}
		running.Go(func() error {
			s.examine(ctx, address)
			return nil
		})
	}
	_ = running.Wait() // no function returns an error
	slices.SortFunc(s.found, func(a, b discovery.Device) int { return a.Address.Compare(b.Address) })
	return s.found
}

// examine records the device at an address. It tries SNMP even without an echo reply, because firewalls often drop ping.
func (s *Scanner) examine(ctx context.Context, address netip.Addr) {
	echoed, denied := s.ping(ctx, address)
	retries := 1
	if echoed { // a busy agent is worth waiting for, and an unused address is not
		retries = 3
	}
	device := s.query(ctx, address, retries)
	device.Address = address
	answered := echoed || device.HasSNMP || device.Problem == discovery.Rejected
	if answered && s.settings.ReverseDNS {
		device.DNSName = s.lookUp(ctx, address)
	}
	if ctx.Err() != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if answered {
		s.found = append(s.found, device)
	}
	p := &s.progress
	p.Done, p.Found, p.PingDenied = p.Done+1, len(s.found), p.PingDenied || denied
	if device.HasSNMP {
		p.WithSNMP++
	} else if device.Problem == discovery.Rejected {
		p.Rejected++
	}
}

// awaitTurn waits until the rate limit allows another request. It returns false if ctx ends first.
func (s *Scanner) awaitTurn(ctx context.Context) bool {
	select {
	case <-s.turns:
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// ping reports whether an address answered an echo request, or whether this computer may not send one.
func (s *Scanner) ping(ctx context.Context, address netip.Addr) (echoed, denied bool) {
	if !s.settings.Ping || !s.awaitTurn(ctx) {
		return false, false
	}
	limited, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()
	result := probe.Prober{}.Probe(limited, check.Check{Method: check.Ping, Target: address.String()})
	if result.Duration >= time.Second {
		s.awaitTurn(ctx) // for the second echo request
	}
	return result.Outcome == check.Passed, result.Outcome == check.Unknown
}

// lookUp returns the host name of an address, or "".
func (s *Scanner) lookUp(ctx context.Context, address netip.Addr) string {
	if !s.awaitTurn(ctx) {
		return ""
	}
	resolver := net.DefaultResolver
	if server := s.settings.Resolver(); server.IsValid() {
		resolver = &net.Resolver{PreferGo: true, Dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, network, server.String())
		}}
	}
	ctx, cancel := context.WithTimeout(ctx, dnsTimeout)
	defer cancel()
	names, _ := resolver.LookupAddr(ctx, address.String()) // many addresses have no name
	if len(names) == 0 {
		return ""
	}
	return strings.TrimSuffix(slices.Min(names), ".") // servers rotate their answers
}
