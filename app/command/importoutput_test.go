package command_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
	"holdfast/backend/exchange/imports"
)

func TestAnInventoryImportNamesItsKeyColumn(t *testing.T) {
	p := apptest.New(t)
	p.Stop(t)
	for want, content := range map[string]string{
		"serial":    `"hardware": {"name": "nb-1"}, "bios": {"ssn": "SZ100", "assettag": "Z-100"}`,
		"asset_tag": `"hardware": {"name": "nb-2"}, "bios": {"assettag": "Z-200"}`,
		"name":      `"hardware": {"name": "nb-3"}`,
	} {
		file := filepath.Join(t.TempDir(), "inventory.json")
		must(t, os.WriteFile(file, []byte(`{"deviceid": "`+want+`-2026-03-01-09-00-00", "content": {`+content+`}}`), 0o600))
		var result imports.Import
		must(t, json.Unmarshal([]byte(expectOutput(t, command.ExitDone, "", "import", file, "--json", "--data", p.DataFolder())), &result))
		if result.Table.Key != want {
			t.Errorf("the key is %q, want %q", result.Table.Key, want)
		}
	}
}
