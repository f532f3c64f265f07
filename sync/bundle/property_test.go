package bundle_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/sync/bundle"
	"holdfast/sync/enrol"
)

// Whatever two desktops and a node did while disconnected, bundles in both directions make them converge, and reading a bundle again
// changes nothing.
func TestBundlesBothWaysLeaveAllEqual(t *testing.T) {
	const seeds = 12
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { runRandomScenario(t, rand.New(rand.NewPCG(seed, 1))) })
	}
}

func runRandomScenario(t *testing.T, draw *rand.Rand) {
	w := newWorld(t)
	a, b, n := w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO"), w.add("node", enrol.Node, "LYO")
	all := []*device{a, b, n}
	spaces := []record.Space{org, "site/LYO"}
	commits := []bundle.CommitSelection{bundle.MissingOnly, bundle.All, bundle.None}
	for i := range 2 + draw.IntN(10) {
		d := all[draw.IntN(len(all))]
		switch draw.IntN(6) {
		case 0, 1, 2:
			d.write(spaces[draw.IntN(2)], fmt.Sprint(i))
		case 3, 4:
			transferTwice(t, d, all[draw.IntN(len(all))], bundle.ExportRequest{Commits: commits[draw.IntN(len(commits))]})
		default:
			n.decide(spaces[draw.IntN(2)])
		}
	}
	for _, way := range [][2]*device{{a, n}, {b, n}, {n, a}, {n, b}} {
		transferTwice(t, way[0], way[1], bundle.ExportRequest{Commits: bundle.All})
	}
	for _, space := range spaces {
		assertSameSpace(t, space, a, n)
		assertSameSpace(t, space, b, n)
	}
}

func transferTwice(t *testing.T, from, to *device, request bundle.ExportRequest) {
	t.Helper()
	files, _ := from.export(request)
	first := to.read(files...)
	before := to.describeSpace(org) + to.describeSpace("site/LYO")
	again := to.read(files...)
	if after := to.describeSpace(org) + to.describeSpace("site/LYO"); again.Changed() || after != before {
		t.Fatalf("read again, the bundle changed something: %+v after %+v", again.Results, first.Results)
	}
}
