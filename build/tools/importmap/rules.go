package main

import "slices"

// rule forbids imports. A pattern is an import path in which "*" stands for any part of one element. A pattern that ends with "/..."
// also covers everything below it, and "..." covers all. Paths that start with "./" belong to this module.
type rule struct {
	importers       []string // the packages that the rule applies to
	exceptImporters []string // exceptions among them
	forbidden       []string // what they may not import
	allowed         []string // exceptions to that
	includeTests    bool     // whether the rule applies to test files too
	reason          string
}

// areaAdapters are the packages of the ITSM areas that connect a model to the desk, the API or the outside, or that only tests use.
var areaAdapters = []string{
	"./backend/itsm", "./backend/itsm/area", "./backend/itsm/sample", "./backend/itsm/loan", "./backend/itsm/*test",
	"./backend/itsm/*/service", "./backend/itsm/*/httpapi", "./backend/itsm/*/module", "./backend/itsm/*/*config",
	"./backend/itsm/*/*test", "./backend/itsm/monitoring/probe", "./backend/itsm/discovery/scanner", "./backend/itsm/migration/apiimport",
	"./backend/itsm/connection/connector", "./backend/itsm/connection/keyring", "./backend/itsm/connection/overview",
	"./backend/itsm/mail/inbound", "./backend/itsm/mail/mailer", "./backend/itsm/paging/pager", "./backend/itsm/directory/directorysync",
	"./backend/itsm/update/selfupdate", "./backend/itsm/continuity/drill",
}

// purePackages only compute, except for those in areaAdapters. They return the same result on every replica, and can be tested without a
// disk, a network or a clock. A new area's model is pure without being listed.
var purePackages = []string{
	"./backend/core/clock", "./backend/core/fault", "./backend/core/feature", "./backend/core/i18n", "./backend/core/limit",
	"./backend/core/collation", "./backend/core/money", "./backend/desk/lineage",
	"./backend/engine/attachment", "./backend/engine/audit", "./backend/engine/clusterrecovery", "./backend/engine/entryfile",
	"./backend/engine/finishing", "./backend/engine/identity", "./backend/engine/impact", "./backend/engine/link",
	"./backend/engine/policy",
	"./backend/engine/priority", "./backend/engine/record/...", "./backend/engine/reference", "./backend/engine/savedview",
	"./backend/engine/sitemove", "./backend/engine/trait", "./backend/engine/visibility", "./backend/engine/workflow",
	"./backend/format/charset", "./backend/format/icalendar", "./backend/format/mail", "./backend/format/sms", "./backend/format/tabular",
	"./backend/exchange/dates", "./backend/exchange/markup", "./backend/exchange/snipeit", "./backend/exchange/vocabulary",
	"./backend/exchange/pagematch", "./backend/service/...", "./backend/itsm/...", "./sync/session", "./sync/backup/plan",
}

// ioPackages are the parts of the standard library that reach outside the process.
var ioPackages = []string{
	"os/...", "net", "net/http/...", "net/rpc/...", "net/smtp", "database/...", "syscall/...", "io/ioutil", "log", "log/syslog", "plugin",
	"crypto/tls", "testing/iotest",
}

// genericPackages are the backend packages that depend on no ITSM area.
var genericPackages = []string{
	"./backend/core/...", "./backend/engine/...", "./backend/service/...", "./backend/format/...", "./backend/desk/...",
}

var importRules = slices.Concat(areaRules, layerRules, libraryRules)

// areaRules keep each ITSM area in its own folder.
var areaRules = []rule{
	{
		importers: append([]string{
			"./app/api/...", "./app/node/cluster", "./backend/site/...", "./backend/web", "./backend/scheduler",
		}, genericPackages...),
		forbidden: []string{"./backend/itsm/...", "./backend/exchange/..."},
		reason:    "the desk, the engine and the generic API know no area; an area registers its rules through its module",
	},
	{
		importers:       []string{"..."},
		exceptImporters: []string{"./backend/itsm"},
		forbidden:       []string{"./backend/itsm/*/module", "./backend/itsm/loan"},
		reason:          "only the registry names the areas' modules",
	},
	{
		importers:       []string{"./backend/itsm/*/...", "./backend/exchange/..."},
		exceptImporters: []string{"./backend/itsm/sample", "./backend/itsm/*test"},
		forbidden:       []string{"./backend/itsm"},
		reason:          "the registry imports the areas, so an area cannot import the registry",
	},
	{
		importers: []string{"./backend/itsm/*/service", "./backend/itsm/*/*config"},
		forbidden: []string{"./backend/itsm/*/httpapi", "./backend/web"},
		reason:    "an area's rules and jobs do not depend on how it is served",
	},
	{
		importers: []string{
			"./app/gateway/portal", "./backend/itsm/mail/mailer", "./backend/itsm/paging/pager",
			"./backend/itsm/directory/directorysync", "./backend/itsm/migration/apiimport",
		},
		forbidden: []string{"./backend/itsm/*/httpapi"},
		reason:    "the portal, mail, paging and imports reach business rules through the areas' services",
	},
	{
		importers: []string{"./backend/itsm/connection", "./backend/itsm/connection/service", "./backend/itsm/connection/connector"},
		forbidden: []string{
			"./backend/itsm/mail/...", "./backend/itsm/paging/...", "./backend/itsm/access/...", "./backend/itsm/directory/...",
			"./backend/itsm/webhook/...",
		},
		reason: "what all connections share depends on none of their areas",
	},
	{
		importers:       []string{"./backend/itsm/...", "./backend/exchange/..."},
		exceptImporters: []string{"./backend/itsm/*test", "./backend/itsm/*/*test"},
		forbidden:       []string{"./sync/...", "./frontend/..."},
		reason:          "the program wires the areas together, and they do not know how they are replicated or shown",
	},
}

