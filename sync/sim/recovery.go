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

// entryAfter returns the entry after a position, if there is one. It fails for a position before the log begins.
func (c *raftCluster) entryAfter(after uint64) (entry record.Entry, found bool, err error) {
	if after < c.first {
		return entry, false, fmt.Errorf("a member stands at %d, before its group's log begins at %d", after, c.first)
	}
	if after-c.first >= uint64(len(c.log)) {
		return entry, false, nil
	}
	return c.log[after-c.first], true, nil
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

// newRecovery returns the state that tracks a run's cluster recoveries, with a signing key derived from the seed.
func newRecovery(seed uint64) recovery {
	return recovery{authority: memory.Key(fmt.Sprint("authority", seed)), formerNumbers: map[record.ID]map[string]bool{},
		lostNumbers: map[record.ID]map[string]bool{}, beforeIsolation: map[record.Space]record.Frontier{}, tail: map[record.Hash]bool{}}
}

// hasHappened reports whether the Raft cluster has been through a disaster recovery in this run.
func (r *recovery) hasHappened() bool { return len(r.signed) > 0 }

// verify reports whether a message was signed by the simulated cluster's authority, which signs recovery statements.
func (r *recovery) verify(message, signature []byte) bool {
	return ed25519.Verify(r.authority.Public().(ed25519.PublicKey), message, signature)
}

// currentCluster returns the newest Raft cluster.
func (w *world) currentCluster() *raftCluster { return w.raftClusters[len(w.raftClusters)-1] }

// finalLeader returns the node that leads at the end of a run, when faults are repaired and all devices sync: the first node of the
// newest Raft cluster.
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
	founder := pick(w, w.devices)
	if allowed, err := w.canRecoverOn(founder); err != nil || !allowed {
		return err
	}
	return w.recoverOn(founder)
}

// recoverOn simulates a disaster recovery: it permanently loses a random set of the other nodes, signs the statement of a new generation,
// and restarts founder as the first node of a new Raft cluster. It may schedule another node to join later.
func (w *world) recoverOn(founder *device) error {
	w.disconnect(founder)
	if founder.activeIn != nil { // It may apply more of its log first.
		for range w.rand.IntN(len(founder.activeIn.log) + 1) {
			if _, err := w.applyNext(founder); err != nil {
				return err
			}
		}
	}
	for _, n := range w.nodes() {
		if n != founder && w.chance(50) {
			if err := w.loseNode(n); err != nil {
				return err
			}
		}
	}
	for _, d := range w.devices {
		w.introduceAllDevices(d) // Device records are committed long before a recovery.
	}
	w.tally["re-formed"]++
	statement, err := w.buildStatement(founder)
	if err != nil {
		return err
	}
	w.tracef("%s re-forms the group as generation %s", founder.name, generation.Name(statement.Generation))
	raw, err := statement.Sign(func(message []byte) []byte { return ed25519.Sign(w.recovery.authority, message) })
	if err != nil {
		return err
	}
	w.recovery.signed = append(w.recovery.signed, raw)
	w.recovery.lineage, _ = w.recovery.lineage.With(&statement)
	if err := w.foundCluster(founder, &statement); err != nil {
		return err
	}
	if err := founder.store.Close(); err != nil {
		return err
	}
	if err := w.openUndamaged(founder); err != nil {
		return err
	}
	if w.chance(40) {
		w.scheduleAfter(5+w.rand.IntN(40), rareEvent{"join", 0, func(w *world) error { return w.joinNewNode(founder) }})
	}
	return nil
}

// canRecoverOn reports whether a device may found a new generation. It may not if its disk is full, it is revoked, is the spare laptop or
// may not lose data, or a recovery has already happened. Nor may it if another device has trimmed commits that the founder lacks, because
// these could not be resubmitted.
func (w *world) canRecoverOn(founder *device) (bool, error) {
	if founder.disk.limitedSpace > 0 || !w.mayLoseData(founder) || founder == w.revocation.device || w.recovery.hasHappened() ||
		w.isSpare(founder.ID()) {
		return false, nil
	}
	for _, d := range w.devices {
		for _, space := range d.spaces {
			start, err := d.store.LogStart(space)
			if err != nil || start > founder.store.Frontier(space).Commit+1 {
				return false, err
			}
		}
	}
	return true, nil
}

