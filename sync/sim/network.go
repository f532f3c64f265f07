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

// connectRandomPair connects two random devices, unless they share an ID, are partitioned or are already linked.
func (w *world) connectRandomPair() error {
	a, b := pick(w, w.devices), pick(w, w.devices)
	if a.ID() == b.ID() || w.partitionSide[a] != w.partitionSide[b] || w.areLinked(a, b) {
		return nil
	}
	return w.connect(a, b)
}

func (w *world) areLinked(a, b *device) bool {
	return slices.ContainsFunc(w.links, func(l *link) bool {
		return l.ends[0].device == a && l.ends[1].device == b || l.ends[0].device == b && l.ends[1].device == a
	})
}

// connect starts a session between two devices and sends their Hellos. If one knows that the other is revoked, it starts none and
// carries out a requested wipe instead.
func (w *world) connect(a, b *device) error {
	if refused, err := w.isEitherRevoked(a, b); err != nil || refused {
		w.tally["refused an outcast"] += btoi(refused)
		if err != nil {
			return err
		}
		return w.wipeIfRequested(a, b)
	}
	w.tracef("%s and %s connect", a.name, b.name)
	var common []record.Space
	for _, space := range a.spaces {
		if slices.Contains(b.spaces, space) {
			common = append(common, space)
		}
	}
	var generations [2]session.Generations
	for i, d := range []*device{a, b} {
		var err error
		if generations[i], err = w.sessionGenerations(d); err != nil {
			return err
		}
	}
	l := &link{slow: w.chance(15)}
	var configs [2]session.Config
	for i, d := range []*device{a, b} {
		configs[i] = session.Config{
			Self: d.ID(), Peer: []*device{b, a}[i].ID(), Cluster: clusterName, Spaces: common, CommitsFromRaft: d.activeIn != nil,
			Generation: d.raftGeneration(), Generations: generations[i], Devices: admissionRoster{w, d},
			Snapshots: session.SnapshotsOf(d.store), SnapshotAbove: 1 + w.rand.Uint64N(20), Claims: d.claims,
			Trusted: []*device{b, a}[i].node,
		}
	}
	w.addTeamsToSessions([2]*device{a, b}, &configs)
	for i, d := range []*device{a, b} {
		l.ends[i] = &endpoint{device: d, link: l, session: session.New(configs[i], d.store)}
	}
	w.links = append(w.links, l)
	for _, e := range l.ends {
		w.send(e, e.session.Start())
	}
	return nil
}

// send encodes messages and puts them in flight to the other end of the link.
func (w *world) send(from *endpoint, messages []session.Message) {
	to := from.peer()
	for _, m := range messages {
		w.checkRestrictedSent(from.device, to.device, m)
		frame, err := session.Encode(m)
		if err != nil {
			panic(err) // A session has just built this message, so it must encode.
		}
		to.inbox = append(to.inbox, frame)
	}
}

// cut ends both sessions of a link and removes it, losing the frames in flight.
func (w *world) cut(l *link) {
	for _, e := range l.ends {
		e.session.End()
	}
	w.links = slices.DeleteFunc(w.links, func(other *link) bool { return other == l })
}

// disconnect cuts all of a device's links.
func (w *world) disconnect(d *device) {
	for _, l := range slices.Clone(w.links) {
		if l.ends[0].device == d || l.ends[1].device == d {
			w.cut(l)
		}
	}
}

// cutRandomLink cuts one link, if there is any.
func (w *world) cutRandomLink() error {
	if len(w.links) > 0 {
		l := pick(w, w.links)
		w.tracef("%s and %s are cut", l.ends[0].device.name, l.ends[1].device.name)
		w.cut(l)
	}
	return nil
}

// partition splits the devices into two random sides and cuts the links between them, or with equal chance removes the partition.
func (w *world) partition() error {
	clear(w.partitionSide)
	if w.chance(50) {
		for _, d := range w.devices {
			w.partitionSide[d] = w.chance(50)
		}
	}
	w.tracef("the network is parted anew")
	for _, l := range slices.Clone(w.links) {
		if w.partitionSide[l.ends[0].device] != w.partitionSide[l.ends[1].device] {
			w.cut(l)
		}
	}
	return nil
}

