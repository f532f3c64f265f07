package sim

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/generation"
	"holdfast/sync/session"
	"holdfast/sync/session/memory"
)

// raftCluster is one generation of Raft: a log that all its members share. When a majority of the nodes is permanently lost, one
// replica becomes the first node of a new generation, with all that it holds. The earlier cluster's nodes may be gone, or may continue
// until they learn of the recovery.
type raftCluster struct {
	generation uint64
	first      uint64 // the position before its first entry
	log        []record.Entry
}

// entryAfter returns the entry after a position, if there is one.
func (g *raftCluster) entryAfter(after uint64) (entry record.Entry, found bool, err error) {
	if after < g.first {
		return entry, false, fmt.Errorf("a member stands at %d, before its group's log begins at %d", after, g.first)
	}
	if after-g.first >= uint64(len(g.log)) {
		return entry, false, nil
	}
	return g.log[after-g.first], true, nil
}

// branch identifies a space's history in one generation.
type branch struct {
	space      record.Space
	generation uint64
}

// recovery tracks the recoveries of the Raft cluster in a run.
type recovery struct {
	authority       ed25519.PrivateKey
	lineage         generation.Lineage
	signed          [][]byte
	formerNumbers   map[record.ID]map[string]bool    // the numbers that records had on abandoned branches
	beforeIsolation map[record.Space]record.Frontier // the founder's frontiers before it led in isolation
	tail            map[record.Hash]bool             // the chain hashes of the commits that only the founder had
	lostNumbers     map[record.ID]map[string]bool    // former numbers that may have been lost with a device's data
}

func newRecovery(seed uint64) recovery {
	return recovery{authority: memory.Key(fmt.Sprint("authority", seed)), formerNumbers: map[record.ID]map[string]bool{},
		lostNumbers: map[record.ID]map[string]bool{}, beforeIsolation: map[record.Space]record.Frontier{}, tail: map[record.Hash]bool{}}
}

func (r *recovery) hasHappened() bool { return len(r.signed) > 0 }

func (r *recovery) verify(message, signature []byte) bool {
	return ed25519.Verify(r.authority.Public().(ed25519.PublicKey), message, signature)
}

// currentCluster returns the newest Raft cluster.
func (w *world) currentCluster() *raftCluster { return w.raftClusters[len(w.raftClusters)-1] }

// finalLeader returns the node that leads during healing.
func (w *world) finalLeader() *device {
	all := w.nodes()
	return all[max(0, slices.IndexFunc(all, func(n *device) bool { return n.activeIn == w.currentCluster() }))]
}

// finalHistory returns a space's commits in the final leader's generation.
func (w *world) finalHistory(space record.Space) []store.Commit {
	return w.archived[branch{space, w.finalLeader().store.Frontier(space).Generation}]
}

// recoverOnRandomDevice recovers the Raft cluster on a random device, if that device qualifies.
func (w *world) recoverOnRandomDevice() error {
	f := pick(w, w.devices)
	if may, err := w.canRecoverOn(f); err != nil || !may {
		return err
	}
	return w.recoverOn(f)
}

// recoverOn permanently loses some nodes and makes f the founder, the first node of a new generation. Another node may join later.
func (w *world) recoverOn(f *device) error {
	w.network().disconnect(f)
	if f.activeIn != nil { // It may apply more of its log first.
		for range w.rand.IntN(len(f.activeIn.log) + 1) {
			if _, err := w.raft().applyNext(f); err != nil {
				return err
			}
		}
	}
	for _, n := range w.nodes() {
		if n != f && w.chance(50) {
			if err := w.loseNode(n); err != nil {
				return err
			}
		}
	}
	for _, d := range w.devices {
		w.introduceAllDevices(d) // Device records are committed long before a recovery.
	}
	w.tally["re-formed"]++
	statement, err := w.buildStatement(f)
	if err != nil {
		return err
	}
	w.tracef("%s re-forms the group as generation %s", f.name, generation.Name(statement.Generation))
	raw, err := statement.Sign(func(message []byte) []byte { return ed25519.Sign(w.recovery.authority, message) })
	if err != nil {
		return err
	}
	w.recovery.signed = append(w.recovery.signed, raw)
	w.recovery.lineage, _ = w.recovery.lineage.With(&statement)
	if err := w.foundCluster(f, &statement); err != nil {
		return err
	}
	if err := f.store.Close(); err != nil {
		return err
	}
	if err := w.openUndamaged(f); err != nil {
		return err
	}
	if w.chance(40) {
		w.scheduleAfter(5+w.rand.IntN(40), rareEvent{"join", 0, func(w *world) error { return w.joinNewNode(f) }})
	}
	return nil
}

