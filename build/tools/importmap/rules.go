package main

import "slices"

// rule forbids imports. A pattern is an import path in which "*" stands for any part of one element. A pattern that ends with "/..."
// also covers everything below it, and "..." covers all. Paths that start with "./" belong to this module.
type rule struct {
	who    []string // the packages that the rule applies to
	unless []string // exceptions among them
	not    []string // what they may not import
	but    []string // exceptions to that
	tests  bool     // whether the rule applies to test files too
	reason string
}

// areaAdapters are the packages of the ITSM areas that connect a model to the desk, the API or the outside, or that only tests use.
var areaAdapters = []string{
	"./backend/itsm", "./backend/itsm/area", "./backend/itsm/sample", "./backend/itsm/loan", "./backend/itsm/*test",
	"./backend/itsm/*/service", "./backend/itsm/*/httpapi", "./backend/itsm/*/module", "./backend/itsm/*/*config",
	"./backend/itsm/integration/integrationtest", "./backend/itsm/monitoring/probe",
}

// pure are the packages that only compute, apart from areaAdapters. They give the same result on every replica, and can be tested without
// a disk, a network or a clock. A new area's model is pure without being listed.
var pure = []string{
	"./backend/core/clock", "./backend/core/fault", "./backend/core/limit",
	"./backend/engine/attachment", "./backend/engine/audit", "./backend/engine/clusterrecovery", "./backend/engine/entryfile",
	"./backend/engine/identity", "./backend/engine/impact", "./backend/engine/link", "./backend/engine/policy",
	"./backend/engine/priority", "./backend/engine/record/...", "./backend/engine/reference", "./backend/engine/savedview",
	"./backend/engine/sitemove", "./backend/engine/trait", "./backend/engine/workflow",
	"./backend/format/icalendar", "./backend/format/mail", "./backend/format/tabular",
	"./backend/exchange/dates", "./backend/exchange/markup", "./backend/exchange/vocabulary",
	"./backend/service/...", "./backend/itsm/...", "./sync/session",
}

// doesIO are the parts of the standard library that reach outside the process.
var doesIO = []string{
	"os/...", "net", "net/http/...", "net/rpc/...", "net/smtp", "database/...", "syscall/...", "io/ioutil", "log", "log/syslog", "plugin",
	"crypto/tls", "testing/iotest",
}

// generic are the backend's packages that know no ITSM area.
var generic = []string{"./backend/core/...", "./backend/engine/...", "./backend/service/...", "./backend/format/...", "./backend/desk/..."}

var importRules = slices.Concat(areaRules, layerRules, libraryRules)

// areaRules keep each ITSM area in its own folder.
var areaRules = []rule{
	{
		who: append([]string{
			"./app/api/...", "./app/cluster", "./app/configsync", "./app/metriccache", "./app/projection", "./app/scheduler",
		}, generic...),
		not:    []string{"./backend/itsm/...", "./backend/exchange/..."},
		reason: "the desk, the engine and the generic API know no area; an area registers its rules through its module",
	},
	{
		who:    []string{"..."},
		unless: []string{"./backend/itsm"},
		not:    []string{"./backend/itsm/*/module", "./backend/itsm/loan"},
		reason: "only the registry names the areas' modules",
	},
	{
		who:    []string{"./backend/itsm/*/...", "./backend/exchange/..."},
		unless: []string{"./backend/itsm/sample", "./backend/itsm/*test"},
		not:    []string{"./backend/itsm"},
		reason: "the registry imports the areas, so an area cannot import the registry",
	},
	{
		who:    []string{"./backend/itsm/*/service", "./backend/itsm/*/*config"},
		not:    []string{"./backend/itsm/*/httpapi", "./app/..."},
		but:    []string{"./app/scheduler", "./app/projection"},
		reason: "an area's rules and jobs do not depend on how it is served",
	},
	{
		who:    []string{"./backend/itsm/...", "./backend/exchange/..."},
		unless: []string{"./backend/itsm/*test", "./backend/itsm/*/*test"},
		not:    []string{"./app/program", "./app/command", "./app/cluster", "./sync/...", "./frontend/..."},
		reason: "the program wires the areas together, and they do not know how they are replicated or shown",
	},
}

