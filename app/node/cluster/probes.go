package cluster

import (
	"context"
	"io"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/syncer"
	"holdfast/sync/transport"
)

// probeTimeout is short, because somebody may be waiting for the result and a firewall that drops packets never answers.
const probeTimeout = 5 * time.Second

// ProbeResult says whether a device could be reached directly. Readiness reports carry the values, so they never change.
type ProbeResult string

// The results of a probe.
const (
	Reached     ProbeResult = "reached"
	NoAddress   ProbeResult = "no_address"
	Unreachable ProbeResult = "unreachable"
	Refused     ProbeResult = "refused" // it answered, but works offline, or its certificate or clock was not accepted
)

// The byte with which a device answers a probe.
const (
	probeDeclined byte = iota
	probeAccepted
)

// IsPaused reports whether this device works offline.
func (s *Service) IsPaused() bool { return s.syncer.Status().State == syncer.Paused }

// answerProbes tells each device that probes this one whether it would get a session, until the port closes.
func (s *Service) answerProbes() {
	listener := s.listener.Protocol(transport.Probe)
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		answer := probeAccepted
		if s.IsPaused() {
			answer = probeDeclined
		}
		_ = conn.SetDeadline(time.Now().Add(probeTimeout))
		_, _ = conn.Write([]byte{answer}) // A failure is the prober's result.
		_ = conn.Close()
	}
}

// Probe dials a device at the addresses that sync would use in an outage, and never through a node or gateway. It returns the address
// that the result is about.
func (s *Service) Probe(ctx context.Context, device record.DeviceID) (result ProbeResult, address string) {
	addresses := s.syncer.AddressesOf(device)
	if len(addresses) == 0 {
		return NoAddress, ""
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	type attempt struct {
		result  ProbeResult
		address string
	}
	attempts, best := make(chan attempt), attempt{Unreachable, addresses[0]}
	for _, address := range addresses {
		go func() { attempts <- attempt{s.probeAt(ctx, device, address), address} }()
	}
	for range addresses {
		if next := <-attempts; next.result != Unreachable && best.result == Unreachable {
			best = next
			cancel()
		}
	}
	return best.result, best.address
}

// probeAt probes one address. Another device that answers there, as at a loopback address, counts as no answer.
func (s *Service) probeAt(ctx context.Context, device record.DeviceID, address string) ProbeResult {
	conn, err := s.dialer.Dial(ctx, address, transport.Probe, device)
	if fault.Is(err, fault.ClockSkewed) || fault.Is(err, enrol.CertificateExpired) {
		return Refused
	}
	if err != nil {
		return Unreachable
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	var answer [1]byte
	if _, err := io.ReadFull(conn, answer[:]); err != nil {
		return Unreachable
	}
	if answer[0] != probeAccepted {
		return Refused
	}
	return Reached
}