// canRecoverOn reports whether a device may found a new generation. It may not if another device has trimmed commits that the founder
// lacks, because these could not be resubmitted.
func (w *world) canRecoverOn(f *device) (bool, error) {
	if f.disk.limitedSpace > 0 || !w.mayLoseData(f) || f == w.revocation.device || w.recovery.hasHappened() {
		return false, nil
	}
	for _, d := range w.devices {
		for _, space := range d.spaces {
			start, err := d.store.LogStart(space)
			if err != nil || start > f.store.Frontier(space).Commit+1 {
				return false, err
			}
		}
	}
	return true, nil
}

// loseNode removes a node permanently, unless other edits would wait for those that only it holds.
func (w *world) loseNode(n *device) error {
	only, err := w.heldOnlyBy(n)
	if err != nil || w.wouldOrphanEdits(n, only) {
		return err
	}
	w.tracef("%s is lost for good", n.name)
	w.tally["lost for good"]++
	for _, e := range only {
		e.possiblyLost = true
	}
	w.network().disconnect(n)
	n.gone = true
	w.devices = slices.DeleteFunc(w.devices, func(d *device) bool { return d == n })
	return n.store.Close()
}

// buildStatement returns the recovery statement, which says where the new generation starts in each space.
func (w *world) buildStatement(f *device) (generation.Statement, error) {
	s := generation.Statement{Cluster: clusterName, Founder: f.ID(), Begun: w.now.Unix()}
	newest := uint64(1)
	for _, front := range f.store.Frontiers() {
		newest = max(newest, front.Generation)
		tail, err := w.isolatedTail(f, front.Space)
		if err != nil {
			return s, err
		}
		s.Bases = append(s.Bases, generation.Base{
			Space: front.Space, Generation: front.Generation, Commit: front.Commit, Chain: front.Chain, Tail: tail,
		})
	}
	for _, n := range w.nodes() {
		if n != f {
			s.Former = append(s.Former, n.ID())
		}
	}
	s.Generation = generation.After(newest, w.rand.Uint32())
	return s, nil
}

// foundCluster makes the device the only member of the new Raft cluster. The log continues from its store's Raft position.
func (w *world) foundCluster(f *device, s *generation.Statement) error {
	if err := f.store.AbandonImports(w.ctx); err != nil {
		return err
	}
	g := &raftCluster{generation: s.Generation}
	at := f.store.RaftPosition()
	if at.Index == 0 && len(s.Bases) > 0 {
		at = store.RaftPosition{Index: 1, Term: 1}
		if err := f.store.NotePosition(w.ctx, at); err != nil {
			return err
		}
	}
	g.first = at.Index
	for _, b := range s.Bases {
		if err := w.archiveBase(f, &b, s.Generation); err != nil {
			return err
		}
	}
	w.raftClusters = append(w.raftClusters, g)
	f.node, f.memberOf, f.spaces = true, g, w.allSpaces()
	return nil
}

// archiveBase records the history from which the new generation starts in a space.
func (w *world) archiveBase(f *device, b *generation.Base, number uint64) error {
	agreed := b.Commit - uint64(len(b.Tail))
	if len(b.Tail) == 0 {
		if err := w.archiveCommits(f, b.Space); err != nil {
			return err
		}
	}
	commits, err := f.store.Commits(b.Space, agreed+1, 1<<20)
	for i := range commits {
		w.decided[commits[i].Sealed.Hash()] = true
	}
	w.archived[branch{b.Space, number}] = slices.Concat(w.archived[branch{b.Space, b.Generation}][:agreed], commits)
	return err
}

