package module_test

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/device/hostinventory"
	"holdfast/app/gateway"
	"holdfast/backend/core/testinput"
	"holdfast/backend/core/testtier"
	"holdfast/backend/itsm/asset"
)

// runAgent runs one of Debian's agents with only the modules of testdata/LocalAgent.pm, and only tools that do not use the network.
func runAgent(t *testing.T, arguments ...string) {
	t.Helper()
	testinput.RequirePrograms(t, arguments[0])
	folder := t.TempDir()
	for _, tool := range strings.Fields("uname hostname cut tail which dpkg dpkg-query") {
		path, err := exec.LookPath(tool)
		if err == nil {
			err = os.Symlink(path, filepath.Join(folder, tool))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	modules, _ := filepath.Abs("testdata")
	command := exec.CommandContext(t.Context(), "/usr/bin/perl", append([]string{"-I" + modules, "-MLocalAgent"}, arguments...)...)
	command.Dir, command.Env = folder, []string{"PATH=" + folder, "HOME=" + folder}
	if output, err := command.CombinedOutput(); err != nil || strings.Contains(string(output), "[error]") {
		t.Fatalf("%v\n%s", err, output)
	}
}

func TestRealAgentsReportThroughTheGateway(t *testing.T) {
	testtier.Slow(t)
	for client, report := range map[string]func(t *testing.T, address string){
		"FusionInventory": func(t *testing.T, address string) {
			runAgent(t, "/usr/bin/fusioninventory-agent", "--config=none", "--tasks=inventory", "--no-httpd", "--server="+address)
		},
		"OCS": func(t *testing.T, address string) {
			state := "--basevardir=" + t.TempDir()
			runAgent(t, "/usr/bin/ocsinventory-agent", "--devlib", "--nolocal", "--snmp=0", state, "--server="+address)
		},
		"Holdfast": func(t *testing.T, address string) {
			node, err := hostinventory.NewGateway(address, "")
			if err != nil {
				t.Fatal(err)
			}
			document, err := hostinventory.Collect(t.Context(), "test", time.Now())
			if err == nil {
				err = node.Send(t.Context(), document)
			}
			if err != nil {
				t.Fatal(err)
			}
		},
	} {
		t.Run(client, func(t *testing.T) {
			p := apptest.New(t)
			report(t, p.ServeGateway(t, map[string]http.Handler{"inventory": gateway.Agents(p.ImportInventories)})["inventory"])
			name, _ := os.Hostname()
			computer := assetNamed(t, p, strings.Split(name, ".")[0])
			hasPerl := slices.ContainsFunc(asset.InstalledPrograms(computer), func(one asset.Program) bool { return one.Name == "perl" })
			if !hasPerl || computer.Integer(asset.FieldMemory) == 0 || computer.Text(asset.FieldOperatingSystem) == "" {
				t.Errorf("Perl is listed: %t; it reports %v", hasPerl, asset.ReportsOf(computer)[asset.SourceAgent].Values)
			}
		})
	}
}
