package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func sourceImporting(pkg string, imports ...string) string {
	var out strings.Builder
	fmt.Fprintf(&out, "package %s\n", pkg)
	for _, path := range imports {
		fmt.Fprintf(&out, "import _ %q\n", path)
	}
	return out.String()
}

// forbiddenImports are examples that each break one rule: the importing file and the imported package.
var forbiddenImports = []struct{ file, imported string }{
	{"backend/desk/desk.go", "holdfast/app/api"},
	{"backend/desk/desk_test.go", "holdfast/sync/node"},
	{"backend/itsm/connection/service/secrets.go", "holdfast/backend/itsm/mail/service"},
	{"backend/engine/store/store.go", "holdfast/frontend"},
	{"sync/node/node.go", "holdfast/app/program"},
	{"sync/node/node.go", "holdfast/backend/itsm/ticket"},
	{"sync/syncer/syncer.go", "holdfast/backend/desk"},
	{"backend/itsm/ticket/ticket.go", "os"},
	{"backend/itsm/ticket/ticket.go", "net/http"},
	{"backend/engine/record/value.go", "database/sql"},
	{"backend/engine/record/textmerge/merge.go", "os/exec"},
	{"sync/session/session.go", "net"},
	{"backend/service/sla/sla.go", "log"},
	{"backend/engine/policy/policy.go", "holdfast/backend/engine/store"},
	{"sync/session/session.go", "holdfast/sync/transport"},
	{"backend/engine/store/store.go", "holdfast/backend/itsm/ticket"},
	{"backend/engine/record/kind.go", "holdfast/backend/itsm/ticket"},
	{"backend/core/clock/clock.go", "holdfast/backend/engine/record"},
	{"app/desktop/run.go", "holdfast/app/program"},
	{"app/device/prefs/prefs.go", "holdfast/backend/engine/store"},
	{"backend/engine/query/table.go", "github.com/dgraph-io/badger/v4"},
	{"backend/desk/desk.go", "github.com/go-git/go-git/v5"},
	{"app/api/privacy.go", "github.com/klippa-app/go-pdfium"},
	{"main.go", "github.com/wailsapp/wails/v2"},
	{"app/api/api.go", "github.com/wailsapp/wails/v2/pkg/runtime"},
	{"sync/syncer/syncer.go", "github.com/hashicorp/raft"},
	{"backend/itsm/discovery/service/run.go", "github.com/gosnmp/gosnmp"},
	{"app/program/program.go", "github.com/caddyserver/certmagic"},
	{"backend/engine/store/store.go", "go.etcd.io/bbolt"},
	{"backend/engine/search/index.go", "holdfast/backend/itsm/ticket"},
	{"app/desktop/browser/serve.go", "github.com/danielgtaylor/huma/v2"},
	{"app/program/program.go", "github.com/spf13/cobra"},
	{"backend/engine/search/index.go", "holdfast/frontend"},
	{"build/bench/bench.go", "holdfast/frontend"},
	{"sync/syncer/sight.go", "golang.org/x/net/ipv4"},
	{"backend/exchange/imports/source.go", "github.com/xuri/excelize/v2"},
	{"backend/exchange/imports/source.go", "codeberg.org/readeck/go-readability/v2"},
	{"sync/discovery/nearby.go", "holdfast/backend/engine/record"},
	{"sync/sim/sim.go", "math/rand"},
	{"backend/desk/desk.go", "holdfast/backend/itsm/governance"},
	{"backend/engine/config/load.go", "holdfast/backend/itsm/change"},
	{"app/api/records.go", "holdfast/backend/itsm/ticket/httpapi"},
	{"app/api/records.go", "holdfast/backend/exchange"},
	{"app/program/site.go", "holdfast/backend/itsm/ticket/module"},
	{"backend/itsm/ticket/service/merge.go", "holdfast/backend/itsm"},
	{"backend/itsm/ticket/service/merge.go", "holdfast/app/api"},
	{"backend/itsm/ticket/httpapi/tickets.go", "holdfast/app/program"},
	{"backend/itsm/newarea/kinds.go", "holdfast/backend/desk"},
	{"backend/exchange/table.go", "holdfast/app/api"},
	{"backend/engine/config/load.go", "holdfast/backend/desk"},
	{"backend/itsm/ticket/service/merge.go", "holdfast/backend/web"},
	{"backend/itsm/ticket/httpapi/tickets.go", "holdfast/sync/node"},
	{"backend/site/lists.go", "net/http"},
	{"backend/site/operations/monitor.go", "holdfast/backend/site/conflict"},
	{"backend/desk/desk.go", "holdfast/backend/site"},
	{"backend/exchange/table.go", "holdfast/backend/site"},
	{"app/gateway/portal/orders.go", "holdfast/backend/itsm/catalog/httpapi"},
}

