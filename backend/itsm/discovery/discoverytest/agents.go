package discoverytest

import (
	"cmp"
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"holdfast/backend/core/testinput"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/itsm/discovery/mib"
)

// The credentials that the agents accept. Only snmpd knows the user.
var (
	Community = discovery.SNMPCredential{Version: discovery.V2c, Community: "office-read-only"}
	User      = discovery.SNMPCredential{
		Version: discovery.V3, User: "scanner", AuthProtocol: "SHA-256", AuthPassword: "auth-phrase", PrivProtocol: "AES",
		PrivPassword: "privacy-phrase",
	}
)

// Listen opens a UDP socket on loopback until the test ends.
func Listen(t testing.TB) (socket net.PacketConn, port int64) {
	t.Helper()
	socket, err := net.ListenPacket("udp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = socket.Close() })
	return socket, int64(socket.LocalAddr().(*net.UDPAddr).Port)
}

// Simulate serves devices with snmpsim until stop is called or the test ends. Reserve the port with Listen.
func Simulate(t testing.TB, port int64, devices []*Device) (stop func()) {
	t.Helper()
	testinput.RequirePrograms(t, "snmpsimd")
	dir, err := os.MkdirTemp("", "snmpsim") // snmpsim gives up root, and could then not enter t.TempDir
	must(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	data := filepath.Join(dir, "data", Community.Community)
	must(t, cmp.Or(os.Chmod(dir, 0o777), os.MkdirAll(data, 0o755)))
	args := []string{
		"--v2c-arch", "--process-user=nobody", "--process-group=nogroup", "--logging-method=stderr",
		"--data-dir=" + filepath.Dir(data), "--cache-dir=" + dir,
	}
	last := ""
	for i, d := range devices {
		var file strings.Builder
		for _, oid := range slices.SortedFunc(maps.Keys(d.Objects), mib.CompareOIDs) {
			fmt.Fprintf(&file, "%s|%s\n", oid, d.Objects[oid])
		}
		// snmpsim chooses the file by the community and the number of the endpoint.
		must(t, os.WriteFile(filepath.Join(data, fmt.Sprintf("1.3.6.1.6.1.1.%d.snmprec", i)), []byte(file.String()), 0o644))
		last = fmt.Sprintf("%s:%d", d.Address, port)
		args = append(args, "--agent-udpv4-endpoint="+last)
	}
	return start(t, exec.Command("snmpsimd", args...), "endpoint "+last)
}

// StartSNMPD runs Net-SNMP's agent under the name "files-1", and returns where it listens.
func StartSNMPD(t testing.TB) discovery.Scope {
	t.Helper()
	testinput.RequirePrograms(t, "/usr/sbin/snmpd")
	_, port := Listen(t)
	scope, file := discovery.Scope{Addresses: "127.0.38.1", Port: port}, filepath.Join(t.TempDir(), "agent.conf")
	must(t, os.WriteFile(file, fmt.Appendf(
		nil, "agentaddress udp:%s:%d\nsysName files-1\nrocommunity %s\ncreateUser %s SHA-256 %s AES %s\nrouser %[4]s priv\n",
		scope.Addresses, port, Community.Community, User.User, User.AuthPassword, User.PrivPassword,
	), 0o600))
	agent := exec.Command("/usr/sbin/snmpd", "-f", "-r", "-Le", "-C", "-c", file, "-I", "-smux")
	agent.Env = []string{"MIBS=", "SNMP_PERSISTENT_DIR=" + t.TempDir()}
	start(t, agent, "NET-SNMP version")
	return scope
}

// start runs a server and waits until it has logged a text.
func start(t testing.TB, server *exec.Cmd, ready string) (stop func()) {
	t.Helper()
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	must(t, err)
	defer log.Close()
	server.Stderr = log
	must(t, server.Start())
	stop = sync.OnceFunc(func() {
		_ = server.Process.Kill()
		_ = server.Wait()
	})
	t.Cleanup(stop)
	waittest.Contains(t, "the log of "+server.Path, ready, func() string {
		text, _ := os.ReadFile(log.Name())
		return string(text)
	})
	return stop
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
