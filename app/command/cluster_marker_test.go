package command_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/command"
	"holdfast/app/node/daemon"
	"holdfast/backend/core/waittest"
)

func TestAFirstNodeThatLostItsFolderCreatesNoSecondCluster(t *testing.T) {
	useTempHome(t)
	settings, data := writeSettings(t, "bootstrap: true", "cluster: Works", "site: GEN", "no-mdns: true")
	runOnce := func() {
		journal, stop := startService(t, settings)
		waittest.Contains(t, "the journal", "Holdfast is ready", journal)
		stop()
	}
	runOnce()
	must(t, os.Rename(data, data+"-unmounted"))
	refusal := expectOutput(t, command.ExitUsage, "second, empty cluster", "service", "check", "--settings", settings)
	for _, advice := range []string{"holdfast invite --role node", "holdfast runbook restore", data + ".cluster", settings + ".cluster"} {
		if !strings.Contains(refusal, advice) {
			t.Errorf("the refusal lacks %q:\n%s", advice, refusal)
		}
	}

	// A cluster of an earlier release has no markers, and gets them at its next start.
	must(t, os.Remove(data+".cluster"))
	must(t, os.Remove(settings+".cluster"))
	expectOutput(t, command.ExitDone, "valid", "service", "check", "--settings", settings)
	must(t, os.Rename(data+"-unmounted", data))
	runOnce()
	must(t, os.RemoveAll(data))
	expectOutput(t, command.ExitUsage, "second, empty cluster", "node", "--unattended", "--settings", settings)
	if exists(data) {
		t.Error("the refused start created the data folder")
	}
	expectOutput(t, command.ExitUsage, "second, empty cluster", "node", "--settings", settings)
}

func TestTheServicesOwnMarkerStopsASecondCluster(t *testing.T) {
	settings, _ := writeSettings(t, "bootstrap: true", "cluster: Works", "site: GEN")
	paths := daemon.Paths{Settings: settings, Marker: filepath.Join(t.TempDir(), "node.cluster")}
	must(t, os.WriteFile(paths.Marker, nil, 0o600))
	var output bytes.Buffer
	code := command.Execute(t.Context(), command.Program{Stdout: &output, Stderr: &output, Service: paths}, []string{"service", "check"})
	if code != command.ExitUsage || !strings.Contains(output.String(), paths.Marker) {
		t.Errorf("the check ends with %d:\n%s", code, &output)
	}
}