// loseNode removes a node permanently, unless other edits would wait for those that only it holds.
func (w *world) loseNode(n *device) error {
	exclusive, err := w.heldOnlyBy(n)
	if err != nil || w.wouldOrphanEdits(n, exclusive) {
		return err
	}
	w.tracef("%s is lost permanently", n.name)
	w.tally["lost permanently"]++
	for _, e := range exclusive {
		e.possiblyLost = true
	}
	w.disconnect(n)
	n.gone = true
	w.devices = slices.DeleteFunc(w.devices, func(d *device) bool { return d == n })
	return n.store.Close()
}

// buildStatement returns the recovery statement, which says where the new generation starts in each space.
func (w *world) buildStatement(founder *device) (generation.Statement, error) {
	s := generation.Statement{Cluster: clusterName, Founder: founder.ID(), Begun: w.now.Unix()}
	newest := uint64(1)
	for _, frontier := range founder.store.Frontiers() {
		newest = max(newest, frontier.Generation)
		tail, err := w.isolatedTail(founder, frontier.Space)
		if err != nil {
			return s, err
		}
		s.Bases = append(s.Bases, generation.Base{
			Space: frontier.Space, Generation: frontier.Generation, Commit: frontier.Commit, Chain: frontier.Chain, Tail: tail,
		})
	}
	for _, n := range w.nodes() {
		if n != founder {
			s.Former = append(s.Former, n.ID())
		}
	}
	s.Generation = generation.After(newest, w.rand.Uint32())
	return s, nil
}

// foundCluster makes the device the only member of the new Raft cluster. The log continues from its store's Raft position.
func (w *world) foundCluster(founder *device, s *generation.Statement) error {
	if err := founder.store.AbandonImports(w.ctx); err != nil {
		return err
	}
	g := &raftCluster{generation: s.Generation}
	at := founder.store.RaftPosition()
	if at.Index == 0 && len(s.Bases) > 0 {
		at = store.RaftPosition{Index: 1, Term: 1}
		if err := founder.store.NotePosition(w.ctx, at); err != nil {
			return err
		}
	}
	g.first = at.Index
	for _, b := range s.Bases {
		if err := w.archiveBase(founder, &b, s.Generation); err != nil {
			return err
		}
	}
	w.raftClusters = append(w.raftClusters, g)
	founder.node, founder.memberOf, founder.spaces = true, g, w.allSpaces()
	return nil
}

// archiveBase keeps, for the final checks, the commits of one space that a recovery carries over into the generation with the given
// number. founder is the device on which the cluster is recovered, and b names the space and the last commit that is kept.
func (w *world) archiveBase(founder *device, b *generation.Base, number uint64) error {
	lastUndisputed := b.Commit - uint64(len(b.Tail))
	if len(b.Tail) == 0 {
		if err := w.archiveCommits(founder, b.Space); err != nil {
			return err
		}
	}
	commits, err := founder.store.Commits(b.Space, lastUndisputed+1, 1<<20)
	for i := range commits {
		w.decided[commits[i].Sealed.Hash()] = true
	}
	w.archived[branch{b.Space, number}] = slices.Concat(w.archived[branch{b.Space, b.Generation}][:lastUndisputed], commits)
	return err
}

// joinNewNode adds a node to the Raft cluster, with a full snapshot of the member from. It does nothing if that member's disk is full.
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
	n.memberOf, n.recoveries = from.memberOf, nil
	return errors.Join(w.followRecovery(n), w.settleAndCheck(n))
}

// knownRecoveries returns what a device knows of recoveries, loading it from the store once. The founder and later members are also
// taught the current cluster's statements, which they learned on becoming nodes and keep outside the store.
func (w *world) knownRecoveries(d *device) (*generation.History, error) {
	if d.recoveries != nil {
		return d.recoveries, nil
	}
	history, err := generation.OpenHistory(d.store, clusterName, w.recovery.verify, nil)
	if err == nil && d.memberOf != nil && d.memberOf == w.currentCluster() {
		err = history.Learn(w.ctx, w.recovery.signed)
	}
	d.recoveries = history
	return history, err
}

// sessionGenerations returns the device's knowledge of recoveries for a session, loading and caching it on first use. It returns nil before
// any recovery.
func (w *world) sessionGenerations(d *device) (session.Generations, error) {
	if !w.recovery.hasHappened() {
		return nil, nil
	}
	return w.knownRecoveries(d)
}

