package session_test

import (
	"context"
	"math/rand/v2"
	"slices"
	"sort"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
	"holdfast/sync/session/memory"
	"holdfast/sync/session/resume"
	"holdfast/sync/transport"
)

const slowRate = 256_000 / 8

// simulatedLink is a laptop's link in virtual time. All its sessions share one unbounded queue in each direction, as behind a proxy.
type simulatedLink struct {
	t       testing.TB
	rate    int           // bytes a second in each direction
	burst   int           // bytes that pass at once after a pause
	latency time.Duration // one way
	jitter  time.Duration // the most that is added to the latency
	flush   time.Duration // how long the receiver takes to store a chunk
	random  *rand.Rand
	laptop  *linkDevice
	peers   []*linkDevice
	codec   *transport.Codec
	spaces  []record.Space

	now      time.Duration
	freeAt   map[bool]time.Duration // by whether the laptop sends
	ends     []*linkEnd
	arrivals []arrival
	// These count what was delivered.
	blobBytes, snapshotRows int
	// longestDelay is how long an edit would have taken if it had been saved at the worst moment.
	longestDelay time.Duration
}

type linkDevice struct {
	*side
	isUnpaced bool // as a baseline for measurements
	isMetered bool
	flushedAt time.Duration // when the disk has stored all chunks
	urgent    []record.Hash
	syncFirst []record.ID
	sizes     map[record.Hash]int64
	claims    *session.Claims
	snapshots *resume.Snapshots
}

func (d *linkDevice) Urgent() []record.Hash {
	return slices.DeleteFunc(slices.Clone(d.urgent), d.store.Blobs().Has)
}

func (d *linkDevice) IsDeferred(record.Hash) bool { return d.isMetered }

func (d *linkDevice) ExpectedSize(hash record.Hash) int64 { return d.sizes[hash] }

type meteredBlobs struct {
	session.Blobs
	device *linkDevice
	link   *simulatedLink
}

func (b meteredBlobs) WriteChunk(ctx context.Context, hash record.Hash, offset, total int64, chunk []byte) (bool, error) {
	b.device.flushedAt = b.link.clock(b.device) + b.link.flush
	return b.Blobs.WriteChunk(ctx, hash, offset, total, chunk)
}

func (b meteredBlobs) Wanted(most int) []record.Hash {
	return slices.DeleteFunc(b.Blobs.Wanted(most), b.device.IsDeferred)
}

type linkEnd struct {
	*session.Session
	device      *linkDevice
	other       *linkEnd
	lastArrival time.Duration // of what this end has sent
}

type arrival struct {
	at    time.Duration
	to    *linkEnd
	frame []byte
}

func newSimulatedLink(t testing.TB, rate int, latency time.Duration, peers int) *simulatedLink {
	l := &simulatedLink{t: t, rate: rate, latency: latency, freeAt: map[bool]time.Duration{}, now: time.Hour}
	l.random, l.spaces = rand.New(rand.NewPCG(1, 1)), []record.Space{record.Organisation}
	var err error
	l.codec, err = transport.NewCodec(1)
	l.check(err)
	sizes := map[record.Hash]int64{}
	for i := range peers + 1 {
		d := &linkDevice{side: newSide(t, string(rune('A'+i))), claims: session.NewClaims(), sizes: sizes}
		d.snapshots = resume.New(d.store, session.SnapshotsOf(d.store))
		t.Cleanup(d.snapshots.Close)
		l.peers = append(l.peers, d)
	}
	l.laptop, l.peers = l.peers[0], l.peers[1:]
	t.Cleanup(l.drop)
	return l
}

// clock returns the time at which a device can next act.
func (l *simulatedLink) clock(d *linkDevice) time.Duration { return max(l.now, d.flushedAt) }

func (l *simulatedLink) check(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *simulatedLink) connect() {
	roster := memory.NewRoster()
	for _, d := range append(slices.Clone(l.peers), l.laptop) {
		l.check(roster.Admit(l.t.Context(), session.Device{Key: d.signer.PublicKey(), Certificate: []byte("member")}))
	}
	open := func(d, peer *linkDevice) *linkEnd {
		config := session.Config{
			Self: d.signer.ID(), Cluster: "acme", Spaces: l.spaces, Devices: roster, Claims: d.claims,
			Snapshots: d.snapshots.ForSession(peer.signer.ID()), SnapshotAbove: 10, Blobs: meteredBlobs{d.store.Blobs(), d, l},
			CommitsFromRaft: d.node, Trusted: peer.node, SyncFirst: func(record.Space) []record.ID { return d.syncFirst },
		}
		if !d.isUnpaced {
			config.Now = func() time.Time { return time.Unix(0, int64(l.clock(d))) }
			config.WireBytes, config.BlobPriorities = l.codec.WireBytes, d
		}
		return &linkEnd{Session: session.New(config, d.store), device: d}
	}
	for _, peer := range l.peers {
		near, far := open(l.laptop, peer), open(peer, l.laptop)
		near.other, far.other = far, near
		l.ends = append(l.ends, near, far)
		l.send(near, near.Start())
		l.send(far, far.Start())
	}
}

