package syncer_test

import (
	"context"
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"sync"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol/enroltest"
	"holdfast/sync/node/nodetest"
	"holdfast/sync/session/memory"
	"holdfast/sync/transport"
)

// handshakeBytes is the design's size target.
const handshakeBytes = 2048

// meters counts the bytes on the connections that a device dials, below TLS and in both directions.
type meters struct {
	mu            sync.Mutex
	conns         []*meter
	reachable     map[string]bool // the addresses that can be dialled; nil for all
	onUnreachable func()          // called when another address is dialled; may be nil
}

type meter struct {
	net.Conn
	all *meters
	n   int
}

func (m *meters) connect(ctx context.Context, address string) (net.Conn, error) {
	if m.reachable != nil && !m.reachable[address] {
		if m.onUnreachable != nil {
			m.onUnreachable()
		}
		return nil, errors.New("nobody is there")
	}
	raw, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	c := &meter{Conn: raw, all: m}
	m.conns = append(m.conns, c)
	return c, nil
}

// count returns how many connections were made, and the bytes of the last one so far.
func (m *meters) count() (conns, bytes int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.conns) == 0 {
		return 0, 0
	}
	return len(m.conns), m.conns[len(m.conns)-1].n
}

func (m *meter) add(n int) {
	m.all.mu.Lock()
	defer m.all.mu.Unlock()
	m.n += n
}

func (m *meter) Read(p []byte) (int, error) {
	n, err := m.Conn.Read(p)
	m.add(n)
	return n, err
}

func (m *meter) Write(p []byte) (int, error) {
	n, err := m.Conn.Write(p)
	m.add(n)
	return n, err
}

// commitEditsOfDevices returns the stores one committed edit from each of count devices.
func commitEditsOfDevices(t testing.TB, count int, stores ...*store.Store) {
	t.Helper()
	var entries []record.Entry
	var at uint64
	for at < uint64(count) {
		entry := record.Entry{Format: record.FormatVersion, Space: nodetest.Lyon, EvaluatedAt: at, Time: 1}
		for len(entry.Edits) < 1000 && at < uint64(count) {
			at++
			key := memory.Key(fmt.Sprint("author ", at))
			var id record.ID
			binary.BigEndian.PutUint64(id[:], at)
			header := record.Header{Format: record.FormatVersion, Time: 1, Space: nodetest.Lyon, Action: "note"}
			header.ID = record.EditID{
				Incarnation: record.Incarnation{Device: record.DeviceOf(key.Public().(ed25519.PublicKey)), Number: 1}, Sequence: 1,
			}
			sealed, err := record.Seal(header, record.Payload{
				Mutations: []record.Mutation{{Op: record.OpCreate, Record: id, Kind: nodetest.Kind}},
			})
			must(t, err)
			hash := sealed.Hash()
			sealed.Signature = ed25519.Sign(key, hash[:])
			outcome, err := record.Encode(&record.Outcome{Edit: header.ID, Hash: hash, Commit: at, Result: record.Applied})
			must(t, err)
			entry.Edits, entry.Outcomes = append(entry.Edits, sealed), append(entry.Outcomes, outcome)
		}
		entries = append(entries, entry)
	}
	for _, s := range stores {
		applied, err := s.ApplyRun(context.Background(), entries, store.RaftPosition{})
		must(t, err)
		if !applied || s.Frontier(nodetest.Lyon).Commit != uint64(count) {
			t.Fatalf("the store stands at %v", s.Frontier(nodetest.Lyon))
		}
	}
}

// manyDevices returns the addresses of devices that nobody reaches.
func manyDevices(count int) map[record.DeviceID]string {
	all := map[record.DeviceID]string{}
	for n := range count {
		var device record.DeviceID
		binary.BigEndian.PutUint64(device[:], uint64(n)+1)
		all[device] = fmt.Sprintf("10.1.%d.%d:4711", n>>8, n&255)
	}
	return all
}

// idleHandshake reconnects two desktops that are in sync. It returns the bytes below TLS until each knows that the other holds
// everything, and how many of those TLS and the greeting took.
func idleHandshake(t testing.TB, devices int) (all, secured int) {
	t.Helper()
	cluster := enroltest.New(t)
	b := newTestDevice(t, cluster.Desktop(t, "b", "LYO"))
	b.meters = &meters{reachable: map[string]bool{}} // it dials nobody
	b.up()
	a := invited(t, cluster, "a", b)
	a.meters = &meters{reachable: map[string]bool{b.port: true}}
	commitEditsOfDevices(t, devices, a.store, b.store)
	a.up()
	for conns := 1; ; conns++ {
		waitCovered(a, b, conns)
		waitCovered(b, a, 0)
		if conns == 1 {
			a.syncer.AddAdvertisedDesktops("LYO", manyDevices(devices))
			b.syncer.AddAdvertisedDesktops("LYO", manyDevices(devices))
		}
		if _, all = a.meters.count(); conns == 4 { // by now each has advertised the devices that it learned of in earlier sessions
			break
		}
		b.listener.Drop(a.credentials.Device().ID())
	}
	a.down()
	b.syncer.Pause() // it says nothing after the greeting
	conn, err := (&transport.Dialer{Credentials: a.credentials, Wall: time.Now, Connect: a.meters.connect}).Dial(
		t.Context(),
		b.port,
		transport.Session,
		b.credentials.Device().ID(),
	)
	must(t, err)
	_, secured = a.meters.count()
	_ = conn.Close() // b may have closed it first
	return all, secured
}

// waitCovered waits until p has made conns connections (any number if 0) and knows that the other holds everything.
func waitCovered(p, other *testDevice, conns int) {
	p.t.Helper()
	p.until("the other holds all", func() bool {
		if made, _ := p.meters.count(); conns > 0 && made < conns {
			return false
		}
		for _, peer := range p.syncer.Status().Peers {
			if peer.Device == other.credentials.Device().ID() {
				return peer.Covered
			}
		}
		return false
	})
}

// Two devices that are in sync exchange less than 2 KB above TLS, which is the design's target. Both know more devices than a card
// lists; the benchmark uses as many as the target specifies.
func TestIdleHandshake(t *testing.T) {
	all, secured := idleHandshake(t, 600)
	t.Logf("%d bytes, of which %d for TLS and the greeting", all, secured)
	if all-secured > handshakeBytes {
		t.Errorf("the handshake took %d bytes above TLS", all-secured)
	}
}

func BenchmarkIdleHandshake(b *testing.B) {
	for b.Loop() {
		all, secured := idleHandshake(b, 5000)
		b.ReportMetric(float64(all-secured), "bytes")
		b.ReportMetric(float64(all), "bytes-with-tls")
	}
}

// The node and more desktops than are dialled at a time are all down. The one remaining desktop is still found.
func TestManyDesktopsAreGone(t *testing.T) {
	cluster := enroltest.New(t)
	b := newTestDevice(t, cluster.Desktop(t, "b", "LYO"))
	b.meters = &meters{reachable: map[string]bool{}}
	b.up()
	a := newTestDevice(t, cluster.Desktop(t, "a", "LYO"))
	a.meters = &meters{reachable: map[string]bool{b.port: true}}
	a.up()
	all := manyDevices(40)
	all[b.credentials.Device().ID()] = b.port
	a.syncer.AddAdvertisedDesktops("LYO", all)
	a.append(nodetest.Ticket(nodetest.NewID(), "Who is there?"))
	waitCovered(a, b, 1)
}
