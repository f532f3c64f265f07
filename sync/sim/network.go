package sim

import (
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// link is a connection between two devices with a session at each end.
type link struct {
	ends     [2]*endpoint
	slow     bool
	tampered bool // messages were dropped, duplicated or reordered, unlike on a real connection, so the session may end
}

type endpoint struct {
	device  *device
	session *session.Session
	inbox   [][]byte // frames in flight to this endpoint, oldest first
	link    *link
}

// peer returns the other end of this endpoint's simulated connection.
func (e *endpoint) peer() *endpoint {
	if e.link.ends[0] == e {
		return e.link.ends[1]
	}
	return e.link.ends[0]
}

// network connects devices and delivers, delays, drops, duplicates and reorders their messages.
type network struct{ *world }

// network returns the world's simulated network.
func (w *world) network() network { return network{w} }

// connectRandomPair connects two random devices, unless they share an ID, are partitioned or are already linked.
func (n network) connectRandomPair() error {
	a, b := pick(n.world, n.devices), pick(n.world, n.devices)
	if a.ID() == b.ID() || n.partitionSide[a] != n.partitionSide[b] || n.areLinked(a, b) {
		return nil
	}
	return n.connect(a, b)
}

func (n network) areLinked(a, b *device) bool {
	return slices.ContainsFunc(n.links, func(l *link) bool {
		return l.ends[0].device == a && l.ends[1].device == b || l.ends[0].device == b && l.ends[1].device == a
	})
}

// connect starts a session between two devices and sends their Hellos. If one knows that the other is revoked, it starts none and
// carries out a requested wipe instead. Nor does it start one if a device of an earlier release refuses the spare laptop.
func (n network) connect(a, b *device) error {
	if refused, err := n.isEitherRevoked(a, b); err != nil || refused {
		n.tally["refused an outcast"] += btoi(refused)
		if err != nil {
			return err
		}
		return n.wipeIfRequested(a, b)
	}
	if !n.admissions().mayConnect(a, b) {
		return nil
	}
	n.tracef("%s and %s connect", a.name, b.name)
	var common []record.Space
	for _, space := range a.spaces {
		if slices.Contains(b.spaces, space) {
			common = append(common, space)
		}
	}
	var generations [2]session.Generations
	for i, d := range []*device{a, b} {
		var err error
		if generations[i], err = n.sessionGenerations(d); err != nil {
			return err
		}
	}
	l := &link{slow: n.chance(15)}
	var configs [2]session.Config
	for i, d := range []*device{a, b} {
		configs[i] = session.Config{
			Self: d.ID(), Peer: []*device{b, a}[i].ID(), Cluster: clusterName, Spaces: common, CommitsFromRaft: d.activeIn != nil,
			Generation: d.raftGeneration(), Generations: generations[i], Devices: admissionRoster{n.admissions(), d},
			Snapshots: session.SnapshotsOf(d.store), SnapshotAbove: 1 + n.rand.Uint64N(20), Claims: d.claims,
			Trusted: []*device{b, a}[i].node,
		}
	}
	n.teams().addToSessions([2]*device{a, b}, &configs)
	for i, d := range []*device{a, b} {
		l.ends[i] = &endpoint{device: d, link: l, session: session.New(configs[i], d.store)}
	}
	n.links = append(n.links, l)
	for _, e := range l.ends {
		n.send(e, e.session.Start())
	}
	return nil
}

// send encodes messages and puts them in flight to the other end of the link.
func (n network) send(from *endpoint, messages []session.Message) {
	to := from.peer()
	for _, m := range messages {
		n.teams().checkSent(from.device, to.device, m)
		frame, err := session.Encode(m)
		if err != nil {
			panic(err) // A session has just built this message, so it must encode.
		}
		to.inbox = append(to.inbox, frame)
	}
}

// cut ends both sessions of a link and removes it, losing the frames in flight.
func (n network) cut(l *link) {
	for _, e := range l.ends {
		e.session.End()
	}
	n.links = slices.DeleteFunc(n.links, func(other *link) bool { return other == l })
}

// disconnect cuts all of a device's links.
func (n network) disconnect(d *device) {
	for _, l := range slices.Clone(n.links) {
		if l.ends[0].device == d || l.ends[1].device == d {
			n.cut(l)
		}
	}
}

// cutRandomLink cuts one link, if there is any.
func (n network) cutRandomLink() error {
	if len(n.links) > 0 {
		l := pick(n.world, n.links)
		n.tracef("%s and %s are cut", l.ends[0].device.name, l.ends[1].device.name)
		n.cut(l)
	}
	return nil
}

// partition splits the devices into two random sides and cuts the links between them, or with equal chance removes the partition.
func (n network) partition() error {
	clear(n.partitionSide)
	if n.chance(50) {
		for _, d := range n.devices {
			n.partitionSide[d] = n.chance(50)
		}
	}
	n.tracef("the network is parted anew")
	for _, l := range slices.Clone(n.links) {
		if n.partitionSide[l.ends[0].device] != n.partitionSide[l.ends[1].device] {
			n.cut(l)
		}
	}
	return nil
}

// endpointsWithFrames returns the endpoints that have frames in flight.
func (n network) endpointsWithFrames() []*endpoint {
	var all []*endpoint
	for _, l := range n.links {
		for _, e := range l.ends {
			if len(e.inbox) > 0 {
				all = append(all, e)
			}
		}
	}
	return all
}

// duplicateFrame makes a frame arrive twice.
func (n network) duplicateFrame() error {
	n.tamper("comes twice", func(frames [][]byte) [][]byte { return slices.Insert(frames, 0, frames[0]) })
	return nil
}

// dropFrame discards a frame in flight.
func (n network) dropFrame() error {
	n.tamper("is lost", func(frames [][]byte) [][]byte { return slices.Delete(frames, 0, 1) })
	return nil
}

// reorderFrame delays a frame until after all that follow it.
func (n network) reorderFrame() error {
	n.tamper("comes late", func(frames [][]byte) [][]byte { return append(frames[1:], frames[0]) })
	return nil
}

// tamper replaces the frames in flight to a random endpoint with the result of change, and marks the link as tampered with. how
// describes the fault in the trace. It does nothing if no frames are in flight.
func (n network) tamper(how string, change func([][]byte) [][]byte) {
	if all := n.endpointsWithFrames(); len(all) > 0 {
		e := pick(n.world, all)
		n.tracef("a message to %s %s", e.device.name, how)
		e.inbox, e.link.tampered = change(slices.Clone(e.inbox)), true
	}
}

// deliverSome delivers up to six frames, and usually skips those on slow links.
func (n network) deliverSome() error {
	for range 1 + n.rand.IntN(6) {
		all := n.endpointsWithFrames()
		if len(all) == 0 {
			return nil
		}
		e := pick(n.world, all)
		if e.link.slow && n.chance(70) {
			continue
		}
		if err := n.deliver(e); err != nil {
			return err
		}
	}
	return nil
}

// deliver hands the next frame to an endpoint's session, sends the replies, cuts the link if the session ended, and settles and checks
// the device. It fails if no injected fault explains a session's error.
func (n network) deliver(e *endpoint) error {
	frame := e.inbox[0]
	e.inbox = e.inbox[1:]
	m, err := session.Decode(frame)
	if err != nil {
		return err
	}
	n.tally[strings.TrimPrefix(fmt.Sprintf("%T", m), "*session.")]++
	if err := n.expectFormerNumbers(e.device); err != nil {
		return err
	}
	replaced := n.detectReplacement(e.device, m)
	replies, err := e.session.Step(n.ctx, m)
	if replaced() {
		n.tally["replaced"]++
	}
	n.tracef("%s -> %s  %s  %08x", e.peer().device.name, e.device.name, describe(m), crc32.ChecksumIEEE(frame))
	n.send(e, replies)
	n.admissions().tallyDelivery(e, m)
	if err != nil {
		n.tracef("%s ends the session: %s", e.device.name, fault.CodeOf(err))
		if !n.isExpectedError(e, err) {
			return err
		}
	}
	if e.session.IsOver() {
		n.cut(e.link)
	}
	return errors.Join(n.followRecovery(e.device), n.settleAndCheck(e.device))
}

// isExpectedError reports whether an injected fault explains the error that ended a session.
func (n network) isExpectedError(e *endpoint, err error) bool {
	switch {
	case fault.Is(err, session.CodeViolation):
		return e.link.tampered
	case fault.Is(err, session.CodeGenerationBehind):
		return n.recovery.hasHappened() // One of them has just learned of the recovery, or is about to.
	case fault.Is(err, session.CodeFailure):
		return e.peer().device.disk.limitedSpace > 0 // The other side failed and does not say why.
	}
	return n.isExpectedDiskFull(e.device, err)
}

// pollRandomDevice lets the sync sessions of a random device look for local changes and send them to their peers.
func (n network) pollRandomDevice() error { return n.poll(pick(n.world, n.devices)) }

// poll tells a device's sessions that its replica may have changed, sends what they return, and cuts the links whose session ended.
func (n network) poll(d *device) error {
	for _, l := range slices.Clone(n.links) {
		for _, e := range l.ends {
			if e.device != d {
				continue
			}
			messages, err := e.session.Poll(n.ctx)
			n.send(e, messages)
			if err != nil && !n.isExpectedError(e, err) {
				return err
			}
			if e.session.IsOver() {
				n.cut(l)
			}
		}
	}
	return nil
}
