// Package remotetest starts real servers for one test, on loopback: Dovecot, aiosmtpd and OpenLDAP, as Debian has them.
package remotetest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// Password is that of every account. Dovecot takes it as an OAuth token too.
const Password = "correct-horse-battery"

// Server is one that can be stopped, and started again at its address.
type Server struct {
	Address string
	folder  string
	command []string
	running *exec.Cmd
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newServer(t testing.TB) *Server {
	folder, err := os.MkdirTemp("", "server") // t.TempDir is too long for sockets, and shut to the servers' own users
	must(t, err)
	must(t, os.Chmod(folder, 0o755))
	free, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	must(t, free.Close())
	s := &Server{Address: free.Addr().String(), folder: folder}
	t.Cleanup(func() {
		s.Stop()
		os.RemoveAll(folder)
	})
	return s
}

// write fills in $folder and $port, and gives the file's path.
func (s *Server) write(t testing.TB, name, text string) string {
	_, port, _ := net.SplitHostPort(s.Address)
	path := filepath.Join(s.folder, name)
	must(t, os.WriteFile(path, []byte(strings.NewReplacer("$folder", s.folder, "$port", port, "$password", Password).Replace(text)), 0o644))
	return path
}

// Start returns once it listens.
func (s *Server) Start(t testing.TB) {
	t.Helper()
	said, err := os.Create(filepath.Join(s.folder, "said"))
	must(t, err)
	defer said.Close()
	s.running = exec.Command(s.command[0], s.command[1:]...)
	s.running.Stderr = said
	if err := s.running.Start(); err != nil {
		s.running = nil
		t.Fatalf("%v; ./build/test.sh go installs the servers", err)
	}
	for began := time.Now(); time.Since(began) < time.Minute; time.Sleep(20 * time.Millisecond) {
		if conn, err := net.Dial("tcp", s.Address); err == nil {
			conn.Close()
			return
		}
	}
	why, _ := os.ReadFile(said.Name())
	t.Fatalf("%s does not listen: %s", s.command[0], why)
}

// Stop waits until it has ended.
func (s *Server) Stop() {
	if s.running != nil {
		_ = s.running.Process.Signal(syscall.SIGTERM)
		_ = s.running.Wait()
		s.running = nil
	}
}

// Certificate gives the PEM with which the servers speak TLS, and its key.
var Certificate = sync.OnceValues(func() (string, string) {
	key, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	own := &x509.Certificate{
		Subject:   pkix.Name{CommonName: "test"},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour), IPAddresses: []net.IP{{127, 0, 0, 1}},
	}
	signed, _ := x509.CreateCertificate(rand.Reader, own, own, key.Public(), key)
	private, _ := x509.MarshalPKCS8PrivateKey(key)
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed})), string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}))
})

func (s *Server) certify(t testing.TB) {
	certificate, key := Certificate()
	s.write(t, "certificate", certificate)
	s.write(t, "key", key)
}