// endpointsWithFrames returns the endpoints that have frames in flight.
func (w *world) endpointsWithFrames() []*endpoint {
	var all []*endpoint
	for _, l := range w.links {
		for _, e := range l.ends {
			if len(e.inbox) > 0 {
				all = append(all, e)
			}
		}
	}
	return all
}

// duplicateFrame makes a frame arrive twice.
func (w *world) duplicateFrame() error {
	w.tamper("comes twice", func(frames [][]byte) [][]byte { return slices.Insert(frames, 0, frames[0]) })
	return nil
}

// dropFrame discards a frame in flight.
func (w *world) dropFrame() error {
	w.tamper("is lost", func(frames [][]byte) [][]byte { return slices.Delete(frames, 0, 1) })
	return nil
}

// reorderFrame delays a frame until after all that follow it.
func (w *world) reorderFrame() error {
	w.tamper("comes late", func(frames [][]byte) [][]byte { return append(frames[1:], frames[0]) })
	return nil
}

// tamper replaces the frames in flight to a random endpoint with the result of change, and marks the link as tampered with. how
// describes the fault in the trace. It does nothing if no frames are in flight.
func (w *world) tamper(how string, change func([][]byte) [][]byte) {
	if all := w.endpointsWithFrames(); len(all) > 0 {
		e := pick(w, all)
		w.tracef("a message to %s %s", e.device.name, how)
		e.inbox, e.link.tampered = change(slices.Clone(e.inbox)), true
	}
}

// deliverSome delivers up to six frames, and usually skips those on slow links.
func (w *world) deliverSome() error {
	for range 1 + w.rand.IntN(6) {
		all := w.endpointsWithFrames()
		if len(all) == 0 {
			return nil
		}
		e := pick(w, all)
		if e.link.slow && w.chance(70) {
			continue
		}
		if err := w.deliver(e); err != nil {
			return err
		}
	}
	return nil
}

// deliver hands the next frame to an endpoint's session, sends the replies, cuts the link if the session ended, and settles and checks
// the device. It fails if no injected fault explains a session's error.
func (w *world) deliver(e *endpoint) error {
	frame := e.inbox[0]
	e.inbox = e.inbox[1:]
	m, err := session.Decode(frame)
	if err != nil {
		return err
	}
	w.tally[strings.TrimPrefix(fmt.Sprintf("%T", m), "*session.")]++
	if err := w.expectFormerNumbers(e.device); err != nil {
		return err
	}
	replaced := w.detectReplacement(e.device, m)
	replies, err := e.session.Step(w.ctx, m)
	if replaced() {
		w.tally["replaced"]++
	}
	w.tracef("%s -> %s  %s  %08x", e.peer().device.name, e.device.name, describe(m), crc32.ChecksumIEEE(frame))
	w.send(e, replies)
	w.tallyDelivery(e, m)
	if err != nil {
		w.tracef("%s ends the session: %s", e.device.name, fault.CodeOf(err))
		if !w.isExpectedError(e, err) {
			return err
		}
	}
	if e.session.IsOver() {
		w.cut(e.link)
	}
	return errors.Join(w.followRecovery(e.device), w.settleAndCheck(e.device))
}

// isExpectedError reports whether an injected fault explains the error that ended a session.
func (w *world) isExpectedError(e *endpoint, err error) bool {
	switch {
	case fault.Is(err, session.CodeViolation):
		return e.link.tampered
	case fault.Is(err, session.CodeGenerationBehind):
		return w.recovery.hasHappened() // One of them has just learned of the recovery, or is about to.
	case fault.Is(err, session.CodeFailure):
		return e.peer().device.disk.limitedSpace > 0 // The other side failed and does not say why.
	}
	return w.isExpectedDiskFull(e.device, err)
}

// pollRandomDevice lets the sync sessions of a random device look for local changes and send them to their peers.
func (w *world) pollRandomDevice() error { return w.poll(pick(w, w.devices)) }

// poll tells a device's sessions that its replica may have changed, sends what they return, and cuts the links whose session ended.
func (w *world) poll(d *device) error {
	for _, l := range slices.Clone(w.links) {
		for _, e := range l.ends {
			if e.device != d {
				continue
			}
			messages, err := e.session.Poll(w.ctx)
			w.send(e, messages)
			if err != nil && !w.isExpectedError(e, err) {
				return err
			}
			if e.session.IsOver() {
				w.cut(l)
			}
		}
	}
	return nil
}