// layerRules keep dependencies pointing from the application towards the core.
var layerRules = []rule{
	{
		importers: genericPackages, forbidden: []string{"./app/...", "./sync/...", "./frontend/..."}, includeTests: true,
		reason: "the service desk does not depend on how it is shown or replicated",
	},
	{
		importers: []string{"./backend/..."}, exceptImporters: []string{"./backend/itsm/*test", "./backend/itsm/*/*test"},
		forbidden: []string{"./app/..."},
		reason:    "the program depends on the backend; where the backend needs the running program, it declares an interface",
	},
	{
		importers: []string{"./backend/site/...", "./backend/scheduler"}, forbidden: []string{"./backend/web", "net/http/..."},
		reason: "the desktop, the phone, the portal, mail and jobs share a site's services, so those know no HTTP",
	},
	{
		importers: []string{"./backend/site/configedit", "./backend/site/operations", "./backend/site/print"},
		forbidden: []string{"./backend/site/*"},
		reason:    "these parts of a site do not know each other; the API passes on what one needs of another",
	},
	{
		importers: genericPackages, forbidden: []string{"./backend/site/...", "./backend/web", "./backend/scheduler"},
		reason: "a site's services are built on the desk, not the other way round",
	},
	{
		importers:       []string{"./backend/exchange/..."},
		exceptImporters: []string{"./backend/exchange/httpapi", "./backend/exchange/imports"},
		forbidden:       []string{"./backend/web", "./backend/site/..."},
		reason:          "importing and exporting work without the API",
	},
	{
		importers: []string{"./backend/engine/...", "./backend/service/...", "./backend/format/..."},
		forbidden: []string{"./backend/desk/..."},
		reason:    "the desk is built on the engine, not the other way round",
	},
	{
		importers: []string{"./sync/..."}, forbidden: []string{"./app/...", "./frontend/..."}, includeTests: true,
		reason: "replication serves desktops, nodes and bundles alike and knows none of them",
	},
	{
		importers: []string{"./sync/..."}, forbidden: []string{"./backend/..."},
		allowed: []string{"./backend/core/...", "./backend/engine/record/...", "./backend/engine/store/..."},
		reason:  "replication moves edits of any kind and knows no tickets",
	},
	{
		importers: purePackages, exceptImporters: areaAdapters, forbidden: ioPackages,
		reason: "pure packages only compute, so that every replica gets the same result and tests need no machine",
	},
	{
		importers: purePackages, exceptImporters: append([]string{"./sync/session"}, areaAdapters...),
		forbidden: []string{
			"./backend/engine/store/...", "./backend/engine/query/...", "./backend/engine/search/...", "./backend/engine/config/...",
			"./backend/desk/...", "./backend/core/diskfile/...", "./backend/itsm/*/service", "./backend/itsm/*/httpapi", "./app/...",
			"./backend/site/...", "./backend/web", "./backend/scheduler", "./backend/remote/...",
		},
		reason: "pure rules do not know where data is stored or how it is served",
	},
	{
		importers: []string{"./sync/session"}, forbidden: []string{"./sync/..."}, allowed: []string{"./sync/session/..."},
		reason: "the session is a state machine: transports drive it, and it calls none",
	},
	{
		importers: []string{"./backend/engine/store/..."}, forbidden: []string{"./backend/..."},
		allowed: []string{"./backend/core/...", "./backend/engine/record/...", "./backend/engine/store/..."},
		reason:  "the store keeps records of any kind, so a new kind changes nothing in it",
	},
	{
		importers: []string{"./backend/engine/record/..."}, forbidden: []string{"./..."},
		allowed: []string{"./backend/core/...", "./backend/engine/record/..."},
		reason:  "everything else is built on records",
	},
	{
		importers: []string{"./backend/core/..."}, forbidden: []string{"./..."}, allowed: []string{"./backend/core/...", "./build/locales"},
		reason: "the core is the bottom layer",
	},
	{
		importers: []string{"./app/desktop", "./app/device/prefs/..."}, forbidden: []string{"./..."},
		allowed: []string{"./app/device/prefs/...", "./backend/core/..."},
		reason:  "the window shows whatever handler it is given",
	},
	{
		importers: []string{"./sync/discovery/..."},
		forbidden: []string{"./..."}, allowed: []string{"./backend/core/...", "./sync/discovery/..."},
		reason: "finding an address needs no knowledge of devices, so none of it can be announced by mistake",
	},
	{
		importers: []string{"./backend/engine/search/..."}, forbidden: []string{"./..."},
		allowed: []string{"./backend/core/...", "./backend/engine/record", "./backend/engine/search/..."},
		reason:  "the full-text index is derived and disposable: it takes texts and ids, and knows no kind of record",
	},
	{
		importers: []string{"..."}, exceptImporters: []string{".", "./app/...", "./frontend/..."},
		forbidden: []string{"./frontend/..."}, includeTests: true,
		reason: "the frontend is a client of the API",
	},
}

