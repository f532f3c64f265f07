package syncer

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

func TestChoosePeers(t *testing.T) {
	device := func(n byte) record.DeviceID { return record.DeviceID{n} }
	known := func(n byte, role enrol.Role, site string, reached int64) *peer {
		return &peer{Device: device(n), Role: role, Site: site, Addresses: []string{"192.0.2.1:1"}, Reached: time.Unix(reached, 0)}
	}
	near, nearToo, far := known(1, enrol.Node, "LYO", 5), known(2, enrol.Node, "LYO", 9), known(3, enrol.Node, "BER", 20)
	colleague, elsewhere := known(4, enrol.Desktop, "LYO", 1), known(5, enrol.Desktop, "BER", 30)
	vain := known(7, enrol.Desktop, "LYO", 40)
	vain.failedRounds = 1
	silent := &peer{Device: device(6), Role: enrol.Node, Site: "LYO"}
	all := []*peer{vain, elsewhere, colleague, far, near, nearToo, silent}
	self := enrol.Identity{Device: device(100), Role: enrol.Desktop, Sites: []string{"LYO"}}
	for name, c := range map[string]struct {
		member bool
		leader byte
		live   []byte
		left   []byte
		vain   []byte
		again  byte // the peer that is reconnecting
		want   []byte
	}{
		"nobody is reached":                     {want: []byte{2, 1, 3, 4, 5, 7}},
		"a node is reconnecting":                {again: 1, want: []byte{2, 1, 3}},
		"a desktop is reconnecting":             {again: 4, want: []byte{2, 1, 3, 4, 5, 7}},
		"a node of the site is reached":         {live: []byte{1}, want: []byte{1}},
		"a node elsewhere is reached":           {live: []byte{3}, want: []byte{2, 1, 3}},
		"two nodes are reached":                 {live: []byte{3, 2}, want: []byte{2}},
		"a desktop is reached":                  {live: []byte{4}, want: []byte{2, 1, 3, 4, 5, 7}},
		"nothing comes back through a node":     {live: []byte{1}, vain: []byte{1}, want: []byte{1, 2, 3}},
		"another node is reached beside it":     {live: []byte{1, 3}, vain: []byte{1}, want: []byte{2, 3}},
		"nothing comes back through any":        {live: []byte{1, 3}, vain: []byte{1, 3}, want: []byte{1, 3, 2}},
		"a member whose leader is known":        {member: true, leader: 3, want: []byte{3}},
		"a member that leads":                   {member: true, leader: 100, live: []byte{1}},
		"a leader whose cluster was recovered":  {member: true, leader: 100, left: []byte{1, 6}, want: []byte{1}},
		"a member without a leader":             {member: true, want: []byte{2, 1, 3}},
		"a member whose leader nobody heard of": {member: true, leader: 77, want: []byte{77}},
	} {
		t.Run(name, func(t *testing.T) {
			v := topology{
				self:      self,
				isMember:  c.member,
				peers:     slices.Clone(all),
				live:      map[record.DeviceID]bool{},
				abandoned: map[record.DeviceID]bool{},
				stalled:   map[record.DeviceID]bool{},
			}
			for _, p := range all {
				p.isReconnecting = p.Device == device(c.again)
			}
			for _, n := range c.vain {
				v.stalled[device(n)] = true
			}
			for _, n := range c.left {
				v.abandoned[device(n)] = true
			}
			if c.leader != 0 {
				v.leader = device(c.leader)
			}
			for _, n := range c.live {
				v.live[device(n)] = true
			}
			var want []record.DeviceID
			for _, n := range c.want {
				want = append(want, device(n))
			}
			if got := choosePeers(v); !slices.Equal(got, want) {
				t.Errorf("dialled are %v, not %v", got, want)
			}
		})
	}
}
