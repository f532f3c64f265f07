//holdfast:serial

package bundle_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/bundle"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
)

const org = record.Organisation

func TestImportingTwiceIsHarmless(t *testing.T) {
	w := newWorld(t)
	a, b := w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	a.write(org, "one")
	a.write("site/LYO", "two")
	files, written := a.export(bundle.ExportRequest{})
	if len(files) != 1 || len(written.Parts) != 1 || written.Readers != 1 {
		t.Fatalf("%+v", written)
	}
	first := b.read(files...)
	if !first.Changed() || !first.IsComplete() || first.Author.Name != "Ana" || first.Author.Trust != bundle.Trusted {
		t.Fatalf("%+v", first)
	}
	for _, space := range []record.Space{org, "site/LYO"} {
		assertSameSpace(t, space, a, b)
	}
	before := b.describeSpace(org)
	second := b.read(files...)
	if second.Changed() || b.describeSpace(org) != before {
		t.Fatalf("the second time it changed something: %+v", second)
	}
	if own := a.read(files...); own.Changed() {
		t.Fatalf("its own bundle changed a device: %+v", own)
	}
}

// Releases up to 0.4 accept only the first protocol.
func TestOnlyUpgradedDevicesReadABundleWhileANodeIsOutdated(t *testing.T) {
	for knowsOutdatedNode, want := range map[bool]uint64{false: 1, true: 2} {
		w := newWorld(t)
		a, b := w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
		a.knowsOutdatedNode = knowsOutdatedNode
		a.write(org, "one")
		files, _ := a.export(bundle.ExportRequest{})
		if got := bundle.FirstHello(t, b.config(), files[0]).Protocol.From; got != want {
			t.Errorf("knowing an outdated node: %v; the bundle needs protocol %d, want %d", knowsOutdatedNode, got, want)
		}
		b.read(files...)
		assertSameSpace(t, org, a, b)
	}
}

func TestExportStartsAfterReadersFrontier(t *testing.T) {
	w := newWorld(t)
	a, n := w.add("Ana", enrol.Desktop, "LYO"), w.add("node", enrol.Node, "LYO")
	for i := range 5 {
		a.write(org, fmt.Sprint(i))
	}
	out, _ := a.export(bundle.ExportRequest{})
	if got := n.read(out...); got.Results[0].NewEdits != 5 {
		t.Fatalf("%+v", got.Results)
	}
	n.decide(org)
	if _, any := n.export(bundle.ExportRequest{}); any.Spaces[0].Commits != 5 {
		t.Fatalf("Ana said that she has nothing agreed, but a bundle for any device holds %+v", any.Content)
	}
	back, written := n.export(bundle.ExportRequest{For: a.id()})
	if written.Spaces[0].Commits != 5 {
		t.Fatalf("%+v", written.Content)
	}
	if got := a.read(back...); got.Results[0].NewCommits != 5 || got.Results[0].SkippedCommits != 0 {
		t.Fatalf("%+v", got.Results)
	}
	assertSameSpace(t, org, a, n)
	if again := a.read(back...); again.Changed() || again.Results[0].KnownCommits != 5 {
		t.Fatalf("%+v", again.Results)
	}
	a.write(org, "later")
	out, _ = a.export(bundle.ExportRequest{})
	n.read(out...) // it reports Ana's frontier
	n.decide(org)
	back, written = n.export(bundle.ExportRequest{For: a.id()})
	if got := written.Spaces[0]; got.Commits != 1 || got.From != 6 || got.To != 6 {
		t.Fatalf("what Ana is known to hold was written again: %+v", got)
	}
	a.read(back...)
	assertSameSpace(t, org, a, n)
	_, all := n.export(bundle.ExportRequest{For: a.id(), Commits: bundle.All})
	_, none := n.export(bundle.ExportRequest{For: a.id(), Commits: bundle.None})
	if all.Spaces[0].Commits != 6 || none.Spaces[0].Commits != 0 {
		t.Fatalf("%+v, %+v", all.Content, none.Content)
	}
}