// joinNewNode adds a node to the Raft cluster, with a full snapshot from a member.
func (w *world) joinNewNode(from *device) (err error) {
	if from.disk.limitedSpace > 0 {
		return nil
	}
	if err := w.addDevice(fmt.Sprint("N", len(w.devices)+1, "'"), true, w.allSpaces()); err != nil {
		return err
	}
	n := w.devices[len(w.devices)-1]
	w.tracef("%s joins the group with what %s has", n.name, from.name)
	snapshot, err := from.store.Snapshot(w.ctx)
	if err != nil {
		return err
	}
	defer snapshot.Close()
	if err := restoreFrom(w, n, snapshot); err != nil {
		return err
	}
	n.memberOf, n.book = from.memberOf, nil
	return errors.Join(w.followRecovery(n), w.settleAndCheck(n))
}

// generationBook returns what a device knows of recoveries. The founder and later members learned of theirs on becoming nodes, and keep
// that outside the store.
func (w *world) generationBook(d *device) (*generation.History, error) {
	if d.book != nil {
		return d.book, nil
	}
	book, err := generation.OpenHistory(d.store, clusterName, w.recovery.verify, nil)
	if err == nil && d.memberOf != nil && d.memberOf == w.currentCluster() {
		err = book.Learn(w.ctx, w.recovery.signed)
	}
	d.book = book
	return book, err
}

// sessionGenerations returns the device's knowledge of recoveries for a session, or nil before any recovery.
func (w *world) sessionGenerations(d *device) (session.Generations, error) {
	if !w.recovery.hasHappened() {
		return nil, nil
	}
	return w.generationBook(d)
}

// followRecovery lets a device act on a recovery that it has learned of: a node of the earlier Raft cluster steps down, and all
// sessions end.
func (w *world) followRecovery(d *device) error {
	d.activeIn = d.memberOf
	if !w.recovery.hasHappened() {
		return nil
	}
	book, err := w.generationBook(d)
	if err != nil {
		return err
	}
	knows := book.Generation()
	if d.activeIn != nil && knows > d.activeIn.generation {
		d.activeIn = nil
	}
	if knows == d.knownGeneration {
		return nil
	}
	d.knownGeneration = knows
	if d.memberOf != nil && d.activeIn == nil {
		w.tracef("%s stands down", d.name)
		w.tally["fenced"]++
	}
	w.network().disconnect(d)
	return nil
}

// expectFormerNumbers remembers the numbers that records have on a device whose commits are about to be withdrawn.
func (w *world) expectFormerNumbers(d *device) error {
	if w.revocation.device == d { // A revoked device may never get to report them.
		return nil
	}
	return w.collectAbandonedNumbers(d, w.recovery.formerNumbers)
}

// collectAbandonedNumbers adds the record numbers in a device's commits that a recovery has abandoned.
func (w *world) collectAbandonedNumbers(d *device, into map[record.ID]map[string]bool) error {
	if !w.recovery.hasHappened() {
		return nil
	}
	for _, space := range d.spaces {
		front := d.store.Frontier(space)
		front.Space = space
		if !w.recovery.lineage.IsAbandoned(front) {
			continue
		}
		commits, err := d.store.Commits(space, w.recovery.lineage.LastCommonCommit(front)+1, 1<<20)
		if err != nil {
			return err
		}
		for i := range commits {
			var o record.Outcome
			if err := record.Decode(commits[i].Outcome, &o); err != nil {
				return err
			}
			addAssignedNumbers(&o, into)
		}
	}
	return nil
}

func addNumber(numbers map[record.ID]map[string]bool, of record.ID, number string) {
	if numbers[of] == nil {
		numbers[of] = map[string]bool{}
	}
	numbers[of][number] = true
}

