// Package feature keeps a cluster of mixed versions safe. Any sync node may become the leader, and a leader holds back or misjudges what
// its release does not know. So a feature declares the release that it needs, and the Gate turns it on once every node runs that release.
package feature

import (
	"slices"

	"golang.org/x/mod/semver"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Feature is something that nodes of earlier releases do not support. The zero Feature is always on.
type Feature struct {
	// Since is the first release that supports it, such as "0.5.0". Its pre-releases count too.
	Since string
	// Refusal says that the feature is off. It defaults to a general sentence.
	Refusal i18n.Text
}

// Node is another current sync node, with the version that it last ran. Development builds report none.
type Node struct {
	Name, Version string
	IsConnected   bool
}

// Gate decides which features are on, by what one device knows at one moment. In the zero Gate, all are.
type Gate struct {
	OwnVersion string
	Nodes      []Node
}

// IsOn reports whether every node supports a feature.
func (g Gate) IsOn(f Feature) bool { return len(g.awaited(f)) == 0 }

// Require fails with fault.NewerFormat on behalf of op if a feature is off, and names the nodes that it waits for.
func (g Gate) Require(op string, f Feature) error {
	awaited := g.awaited(f)
	if len(awaited) == 0 {
		return nil
	}
	if f.Refusal.IsZero() {
		f.Refusal = i18n.T("feature.off", "This cannot be saved until all sync nodes are upgraded. Ask an administrator to upgrade them.")
	}
	return fault.New(fault.NewerFormat, op, naming(f.Refusal, awaited))
}

// OlderNodes names the nodes that run an older version than this device, and returns the warning about them. It returns none unless one
// of them is connected, because the versions of the others may be out of date.
func (g Gate) OlderNodes() (names []string, warning i18n.Text) {
	names = g.nodesBefore(g.OwnVersion)
	if !slices.ContainsFunc(g.Nodes, func(n Node) bool { return n.IsConnected && slices.Contains(names, n.Name) }) {
		return nil, i18n.Text{}
	}
	return names, naming(i18n.T(
		"feature.olderNode",
		"A sync node runs an older version of Holdfast. Edits that it does not support, and all your edits after them, stay pending until the nodes are upgraded. No data is lost.",
	), names)
}

// awaited names the nodes that do not support a feature.
func (g Gate) awaited(f Feature) []string { return g.nodesBefore(f.Since + "-0") }

// nodesBefore returns the sorted names of the nodes that precede a version, or none if it is not a version number. A node without a
// version counts as too old, unless this program is a development build itself.
func (g Gate) nodesBefore(version string) (names []string) {
	for _, n := range g.Nodes {
		if (n.Version != "" || semver.IsValid("v"+g.OwnVersion)) && semver.Compare("v"+n.Version, "v"+version) < 0 {
			names = append(names, n.Name)
		}
	}
	slices.Sort(names)
	return names
}

// naming adds the nodes that cause a message to it. It returns the empty text if there are none.
func naming(message i18n.Text, nodes []string) i18n.Text {
	if len(nodes) == 0 {
		return i18n.Text{}
	}
	names := i18n.And(i18n.Each(i18n.Verbatim, nodes)...)
	return i18n.Join(" ", message, i18n.T("feature.awaitedNodes", "Not upgraded yet: {{.nodes}}.", "nodes", names))
}
