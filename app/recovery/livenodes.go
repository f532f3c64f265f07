package recovery

import (
	"cmp"
	"context"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/app/cluster"
	"holdfast/app/prefs"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/discovery"
	"holdfast/sync/enrol"
	"holdfast/sync/transport"
)

// NodesAnswer is the code of a recovery that was not begun because other nodes of the cluster still run.
const NodesAnswer fault.Code = "nodes_answer"

// answerTime is how long a recovery waits for other nodes to answer.
const answerTime = 3 * time.Second

// nearbyTime is how long it listens for nodes on the local network: a laptop may have taken the cluster over meanwhile, where nobody knows of it.
const nearbyTime = 1500 * time.Millisecond

// refusals are what a node says to a device that it does not talk to: it is there all the same.
var refusals = []fault.Code{enrol.DeviceRevoked, enrol.WipeAsked, enrol.CertificateExpired, fault.ClockSkewed}

// otherNode is a node that takes part as far as this device knows.
type otherNode struct {
	device        record.DeviceID
	name, address string
}

// checkLost refuses while other nodes of the cluster answer: they would stand down, and a cluster that has most of its nodes needs no recovery.
func (r *recovery) checkLost(ctx context.Context, anyway bool) error {
	const op = "program.Recover"
	if anyway {
		return nil
	}
	book, err := r.book()
	if err != nil {
		return err
	}
	former := cluster.FormerNodes(book)
	others, nodes, own, err := r.nodesThatVote(ctx, former)
	if err != nil {
		return err
	}
	names := r.answering(ctx, others, nodes, former)
	if len(names) == 0 {
		return nil
	}
	who, all, there := strings.Join(names, ", "), nodes, len(names)
	if own {
		all, there = all+1, there+1
	}
	if there*2 > all {
		return fault.Newf(
			NodesAnswer,
			op,
			"Most of the nodes are there and answer: %s. Nothing has to be begun anew: start what was stopped, and take out what is lost with holdfast members --remove. "+
				"Nothing was changed; to leave those nodes behind all the same, add --anyway.",
			who,
		)
	}
	return fault.Newf(
		NodesAnswer,
		op,
		"Other nodes still run: %s. The cluster is begun anew on one device only: stop Holdfast on the others first; they join again afterwards. "+
			"Nothing was changed; where they cannot be stopped, add --anyway, and they stand down when they meet this one.",
		who,
	)
}

// othersAsked is how many devices are asked at most.
const othersAsked = 500

// nodesThatVote gives the other devices that are neither shut out nor left behind by an earlier recovery, nodes first: a desktop may have become one since.
// nodes is how many are known as such, and own whether this device is one.
func (r *recovery) nodesThatVote(ctx context.Context, former map[record.DeviceID]bool) (others []otherNode, nodes int, own bool, err error) {
	var desktops []otherNode
	err = r.store.EachView(ctx, func(state *record.State) error {
		device := record.DeviceID(state.ID)
		if state.Kind != identity.Device || len(state.Shown(identity.FieldRevoked)) > 0 || former[device] {
			return nil
		}
		node := state.Shown(identity.FieldRole).AsText() == identity.RoleNode
		one := otherNode{device, state.Shown(identity.FieldTitle).AsText(), state.Shown(identity.FieldAddress).AsText()}
		switch {
		case device == r.folder.Device.ID():
			own = node
		case node:
			others = append(others, one)
		default:
			desktops = append(desktops, one)
		}
		return nil
	})
	nodes = len(others)
	others = append(others, desktops...)
	return others[:min(len(others), othersAsked)], nodes, own, err
}

// answering gives the names of those that are nodes now and answer: where the others were last, which may be one that took the place of a lost one, and nearby.
// The first known of the others are known to be nodes.
func (r *recovery) answering(ctx context.Context, others []otherNode, known int, former map[record.DeviceID]bool) []string {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	dialer := &transport.Dialer{Credentials: r.trust, Wall: r.folder.Wall, Entries: cluster.EntryFormat()}
	var mu sync.Mutex
	names := map[string]bool{}
	ask := func(address, name string, node bool) {
		if name = r.answers(ctx, dialer, address, name, node, former); name != "" {
			mu.Lock()
			names[name] = true
			mu.Unlock()
		}
	}
	var asking sync.WaitGroup
	for i, other := range others {
		asking.Go(func() { ask(other.address, other.name, i < known) })
	}
	for _, address := range r.nearby(ctx) {
		asking.Go(func() { ask(address, "", false) })
	}
	asking.Wait()
	return slices.Sorted(maps.Keys(names))
}

// answers gives the name of the node that answers at an address; "" when none does. One that refuses to talk is there too, if a node is known to be at the
// address.
func (r *recovery) answers(ctx context.Context, dialer *transport.Dialer, address, name string, node bool, former map[record.DeviceID]bool) string {
	conn, err := dialer.Dial(ctx, address, transport.Session, record.DeviceID{})
	if err != nil {
		if node && slices.Contains(refusals, fault.CodeOf(err)) {
			return cmp.Or(name, address)
		}
		return ""
	}
	peer := conn.Peer()
	_ = conn.Close() // it answered, which is all that was asked
	if peer.Role != enrol.Node || former[peer.Device] {
		return ""
	}
	return cmp.Or(peer.Name, address)
}

// nearby gives the addresses at which devices of the cluster announce themselves on the local network; none where the settings say not to look.
func (r *recovery) nearby(ctx context.Context) []string {
	settings, err := prefs.Open(r.config.SettingsFile)
	if err != nil || !settings.Get().Nearby {
		return nil
	}
	host, _, err := net.SplitHostPort(cmp.Or(r.config.Listen, cluster.DefaultListen))
	if err != nil {
		return nil
	}
	interfaces, err := discovery.Interfaces(host)
	if err != nil || len(interfaces) == 0 {
		return nil
	}
	sites := slices.Clone(r.trust.Identity().Sites)
	for _, space := range r.store.Spaces() {
		if site := space.Site(); site != "" {
			sites = append(sites, site)
		}
	}
	slices.Sort(sites)
	found := make(chan string, othersAsked)
	around, err := discovery.New(discovery.Config{
		Authority: r.trust.Membership().Authority, Sites: slices.Compact(sites), Random: r.folder.Random, Log: r.folder.Log,
		Interfaces: func() ([]discovery.Interface, error) { return interfaces, nil },
		Found: func(address string) {
			select {
			case found <- address:
			default:
			}
		},
	})
	if err != nil {
		return nil
	}
	around.Look(true)
	ctx, cancel := context.WithTimeout(ctx, nearbyTime)
	defer cancel()
	<-ctx.Done()
	if err := around.Close(); err != nil {
		r.folder.Log.Warn("looking for nodes nearby did not end in good order", "error", err)
	}
	close(found)
	all := map[string]bool{}
	for address := range found {
		all[address] = true
	}
	return slices.Sorted(maps.Keys(all))
}
