package scenario

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	"holdfast/backend/core/testtier"
)

// host is a simulated computer with its own network namespace. The namespace is unnamed and lasts only as long as its holder process,
// which ends with the test program, so nothing is ever left to clean up.
type host struct {
	pid   int
	enter []string // the command prefix that runs a command there
}

// holderCommand keeps a namespace alive until its standard input closes.
var holderCommand = []string{"sh", "-c", "echo up; exec cat"}

// newRootHost creates the host on which all virtual cables end. It logs the reason and returns nil if this computer does not allow
// network namespaces.
func newRootHost(t *testing.T) *host {
	t.Helper()
	for _, tool := range []string{"ip", "tc", "unshare", "nsenter", "setpriv"} {
		if _, err := exec.LookPath(tool); err != nil {
			testtier.ReportNotChecked(t, "hosts of their own: there is no command "+tool)
			return nil
		}
	}
	var may []string
	if os.Geteuid() != 0 {
		may = []string{"--user", "--map-root-user"}
	}
	h, err := holdNamespace(t, slices.Concat([]string{"unshare"}, may, []string{"--net", "--"}))
	if err == nil {
		err = h.tryIP("link add probe type bridge", "link add probe1 type veth peer name probe2", "link del probe", "link del probe1")
	}
	if err != nil {
		testtier.ReportNotChecked(t, "hosts of their own: this computer does not allow networks of one's own: "+err.Error())
		return nil
	}
	return h
}

// newHost creates another host, not yet connected.
func (h *host) newHost(t *testing.T) *host {
	t.Helper()
	within := []string{"unshare", "--net", "--"}
	if os.Geteuid() != 0 {
		within = append([]string{"nsenter", "--target", strconv.Itoa(h.pid), "--user", "--preserve-credentials", "--"}, within...)
	}
	made, err := holdNamespace(t, within)
	if err != nil {
		t.Fatal(err)
	}
	made.ip(t, "link set lo up")
	return made
}

func holdNamespace(t *testing.T, within []string) (*host, error) {
	t.Helper()
	words := slices.Concat(within, holderCommand)
	holder := exec.Command(words[0], words[1:]...)
	holder.SysProcAttr = ownProcessGroup()
	var said bytes.Buffer
	holder.Stderr = &said
	in, err := holder.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := holder.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := holder.Start(); err != nil {
		return nil, err
	}
	t.Cleanup(func() {
		if err := errors.Join(in.Close(), killGroup(holder.Process)); err != nil {
			t.Error(err)
		}
		// The error only says that it was killed.
		_ = holder.Wait()
	})
	if line, err := bufio.NewReader(out).ReadString('\n'); err != nil || line != "up\n" {
		return nil, fmt.Errorf("%q: %w %s", words, err, strings.TrimSpace(said.String()))
	}
	h := &host{pid: holder.Process.Pid, enter: []string{"nsenter", "--target", strconv.Itoa(holder.Process.Pid), "--net", "--"}}
	if os.Geteuid() != 0 {
		// Entering the namespace clears the parent-death signal, so it is requested again.
		h.enter = slices.Concat(h.enter[:3], []string{
			"--user", "--preserve-credentials", "--net", "--", "setpriv", "--pdeathsig", "KILL", "--",
		})
	}
	return h, nil
}

// run runs a command on the host.
func (h *host) run(in string, words ...string) error {
	all := slices.Concat(h.enter, words)
	c := exec.Command(all[0], all[1:]...)
	c.Stdin = strings.NewReader(in)
	if said, err := c.CombinedOutput(); err != nil {
		return fmt.Errorf("%q %s: %w: %s", words, in, err, bytes.TrimSpace(said))
	}
	return nil
}

// tryIP runs ip commands in order.
func (h *host) tryIP(lines ...string) error {
	return h.run(strings.Join(lines, "\n")+"\n", "ip", "-batch", "-")
}

func (h *host) ip(t *testing.T, lines ...string) {
	t.Helper()
	if err := h.tryIP(lines...); err != nil {
		t.Error(err)
	}
}

// plug connects an interface of the host to one of another host.
func (h *host) plug(t *testing.T, own string, other *host, theirs string) {
	t.Helper()
	h.ip(t,
		fmt.Sprintf("link add %s type veth peer name %s netns %d", own, theirs, other.pid),
		fmt.Sprintf("link set %s up", own))
	other.ip(t, fmt.Sprintf("link set %s up", theirs))
}

// enableForwarding makes the host route packets for others.
func (h *host) enableForwarding(t *testing.T) {
	t.Helper()
	if err := h.run("1", "sh", "-c", "cat > /proc/sys/net/ipv4/ip_forward"); err != nil {
		t.Error(err)
	}
}

// randomDropFilter is a classic BPF program that drops a packet (2) if a random number is below the bound, and otherwise passes it
// (-1).
const randomDropFilter = "4,32 0 0 4294963256,53 0 1 %d,6 0 0 4294967295,6 0 0 2"

// dropPackets randomly drops a percentage, below 100, of the packets at an interface in both directions.
func (h *host) dropPackets(link string, percent uint64) error {
	code := fmt.Sprintf(randomDropFilter, percent*(1<<32)/100)
	err := h.tc("qdisc", "replace", "dev", link, "clsact")
	for _, way := range []string{"ingress", "egress"} {
		err = errors.Join(err, h.tc("filter", "replace", "dev", link, way, "pref", "1", "bpf", "direct-action", "bytecode", code))
	}
	return err
}

func (h *host) stopDroppingPackets(link string) error {
	return h.tc("qdisc", "del", "dev", link, "clsact")
}

// Ways to slow an interface's sending: a delay if the system supports it, otherwise a rate limit.
const (
	delayed = "netem delay %dms %dms"
	narrow  = "tbf rate %dkbit burst 16kb latency 500ms"
)

// addLatency slows an interface like a line with the given latency.
func (h *host) addLatency(link string, milliseconds int) error {
	root := []string{"qdisc", "replace", "dev", link, "root"}
	if h.tc(append(root, strings.Fields(fmt.Sprintf(delayed, milliseconds, milliseconds/4))...)...) == nil {
		return nil
	}
	return h.tc(append(root, strings.Fields(fmt.Sprintf(narrow, 20_000/milliseconds))...)...)
}

func (h *host) removeLatency(link string) error { return h.tc("qdisc", "del", "dev", link, "root") }

func (h *host) tc(words ...string) error { return h.run("", append([]string{"tc"}, words...)...) }
