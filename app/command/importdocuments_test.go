package command_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
)

func TestAFolderBecomesRunbooksThatALaterCommandUndoes(t *testing.T) {
	data, wiki := t.TempDir(), t.TempDir()
	apptest.Wrap(createSite(t, data)).Stop(t)
	for _, folder := range []string{"network", "node_modules"} {
		must(t, os.Mkdir(filepath.Join(wiki, folder), 0o700))
		must(t, os.WriteFile(filepath.Join(wiki, folder, "README.md"), []byte("# Router\n\n1. Unplug it.\n2. Wait.\n"), 0o600))
	}
	expectOutput(t, command.ExitDone, "Runbooks created: 1", "import", wiki, "--kind", "runbook", "--data", data)
	id := strings.Fields(expectOutput(t, command.ExitDone, "created: 1", "imports", "--data", data))[0]
	expectOutput(t, command.ExitDone, "Runbooks removed or reverted: 1", "imports", "undo", id, "--data", data)
}

func TestAnImportPrintsTheFlagThatSaysWhoMayRead(t *testing.T) {
	data, page := t.TempDir(), filepath.Join(t.TempDir(), "Token_4711.html")
	apptest.Wrap(createSite(t, data)).Stop(t)
	must(t, os.WriteFile(page, []byte(`<html><body><div id="main-header"><h1><span id="title-text">Token</span></h1></div>`+
		`<div id="main-content"><p>Collect your token at the desk.</p></div></body></html>`), 0o600))
	expectOutput(t, command.ExitFailed, "--answer readers=agents", "import", page, "--data", data)
	expectOutput(t, command.ExitDone, "Articles created: 1", "import", page, "--answer", "readers=agents", "--data", data)

	expectOutput(t, command.ExitDone, "", "new", "api_import", "title=Helpdesk", "source_tool=zammad", "url=http://127.0.0.1:1",
		"import_mode=all", "--data", data)
	expectOutput(t, command.ExitFailed, "--readers agents", "api-import", "run", "Helpdesk", "--data", data)
	expectOutput(t, command.ExitDone, "has not been started", "api-import", "status", "Helpdesk", "--data", data)
}
