package scenario

import (
	"math/rand/v2"
	"net"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"holdfast/backend/core/porttest"
)

// loopback is a stormNetwork on which all devices run on this host, each behind a faultProxy.
type loopback struct{ proxies map[*stormDevice]*faultProxy }

func (l *loopback) addDevice(t *testing.T, name string, node bool) *stormDevice {
	t.Helper()
	listens := porttest.Reserve(t)
	d := &stormDevice{device: &device{name: name, folder: filepath.Join(t.TempDir(), "data")}}
	l.proxies[d] = newFaultProxy(t, listens)
	d.args = []string{"serve", "--listen", "127.0.0.1:0", "--peers", listens}
	if node {
		d.args = []string{"node", "--listen", listens}
	}
	d.args = append(d.args, "--advertise", l.proxies[d].address())
	return d
}

func (l *loopback) faults(_ *testing.T, d *stormDevice, random *rand.Rand) []fault {
	w, delay := l.proxies[d], time.Duration(20+random.IntN(180))*time.Millisecond
	return []fault{{"cut off", w.cut, w.heal}, {"slow", func() { w.setDelay(delay) }, w.heal}}
}

func (l *loopback) globalFaults(*testing.T) []fault { return nil }

// faultProxy is the only address at which others reach a device. It can cut and slow the connections.
type faultProxy struct {
	listener net.Listener
	target   string // where the device listens
	running  sync.WaitGroup

	mu    sync.Mutex
	down  bool
	delay time.Duration // added to every chunk that passes
	conns map[net.Conn]bool
}

// newFaultProxy starts a proxy to an address. It stops when the test ends.
func newFaultProxy(t *testing.T, target string) *faultProxy {
	t.Helper()
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	w := &faultProxy{listener: listener, target: target, conns: map[net.Conn]bool{}}
	w.running.Go(w.accept)
	t.Cleanup(func() {
		_ = listener.Close()
		w.cut()
		w.running.Wait()
	})
	return w
}

func (p *faultProxy) address() string { return p.listener.Addr().String() }

// cut breaks every connection mid-stream and refuses new ones until heal is called.
func (p *faultProxy) cut() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.down = true
	for conn := range p.conns {
		_ = conn.Close()
	}
}

func (p *faultProxy) heal() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.down, p.delay = false, 0
}

func (p *faultProxy) setDelay(delay time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.delay = delay
}

func (p *faultProxy) accept() {
	for {
		from, err := p.listener.Accept()
		if err != nil {
			return
		}
		p.running.Go(func() { p.serve(from) })
	}
}

// serve forwards one connection until either side or the proxy ends it.
func (p *faultProxy) serve(from net.Conn) {
	defer from.Close()
	if !p.track(from) {
		return
	}
	defer p.untrack(from)
	to, err := net.DialTimeout("tcp4", p.target, time.Second)
	if err != nil {
		return
	}
	defer to.Close()
	if !p.track(to) {
		return
	}
	defer p.untrack(to)
	var both sync.WaitGroup
	for _, way := range [][2]net.Conn{{from, to}, {to, from}} {
		both.Go(func() {
			p.copyWithDelay(way[0], way[1])
			_ = from.Close()
			_ = to.Close()
		})
	}
	both.Wait()
}

func (p *faultProxy) track(conn net.Conn) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.down {
		p.conns[conn] = true
	}
	return !p.down
}

func (p *faultProxy) untrack(conn net.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.conns, conn)
}

func (p *faultProxy) copyWithDelay(from, to net.Conn) {
	piece := make([]byte, 16<<10)
	for {
		n, err := from.Read(piece)
		if err != nil {
			return
		}
		p.mu.Lock()
		delay := p.delay
		p.mu.Unlock()
		if delay > 0 {
			time.Sleep(delay) // This is the injected latency.
		}
		if _, err := to.Write(piece[:n]); err != nil {
			return
		}
	}
}