func TestForbiddenImportsAreFound(t *testing.T) {
	hit := map[string]bool{}
	for _, c := range forbiddenImports {
		found := checkFile("holdfast", c.file, []byte(sourceImporting("p", c.imported)))
		if len(found) == 0 {
			t.Errorf("%s imports %s and nobody noticed", c.file, c.imported)
		}
		for _, f := range found {
			_, reason, _ := strings.Cut(f.message, c.imported+": ")
			hit[reason] = true
		}
	}
	for _, r := range importRules {
		if !hit[r.reason] {
			t.Errorf("no example shows that this rule works: %s", r.reason)
		}
	}
}

func TestAllowedImportsAreAccepted(t *testing.T) {
	for _, c := range []struct{ file, imported string }{
		{"backend/engine/store/badger.go", "github.com/dgraph-io/badger/v4"},
		{"backend/engine/config/repo.go", "github.com/go-git/go-git/v5/plumbing"},
		{"app/desktop/run.go", "github.com/wailsapp/wails/v2"},
		{"app/desktop/run.go", "holdfast/app/device/prefs"},
		{"sync/node/node.go", "github.com/hashicorp/raft"},
		{"sync/node/raftlog/log.go", "go.etcd.io/bbolt"},
		{"sync/transport/raftlayer.go", "github.com/hashicorp/raft"},
		{"sync/node/node.go", "holdfast/backend/engine/record"},
		{"sync/node/node.go", "holdfast/backend/engine/store"},
		{"sync/node/node.go", "holdfast/sync/transport"},
		{"sync/session/session.go", "holdfast/backend/engine/record"},
		{"backend/itsm/ticket/ticket_test.go", "os"},
		{"backend/itsm/ticket/ticket.go", "holdfast/backend/engine/record"},
		{"backend/desk/desk.go", "holdfast/backend/engine/store"},
		{"backend/core/diskfile/diskfile.go", "os"},
		{"app/program/program.go", "holdfast/sync/syncer"},
		{"main.go", "holdfast/frontend"},
		{"main.go", "holdfast/app/desktop"},
		{"app/api/api.go", "github.com/danielgtaylor/huma/v2"},
		{"sync/sim/sim.go", "math/rand/v2"},
		{"backend/itsm/newarea/service/module.go", "holdfast/backend/desk"},
		{"backend/itsm/newarea/service/jobs.go", "holdfast/backend/scheduler"},
		{"backend/itsm/newarea/httpapi/routes.go", "github.com/danielgtaylor/huma/v2"},
		{"backend/itsm/newarea/module/area_test.go", "holdfast/app/apptest"},
		{"backend/itsm/areas.go", "holdfast/backend/itsm/newarea/module"},
	} {
		if found := checkFile("holdfast", c.file, []byte(sourceImporting("p", c.imported))); len(found) != 0 {
			t.Errorf("%s may import %s, but: %v", c.file, c.imported, found)
		}
	}
}

