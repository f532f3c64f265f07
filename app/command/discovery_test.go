package command_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/itsm/discovery/discoverytest"
)

func TestDiscoveryCommandsScanAndReview(t *testing.T) {
	p, agent := apptest.New(t), discoverytest.StartSNMPD(t)
	p.Create(t, "asset", apptest.Fields{"name": "files-1.example", "class": "server", "own_ip_address": "192.0.2.7"})
	p.Stop(t)
	run := func(code int, want string, args ...string) string {
		t.Helper()
		output := expectOutput(t, code, want, append([]string{"discovery", "--data", p.DataFolder()}, args...)...)
		apptest.AssertOmits(t, output, discoverytest.User.AuthPassword)
		return output
	}
	file := filepath.Join(t.TempDir(), "snmp.json")
	credentials, err := json.Marshal([]discovery.SNMPCredential{discoverytest.User})
	must(t, err)
	set := []string{
		"set", "Office", "--addresses", agent.Addresses, "--port", fmt.Sprint(agent.Port), "--rate", "1000", "--ping=false",
		"--reverse-dns=false", "--credentials", file,
	}
	must(t, os.WriteFile(file, credentials[1:], 0o600))
	run(command.ExitFailed, "cannot be read as SNMP credentials", set...)
	must(t, os.WriteFile(file, credentials, 0o600))
	run(command.ExitDone, "Scans are turned off", set...)
	run(command.ExitDone, "v3 (scanner); Requests per second: 1000", "set", "office", "--enabled")
	run(command.ExitDone, "With SNMP: 1.", "scan", "Office")
	run(command.ExitDone, "Last scan from")

	apptest.AssertContains(t, run(command.ExitDone, "Asset: files-1.example", "findings"), "192.0.2.7 (manual entry kept")
	run(command.ExitDone, "1 finding is now ignored", "ignore", agent.Addresses)
	run(command.ExitDone, "1 finding is no longer ignored", "restore", "files-1")
	run(command.ExitDone, "0 findings are no longer ignored", "restore", "files-1")
	run(command.ExitFailed, "no finding “files-2”", "accept", "files-1", "files-2")
	run(command.ExitDone, "1 finding was applied", "accept", "--state", "changed,readings")
	run(command.ExitDone, "no findings", "findings")
}
