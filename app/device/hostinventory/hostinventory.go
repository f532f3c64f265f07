// Package hostinventory describes the computer that it runs on, in the JSON format of the GLPI Agent, and sends that to a gateway.
// Collecting reads only local files and the output of the operating system's own tools.
package hostinventory

import (
	"context"
	"encoding/json"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// host is the access to an operating system.
type host struct {
	files fs.FS // from the root
	run   func(command string, arguments ...string) (string, error)
}

// read returns the trimmed content of a file, or "" if it is missing or only root may read it.
func (h host) read(path string) string {
	raw, _ := fs.ReadFile(h.files, path)
	return strings.Trim(string(raw), " \t\n\x00")
}

// output returns what an optional tool prints, or "" if it is missing or fails.
func (h host) output(command string, arguments ...string) string {
	text, err := h.run(command, arguments...)
	if err != nil {
		return ""
	}
	return strings.TrimSpace(text)
}

// commandTimeout bounds each tool. Listing the applications of a Mac can take a minute.
const commandTimeout = 3 * time.Minute

// Collect returns this computer's inventory. version is that of the program.
func Collect(ctx context.Context, version string, now time.Time) ([]byte, error) {
	h := host{files: os.DirFS("/"), run: func(name string, arguments ...string) (string, error) {
		ctx, cancel := context.WithTimeout(ctx, commandTimeout)
		defer cancel()
		command := exec.CommandContext(ctx, name, arguments...)
		command.Env, command.WaitDelay = append(os.Environ(), "LC_ALL=C"), time.Second
		raw, err := command.Output()
		return string(raw), err
	}}
	c := &content{Client: "Holdfast_" + version, Networks: networkAdapters()}
	name, err := os.Hostname()
	switch {
	case err != nil:
	case runtime.GOOS == "windows":
		err = collectWindows(h, c)
	case runtime.GOOS == "darwin":
		err = collectMacOS(h, c)
	default:
		collectLinux(h, c)
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if err != nil {
		return nil, fault.Wrap(err, fault.Unavailable, "hostinventory.Collect", i18n.T(
			"inventory.collectionFailed",
			"The operating system did not describe this computer ({{.detail}}). Run the command as an administrator.", "detail", err.Error(),
		))
	}
	c.Hardware.Name, _, _ = strings.Cut(name, ".")
	c.AccessLog.Date, c.System.Zone.Name, c.System.Zone.Offset = now.Format(time.DateTime), now.Format("MST"), now.Format("-0700")
	// The inventory is partial, so that it does not remove the virtual machines that a full agent has reported.
	raw, err := json.MarshalIndent(message{c.Hardware.Name, "inventory", "Computer", true, c}, "", "  ")
	return append(raw, '\n'), err
}

// virtualPrefixes begin the names of bridges, tunnels and the adapters of hypervisors.
var virtualPrefixes = []string{
	"docker", "veth", "virbr", "br-", "cni", "podman", "lxc", "lxd", "tun", "tap", "utun", "wg", "tailscale", "bridge", "awdl", "llw",
	"anpi", "vmnet", "vmware", "vbox", "virtualbox", "bluetooth", "dummy", "ifb",
}

// networkAdapters returns an entry for each address of each network interface, and one for an interface without any.
func networkAdapters() (all []adapter) {
	interfaces, _ := net.Interfaces() // a sandbox may hide them
	for _, one := range interfaces {
		entry := adapter{Name: one.Name, MAC: one.HardwareAddr.String(), Status: "down"}
		entry.Virtual = entry.MAC == "" ||
			slices.ContainsFunc(virtualPrefixes, func(prefix string) bool { return strings.HasPrefix(strings.ToLower(one.Name), prefix) })
		if one.Flags&net.FlagRunning != 0 {
			entry.Status = "up"
		}
		addresses, _ := one.Addrs()
		if len(addresses) == 0 {
			all = append(all, entry)
		}
		for _, address := range addresses {
			addressed := entry
			if text, _, _ := strings.Cut(address.String(), "/"); strings.Contains(text, ":") {
				addressed.IPv6 = text
			} else {
				addressed.IPv4 = text
			}
			all = append(all, addressed)
		}
	}
	return all
}
