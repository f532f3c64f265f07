package cluster

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/session"
	"holdfast/sync/syncer"
)

// A node whose folder was put back to an old copy has forgotten what it had agreed to. Where it finds nodes that never heard of it, they agree on other changes in
// its place, and two histories of one generation stand beside each other. No exchange brings them together: a recovery does, which nobody but a person can begin.

// checkApart is the name of the check that says so.
const checkApart = "nodes_apart"

// apartAfter is how long two devices that are in touch stand still at different agreed changes before that counts. What one of them takes over has come by then.
const apartAfter = time.Minute

// meeting is one space as this device and another one hold it.
type meeting struct {
	device record.DeviceID
	space  record.Space
}

// stillness is where both stood, and since when.
type stillness struct {
	mine, theirs record.Frontier
	since        time.Time
}

// comparison remembers how this device and those that it is in touch with stood, to tell who stands apart from who is only late.
type comparison struct {
	still   map[meeting]stillness
	refused map[record.DeviceID]time.Time // when a session last ended because the histories differ: the next one begins as if nothing were wrong
}

// rift are the nodes that hold other agreed changes than this device, in one generation.
type rift struct {
	generation uint64
	nodes      []record.DeviceID
}

// in gives the nodes that stand apart in a generation. A recovery ends every rift from before it.
func (r *rift) in(generation uint64) []record.DeviceID {
	if r == nil || r.generation != generation {
		return nil
	}
	return r.nodes
}

func newComparison() *comparison {
	return &comparison{still: map[meeting]stillness{}, refused: map[record.DeviceID]time.Time{}}
}

// apart reports whether a device stands apart from this one: spaces is how both stand while they talk, ended why they last did not. It is asked again and again.
func (c *comparison) apart(now time.Time, device record.DeviceID, spaces []session.SpaceStatus, ended fault.Code) bool {
	if ended == session.CodeHistoryDiffers {
		c.refused[device] = now
	}
	at, refused := c.refused[device]
	found := refused && now.Sub(at) < apartAfter
	for i := range spaces {
		one := &spaces[i]
		at := meeting{device, one.Space}
		if !differ(&one.Mine, &one.Theirs) {
			delete(c.still, at)
			continue
		}
		before, known := c.still[at]
		if !known || !sameCommit(&before.mine, &one.Mine) || !sameCommit(&before.theirs, &one.Theirs) {
			c.still[at] = stillness{one.Mine, one.Theirs, now}
			continue
		}
		found = found || now.Sub(before.since) >= apartAfter
	}
	return found
}

// differ reports whether two frontiers of one generation are not at one place of one history.
func differ(mine, theirs *record.Frontier) bool {
	return mine.Commit > 0 && theirs.Commit > 0 && mine.Generation == theirs.Generation && !sameCommit(mine, theirs)
}

func sameCommit(a, b *record.Frontier) bool { return a.Commit == b.Commit && a.Chain == b.Chain }

// keepCompared looks, as long as the device shares, whether nodes stand apart from it, and whether a recovery has renumbered records.
func (sh *Service) keepCompared(life context.Context) {
	seen, renumbered := newComparison(), 0
	for {
		select {
		case <-life.Done():
			return
		case <-time.After(wholeTick):
		}
		before, found := sh.apart.Load(), &rift{generation: sh.replica.Book.Generation()}
		if before != nil && before.generation != found.generation {
			seen = newComparison()
		}
		found.nodes = sh.standApart(seen)
		sh.apart.Store(found)
		sh.raiseAlert()
		renumberedBefore := renumbered
		renumbered = sh.replica.renumberedCount(life)
		if !slices.Equal(before.in(found.generation), found.nodes) || renumbered != renumberedBefore {
			sh.config.Changes.Send(api.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true})
		}
	}
}

// standApart gives the nodes that hold other agreed changes than this device.
func (sh *Service) standApart(seen *comparison) (found []record.DeviceID) {
	if sh.IsFenced() || len(sh.stopped()) > 0 {
		return nil
	}
	now, compared := sh.wall(), sh.comparable()
	status := sh.syncer.Status()
	for i := range status.Peers {
		peer := &status.Peers[i]
		if !compared(peer) {
			continue
		}
		var ended fault.Code
		if peer.Trouble != nil {
			ended = peer.Trouble.Code
		}
		if seen.apart(now, peer.Device, sh.syncer.Spaces(peer.Device), ended) {
			found = append(found, peer.Device)
		}
	}
	return found
}

// comparable says with whom this device is to be at one. A node that votes is at one with the leader, and the leader with all who vote; a desktop is with every
// node.
func (sh *Service) comparable() func(*syncer.PeerStatus) bool {
	if sh.node == nil {
		return func(p *syncer.PeerStatus) bool { return p.Role == enrol.Node && !sh.replica.IsExcluded(p.Device) }
	}
	members, err := sh.node.Members()
	own, in := find(members, sh.device.ID())
	return func(p *syncer.PeerStatus) bool {
		other, also := find(members, p.Device)
		return err == nil && in && also && own.Voter && other.Voter && (own.Leader || other.Leader)
	}
}

// standingApart says that nodes hold other agreed changes than this device, if that is so.
func (sh *Service) standingApart() []api.Check {
	found := sh.apart.Load().in(sh.replica.Book.Generation())
	if len(found) == 0 {
		return nil
	}
	names := make([]string, 0, len(found))
	for _, device := range found {
		row, _ := sh.replica.Tables.Row(record.ID(device))
		names = append(names, cmp.Or(row.Title, device.String()))
	}
	return []api.Check{
		{
			Name: checkApart,
			Sentence: "This device and " + strings.Join(names, ", ") + " hold different agreed changes, as after an old copy of a node's data was put " +
				"back. Nothing is lost, but it does not mend itself. Whoever looks after the nodes goes on with \"holdfast runbook nodes-apart\".",
		},
	}
}
