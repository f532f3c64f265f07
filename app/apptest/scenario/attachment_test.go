package scenario

import (
	"bytes"
	"crypto/sha256"
	"flag"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// attachedMegabytes is small enough for every run. For the full size, use: go test ./app/apptest/scenario -run CutLink -attached-mb 200.
var attachedMegabytes = flag.Int("attached-mb", 24, "size of the file that goes over a link which is cut every 5 MB")

const (
	cutBytes        = 5 << 20
	chunkBytes      = 256 << 10
	transferTimeout = 5 * time.Minute
)

// cuttingProxy forwards connections and cuts each one after it has sent cutBytes to the client.
type cuttingProxy struct {
	listener  net.Listener
	to        string
	bytesSent atomic.Int64 // bytes sent to clients
	cuts      atomic.Int64
	running   sync.WaitGroup
	done      chan struct{}
}

func newCuttingProxy(t *testing.T, to string) *cuttingProxy {
	t.Helper()
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := &cuttingProxy{listener: listener, to: to, done: make(chan struct{})}
	l.running.Go(l.accept)
	t.Cleanup(func() {
		close(l.done)
		_ = listener.Close() // This ends accept.
		l.running.Wait()
	})
	return l
}

func (p *cuttingProxy) accept() {
	for {
		near, err := p.listener.Accept()
		if err != nil {
			return
		}
		p.running.Go(func() { p.forward(near) })
	}
}

func (p *cuttingProxy) forward(near net.Conn) {
	far, err := net.Dial("tcp4", p.to)
	if err != nil {
		_ = near.Close() // The client retries.
		return
	}
	over := make(chan struct{})
	p.running.Go(func() { // The end of the test cuts all connections.
		select {
		case <-p.done:
		case <-over:
		}
		_, _ = near.Close(), far.Close()
	})
	p.running.Go(func() { _, _ = io.Copy(far, near) }) // This ends with the connection.
	n, _ := io.Copy(near, io.LimitReader(far, cutBytes))
	p.bytesSent.Add(n)
	if n == cutBytes {
		p.cuts.Add(1)
	}
	close(over)
}

// TestAFileCrossesACutLinkOnce attaches a file on one desktop and gets it on another over a link that is cut every 5 MB.
func TestAFileCrossesACutLinkOnce(t *testing.T) {
	t.Parallel()
	address := porttest.Reserve(t)
	link := newCuttingProxy(t, address)
	a := &device{name: "A", folder: initSite(t, siteCode, "Ada Lovelace")}
	a.args = []string{"serve", "--listen", "127.0.0.1:0", "--peers", address, "--advertise", link.listener.Addr().String()}
	a.start(t)
	b := newDesktop("B", filepath.Join(t.TempDir(), "data"))
	mustRun(t, "join", "--data", b.folder, a.invite(t, "desktop"), "--person", "Blaise Pascal", "--device", "Desktop B")
	b.start(t)
	content := make([]byte, *attachedMegabytes<<20)
	random := rand.New(rand.NewPCG(27, 5))
	for i := range content {
		content[i] = byte(random.Uint32())
	}
	id := a.create(t, map[string]any{"title": "The disk of the file server clicks"}).ID
	path := "/records/" + id + "/attachments/" + newID(t)
	wish := map[string]any{"name": "disk.img", "size": len(content), "media": "application/octet-stream"}
	for at := 0; at < len(content); at += chunkBytes {
		a.call(t, http.MethodPut, path+"/bytes", map[string]any{"offset": at, "data": content[at:min(at+chunkBytes, len(content))]}, nil)
	}
	a.call(t, http.MethodPost, path+"/attach", wish, nil)
	took := await(t, "B has the file", transferTimeout, func() bool {
		var all site.Attachments
		return b.try(http.MethodGet, "/records/"+id+"/attachments", nil, &all) == nil && len(all.Attachments) == 1 &&
			all.Attachments[0].State == site.FileHere
	})
	if got := b.getRaw(t, path+"/content"); !bytes.Equal(got, content) {
		t.Errorf("%d bytes came, with the hash %x", len(got), sha256.Sum256(got))
	}
	cuts, given := link.cuts.Load(), link.bytesSent.Load()
	t.Logf("%d MB in %v over %d cuts, for which %d MB went over the link", *attachedMegabytes, took, cuts, given>>20)
	if cuts < int64(len(content)/cutBytes)-1 {
		t.Errorf("the link was cut %d times only", cuts)
	}
	// A cut costs at most the two megabytes of chunks that were in flight.
	if most := int64(len(content)) + (cuts+1)*(2<<20+1<<20); given > most {
		t.Errorf("%d bytes went over the link for a file of %d", given, len(content))
	}
}

// getRaw returns the unparsed body of an API response.
func (d *device) getRaw(t *testing.T, path string) []byte {
	t.Helper()
	status, raw := d.getResponse(t, path)
	if status != http.StatusOK {
		t.Fatalf("%s: %s gave %d", d.name, path, status)
	}
	return raw
}

func (d *device) getResponse(t *testing.T, path string) (int, []byte) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, d.ready.URL+web.Base+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Authorization", "Bearer "+d.ready.Token)
	response, err := d.http.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, body
}