func TestFileRules(t *testing.T) {
	cases := []struct{ name, file, source, want string }{
		{"init", "app/api/a.go", "package api\n\nfunc init() {}\n", "init functions"},
		{"method called init", "app/api/a.go", "package api\n\ntype t int\n\nfunc (t) init() {}\n", ""},
		{"go file in app", "app/a.go", "package app\n", "not allowed directly"},
		{"go file in sync", "sync/a.go", "package sync\n", "not allowed directly"},
		{"go file in backend", "backend/a_test.go", "package backend_test\n", "not allowed directly"},
		{"empty name", "backend/util/a.go", "package util\n", "says nothing"},
		{"empty name in a test", "backend/x/a_test.go", "package helpers_test\n", "says nothing"},
		{"clock in a pure package", "backend/itsm/ticket/a.go", "package ticket\n\nimport \"time\"\n\nvar now = time.Now\n", "time.Now"},
		{"clock in a pure package's test", "backend/itsm/ticket/a_test.go",
			"package ticket\n\nimport \"time\"\n\nvar now = time.Now\n", ""},
		{"time without a clock", "backend/itsm/ticket/a.go", "package ticket\n\nimport \"time\"\n\nconst d = time.Second\n", ""},
		{"long line", "app/api/a.go", "package api\n\nvar a = 1" + strings.Repeat(" + 1", 40) + "\n", "columns"},
		{"long message", "app/api/a.go", "package api\n\nvar a = \"" + strings.Repeat("word ", 40) + "\"\n", ""},
		{"does not parse", "backend/itsm/ticket/a.go", "package", "cannot be parsed"},
		{"unfinished work", "frontend/src/app/a.ts", "// TO" + "DO: later\n", "unfinished work"},
		{"unfinished work in prose", "build/docs/a.md", "a TO" + "DO list\n", ""},
		{"skipped test", "backend/desk/a_test.go", "package desk\n\nfunc f() { t.Sk" + "ip(\"later\") }\n", "does not run"},
		{"focused test", "frontend/src/app/a.test.ts", "it.on" + "ly('x', () => {})\n", "does not run"},
		{"silenced linter", "frontend/src/app/a.ts", "// oxlint-dis" + "able-next-line\n", "silenced"},
		{"silenced linter in ESLint's spelling", "frontend/src/app/a.ts", "// eslint-dis" + "able-next-line\n", "silenced"},
		{"silenced linter with a reason", "frontend/src/app/a.ts",
			"// The links inside are what is clicked.\n// oxlint-dis" + "able-next-line\n", ""},
		{
			"silenced linter with a reason between elements",
			"frontend/src/app/a.tsx",
			"{/* Ctrl Enter works from here. */}\n{/* oxlint-dis" + "able-next-line x */}\n",
			"",
		},
		{"silenced linter after code", "frontend/src/app/a.ts", "const a = b + c + d;\n// oxlint-dis" + "able-next-line\n", "silenced"},
		{"machine path", "build/run.sh", "cd /ro" + "ot/x\n", "machine-specific"},
		{"machine path of Windows", "backend/desk/a.go", "package desk\n\nconst p = `C:\\Us" + "ers\\ana`\n", "machine-specific"},
		{"registry", "frontend/.npmrc", "registry=https://registry.np" + "mjs.org\n", "registry's host"},
		{"binary", "build/appicon.png", "\x00/ro" + "ot/", ""},
		{"fixture", "backend/desk/testdata/a.go", "package", ""},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) { expectFinding(t, checkFile("holdfast", c.file, []byte(c.source)), c.want) })
	}
}