// followRecovery lets a device act on a recovery that it has learned of: a node of the earlier Raft cluster steps down, and all
// sessions end.
func (w *world) followRecovery(d *device) error {
	d.activeIn = d.memberOf
	if !w.recovery.hasHappened() {
		return nil
	}
	history, err := w.knownRecoveries(d)
	if err != nil {
		return err
	}
	newest := history.Generation()
	if d.activeIn != nil && newest > d.activeIn.generation {
		d.activeIn = nil
	}
	if newest == d.knownGeneration {
		return nil
	}
	d.knownGeneration = newest
	if d.memberOf != nil && d.activeIn == nil {
		w.tracef("%s stands down", d.name)
		w.tally["fenced"]++
	}
	w.disconnect(d)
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
		frontier := d.store.Frontier(space)
		frontier.Space = space
		if !w.recovery.lineage.IsAbandoned(frontier) {
			continue
		}
		commits, err := d.store.Commits(space, w.recovery.lineage.LastCommonCommit(frontier)+1, 1<<20)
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

// addNumber adds a number, such as a ticket number, to the set of numbers that a record has had.
func addNumber(numbers map[record.ID]map[string]bool, id record.ID, number string) {
	if numbers[id] == nil {
		numbers[id] = map[string]bool{}
	}
	numbers[id][number] = true
}

// markNumbersLost notes the former numbers that are lost with a device's data: those of commits that it has withdrawn, or was about to,
// and has not saved elsewhere.
func (w *world) markNumbersLost(d *device) error {
	if !w.recovery.hasHappened() {
		return nil
	}
	numbers, err := d.store.WithdrawnNumbers()
	for _, withdrawn := range numbers {
		addNumber(w.recovery.lostNumbers, withdrawn.Record, withdrawn.Number)
	}
	return errors.Join(err, w.collectAbandonedNumbers(d, w.recovery.lostNumbers))
}

// addAssignedNumbers adds the record numbers that an outcome assigns to into.
func addAssignedNumbers(o *record.Outcome, into map[record.ID]map[string]bool) {
	for i := range o.Writes {
		write := &o.Writes[i]
		if write.Field != record.FieldNumber || write.State == nil || len(write.State.Values) == 0 {
			continue
		}
		addNumber(into, write.Record, write.State.Values[0].Value.AsText())
	}
}

// saveFormerNumbers saves on a device, for each record that got a different number after its commits were withdrawn, an edit that adds
// the former number. It then forgets the withdrawn number. Records without a new number are left for later.
func (w *world) saveFormerNumbers(d *device) error {
	if !w.recovery.hasHappened() {
		return nil
	}
	numbers, err := d.store.WithdrawnNumbers()
	if err != nil {
		return err
	}
	for _, withdrawn := range numbers {
		s, err := d.store.Committed(withdrawn.Record)
		if err != nil {
			return err
		}
		if s == nil || len(s.Shown(record.FieldNumber)) == 0 {
			continue
		}
		if s.Shown(record.FieldNumber).AsText() != withdrawn.Number {
			entry := &savedEdit{record: withdrawn.Record, op: record.OpAdd, field: record.FieldFormerNumbers, number: withdrawn.Number}
			err = w.save(d, entry, record.Draft{Space: s.Space, Author: d.person, Action: "recover", Mutations: []record.Mutation{
				{Op: record.OpAdd, Record: withdrawn.Record, Field: record.FieldFormerNumbers, Value: record.Text(withdrawn.Number)},
			}})
			w.tally["former number"]++
		}
		if err = errors.Join(err, d.store.ForgetWithdrawn(w.ctx, withdrawn)); err != nil {
			return err
		}
	}
	return nil
}

// saveAllFormerNumbers has every device save edits that add the former numbers of records that a recovery renumbered, and reports whether
// any device saved one.
func (w *world) saveAllFormerNumbers() (bool, error) {
	before := w.tally["former number"]
	for _, d := range w.devices {
		if err := w.saveFormerNumbers(d); err != nil {
			return false, err
		}
	}
	return w.tally["former number"] > before, nil
}

// checkFormerNumbers checks that each record of a space still has, as its number or a former one, every number that it had on an
// abandoned branch. Numbers that may have been lost with a device's data are exempt.
func (w *world) checkFormerNumbers(n *device, space record.Space) error {
	for _, id := range w.ledger.records[space] {
		s, err := n.store.Committed(id)
		if err != nil || s == nil {
			return fmt.Errorf("record %s is not there: %w", id, err)
		}
		for number := range w.recovery.formerNumbers[id] {
			if w.recovery.lostNumbers[id][number] {
				continue
			}
			isNumber := func(e record.Element) bool { return e.Value.AsText() == number }
			if s.Shown(record.FieldNumber).AsText() != number &&
				!slices.ContainsFunc(s.Fields[record.FieldFormerNumbers].Elements, isNumber) {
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
