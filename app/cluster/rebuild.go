package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"slices"
	"time"

	"holdfast/app/datafolder"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/node"
)

// rebuilding says how far a node is that takes everything over anew, because its data was damaged. It lies in the device's folder, so that a restart goes on
// with it: a node that has stopped must never vote on its old log again, and one that is free begins with nothing but what only it had.
type rebuilding struct {
	Stopped bool `json:"stopped,omitempty"` // its part in the group's log has ended for good
	Free    bool `json:"free,omitempty"`    // and the group goes on without it
	Begun   bool `json:"begun,omitempty"`   // and what it held is set aside: the rest comes from the others
}

// checkRebuilding is the name of the check that says so.
const checkRebuilding = "rebuilding"

const rebuildingSentence = "This node's data was damaged. It takes everything over from the other nodes, and has no vote until it is whole. Nothing is lost."

// empties reports whether the store has to begin anew.
func (r rebuilding) empties() bool { return r.Free && !r.Begun }

func (s *Replica) rebuildingFile() string { return s.folder.Path("device", "rebuilding.json") }

func (s *Replica) readRebuilding() (rebuilding, error) {
	var r rebuilding
	raw, err := os.ReadFile(s.rebuildingFile())
	if errors.Is(err, fs.ErrNotExist) {
		return r, nil
	}
	if err == nil {
		err = json.Unmarshal(raw, &r)
	}
	if err != nil { // what it says is found out once more; only that the old log is void must not be forgotten
		s.log.Warn("how far this node is with taking everything over cannot be read", "error", err)
		return rebuilding{Stopped: true}, nil
	}
	return r, nil
}

func (s *Replica) noteRebuilding(r rebuilding) error {
	if r == (rebuilding{}) {
		return errors.Join(os.Remove(s.rebuildingFile()), diskfile.SyncFolder(s.folder.Path("device")))
	}
	raw, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return diskfile.Replace(s.rebuildingFile(), raw, 0o600)
}

// SetDamagedLogAside follows a store that was begun anew: the log that belongs to what it held goes aside.
func (s *Replica) SetDamagedLogAside(context.Context) error {
	if !s.rebuild.empties() {
		return nil
	}
	aside := s.folder.Path(datafolder.RaftLogAsidePrefix + s.wall().UTC().Format("20060102T150405.000"))
	if err := diskfile.Rename(s.folder.Path("raft"), aside); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Wrap(
			err,
			diskfile.Code(err),
			"program.beginAnew",
			"The damaged log of this node could not be put aside. Check the permissions of "+s.folder.Path("raft")+", then start it again.",
		)
	}
	s.rebuild.Begun = true
	return s.noteRebuilding(s.rebuild)
}

const (
	// wholeTick is how often a node looks whether its own data is damaged.
	wholeTick = 5 * time.Second
	// leaveTick is how often one that is damaged asks the others to go on without it.
	leaveTick = time.Second
)

// keepWhole heals this node: where its disk has damaged the database, the site is entered again, which sets that part aside; where it lacks what the others
// AwaitCommit on, it takes everything over from them.
func (sh *Service) keepWhole(life context.Context) {
	wait := leaveTick // what the start has found
	for {
		select {
		case <-life.Done():
			return
		case <-time.After(wait):
		}
		if wait = wholeTick; sh.rebuilds() {
			wait = leaveTick
		}
		switch damage := sh.node.Err(); {
		case fault.Is(damage, node.Parted):
			if err := sh.askToLeave(life, false); err != nil {
				sh.log.Info("the others cannot do without this node's vote yet", "error", err)
				wait = leaveTick
				continue
			}
			if err := sh.node.Close(); err != nil {
				sh.log.Warn("this node's part in the group's log did not end in good order", "error", err)
			}
			sh.leaveGroup(life)
			return
		case fault.Is(damage, fault.Corrupt), sh.replica.Store.Health().Decayed:
			sh.log.Warn("the database is damaged; this node sets that part aside")
			sh.config.Restart()
			return
		case sh.rebuilds() && sh.votes():
			if err := sh.replica.noteRebuilding(rebuilding{}); err != nil {
				sh.log.Warn("that this node is whole again could not be noted", "error", err)
				continue
			}
			sh.log.Info("this node is whole and has its vote again")
			sh.whole.Store(true)
		}
	}
}

// rebuilds reports whether this node has left the vote and is not whole again.
func (sh *Service) rebuilds() bool { return sh.replica.rebuild.Stopped && !sh.whole.Load() }

// votes reports whether this node has a vote.
func (sh *Service) votes() bool {
	members, err := sh.node.Members()
	if err != nil {
		return false
	}
	own, in := find(members, sh.device.ID())
	return in && own.Voter
}

// leaveGroup has this node, whose part in the group's log has ended, taken out of the group, and begins anew as a member that has nothing yet.
func (sh *Service) leaveGroup(life context.Context) {
	err := sh.replica.noteRebuilding(rebuilding{Stopped: true})
	for told := ""; ; {
		if err == nil {
			err = sh.askToLeave(life, true)
		}
		if err == nil {
			err = sh.replica.noteRebuilding(rebuilding{Stopped: true, Free: true})
		}
		if err == nil {
			sh.config.Restart()
			return
		}
		if said := fault.SentenceOf(err); said != told && life.Err() == nil {
			told = said
			sh.log.Warn("this node cannot begin anew yet", "error", err)
		}
		select {
		case <-life.Done():
			return
		case <-time.After(leaveTick):
		}
		err = nil
	}
}

// askToLeave asks the nodes that this one knows, one after the other, until the leader has answered.
func (sh *Service) askToLeave(ctx context.Context, stopped bool) error {
	failed := error(fault.New(fault.Unavailable, "program.askToLeave", "No other node is known to take everything over from."))
	own := sh.device.ID()
	for _, peer := range sh.introductions() {
		if peer.Role != enrol.Node || peer.Device == own {
			continue
		}
		for _, address := range peer.Addresses {
			leader, err := node.AskToLeave(ctx, sh.dialer, address, stopped)
			if err == nil && leader != "" && !slices.Contains(sh.Addresses(), leader) {
				leader, err = node.AskToLeave(ctx, sh.dialer, leader, stopped)
			}
			if err == nil && leader == "" {
				return nil
			}
			if err != nil {
				failed = err
			}
		}
	}
	return failed
}

// hasOtherNodes reports whether this node knows others.
func (s *Replica) hasOtherNodes() bool {
	nodes, err := s.admittedNodes()
	return err == nil && len(nodes) > 1
}

// soleNode reports whether an undamaged database shows this device as the cluster's only node.
func (s *Replica) soleNode() bool {
	if aside, err := s.Store.Incomplete(); err != nil || aside != "" {
		return false
	}
	nodes, err := s.admittedNodes()
	return err == nil && len(nodes) == 1 && record.DeviceID(nodes[0].ID) == s.device.ID()
}