// drop ends all sessions, and loses what is in transit.
func (l *simulatedLink) drop() {
	for _, e := range l.ends {
		e.End()
	}
	l.ends, l.arrivals = nil, nil
	clear(l.freeAt)
}

func (l *simulatedLink) transmissionTime(bytes int) time.Duration {
	return time.Duration(bytes) * time.Second / time.Duration(l.rate)
}

func (l *simulatedLink) send(from *linkEnd, messages []session.Message) {
	const headerBytes = 80 // of the frame, TLS, TCP and IP
	up := from.device == l.laptop
	for _, m := range messages {
		frame, err := session.Encode(m)
		l.check(err)
		l.freeAt[up] = max(l.freeAt[up], l.now-l.transmissionTime(l.burst)) + l.transmissionTime(l.codec.WireBytes(frame)+headerBytes)
		at := max(max(l.freeAt[up], l.clock(from.device))+l.latency+time.Duration(l.random.Float64()*float64(l.jitter)), from.lastArrival)
		from.lastArrival, l.longestDelay = at, max(l.longestDelay, at-l.now)
		place := sort.Search(len(l.arrivals), func(i int) bool { return l.arrivals[i].at > at })
		l.arrivals = slices.Insert(l.arrivals, place, arrival{at, from.other, frame})
	}
}

func (l *simulatedLink) poll() {
	for _, e := range l.ends {
		messages, err := e.Poll(l.t.Context())
		l.check(err)
		l.send(e, messages)
	}
}

// redialIfEnded replaces the sessions if one of them has ended, as the syncer does.
func (l *simulatedLink) redialIfEnded() {
	if slices.ContainsFunc(l.ends, func(e *linkEnd) bool { return e.IsOver() }) {
		l.drop()
		l.connect()
	}
}

// run delivers messages until isDone or for at most limit, and returns the time that has passed. isDone may be nil.
func (l *simulatedLink) run(limit time.Duration, isDone func() bool) time.Duration {
	began := l.now
	for l.poll(); isDone == nil || !isDone(); l.poll() {
		if len(l.arrivals) == 0 || l.arrivals[0].at > began+limit {
			l.now = began + limit
			break
		}
		next := l.arrivals[0]
		l.arrivals, l.now = l.arrivals[1:], next.at
		m, err := session.Decode(next.frame)
		l.check(err)
		switch m := m.(type) {
		case *session.BlobChunk:
			l.blobBytes += len(m.Bytes)
		case *session.Snapshot:
			l.snapshotRows += len(m.Chunk.Rows)
		}
		if next.to.device.onMessage != nil {
			next.to.device.onMessage(m)
		}
		answers, err := next.to.Step(l.t.Context(), m)
		l.check(err)
		l.send(next.to, answers)
		l.redialIfEnded()
	}
	return l.now - began
}

func (l *simulatedLink) attach(d *linkDevice, content []byte) record.Hash {
	hash := d.put(l.t, content)
	d.sizes[hash] = int64(len(content))
	d.append(l.t, note(hash))
	return hash
}

func (l *simulatedLink) awaitFile(d *linkDevice, hash record.Hash) time.Duration {
	began := l.now
	l.run(time.Hour, func() bool { return d.store.Blobs().Has(hash) })
	return l.clock(d) - began
}

// editDelay saves an edit on one device, and returns the time until the other holds it.
func (l *simulatedLink) editDelay(from, to *linkDevice) time.Duration {
	from.append(l.t, note())
	return l.run(time.Hour, func() bool {
		for _, tail := range from.store.Tails(record.Organisation) {
			if tail.Incarnation.Device == from.signer.ID() && to.store.HeldSequence(record.Organisation, tail.Incarnation) < tail.Held {
				return false
			}
		}
		return true
	})
}
