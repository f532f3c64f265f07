package bundle_test

import (
	"strings"
	"testing"

	"holdfast/backend/core/testtier"
	"holdfast/sync/bundle"
	"holdfast/sync/enrol"
)

// carryTo exports a bundle and returns the result of importing the organisation's space on another device.
func (d *device) carryTo(reader *device, request bundle.ExportRequest) bundle.SpaceResult {
	d.world.t.Helper()
	parts, _ := d.export(request)
	return reader.read(parts...).Results[0]
}

func (d *device) trimLog(before uint64) {
	d.world.t.Helper()
	if err := d.store.TrimLog(d.world.t.Context(), org, before); err != nil {
		d.world.t.Fatal(err)
	}
}

func TestADesktopsSnapshotDeliversItsCommitsAcrossARecovery(t *testing.T) {
	for _, commits := range []bundle.CommitSelection{bundle.MissingOnly, bundle.All} {
		w := newWorld(t)
		node, writer, reader := w.add("node", enrol.Node, "LYO"), w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
		node.commitEdits(3)
		node.carryTo(reader, bundle.ExportRequest{})
		node.commitEdits(2)
		node.recoverCluster()
		node.commitEdits(2)
		node.write(org, "follows a commit that the reader lacks")
		node.carryTo(writer, bundle.ExportRequest{})
		writer.trimLog(3)

		request := bundle.ExportRequest{For: reader.id(), Commits: commits}
		if got := writer.carryTo(reader, request); got.NewCommits != 4 || got.NewEdits != 1 || got.Snapshot || len(got.Reasons) > 0 {
			t.Errorf("%s: %+v", commits, got)
		}
		assertSameSpace(t, org, reader, writer)
		if got := writer.carryTo(reader, request); got.NewCommits != 0 || len(got.Reasons) > 0 {
			t.Errorf("%s, again: %+v", commits, got)
		}
	}
}

func TestADesktopsSnapshotDeliversNoCommitsThatCannotBeVerified(t *testing.T) {
	for name, prepare := range map[string]func(writer, reader *device){
		"trimmed":  func(writer, _ *device) { writer.commitEdits(3); writer.trimLog(3) },
		"erased":   func(writer, _ *device) { writer.eraseTitle(org) },
		"diverged": func(writer, reader *device) { reader.commitEdits(1); writer.commitEdits(3); writer.trimLog(2) },
	} {
		w := newWorld(t)
		writer, reader := w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
		writer.write(org, "shared")
		writer.evaluate(org)
		writer.carryTo(reader, bundle.ExportRequest{})
		prepare(writer, reader)
		before := reader.store.Frontier(org)
		got := writer.carryTo(reader, bundle.ExportRequest{Commits: bundle.All})
		if reader.store.Frontier(org) != before || len(got.Reasons) != 1 || !strings.Contains(got.Reasons[0].Error(), "Sync with a node") {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestAReturnBundleHelpsADesktopThatIsBehindTheSnapshotsCommits(t *testing.T) {
	testtier.Slow(t)
	w := newWorld(t)
	writer, reader := w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	writer.commitEdits(2)
	writer.carryTo(reader, bundle.ExportRequest{})
	writeManyEdits(writer, 1100)
	writer.decide(org)
	writer.trimLog(2)
	got := writer.carryTo(reader, bundle.ExportRequest{For: reader.id()})
	if len(got.Reasons) != 1 || !strings.Contains(got.Reasons[0].Error(), "take a bundle from this device") {
		t.Errorf("%+v", got)
	}
	reader.carryTo(writer, bundle.ExportRequest{})
	writer.carryTo(reader, bundle.ExportRequest{For: reader.id()})
	assertSameSpace(t, org, reader, writer)
}