// libraryRules restrict each library that is easy to misuse to the packages that wrap it.
var libraryRules = []rule{
	restrictLibraries("one package owns the key layout, durability and upgrades",
		[]string{"github.com/dgraph-io/badger/...", "github.com/dgraph-io/ristretto/..."}, "./backend/engine/store/..."),
	restrictLibraries("go-git is safe only behind one mutex and one writer of references",
		[]string{"github.com/go-git/..."}, "./backend/engine/config/..."),
	restrictLibraries("untrusted PDFs are opened in one place, within its limits",
		[]string{"github.com/klippa-app/...", "github.com/tetratelabs/..."}, "./backend/format/textextract/..."),
	restrictLibraries("everything else builds, runs and is tested without a window",
		[]string{"github.com/wailsapp/..."}, "./app/desktop"),
	restrictLibraries("only the node takes part in the Raft cluster; the transport implements Raft's stream layer",
		[]string{"github.com/hashicorp/raft/..."}, "./sync/node/...", "./sync/transport/..."),
	restrictLibraries("one package sends SNMP requests, within a range's addresses and rate limit",
		[]string{"github.com/gosnmp/..."}, "./backend/itsm/discovery/scanner"),
	restrictLibraries("certmagic's defaults contact public servers, so one package configures it",
		[]string{"github.com/caddyserver/...", "github.com/mholt/...", "go.uber.org/zap/..."}, "./app/gateway/acmecert"),
	restrictLibraries("bbolt holds the Raft log and nothing else", []string{"go.etcd.io/bbolt/..."}, "./sync/node/..."),
	restrictLibraries("one package reads workbooks, within limits and without temporary files",
		[]string{"github.com/xuri/..."}, "./backend/format/tabular/..."),
	restrictLibraries("Readability can fetch pages and parses without limits, so one package gives it trees that are within the budget",
		[]string{"codeberg.org/readeck/..."}, "./backend/format/document"),
	restrictLibraries("routes are described in the API and in the areas' httpapi packages", []string{"github.com/danielgtaylor/huma/..."},
		"./app/api/...", "./backend/web", "./backend/itsm/*/httpapi", "./backend/exchange/httpapi", "./backend/itsm/loan"),
	restrictLibraries("one package parses flags and commands; the others take a configuration value",
		[]string{"github.com/spf13/..."}, "./app/command/..."),
	restrictLibraries("math/rand/v2 has no shared state to seed", []string{"math/rand"}),
	{
		importers: []string{"..."}, exceptImporters: []string{"./sync/discovery/..."}, includeTests: true,
		forbidden: []string{"golang.org/x/net/..."},
		allowed:   []string{"golang.org/x/net/html/...", "golang.org/x/net/netutil", "golang.org/x/net/http/httpproxy"},
		reason:    "one package uses multicast, and treats what it receives as a hint only",
	},
}

// restrictLibraries returns a rule that allows only the owners to import the libraries. It applies to tests too.
func restrictLibraries(reason string, libraries []string, owners ...string) rule {
	return rule{importers: []string{"..."}, exceptImporters: owners, forbidden: libraries, includeTests: true, reason: reason}
}

// bannedPackageNames say nothing about what a package contains.
var bannedPackageNames = map[string]bool{
	"util": true, "utils": true, "common": true, "helper": true, "helpers": true, "manager": true, "managers": true,
	"misc": true, "shared": true, "base": true, "lib": true,
}

// foldersWithoutGoFiles may contain only subfolders with packages, and no Go files of their own.
var foldersWithoutGoFiles = []string{"app", "backend", "sync"}

// clockCalls are the functions of package time that pure packages may not use. They take the time as an argument.
var clockCalls = map[string]bool{
	"Now": true, "Since": true, "Until": true, "Sleep": true, "After": true, "Tick": true,
	"NewTimer": true, "NewTicker": true, "AfterFunc": true,
}
