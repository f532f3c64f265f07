package hostinventory

import (
	"bytes"
	"encoding/json"
	"encoding/pem"
	"errors"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"holdfast/backend/exchange/inventory"
)

// fakeHost has the given files, and answers a command line that contains a key of outputs.
func fakeHost(files, outputs map[string]string) host {
	root := fstest.MapFS{}
	for path, text := range files {
		root[path] = &fstest.MapFile{Data: []byte(text)}
	}
	return host{root, func(command string, arguments ...string) (string, error) {
		for part, text := range outputs {
			if strings.Contains(command+" "+strings.Join(arguments, " "), part) {
				return text, nil
			}
		}
		return "", errors.New("no such command")
	}}
}

// expectLaptop checks what the importer makes of an encrypted laptop with one program.
func expectLaptop(t *testing.T, c *content, own inventory.Row) {
	t.Helper()
	want := inventory.Row{"class": "laptop", "serial": "S7", "own_memory": "16", "own_disk": "512", "own_disk_encrypted": "true"}
	maps.Copy(want, own)
	raw, _ := json.Marshal(message{DeviceID: "a", Content: c})
	all, err := inventory.Read(bytes.NewReader(raw))
	if err != nil {
		t.Fatal(err)
	}
	if got := all[0]; !maps.Equal(got.Rows[0], want) || strings.Join(got.Programs, ",") != "zip|3.0" || len(got.Volumes) != 1 {
		t.Errorf("it reports %+v", got)
	}
}

func TestLinuxComputer(t *testing.T) {
	c := &content{}
	collectLinux(fakeHost(map[string]string{
		"sys/class/dmi/id/product_serial": "S7\n", "sys/class/dmi/id/chassis_type": "10\n", "proc/meminfo": "MemTotal:   16301000 kB\n",
		"etc/os-release": "PRETTY_NAME=\"Debian 12\"\nVERSION_ID=\"12\"\n", "proc/cpuinfo": "model name\t: Core i5\n",
		"sys/block/sda/size": "1000215216", "sys/block/sda/device/model": "SSD", "sys/block/loop0/size": "9000215216",
		"var/lib/dpkg/status": "Package: zip\nStatus: install ok installed\nVersion: 3.0\n\nPackage: old\nStatus: purge ok not-installed\n",
	}, map[string]string{
		"df ": "/dev/mapper/root ext4 409600 102400 307200 25% /\ntmpfs tmpfs 4096 0 4096 0% /run\n", "lsblk": "lvm\ncrypt\npart\ndisk\n",
	}), c)
	expectLaptop(t, c, inventory.Row{"own_operating_system": "Debian 12", "own_processor": "Core i5"})
}

func TestLinuxGuestWithoutDMIIsVirtual(t *testing.T) {
	for vendor, want := range map[string]string{"": "Virtual Machine", "Dell Inc.": ""} {
		c := &content{}
		collectLinux(fakeHost(map[string]string{"proc/cpuinfo": "flags : fpu hypervisor\n", "sys/class/dmi/id/sys_vendor": vendor}, nil), c)
		if c.Hardware.Hypervisor != want {
			t.Errorf("with the vendor %q the hypervisor is %q, want %q", vendor, c.Hardware.Hypervisor, want)
		}
	}
}

func TestWindowsComputer(t *testing.T) {
	c := &content{}
	if err := collectWindows(fakeHost(nil, map[string]string{"powershell": `{
		"Computer": {"TotalPhysicalMemory": 16942211072, "UserName": null}, "BIOS": {"SerialNumber": "S7"},
		"Enclosure": {"SMBIOSAssetTag": "No Asset Information", "Type": 10}, "Release": {"DisplayVersion": "24H2"},
		"System": {"Caption": "Windows 11", "SystemDrive": "C:"}, "Disks": [{"Size": 512105932800}],
		"Volumes": [{"DeviceID": "C:", "Size": 510000000000}], "BitLocker": [{"DriveLetter": "C:", "ProtectionStatus": 1}],
		"Antivirus": [{"displayName": "Defender", "productState": 397568}], "Programs": [{"name": "zip", "version": "3.0"}]}`,
	}), c); err != nil {
		t.Fatal(err)
	}
	expectLaptop(t, c, inventory.Row{"own_operating_system": "Windows 11 24H2", "own_virus_guard_current": "true"})
}

func TestMacComputer(t *testing.T) {
	c := &content{}
	if err := collectMacOS(fakeHost(nil, map[string]string{"memsize": "17179869184\n", "fdesetup": "FileVault is On.\n", "profiler": `{
		"SPHardwareDataType": [{"machine_name": "MacBook Air", "machine_model": "Mac14,2", "serial_number": "S7", "chip_type": "Apple M2"}],
		"SPStorageDataType": [{"mount_point": "/", "size_in_bytes": 512105932800}],
		"SPApplicationsDataType": [{"_name": "zip", "version": "3.0"}, {"_name": "Chess", "path": "/System/Applications/Chess.app"}]}`,
	}), c); err != nil {
		t.Fatal(err)
	}
	expectLaptop(t, c, inventory.Row{"manufacturer": "Apple", "model": "MacBook Air (Mac14,2)", "own_processor": "Apple M2"})
}

func TestSendFollowsNoRedirectAndHidesTheSecret(t *testing.T) {
	routes := http.NewServeMux()
	routes.Handle("/secret/moved", http.RedirectHandler("/secret/inventory", http.StatusTemporaryRedirect))
	routes.HandleFunc("/secret/inventory", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte(`{"status": "ok"}`)) })
	server := httptest.NewTLSServer(routes)
	defer server.Close()
	authority := filepath.Join(t.TempDir(), "ca.pem")
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	if err := os.WriteFile(authority, certificate, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ path, authority, failure string }{
		{"inventory", authority, ""}, {"moved", authority, "307"}, {"other", authority, "404"}, {"inventory", "", "certificate"},
	} {
		gateway, err := NewGateway(server.URL+"/secret/"+c.path, c.authority)
		if err != nil {
			t.Fatal(err)
		}
		err = gateway.Send(t.Context(), []byte("{}"))
		if (err == nil) != (c.failure == "") ||
			err != nil && (!strings.Contains(err.Error(), c.failure) || strings.Contains(err.Error(), "secret")) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
