package command_test

import (
	"context"
	"encoding/json"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"holdfast/app/api"
	"holdfast/app/command"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
)

// writeSettings writes the settings of a node on loopback, and returns their file and the node's data folder.
func writeSettings(t *testing.T, lines ...string) (file, data string) {
	t.Helper()
	folder := t.TempDir()
	file, data = filepath.Join(folder, "node.yaml"), filepath.Join(folder, "data")
	must(t, os.WriteFile(file, []byte(strings.Join(append(lines, "data: "+data, "listen: 127.0.0.1:0"), "\n")), 0o600))
	return file, data
}

// startService starts an unattended node. It returns a function that reads its output, and one that stops it.
func startService(t *testing.T, settings string) (journal func() string, stop func()) {
	t.Helper()
	t.Setenv("NOTIFY_SOCKET", "")
	output, err := os.Create(filepath.Join(t.TempDir(), "journal"))
	must(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		defer output.Close()
		command.Execute(ctx, command.Program{Stdout: output, Stderr: output}, []string{"node", "--unattended", "--settings", settings})
	})
	stop = func() { cancel(); running.Wait() }
	t.Cleanup(stop)
	return func() string {
		text, err := os.ReadFile(output.Name())
		must(t, err)
		return string(text)
	}, stop
}

func TestWrongServiceSettingsChangeNothing(t *testing.T) {
	for line, want := range map[string]string{
		"gatewy: x":                "node.yaml:1: There is no setting “gatewy”. Did you mean “gateway”?",
		"bootstrap: perhaps":       "node.yaml:1: The value is not valid. --bootstrap must be true or false.",
		"site: [A, B]":             "takes one value",
		"":                         "Set either",
		"bootstrap: true\njoin: x": "Set either",
		"bootstrap: true\nsite: A": "--cluster is required",
		"join: x":                  "This is not an invitation",
		"gateway: 7421":            "host:port",
		"passphrase-file: missing": "missing cannot be read",
		"bootstrap: true\ncluster: Works\nsite: GEN\nzone: Mars/Olympus": "Mars/Olympus",
	} {
		file, data := writeSettings(t, line)
		expectOutput(t, command.ExitUsage, want, "service", "check", "--settings", file)
		expectOutput(t, command.ExitUsage, want, "node", "--unattended", "--settings", file)
		if _, err := os.Stat(data); err == nil {
			t.Errorf("%q created the data folder", line)
		}
	}
}

func TestServiceSettingsPrecedence(t *testing.T) {
	file, data := writeSettings(t, "join-file: invitation")
	t.Setenv("HOLDFAST_NODE_SETTINGS", file)
	expectOutput(t, command.ExitDone, data, "service", "check")
	t.Setenv("HOLDFAST_NODE_DATA", data+"-variable")
	expectOutput(t, command.ExitDone, data+"-variable", "service", "check")
	expectOutput(t, command.ExitDone, data+"-flag", "service", "check", "--data", data+"-flag")
	t.Setenv("HOLDFAST_NODE_PORT", "1")
	expectOutput(t, command.ExitDone, "HOLDFAST_NODE_PORT: There is no setting", "service", "check")
}

func TestServicesFormAClusterUnattended(t *testing.T) {
	testtier.Slow(t)
	useTempHome(t)
	invitation := filepath.Join(t.TempDir(), "invitation")
	first, firstData := writeSettings(t, "bootstrap: true", "cluster: Works", "site: GEN", "invite-files: "+invitation)
	second, _ := writeSettings(t, "join-file: "+invitation, "device: Second")
	secondJournal, stopSecond := startService(t, second)
	waittest.Contains(t, "the second journal", "Waiting for an invitation", secondJournal)
	journal, stop := startService(t, first)
	waittest.Contains(t, "the first journal", "holdfast service secrets", journal)
	waittest.Contains(t, "the second journal", "Holdfast is ready", secondJournal)

	t.Setenv("HOLDFAST_NODE_SETTINGS", first)
	expectOutput(t, command.ExitDone, "cluster Works", "status")
	waittest.Contains(t, "the heading of a node", "\nSecond", func() string { return expectOutput(t, command.ExitDone, "", "health") })
	expectOutput(t, command.ExitDone, "token=", "service", "status", "--urls")
	stored := expectOutput(t, command.ExitDone, "recoveryKey", "service", "secrets", "--json")
	var secrets api.Secrets
	must(t, json.Unmarshal([]byte(stored), &secrets))
	logged := journal() + secondJournal() + expectOutput(t, command.ExitDone, "ready", "service", "status")
	for _, secret := range []string{secrets.RecoveryKey, "token=", "HF1-"} {
		if strings.Contains(logged, secret) {
			t.Errorf("the output contains %q:\n%s", secret, logged)
		}
	}

	stopSecond()
	stop()
	expectOutput(t, command.ExitFailed, "No node is running", "service", "status")
	journal, stop = startService(t, first)
	waittest.Contains(t, "the journal after a restart", "Holdfast is ready", journal)
	expectOutput(t, command.ExitDone, secrets.RecoveryKey, "service", "secrets")
	expectOutput(t, command.ExitDone, "no longer stored", "service", "secrets", "--delete")
	expectOutput(t, command.ExitDone, "No recovery key", "service", "secrets")
	stop()

	must(t, os.RemoveAll(firstData))
	expectOutput(t, command.ExitUsage, "has been in a cluster before", "node", "--unattended")
	must(t, os.Remove(invitation))
	secondJournal, _ = startService(t, second)
	waittest.Contains(t, "the journal of a member without its invitation", "Holdfast is ready", secondJournal)
}

func TestServiceRefusesAPartlyCreatedCluster(t *testing.T) {
	testtier.Slow(t)
	useTempHome(t)
	unwritable := filepath.Join(t.TempDir(), "missing", "invitation")
	file, data := writeSettings(t, "bootstrap: true", "cluster: Works", "site: GEN", "invite-files: "+unwritable)
	t.Setenv("HOLDFAST_NODE_SETTINGS", file)
	expectOutput(t, command.ExitFailed, "could not be written", "node", "--unattended")
	expectOutput(t, command.ExitUsage, "did not finish creating the cluster", "service", "check")
	expectOutput(t, command.ExitUsage, "did not finish creating the cluster", "node", "--unattended")
	t.Setenv("HOLDFAST_NODE_BOOTSTRAP", "false")
	expectOutput(t, command.ExitDone, data, "service", "check")
}

func TestCommandsOnAStoppedNodeAdvertiseItsAddress(t *testing.T) {
	testtier.Slow(t)
	useTempHome(t)
	forwarded, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer forwarded.Close()
	address := forwarded.Addr().String()
	file, _ := writeSettings(t, "bootstrap: true", "cluster: Works", "site: GEN", "no-mdns: true", "advertise: "+address)
	journal, stop := startService(t, file)
	waittest.Contains(t, "the journal", "Holdfast is ready", journal)
	stop()
	t.Setenv("HOLDFAST_NODE_SETTINGS", file)
	expectOutput(t, command.ExitDone, `"`+address+`"`, "invite", "--json")
}
