package sim

import (
	"errors"
	"fmt"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/sync/restricted"
	"holdfast/sync/session"
)

// A run with Config.Teams has one team, whose members change while the network is partitioned. The team's record in the organisation's
// space lists the members by device name. Its restricted space holds memos, to which members add notes.
var (
	teamID    = record.ID{0x7e, 0xa7}
	teamSpace = record.RestrictedSpace(site.Site(), teamID)
	teamKinds = record.Catalogue{
		{Name: "team", Label: "Team", Shared: true, Fields: []record.Definition{
			{Name: "tags", Rule: record.RuleSet, Type: record.TypeText},
		}},
		{Name: "memo", Label: "Memo", Fields: []record.Definition{{Name: "notes", Rule: record.RuleList, Type: record.TypeEntry}}},
		{Name: "envelope", Label: "Envelope"},
	}
)

// teamEvents replace events in a run with a team. They leave out the faults that lose data, so that no note may be missing in the end.
var teamEvents = []event{
	{"kill", 2, func(w *world) error {
		d := pick(w, w.devices)
		w.tracef("%s is killed", d.name)
		return w.killAndReopen(d, d.dir)
	}},
	{"partition", 4, func(w *world) error { return w.partition() }},
	{"membership", 7, func(w *world) error { return w.changeMembership() }},
	{"double", 1, func(w *world) error { return w.duplicateFrame() }},
	{"lose", 1, func(w *world) error { return w.dropFrame() }},
	{"cut", 2, func(w *world) error { return w.cutRandomLink() }},
	{"connect", 20, func(w *world) error { return w.connectRandomPair() }},
	{"note", 18, func(w *world) error { return w.writeNote() }},
	{"leave", 12, func(w *world) error { return w.leaveIfOutsider(pick(w, w.devices)) }},
	{"lead", 22, func(w *world) error { return w.leadOnRandomNode() }},
	{"apply", 25, func(w *world) error { return w.applySome() }},
	{"poll", 35, func(w *world) error { return w.pollRandomDevice() }},
	{"deliver", 100, func(w *world) error { return errors.Join(w.deliverSome(), w.deliverSome()) }},
}

// teamState is what a run with a team keeps for its checks.
type teamState struct {
	enabled   bool
	notes     []*teamNote
	envelopes []*envelope // in the order in which they were saved
	erased    map[*device]bool
	leak      error // the first message that should not have been sent
}

// teamNote is a note that a member was told is saved.
type teamNote struct {
	memo, item record.ID
	by         string
}

// envelope is an edit that a leaver has handed over. Its record in the site's space stands for the ciphertext.
type envelope struct {
	id        record.ID
	edit      *record.Edit
	delivered bool
}

// foundTeams creates the team with the first two desktops as members, and lets every device learn of it.
func (w *world) foundTeams() error {
	n := w.nodes()[0]
	draft := record.Draft{Space: record.Organisation, Author: n.person, Action: "found", Mutations: []record.Mutation{
		{Op: record.OpCreate, Record: teamID, Kind: "team"},
	}}
	for _, d := range w.desktops()[:2] {
		draft.Mutations = append(draft.Mutations, record.Mutation{
			Op: record.OpAdd, Record: teamID, Field: "tags", Value: record.Text(d.name),
		})
	}
	if err := w.save(n, &savedEdit{record: teamID, op: "team"}, draft); err != nil {
		return err
	}
	return w.heal()
}

// mayHold reports whether a device may hold the team's space, by the committed records of judge.
func (w *world) mayHold(judge, d *device) bool {
	if d.node {
		return true
	}
	team, err := judge.store.Committed(teamID)
	return err == nil && team != nil && slices.Contains(d.spaces, site) && memberIndex(team, d) >= 0
}

// memberIndex returns the position of a device among the team's members, or -1.
func memberIndex(team *record.State, d *device) int {
	return slices.IndexFunc(team.Fields["tags"].Elements, func(e record.Element) bool { return e.Value.AsText() == d.name })
}