func TestFrontendImports(t *testing.T) {
	cases := []struct{ name, file, source, want string }{
		{"neighbour", "frontend/src/features/tickets/a.tsx", `import { x } from "../sync/b"`, "features never import"},
		{"neighbour by alias", "frontend/src/features/tickets/a.tsx", `import { x } from '@/features/sync'`, "features never import"},
		{"neighbour, dynamic", "frontend/src/features/tickets/a.tsx", `const x = await import("../sync/b")`, "features never import"},
		{"neighbour, re-exported", "frontend/src/features/tickets/deep/a.ts", `export * from "../../sync/b"`, "features never import"},
		{"neighbour, side effect", "frontend/src/features/tickets/a.ts", `import "../sync/b.css"`, "features never import"},
		{"itself", "frontend/src/features/tickets/a.tsx", `import { x } from "./b"; import { y } from "../tickets/c"`, ""},
		{"own folder by alias", "frontend/src/features/tickets/a.tsx", `import { x } from "@/features/tickets/b"`, ""},
		{"shared parts", "frontend/src/features/tickets/a.tsx", `import { Button } from "@/ui/button"`, ""},
		{"package", "frontend/src/features/tickets/a.tsx", `import { x } from "features/sync"`, ""},
		{"parts import a feature", "frontend/src/ui/a.tsx", `import { x } from "../features/sync"`, "must not depend on a feature"},
		{"feature imports the app shell", "frontend/src/features/tickets/a.tsx",
			`import { x } from "../../app/router"`, "the app shell composes"},
		{"app shell imports features", "frontend/src/app/routes.tsx", `import { x } from "@/features/tickets"`, ""},
		{"list of features", "frontend/src/features/index.ts", `export * from "./tickets"`, ""},
		{"window outside the bridge", "frontend/src/features/sync/a.ts", `window.go.desktop.Window.OpenFile(q)`, "only src/bridge"},
		{"window by cast", "frontend/src/app/a.ts", `(window as never).runtime.EventsOn("x")`, "only src/bridge"},
		{"window in the bridge", "frontend/src/bridge/window.ts", `window.go.desktop.Window.OpenFile(q)`, ""},
		{"location", "frontend/src/app/a.ts", `window.location.assign("/")`, ""},
		{"outside the sources", "frontend/e2e/a.spec.ts", `import { x } from "../src/features/sync"`, ""},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) { expectFinding(t, checkFile("holdfast", c.file, []byte(c.source+"\n")), c.want) })
	}
}

func expectFinding(t *testing.T, found []finding, want string) {
	t.Helper()
	switch {
	case want == "" && len(found) > 0:
		t.Fatalf("found %v", found)
	case want != "" && (len(found) != 1 || !strings.Contains(found[0].String(), want)):
		t.Fatalf("want one finding with %q, got %v", want, found)
	}
}

func TestRepositoryIsReadThroughGit(t *testing.T) {
	root := t.TempDir()
	for path, content := range map[string]string{
		"go.mod":                       "module example.org/thing\n\ngo 1.27\n",
		".gitignore":                   "node_modules/\n",
		"backend/itsm/ticket/a.go":     "// Package ticket is an example.\npackage ticket\nimport _ \"example.org/thing/backend/desk\"\n",
		"frontend/node_modules/x/a.go": "package util\n",
	} {
		full := filepath.Join(root, path)
		if err := os.MkdirAll(filepath.Dir(full), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(full, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	initialise := exec.Command("git", "init", "-q", root)
	if out, err := initialise.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	found, count, err := checkRepository(root)
	if err != nil {
		t.Fatal(err)
	}
	if count != 3 {
		t.Errorf("looked at %d files", count)
	}
	expectFinding(t, found, "backend/itsm/ticket/a.go:3: backend/itsm/ticket may not import example.org/thing/backend/desk")
}

func TestFolderWithoutGitIsAnError(t *testing.T) {
	t.Setenv("GIT_CEILING_DIRECTORIES", os.TempDir())
	if _, _, err := checkRepository(t.TempDir()); err == nil {
		t.Fatal("a folder that git does not know passed")
	}
}

func TestPackagesNeedADocComment(t *testing.T) {
	survey := packageSurvey{}
	survey.add("app/a/a.go", []byte("package a\n"))
	survey.add("app/a/a_test.go", []byte("// Package a is tested here.\npackage a\n"))
	survey.add("backend/engine/store/doc.go", []byte("// Package store stores.\npackage store\n"))
	survey.add("backend/engine/store/store.go", []byte("package store\n"))
	if found := survey.findings(); len(found) != 1 || found[0].path != "app/a" {
		t.Errorf("found %v, want the missing doc comment of app/a", found)
	}
}