// A device that lacks what a bundle builds on imports what it can, reports why the rest was skipped, and loses nothing.
func TestDataAfterMissingCommitsIsSkippedWithReason(t *testing.T) {
	w := newWorld(t)
	a, n, c := w.add("Ana", enrol.Desktop, "LYO"), w.add("node", enrol.Node, "LYO"), w.add("Cem", enrol.Desktop, "LYO")
	a.write(org, "one")
	out, _ := a.export(bundle.ExportRequest{})
	n.read(out...)
	n.decide(org)
	back, _ := n.export(bundle.ExportRequest{For: a.id()})
	a.read(back...)
	a.write(org, "two")
	out, _ = a.export(bundle.ExportRequest{})
	n.read(out...)
	n.decide(org)
	n.write(org, "three")
	files, _ := n.export(bundle.ExportRequest{For: a.id()})
	got := c.read(files...).Results[0]
	if got.SkippedCommits != 1 || got.NewEdits != 1 || len(got.Reasons) != 1 || got.Reasons[0].Code != bundle.MissingCommits {
		t.Fatalf("%+v", got)
	}
	files, _ = n.export(bundle.ExportRequest{Commits: bundle.All})
	c.read(files...)
	assertSameSpace(t, org, c, n)
}

func TestASpaceReachesOnlyWhoMayReadIt(t *testing.T) {
	w := newWorld(t)
	a, far, n := w.add("Anastasia", enrol.Desktop, "LYO"), w.add("Far", enrol.Desktop, "BER"), w.add("node", enrol.Node, "LYO")
	a.write("site/LYO", "secret of Lyon")
	a.write(org, "for all")
	files, written := a.export(bundle.ExportRequest{})
	if written.Readers != 2 {
		t.Fatalf("%d readers", written.Readers)
	}
	got := far.read(files...)
	if got.Closed != 1 || len(got.Results) != 1 || got.Results[0].NewEdits != 1 || len(far.store.Spaces()) != 1 {
		t.Fatalf("%+v", got)
	}
	if got := n.read(files...); got.Closed != 0 || len(got.Results) != 2 {
		t.Fatalf("%+v", got)
	}
	stranger := newWorld(t).add("Mallory", enrol.Desktop, "LYO")
	if _, faults := stranger.addToInbox(files...); fault.CodeOf(faults[0]) != enrol.OtherCluster {
		t.Fatal(faults)
	}
	late := w.add("Late", enrol.Desktop, "LYO")
	id, _ := late.addToInbox(files...)
	if _, err := bundle.Read(t.Context(), late.config(), late.inbox, id, nil); !fault.Is(err, bundle.NotForThisDevice) {
		t.Fatal(err)
	}
	raw, err := os.ReadFile(files[0])
	if err != nil {
		t.Fatal(err)
	}
	// Three letters would now and then occur in the ciphertext by chance, so the site code is looked for as the bundle encodes it: in the
	// name of its space, and as a CBOR text with its length byte.
	for _, word := range []string{"secret", "for all", "site/LYO", "\x63LYO", "Anastasia"} {
		if bytes.Contains(raw, []byte(word)) {
			t.Errorf("%q stands in the clear", word)
		}
	}
}

func TestRevokedWriterProvidesOnlyEdits(t *testing.T) {
	w := newWorld(t)
	n, a, b := w.add("node", enrol.Node, "LYO"), w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	n.write(org, "agreed")
	n.decide(org)
	files, _ := n.export(bundle.ExportRequest{})
	a.read(files...)
	a.write(org, "waits")
	files, _ = a.export(bundle.ExportRequest{Commits: bundle.All})
	w.revoked[a.id()] = true
	got := b.read(files...)
	if got.Author.Trust != bundle.Revoked || got.Results[0].NewEdits != 1 || got.Results[0].NewCommits != 0 ||
		got.Results[0].SkippedCommits != 1 ||
		got.Results[0].Reasons[0].Code != "author_revoked" {
		t.Fatalf("%+v %+v", got.Author, got.Results)
	}
	files, _ = n.export(bundle.ExportRequest{})
	id, _ := a.addToInbox(files...)
	if _, err := bundle.Read(t.Context(), a.config(), a.inbox, id, nil); !fault.Is(err, bundle.NotForThisDevice) {
		t.Fatal("a device that is revoked can read what was written since", err)
	}
	w.revoked[a.id()] = false
	a.now = a.now.Add(2 * enrol.CertificateValidity)
	files, _ = a.export(bundle.ExportRequest{Commits: bundle.All})
	if got := b.read(files...); got.Author.Trust != bundle.Expired || got.Results[0].NewCommits != 0 {
		t.Fatalf("%+v %+v", got.Author, got.Results)
	}
	a.now = a.now.Add(-2 * enrol.CertificateValidity)
	b.now = b.now.Add(2 * enrol.CertificateValidity)
	files, _ = a.export(bundle.ExportRequest{Commits: bundle.All})
	if got := b.read(files...); got.Author.Trust != bundle.Trusted || got.Results[0].NewCommits != 1 {
		t.Fatalf("a stick that lay in a drawer for long is not taken: %+v %+v", got.Author, got.Results)
	}
}