// changeMembership adds a random desktop to the team or removes it, usually on a node, and otherwise on any device.
func (w *world) changeMembership() error {
	by, d := pick(w, w.nodes()), pick(w, w.desktops())
	if w.chance(25) {
		by = pick(w, w.devices)
	}
	team, err := by.store.View(teamID)
	if err != nil {
		return err
	}
	m := record.Mutation{Op: record.OpAdd, Record: teamID, Field: "tags", Value: record.Text(d.name)}
	if at := memberIndex(team, d); at >= 0 {
		m.Op, m.Seen = record.OpRemove, team.Fields["tags"].Elements[at].Adds
	}
	w.tracef("%s changes the team: %s %s", by.name, m.Op, d.name)
	w.tally["team: changed across a partition"] += btoi(w.partitionSide[by] != w.partitionSide[d])
	draft := record.Draft{Space: record.Organisation, Author: by.person, Action: "membership", Mutations: []record.Mutation{m}}
	return w.save(by, &savedEdit{record: teamID, op: "team"}, draft)
}

// writeNote lets a desktop that takes itself for a member add a note to a memo that it has, or to a new one.
func (w *world) writeNote() error {
	d := pick(w, w.desktops())
	if !w.mayHold(d, d) {
		return nil
	}
	note := &teamNote{memo: w.newID(), item: w.newID(), by: d.name}
	draft := record.Draft{Space: teamSpace, Author: d.person, Action: "note"}
	var existing *record.State
	if len(w.team.notes) > 0 && w.chance(70) {
		var err error
		if existing, err = d.store.View(pick(w, w.team.notes).memo); err != nil {
			return err
		}
	}
	if existing != nil {
		note.memo = existing.ID
	} else {
		draft.Mutations = []record.Mutation{{Op: record.OpCreate, Record: note.memo, Kind: "memo"}}
	}
	draft.Mutations = append(draft.Mutations, record.Mutation{
		Op: record.OpAppend, Record: note.memo, Field: "notes", Item: note.item, Value: w.uniqueValue(),
	})
	ids, err := d.store.Append(w.ctx, draft)
	if err != nil {
		return err
	}
	w.tracef("%s writes %s: a note on %s", d.name, shortID(ids[0]), note.memo.String()[:8])
	w.team.notes = append(w.team.notes, note)
	return w.settleAndCheck(d)
}

// leaveIfOutsider erases the team's space from a device that knows that it may not hold it, after handing over its own tentative edits.
// Sometimes the device is killed in between.
func (w *world) leaveIfOutsider(d *device) error {
	if !w.team.enabled || w.mayHold(d, d) || !slices.Contains(d.store.HeldSpaces(), teamSpace) {
		return nil
	}
	edits := d.store.EditsToHandOver(teamSpace)
	for _, e := range edits {
		sealed := &envelope{id: w.newID(), edit: e}
		draft := record.Draft{Space: site, Author: d.person, Action: "seal", Mutations: []record.Mutation{
			{Op: record.OpCreate, Record: sealed.id, Kind: "envelope"},
		}}
		if err := w.save(d, &savedEdit{record: sealed.id, op: "seal"}, draft); err != nil {
			return err
		}
		w.team.envelopes = append(w.team.envelopes, sealed)
	}
	w.tally["team: handed over"] += len(edits)
	if err := d.store.MarkHandedOver(w.ctx, edits); err != nil {
		return err
	}
	w.disconnect(d)
	if w.chance(15) {
		w.tracef("%s is killed while it leaves the team", d.name)
		return w.killAndReopen(d, d.dir)
	}
	w.tracef("%s erases the team's space", d.name)
	w.tally["team: erased"]++
	w.team.erased[d] = true
	return d.store.Leave(w.ctx, teamSpace)
}

// deliverEnvelopes lets a leading node save the edits of the committed envelopes again. One whose memo does not exist yet waits.
func (w *world) deliverEnvelopes(n *device) error {
	for _, sealed := range w.team.envelopes {
		first := sealed.edit.Mutations[0]
		committed, err := n.store.Committed(sealed.id)
		memo, memoErr := n.store.Committed(first.Record)
		if err = errors.Join(err, memoErr); err != nil {
			return err
		}
		if sealed.delivered || committed == nil || memo == nil && first.Op != record.OpCreate {
			continue
		}
		sealed.delivered = true
		draft := record.Draft{Space: teamSpace, Author: sealed.edit.Author, Action: "deliver", Mutations: sealed.edit.Mutations}
		if _, err := n.store.Append(w.ctx, draft); err != nil {
			return err
		}
	}
	return nil
}

