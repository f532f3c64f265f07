package scenario

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"holdfast/app/api"
)

// lanScript creates a private network with a switch and a number of hosts, and prints the process that holds each host's namespace.
const lanScript = `set -e
ip link add lan type bridge
ip link set lan up
for n in $(seq "$1"); do
	unshare -n sleep infinity &
	until [ "$(readlink /proc/$!/ns/net)" != "$(readlink /proc/$$/ns/net)" ] && [ "$(cat /proc/$!/comm)" = sleep ]; do :; done
	ip link add "port$n" type veth peer name eth0 netns $!
	ip link set "port$n" master lan up
	echo $!
done
wait`

// lan is a local network that only this test's programs see.
type lan struct {
	enter []string // nsenter's arguments other than the network namespace
	hosts []string // the process that holds each host's namespace
}

// newLAN creates a local network with a number of hosts. It returns nil if this computer does not allow network namespaces, in which
// case no address can change.
func newLAN(t *testing.T, places int) *lan {
	t.Helper()
	holder := exec.Command("sh", "-c", lanScript, "sh", fmt.Sprint(places))
	holder.SysProcAttr = ownProcessGroup()
	holder.SysProcAttr.Unshareflags = syscall.CLONE_NEWNET
	l := &lan{}
	if os.Geteuid() != 0 {
		holder.SysProcAttr.Cloneflags = syscall.CLONE_NEWUSER
		holder.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getuid(), Size: 1}}
		holder.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getgid(), Size: 1}}
		l.enter = []string{"-U", "--preserve-credentials"}
	}
	var trouble tailBuffer
	holder.Stderr = &trouble
	out, err := holder.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := holder.Start(); err != nil {
		t.Logf("no network of one's own here: %v", err)
		return nil
	}
	t.Cleanup(func() {
		if err := killGroup(holder.Process); err != nil {
			t.Error(err)
		}
		// The error only says that it was killed.
		_ = holder.Wait()
	})
	lines := bufio.NewScanner(out)
	for range places {
		if !lines.Scan() {
			t.Logf("no network of one's own here: %s", &trouble)
			return nil
		}
		l.hosts = append(l.hosts, lines.Text())
	}
	go func() { _, _ = io.Copy(io.Discard, out) }() // This ends with the holder process.
	return l
}

// runOn makes everything that the test starts from now on run on one host.
func (l *lan) runOn(t *testing.T, place int) {
	hostsByTest.Store(t, slices.Concat([]string{"nsenter", "-t", l.hosts[place], "-n"}, l.enter, []string{"--"}))
}

// setAddress replaces a host's addresses with a new one.
func (l *lan) setAddress(t *testing.T, place int, address string) {
	t.Helper()
	for _, line := range []string{"link set lo up", "addr flush dev eth0", "addr add " + address + "/24 dev eth0", "link set eth0 up"} {
		args := append([]string{"-t", l.hosts[place], "-n"}, l.enter...)
		args = append(append(args, "--", "ip"), strings.Fields(line)...)
		if out, err := exec.Command("nsenter", args...).CombinedOutput(); err != nil {
			t.Fatalf("ip %s: %v: %s", line, err, out)
		}
	}
}

