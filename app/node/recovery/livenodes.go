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

	"holdfast/app/device/prefs"
	"holdfast/app/node/cluster"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/discovery"
	"holdfast/sync/enrol"
	"holdfast/sync/transport"
)

// NodesAnswer is the error code of a recovery that was refused because other nodes of the cluster are still running.
const NodesAnswer fault.Code = "nodes_answer"

// probeTimeout is how long a recovery waits for an answer from each address.
const probeTimeout = 3 * time.Second

// discoveryTime is how long a recovery listens on the local network. A laptop may have taken over the cluster at an address that nobody
// knows.
const discoveryTime = 1500 * time.Millisecond

// refusalCodes are the errors with which a running node refuses a device.
var refusalCodes = []fault.Code{enrol.DeviceRevoked, enrol.WipeAsked, enrol.CertificateExpired, fault.ClockSkewed}

// candidate is another device that may be a running node.
type candidate struct {
	device        record.DeviceID
	name, address string
}

// checkNoNodeAnswers fails with NodesAnswer if other nodes are running, unless anyway is set. They would have to stand down, and a
// cluster that has its quorum needs no recovery. It tries the given addresses as well as those in the device records.
func (r *recovery) checkNoNodeAnswers(ctx context.Context, addresses []string, anyway bool) error {
	const op = "program.Recover"
	if anyway {
		return nil
	}
	history, err := r.openGenerationHistory()
	if err != nil {
		return err
	}
	former := cluster.FormerNodes(history)
	others, nodes, own, err := r.listCandidates(ctx, former)
	if err != nil {
		return err
	}
	for _, address := range addresses {
		if !slices.ContainsFunc(others, func(c candidate) bool { return c.address == address }) {
			others = append(others, candidate{address: address})
		}
	}
	names := r.runningNodes(ctx, others, nodes, former)
	if len(names) == 0 {
		return nil
	}
	who, all, running := strings.Join(names, ", "), nodes, len(names)
	if own {
		all, running = all+1, running+1
	}
	if running*2 > all {
		return fault.New(
			NodesAnswer,
			op,
			i18n.T(
				"recovery.quorumAlive",
				"A majority of the nodes is running: {{.nodes}}. The cluster does not need to be recovered: start the stopped nodes, and remove lost ones with holdfast members --remove. Nothing was changed. To recover without those nodes regardless, add --anyway.",
				"nodes", who,
			),
		)
	}
	return fault.New(
		NodesAnswer,
		op,
		i18n.T(
			"recovery.nodesRunning",
			"Other nodes are still running: {{.nodes}}. A cluster is recovered on one device only: stop Holdfast on the others first, and rejoin them afterwards. Nothing was changed. If they cannot be stopped, add --anyway; they will step down when they connect to this device.",
			"nodes", who,
		),
	)
}

// maxProbedDevices limits how many devices are probed.
const maxProbedDevices = 500

// listCandidates returns up to maxProbedDevices other devices to probe for a running node before a recovery. It skips revoked devices and
// those in former, which an earlier recovery left behind. Nodes come first; desktops follow because they may have become nodes since.
// nodes counts the other known nodes, and own reports whether this device is one.
func (r *recovery) listCandidates(
	ctx context.Context, former map[record.DeviceID]bool,
) (others []candidate, nodes int, own bool, err error) {
	var desktops []candidate
	err = r.store.EachView(ctx, func(state *record.State) error {
		device := record.DeviceID(state.ID)
		if state.Kind != identity.Device || len(state.Shown(identity.FieldRevoked)) > 0 || former[device] {
			return nil
		}
		node := state.Shown(identity.FieldRole).AsText() == identity.RoleNode
		entry := candidate{device, state.Shown(identity.FieldTitle).AsText(), state.Shown(identity.FieldAddress).AsText()}
		switch {
		case device == r.folder.Device.ID():
			own = node
		case node:
			others = append(others, entry)
		default:
			desktops = append(desktops, entry)
		}
		return nil
	})
	nodes = len(others)
	others = append(others, desktops...)
	return others[:min(len(others), maxProbedDevices)], nodes, own, err
}

// runningNodes returns the names of the nodes that answer at the candidates' last addresses or on the local network. A replacement may
// answer at a lost node's address. The entries in others[:known] are nodes, so even a refusal from one of them counts as an answer.
func (r *recovery) runningNodes(ctx context.Context, others []candidate, known int, former map[record.DeviceID]bool) []string {
	dialer := &transport.Dialer{Credentials: r.trust, Wall: r.folder.Wall, EntryFormat: cluster.EntryFormat()}
	var mu sync.Mutex
	names := map[string]bool{}
	probe := func(address, name string, node bool) {
		if name = r.probeNode(ctx, dialer, address, name, node, former); name != "" {
			mu.Lock()
			names[name] = true
			mu.Unlock()
		}
	}
	var probes sync.WaitGroup
	for i, other := range others {
		probes.Go(func() { probe(other.address, other.name, i < known) })
	}
	for _, address := range r.discoverAddresses(ctx) {
		probes.Go(func() { probe(address, "", false) })
	}
	probes.Wait()
	return slices.Sorted(maps.Keys(names))
}

// probeNode dials an address and returns the name of the sync node that answers, or "". It ignores the nodes in former, which an earlier
// recovery left behind. If node is true, a node called name is expected there, and its refusal of this device also counts as an answer.
func (r *recovery) probeNode(
	ctx context.Context, dialer *transport.Dialer, address, name string, node bool, former map[record.DeviceID]bool,
) string {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	conn, err := dialer.Dial(ctx, address, transport.Session, record.DeviceID{})
	if err != nil {
		if node && slices.Contains(refusalCodes, fault.CodeOf(err)) {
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

// discoverAddresses searches the local network for the duration discoveryTime and returns the addresses at which devices of the cluster
// announce themselves. It returns nil if the settings turn discovery off or it cannot start.
func (r *recovery) discoverAddresses(ctx context.Context) []string {
	settings, err := prefs.Open(r.config.Folder.SettingsFile())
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
	found := make(chan string, maxProbedDevices)
	service, err := discovery.New(discovery.Config{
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
	service.SetSearching(true)
	ctx, cancel := context.WithTimeout(ctx, discoveryTime)
	defer cancel()
	<-ctx.Done()
	if err := service.Close(); err != nil {
		r.folder.Log.Warn("discovery of nearby nodes did not shut down cleanly", "error", err)
	}
	close(found)
	all := map[string]bool{}
	for address := range found {
		all[address] = true
	}
	return slices.Sorted(maps.Keys(all))
}