// spacesOf returns the spaces whose edits a node decides.
func (w *world) spacesOf(n *device) []record.Space {
	if !w.team.enabled {
		return n.spaces
	}
	return append(slices.Clone(n.spaces), teamSpace)
}

// addTeamsToSessions lets the two ends of a new session choose their restricted spaces, as the syncer does.
func (w *world) addTeamsToSessions(ends [2]*device, configs *[2]session.Config) {
	if !w.team.enabled {
		return
	}
	var selections [2]*restricted.Selection
	for i, d := range ends {
		selections[i] = restricted.Select(d.store, func(record.Space) bool { return w.mayHold(d, ends[0]) && w.mayHold(d, ends[1]) })
	}
	for i, selection := range selections {
		configs[i].Spaces = slices.Concat(configs[i].Spaces, selection.Accept(selections[1-i].Offer()))
		configs[i].IsOutdated = func() bool {
			isOutdated := selection.IsOutdated()
			w.tally["team: session outdated"] += btoi(isOutdated)
			return isOutdated
		}
	}
}

// checkRestrictedSent notes a leak if a message concerns the team's space although its sender knows that the receiver may not hold that.
func (w *world) checkRestrictedSent(from, to *device, m session.Message) {
	if !slices.Contains(spacesIn(m), teamSpace) {
		return
	}
	if !w.mayHold(from, to) && w.team.leak == nil {
		w.team.leak = fmt.Errorf("%s sent %s to %s, which it knows to be outside the team", from.name, describe(m), to.name)
	}
	if _, isEdits := m.(*session.Edits); isEdits && !from.node && !to.node {
		w.tally["team: laptop to laptop"]++
	}
	if _, isCommits := m.(*session.Commits); isCommits && w.team.erased[to] {
		w.tally["team: rejoined"]++
	}
}

// spacesIn returns the spaces whose data or positions a message carries.
func spacesIn(m session.Message) (spaces []record.Space) {
	var positions []session.Position
	switch m := m.(type) {
	case *session.Hello:
		positions = m.Positions
	case *session.Progress:
		positions = m.Positions
	case *session.Commits:
		return []record.Space{m.Space}
	case *session.Edits:
		return []record.Space{m.Space}
	case *session.SnapshotOffer:
		return []record.Space{m.Frontier.Space}
	case *session.Snapshot:
		return []record.Space{m.Space}
	case *session.Preview:
		return []record.Space{m.Space}
	}
	for _, position := range positions {
		spaces = append(spaces, position.Frontier.Space)
	}
	return spaces
}

// checkTeamsSettled fails unless every envelope is delivered, nodes and members are at the leader's frontier of the team's space without
// tentative edits, and no other device holds anything of it.
func (w *world) checkTeamsSettled(leader *device) error {
	if slices.ContainsFunc(w.team.envelopes, func(sealed *envelope) bool { return !sealed.delivered }) {
		return errors.New("an envelope was not delivered")
	}
	for _, d := range w.devices {
		switch {
		case !w.team.enabled:
		case !w.mayHold(leader, d) && slices.Contains(d.store.HeldSpaces(), teamSpace):
			return fmt.Errorf("%s is outside the team and holds its space", d.name)
		case w.mayHold(leader, d) && (d.store.PendingIn(teamSpace) > 0 || d.store.Frontier(teamSpace) != leader.store.Frontier(teamSpace)):
			return fmt.Errorf(
				"%s stands in the team's space at %d with %d pending",
				d.name, d.store.Frontier(teamSpace).Commit, d.store.PendingIn(teamSpace),
			)
		}
	}
	return nil
}

// checkNotes fails unless every note that a member saved is in its memo on node n exactly once.
func (w *world) checkNotes(n *device) error {
	for _, note := range w.team.notes {
		memo, err := n.store.Committed(note.memo)
		if err != nil || memo == nil {
			return errors.Join(fmt.Errorf("the memo %s of a note by %s is not there", note.memo, note.by), err)
		}
		count := 0
		for _, item := range memo.Fields["notes"].Items {
			count += btoi(item.ID == note.item)
		}
		if count != 1 {
			return fmt.Errorf("a note by %s is %d times in the memo %s", note.by, count, note.memo)
		}
	}
	return nil
}