// A node and two desktops all have new addresses. The desktops must discover each other and sync their pending edits. When the node
// returns at yet another address, they must find it and have the edits committed.
func TestDesktopsThatMovedFindEachOther(t *testing.T) {
	t.Parallel()
	network := newLAN(t, 3)
	if network == nil {
		return
	}
	node := &device{
		name: "node", folder: filepath.Join(t.TempDir(), "data"),
		args: []string{"node", "--bootstrap", "--cluster", "Works", "--site", siteCode},
	}
	a, b := networkDesktop(t, "A"), networkDesktop(t, "B")
	for place := range 3 {
		network.setAddress(t, place, fmt.Sprintf("10.77.0.%d", 1+place))
	}
	network.runOn(t, 0)
	node.launch(t)
	for place, d := range []*device{a, b} {
		network.runOn(t, 0)
		invite := node.invite(t, "desktop")
		network.runOn(t, 1+place)
		mustRun(t, "join", "--data", d.folder, invite, "--person", "Person "+d.name, "--device", "Desktop "+d.name)
		d.launch(t)
	}
	a.importTicket(t, "Before the outage")
	b.awaitTicket(t, "Before the outage")
	node.running.kill(t)
	for place, d := range []*device{a, b} {
		d.running.stop(t)
		network.setAddress(t, 1+place, fmt.Sprintf("10.77.0.%d", 12+place))
	}
	for place, d := range []*device{a, b} {
		network.runOn(t, 1+place)
		d.launch(t)
	}
	a.importTicket(t, "Nobody is where they were")
	b.awaitTicket(t, "Nobody is where they were")
	network.setAddress(t, 0, "10.77.0.11")
	network.runOn(t, 0)
	node.launch(t)
	for _, d := range []*device{a, b} {
		await(t, d.name+" has found the node", syncTimeout, func() bool {
			return mustRunJSON[api.Status](t, "status", "--data", d.folder).State == "up_to_date"
		})
	}
}

// A cluster's only node is lost, and a laptop recovers the cluster at an address that nobody knew. Restoring the backup on a third
// computer must report that instead of recovering the cluster a second time.
func TestARestoreMeetsALaptopThatTookOver(t *testing.T) {
	t.Parallel()
	network := newLAN(t, 3)
	if network == nil {
		return
	}
	node := &device{
		name: "node", folder: filepath.Join(t.TempDir(), "data"),
		args: []string{"node", "--bootstrap", "--cluster", "Works", "--site", siteCode},
	}
	laptop := networkDesktop(t, "A")
	for place := range 3 {
		network.setAddress(t, place, fmt.Sprintf("10.77.0.%d", 1+place))
	}
	network.runOn(t, 0)
	node.launch(t)
	keyFile, backup := filepath.Join(t.TempDir(), "key.txt"), filepath.Join(t.TempDir(), "monday.age")
	mustRun(t, "recovery-key", "--data", node.folder, "--recovery-key", keyFile)
	key := strings.TrimSpace(string(readFile(t, keyFile)))
	invite := node.invite(t, "desktop")
	network.runOn(t, 1)
	mustRun(t, "join", "--data", laptop.folder, invite, "--person", "Ana", "--device", "Laptop")
	laptop.launch(t)
	mustRun(t, "backup", "--data", node.folder, backup)
	node.running.kill(t)
	laptop.running.stop(t)
	network.setAddress(t, 1, "10.77.0.12")
	mustRun(t, "recover", "--data", laptop.folder, "--recovery-key", key)
	laptop.launch(t)
	network.runOn(t, 2)
	if said := expectFailure(
		t, "nodes_answer", "restore", "--data", filepath.Join(t.TempDir(), "new"), backup, "--recovery-key", key,
	); !strings.Contains(
		said,
		"Laptop",
	) {
		t.Errorf("it does not say which device continues with the cluster: %s", said)
	}
}

func networkDesktop(t *testing.T, name string) *device {
	t.Helper()
	return &device{name: name, folder: filepath.Join(t.TempDir(), "data"), args: []string{"serve"}}
}

// launch starts a device on another host of the network. The test cannot reach its API, but can run commands on it.
func (d *device) launch(t *testing.T) {
	t.Helper()
	file := readyFile(t)
	d.running = launch(t, append(append([]string{}, d.args...), "--data", d.folder, "--ready", file)...)
	d.ready = d.running.awaitReady(t, file)
}

// importTicket imports a ticket into a running device.
func (d *device) importTicket(t *testing.T, title string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "tickets.csv")
	writeFile(t, file, []byte("title,channel,impact,urgency\n"+title+",Phone,High,High\n"))
	mustRun(t, "import", "--data", d.folder, "--as", "csv", file)
}

// awaitTicket waits until a running device has a ticket with the title.
func (d *device) awaitTicket(t *testing.T, title string) {
	t.Helper()
	await(t, d.name+" has the ticket "+title, syncTimeout, func() bool {
		return strings.Contains(mustRun(t, "list", "incident", "--csv", "--data", d.folder), title)
	})
}