func TestAttachedFilesTravel(t *testing.T) {
	w := newWorld(t)
	a, b := w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	content := make([]byte, 3<<20)
	if _, err := rand.Read(content); err != nil {
		t.Fatal(err)
	}
	hash, _, err := a.store.Blobs().Put(t.Context(), bytes.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	a.write(org, "with a picture", hash, record.Hash{7})
	a.write(org, "with the same", hash)
	empty, _, err := a.store.Blobs().Put(t.Context(), strings.NewReader(""))
	if err != nil {
		t.Fatal(err)
	}
	a.write(org, "with nothing in it", empty)
	without, written := a.export(bundle.ExportRequest{})
	if written.Files != 0 {
		t.Fatalf("%+v", written)
	}
	b.read(without...)
	files, written := a.export(bundle.ExportRequest{Files: true, PartBytes: 1 << 20})
	if written.Files != 2 || written.FilesAbsent != 1 || len(files) < 4 {
		t.Fatalf("%+v in %d parts", written, len(files))
	}
	slices.Reverse(files)
	got := b.read(files...)
	if got.Files != 2 || !got.Changed() || !b.store.Blobs().Has(hash) || !b.store.Blobs().Has(empty) {
		t.Fatalf("%+v", got)
	}
	if again := b.read(files...); again.Changed() {
		t.Fatalf("%+v", again)
	}
	other := newWorld(t).add("Other", enrol.Desktop, "LYO")
	if other.store.Blobs().Has(hash) {
		t.Fatal("the test cannot fail")
	}
}

// writeManyEdits writes enough large edits that a bundle needs several parts.
func writeManyEdits(d *device, count int) {
	for i := range count {
		noise := make([]byte, 3000)
		if _, err := rand.Read(noise); err != nil {
			d.world.t.Fatal(err)
		}
		d.write(org, fmt.Sprintf("%d %x", i, noise))
	}
}

func TestPartsComeInAnyOrderAndOneByOne(t *testing.T) {
	w := newWorld(t)
	a, b := w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	writeManyEdits(a, 500)
	const size = 600 << 10
	files, written := a.export(bundle.ExportRequest{PartBytes: size})
	if len(files) < 3 {
		t.Fatalf("%d parts", len(files))
	}
	for i, file := range files {
		info, err := os.Stat(file)
		if err != nil || info.Size() > size || info.Size() != written.Parts[i] {
			t.Errorf("part %d has %d bytes, said %d: %v", i+1, info.Size(), written.Parts[i], err)
		}
	}
	last := len(files) - 1
	if got := b.read(files[last]); got.Changed() || len(got.Here) != 1 || len(got.Missing) != last {
		t.Fatalf("%+v", got.PendingBundle)
	}
	if got := b.read(files[0]); !got.Changed() || !slices.Equal(got.ReadNow, []int{1}) || len(got.Missing) != last-1 {
		t.Fatalf("%+v", got.PendingBundle)
	}
	damaged, err := os.ReadFile(files[1])
	if err != nil {
		t.Fatal(err)
	}
	damaged[len(damaged)/2] ^= 4
	if _, err := b.addBytesToInbox(damaged); !fault.Is(err, bundle.Altered) {
		t.Fatal(err)
	}
	again := b.read(files[0])
	if again.Changed() || !slices.Equal(again.Missing[:1], []int{2}) {
		t.Fatalf("%+v", again.PendingBundle)
	}
	if got := b.read(files[1:]...); !got.IsComplete() || len(got.ReadNow) != last {
		t.Fatalf("%+v", got.PendingBundle)
	}
	assertSameSpace(t, org, a, b)
	if waiting, err := b.inbox.Pending(); err != nil || len(waiting) != 0 {
		t.Fatal(waiting, err)
	}
}

func TestPartsThatAreTooSmallAreRefused(t *testing.T) {
	w := newWorld(t)
	a := w.add("Ana", enrol.Desktop, "LYO")
	w.add("Ben", enrol.Desktop, "LYO")
	writeManyEdits(a, 200)
	folder := t.TempDir()
	if _, err := bundle.Export(t.Context(), a.config(), folder, bundle.ExportRequest{PartBytes: 100 << 10}); !fault.Is(err, fault.Invalid) {
		t.Fatal(err)
	}
	if left := partsIn(t, folder); len(left) > 0 {
		t.Fatal(left)
	}
	lonely := newWorld(t).add("Alone", enrol.Desktop, "LYO")
	if _, err := bundle.Export(t.Context(), lonely.config(), t.TempDir(), bundle.ExportRequest{}); !fault.Is(err, bundle.NoReaders) {
		t.Fatal(err)
	}
}

// A trimmed log cannot be exported commit by commit, so a fresh device imports a snapshot, here over several parts and with a crash in
// between.
func TestFreshDeviceImportsSnapshot(t *testing.T) {
	w := newWorld(t)
	n, b := w.add("node", enrol.Node, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	writeManyEdits(n, 600)
	n.decide(org)
	if err := n.store.TrimLog(t.Context(), org, 400); err != nil {
		t.Fatal(err)
	}
	n.write(org, "waits")
	files, written := n.export(bundle.ExportRequest{PartBytes: 700 << 10})
	if !written.Spaces[0].Snapshot || len(files) < 3 {
		t.Fatalf("%+v in %d parts", written.Content, len(files))
	}
	b.write(org, "mine")
	if got := b.read(files[:2]...); got.Changed() {
		t.Fatalf("%+v", got.Results)
	}
	got := b.read(files...)
	if !got.IsComplete() || !got.Results[0].Snapshot || got.Results[0].NewEdits != 1 {
		t.Fatalf("%+v", got.Results)
	}
	if x, y := n.store.Frontier(org), b.store.Frontier(org); x != y || b.store.PendingCount() != 2 {
		t.Fatalf("%+v %+v, %d waiting", x, y, b.store.PendingCount())
	}
	if again := b.read(files...); again.Changed() {
		t.Fatalf("%+v", again.Results)
	}
}

// erasedSnapshots opens snapshots that an erasure has overtaken.
type erasedSnapshots struct{ session.Snapshots }

type erasedSource struct{ session.Source }

func (s erasedSnapshots) Open(ctx context.Context, space record.Space) (session.Source, error) {
	source, err := s.Snapshots.Open(ctx, space)
	return erasedSource{source}, err
}

func (erasedSource) PrecedesErasure() bool { return true }

func TestAnErasureDuringTheExportOfASnapshotLeavesNoBundle(t *testing.T) {
	w := newWorld(t)
	n, _ := w.add("node", enrol.Node, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	n.commitEdits(3)
	if err := n.store.TrimLog(t.Context(), org, 2); err != nil {
		t.Fatal(err)
	}
	cfg, folder := n.config(), t.TempDir()
	cfg.Snapshots = erasedSnapshots{cfg.Snapshots}
	if _, err := bundle.Export(t.Context(), cfg, folder, bundle.ExportRequest{}); !fault.Is(err, fault.Conflict) {
		t.Errorf("want a conflict, got %v", err)
	}
	if parts := partsIn(t, folder); len(parts) > 0 {
		t.Errorf("%v were left", parts)
	}
}

// After an erasure or a trimmed log, the state is exported as a snapshot, together with all its files.
func TestSnapshotIncludesFiles(t *testing.T) {
	w := newWorld(t)
	n, b := w.add("node", enrol.Node, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	hash, _, err := n.store.Blobs().Put(t.Context(), strings.NewReader("a picture"))
	if err != nil {
		t.Fatal(err)
	}
	n.write(org, "with a picture", hash)
	writeManyEdits(n, 40)
	n.decide(org)
	if err := n.store.TrimLog(t.Context(), org, 30); err != nil {
		t.Fatal(err)
	}
	files, written := n.export(bundle.ExportRequest{Files: true})
	if !written.Spaces[0].Snapshot || written.Files != 1 {
		t.Fatalf("%+v", written)
	}
	if got := b.read(files...); got.Files != 1 || !b.store.Blobs().Has(hash) {
		t.Fatalf("%+v", got)
	}
}

func TestInspectChangesNothing(t *testing.T) {
	w := newWorld(t)
	a, b := w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	a.write(org, "one")
	a.write("site/LYO", "two")
	files, _ := a.export(bundle.ExportRequest{})
	before := b.describeSpace(org)
	file, err := os.Open(files[0])
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	part, inside, err := bundle.Inspect(t.Context(), b.config(), file)
	if err != nil || part.Number != 1 || part.Parts != 1 || part.Device != a.id() || inside.Author.Name != "Ana" ||
		len(inside.Spaces) != 2 ||
		inside.Spaces[0].Edits != 1 {
		t.Fatalf("%+v %+v %v", part, inside, err)
	}
	if b.describeSpace(org) != before {
		t.Fatal("looking changed something")
	}
	stranger := newWorld(t).add("Mallory", enrol.Desktop, "LYO")
	part, inside, err = bundle.Inspect(t.Context(), stranger.config(), file)
	if err == nil || len(inside.Spaces) > 0 {
		t.Fatalf("%+v %+v", part, inside)
	}
}

func TestInboxIsBounded(t *testing.T) {
	w := newWorld(t)
	a, b := w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	writeManyEdits(a, 200)
	for range bundle.BundlesKeptMax + 3 {
		files, _ := a.export(bundle.ExportRequest{PartBytes: 600 << 10})
		b.addToInbox(files[1])
	}
	waiting, err := b.inbox.Pending()
	if err != nil || len(waiting) != bundle.BundlesKeptMax {
		t.Fatal(len(waiting), err)
	}
	if err := b.inbox.Discard(waiting[0].Bundle); err != nil {
		t.Fatal(err)
	}
	if _, err := b.inbox.Find(waiting[0].Bundle); !fault.Is(err, fault.NotFound) {
		t.Fatal(err)
	}
}

func TestPartNames(t *testing.T) {
	for want, got := range map[string]string{
		"work": bundle.PartName("work", 1, 1), "work.001": bundle.PartName("work", 1, 2), "work.1000": bundle.PartName("work", 1000, 1000),
		"2": bundle.FormatPartNumbers([]int{2}).String(), "2 and 5": bundle.FormatPartNumbers([]int{2, 5}).String(),
		"2, 4 and 7": bundle.FormatPartNumbers([]int{2, 4, 7}).String(), "": bundle.FormatPartNumbers(nil).String(),
	} {
		if want != got {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

// A device that was offline for longer than the log is kept replaces its state with a node's snapshot, but not with a desktop's.
func TestALongAbsenceEndsWithANodesBundle(t *testing.T) {
	w := newWorld(t)
	n, b, peer := w.add("node", enrol.Node, "LYO"), w.add("Ben", enrol.Desktop, "LYO"), w.add("Peer", enrol.Desktop, "LYO")
	writeManyEdits(n, 20)
	n.decide(org)
	files, _ := n.export(bundle.ExportRequest{})
	b.read(files...)
	b.write(org, "typed while away")
	writeManyEdits(n, 20)
	n.decide(org)
	if err := n.store.TrimLog(t.Context(), org, 30); err != nil {
		t.Fatal(err)
	}
	out, _ := b.export(bundle.ExportRequest{Commits: bundle.None})
	n.read(out...)
	files, written := n.export(bundle.ExportRequest{For: b.id()})
	if !written.Spaces[0].Snapshot {
		t.Fatalf("%+v", written.Content)
	}
	peer.read(files...)
	if err := peer.store.TrimLog(t.Context(), org, 30); err != nil {
		t.Fatal(err)
	}
	fromPeer, _ := peer.export(bundle.ExportRequest{Commits: bundle.All})
	if got := b.read(fromPeer...).Results[0]; got.Snapshot || len(got.Reasons) == 0 || got.Reasons[0].Code != bundle.MissingCommits {
		t.Fatalf("%+v", got)
	}
	if got := b.read(files...).Results[0]; !got.Snapshot {
		t.Fatalf("%+v", got)
	}
	assertSameSpace(t, org, b, n)
	if b.store.PendingCount() != 1 {
		t.Fatal("what was typed is lost")
	}
}

func TestAFileThatNoReaderNeedsIsLeftOut(t *testing.T) {
	w := newWorld(t)
	n, a, b := w.add("node", enrol.Node, "LYO"), w.add("Ana", enrol.Desktop, "LYO"), w.add("Ben", enrol.Desktop, "LYO")
	stale, _ := a.export(bundle.ExportRequest{})
	b.read(stale...)
	hash, _, err := n.store.Blobs().Put(t.Context(), strings.NewReader("a package"))
	if err != nil {
		t.Fatal(err)
	}
	n.write(org, "an update", hash)
	n.decide(org)
	files, _ := n.export(bundle.ExportRequest{Files: true})
	b.read(files...)
	for name, c := range map[string]struct {
		upgraded *device
		request  bundle.ExportRequest
		want     int
	}{
		"nobody needs it":  {a, bundle.ExportRequest{Files: true}, 0},
		"Ana may need it":  {n, bundle.ExportRequest{Files: true}, 1},
		"for Ana":          {a, bundle.ExportRequest{Files: true, For: a.id()}, 0},
		"for outdated Ana": {n, bundle.ExportRequest{Files: true, For: a.id()}, 1},
		"all commits":      {a, bundle.ExportRequest{Files: true, Commits: bundle.All}, 1},
	} {
		config := b.config()
		config.IsObsoleteOn = func(device record.DeviceID, _ record.Hash) bool { return device == c.upgraded.id() }
		if written, err := bundle.Export(t.Context(), config, t.TempDir(), c.request); err != nil || written.Files != c.want {
			t.Errorf("%s: got %d files (%v), want %d", name, written.Files, err, c.want)
		}
	}
}