// markNumbersLost notes the former numbers that are lost with a device's data: those of commits that it has withdrawn, or was about to,
// and has not saved elsewhere.
func (w *world) markNumbersLost(d *device) error {
	if !w.recovery.hasHappened() {
		return nil
	}
	numbers, err := d.store.WithdrawnNumbers()
	for _, was := range numbers {
		addNumber(w.recovery.lostNumbers, was.Record, was.Number)
	}
	return errors.Join(err, w.collectAbandonedNumbers(d, w.recovery.lostNumbers))
}

func addAssignedNumbers(o *record.Outcome, into map[record.ID]map[string]bool) {
	for i := range o.Writes {
		write := &o.Writes[i]
		if write.Field != record.FieldNumber || write.State == nil || len(write.State.Values) == 0 {
			continue
		}
		addNumber(into, write.Record, write.State.Values[0].Value.AsText())
	}
}

// saveFormerNumbers lets a device save the numbers that records had before their commits were withdrawn, once they have a number again.
func (w *world) saveFormerNumbers(d *device) error {
	if !w.recovery.hasHappened() {
		return nil
	}
	numbers, err := d.store.WithdrawnNumbers()
	if err != nil {
		return err
	}
	for _, was := range numbers {
		s, err := d.store.Committed(was.Record)
		if err != nil {
			return err
		}
		if s == nil || len(s.Shown(record.FieldNumber)) == 0 {
			continue
		}
		if s.Shown(record.FieldNumber).AsText() != was.Number {
			entry := &savedEdit{record: was.Record, op: record.OpAdd, field: record.FieldFormerNumbers, number: was.Number}
			err = w.users().save(d, entry, record.Draft{Space: s.Space, Author: d.person, Action: "recover", Mutations: []record.Mutation{
				{Op: record.OpAdd, Record: was.Record, Field: record.FieldFormerNumbers, Value: record.Text(was.Number)},
			}})
			w.tally["former number"]++
		}
		if err = errors.Join(err, d.store.ForgetWithdrawn(w.ctx, was)); err != nil {
			return err
		}
	}
	return nil
}

// saveAllFormerNumbers calls saveFormerNumbers on every device, and reports whether any saved an edit.
func (w *world) saveAllFormerNumbers() (bool, error) {
	before := w.tally["former number"]
	for _, d := range w.devices {
		if err := w.saveFormerNumbers(d); err != nil {
			return false, err
		}
	}
	return w.tally["former number"] > before, nil
}

// checkFormerNumbers checks that each record can be found by every number that a user saw.
func (w checker) checkFormerNumbers(n *device, space record.Space) error {
	for _, id := range w.ledger.records[space] {
		s, err := n.store.Committed(id)
		if err != nil || s == nil {
			return fmt.Errorf("record %s is not there: %w", id, err)
		}
		for number := range w.recovery.formerNumbers[id] {
			if w.recovery.lostNumbers[id][number] {
				continue
			}
			is := func(e record.Element) bool { return e.Value.AsText() == number }
			if s.Shown(record.FieldNumber).AsText() != number && !slices.ContainsFunc(s.Fields[record.FieldFormerNumbers].Elements, is) {
				return fmt.Errorf(
					"record %s was %s, is %s, and is not found by the number that it had", id, number, s.Shown(record.FieldNumber).AsText(),
				)
			}
		}
	}
	return nil
}

// raftGeneration returns the generation of the Raft cluster in which the device is active, or 0.
func (d *device) raftGeneration() uint64 {
	if d.activeIn == nil {
		return 0
	}
	return d.activeIn.generation
}

// restoreFrom replaces the contents of a device's store with a snapshot.
func restoreFrom(w *world, n *device, snapshot *store.Snapshot) error {
	var raw bytes.Buffer
	if _, err := snapshot.WriteTo(&raw); err != nil {
		return err
	}
	return n.store.Restore(w.ctx, &raw)
}