// layerRules keep dependencies pointing from the application towards the core.
var layerRules = []rule{
	{
		who: generic, not: []string{"./app/...", "./sync/...", "./frontend/..."}, tests: true,
		reason: "the service desk does not depend on how it is shown or replicated",
	},
	{
		who: []string{"./backend/exchange/..."}, unless: []string{"./backend/exchange/httpapi"}, not: []string{"./app/..."},
		reason: "importing and exporting work without the API",
	},
	{
		who: []string{"./backend/engine/...", "./backend/service/...", "./backend/format/..."}, not: []string{"./backend/desk/..."},
		reason: "the desk is built on the engine, not the other way round",
	},
	{
		who: []string{"./sync/..."}, not: []string{"./app/...", "./frontend/..."}, tests: true,
		reason: "replication serves desktops, nodes and bundles alike and knows none of them",
	},
	{
		who: []string{"./sync/..."}, not: []string{"./backend/..."},
		but:    []string{"./backend/core/...", "./backend/engine/record/...", "./backend/engine/store/..."},
		reason: "replication moves edits of any kind and knows no tickets",
	},
	{
		who: pure, unless: areaAdapters, not: doesIO,
		reason: "pure packages only compute, so that every replica gets the same result and tests need no machine",
	},
	{
		who: pure, unless: append([]string{"./sync/session"}, areaAdapters...),
		not: []string{
			"./backend/engine/store/...", "./backend/engine/query/...", "./backend/engine/search/...", "./backend/engine/config/...",
			"./backend/desk/...", "./backend/core/diskfile/...", "./backend/itsm/*/service", "./backend/itsm/*/httpapi", "./app/...",
		},
		reason: "pure rules do not know where data is stored or how it is served",
	},
	{
		who: []string{"./sync/session"}, not: []string{"./sync/..."}, but: []string{"./sync/session/..."},
		reason: "the session is a state machine: transports drive it, and it calls none",
	},
	{
		who: []string{"./backend/engine/store/..."}, not: []string{"./backend/..."},
		but:    []string{"./backend/core/...", "./backend/engine/record/...", "./backend/engine/store/..."},
		reason: "the store keeps records of any kind, so a new kind changes nothing in it",
	},
	{
		who: []string{"./backend/engine/record/..."}, not: []string{"./..."},
		but:    []string{"./backend/core/...", "./backend/engine/record/..."},
		reason: "everything else is built on records",
	},
	{
		who: []string{"./backend/core/..."}, not: []string{"./..."}, but: []string{"./backend/core/..."},
		reason: "the core is the bottom layer",
	},
	{
		who: []string{"./app/desktop/...", "./app/prefs/..."}, not: []string{"./..."},
		but:    []string{"./app/prefs/...", "./app/desktop/...", "./backend/core/..."},
		reason: "the window shows whatever handler it is given",
	},
	{
		who: []string{"./sync/discovery/..."}, not: []string{"./..."}, but: []string{"./backend/core/...", "./sync/discovery/..."},
		reason: "finding an address needs no knowledge of devices, so none of it can be announced by mistake",
	},
	{
		who: []string{"./backend/engine/search/..."}, not: []string{"./..."},
		but:    []string{"./backend/core/...", "./backend/engine/record", "./backend/engine/search/..."},
		reason: "the full-text index is derived and disposable: it takes texts and ids, and knows no kind of record",
	},
	{
		who: []string{"..."}, unless: []string{".", "./app/...", "./frontend/..."}, not: []string{"./frontend/..."}, tests: true,
		reason: "the frontend is a client of the API",
	},
}

// libraryRules confine each library with sharp edges to the packages that own it.
var libraryRules = []rule{
	confine("one package owns the key layout, durability and upgrades",
		[]string{"github.com/dgraph-io/badger/...", "github.com/dgraph-io/ristretto/..."}, "./backend/engine/store/..."),
	confine("go-git is safe only behind one mutex and one writer of references",
		[]string{"github.com/go-git/..."}, "./backend/engine/config/..."),
	confine("untrusted PDFs are opened in one place, within its limits",
		[]string{"github.com/klippa-app/...", "github.com/tetratelabs/..."}, "./backend/format/textextract/..."),
	confine("everything else builds, runs and is tested without a window", []string{"github.com/wailsapp/..."}, "./app/desktop/..."),
	confine("only the node takes part in the Raft cluster; the transport implements Raft's stream layer",
		[]string{"github.com/hashicorp/raft/..."}, "./sync/node/...", "./sync/transport/..."),
	confine("bbolt holds the Raft log and nothing else", []string{"go.etcd.io/bbolt/..."}, "./sync/node/..."),
	confine("one package reads workbooks, within limits and without temporary files",
		[]string{"github.com/xuri/..."}, "./backend/format/tabular/..."),
	confine("routes are described in the API and in the areas' httpapi packages", []string{"github.com/danielgtaylor/huma/..."},
		"./app/api/...", "./backend/itsm/*/httpapi", "./backend/exchange/httpapi", "./backend/itsm/loan"),
	confine("one package parses flags and commands; the others take a configuration value",
		[]string{"github.com/spf13/..."}, "./app/command/..."),
	confine("math/rand/v2 has no shared state to seed", []string{"math/rand"}),
	{
		who: []string{"..."}, unless: []string{"./sync/discovery/..."}, tests: true,
		not: []string{"golang.org/x/net/..."}, but: []string{"golang.org/x/net/html/...", "golang.org/x/net/netutil"},
		reason: "one package uses multicast, and treats what it receives as a hint only",
	},
}

// confine returns the rule that only the owners may import some libraries, in tests too.
func confine(reason string, libraries []string, owners ...string) rule {
	return rule{who: []string{"..."}, unless: owners, not: libraries, tests: true, reason: reason}
}

// bannedNames are package names that say nothing about what is inside.
var bannedNames = map[string]bool{
	"util": true, "utils": true, "common": true, "helper": true, "helpers": true, "manager": true, "managers": true,
	"misc": true, "shared": true, "base": true, "lib": true,
}

// emptyOfGo are the folders that hold only packages, and no Go file of their own.
var emptyOfGo = []string{"app", "backend", "sync"}

// clockCalls are the functions of package time that pure packages may not use. They take the time as an argument.
var clockCalls = map[string]bool{
	"Now": true, "Since": true, "Until": true, "Sleep": true, "After": true, "Tick": true,
	"NewTimer": true, "NewTicker": true, "AfterFunc": true,
}
