package program

import (
	"net"
	"slices"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// TestADesktopMovesToAnotherSiteWhileItRuns changes a desktop's home: what waited at the old one is handed over, and what its person
// writes from then on belongs to the new one.
func TestADesktopMovesToAnotherSiteWhileItRuns(t *testing.T) {
	t.Parallel()
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	other := joinDesktop(t, p, t.TempDir())
	defer func() { closeProgram(t, other) }()
	device := other.folder.Device.ID().String()
	if err := other.Parts().Cluster.SetSites(
		t.Context(), device, operations.DeviceSitesRequest{Site: "BER"},
	); !fault.Is(err, fault.Forbidden) {
		t.Fatalf("a technician may choose sites: %v", err)
	}
	if err := other.Parts().Cluster.Pause(); err != nil {
		t.Fatal(err)
	}
	waiting := createTentativeTicket(t, other)
	set := func(wish operations.DeviceSitesRequest) {
		t.Helper()
		if err := p.Parts().Cluster.SetSites(t.Context(), device, wish); err != nil {
			t.Fatal(err)
		}
	}
	if err := p.Parts().Cluster.SetSites(t.Context(), device, operations.DeviceSitesRequest{Site: "B E R"}); !fault.Is(err, fault.Invalid) {
		t.Fatalf("a code with spaces is taken: %v", err)
	}
	set(operations.DeviceSitesRequest{Site: "BER"})
	if err := other.Parts().Cluster.Resume(); err != nil {
		t.Fatal(err)
	}
	waittest.For(t, "the desktop to work for BER only", func() (any, bool) {
		sites := other.currentSite().replica.Trust.Identity().Sites
		return sites, slices.Equal(sites, []string{"BER"}) && other.Services() != nil && other.Services().Actor.Site == "BER" &&
			!seen(other, waiting)
	})
	if state, err := p.currentSite().store.Committed(waiting); err != nil || state == nil || state.Space != record.SiteSpace("LYO") {
		t.Fatalf("what waited was not handed over: %v, %v", state, err)
	}
	made := createTicketAtHomeSite(t, other)
	waittest.For(t, "the ticket to be committed in Berlin", func() (any, bool) {
		state, err := p.currentSite().store.Committed(made)
		return state, err == nil && state != nil && state.Space == berlin
	})

	set(operations.DeviceSitesRequest{Site: "BER", Sites: []string{"HAM"}})
	waittest.For(t, "the sites BER and HAM", func() (any, bool) {
		sites := other.currentSite().replica.Trust.Identity().Sites
		return sites, slices.Equal(sites, []string{"BER", "HAM"})
	})
	devices, err := p.Parts().Cluster.Devices(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(devices, func(d operations.Device) bool {
		return d.ID == device && d.Site == "BER" && slices.Equal(d.Sites, []string{"HAM"})
	}) {
		t.Errorf("the devices are %+v", devices)
	}

	set(operations.DeviceSitesRequest{Site: "LYO", Sites: []string{"BER"}}) // home again: what was written there is seen again
	waittest.True(t, "the desktop to be back in LYO with all its tickets", func() bool {
		services := other.Services()
		return services != nil && services.Actor.Site == "LYO" && seen(other, waiting) && seen(other, made) &&
			other.currentSite().store.PendingCount() == 0
	})
}

// createTicketAtHomeSite creates a ticket at the device's current main site.
func createTicketAtHomeSite(t *testing.T, p *Program) record.ID {
	t.Helper()
	s := p.currentSite()
	state, err := s.desk.Create(t.Context(), s.actor(), desk.Creation{Kind: ticket.Incident, Fields: map[string]record.Value{
		"title": record.Text(secret), "caller": record.Ref(s.actor().Person), "channel": record.Text("phone"),
	}})
	if err != nil {
		t.Fatal(err)
	}
	return state.ID
}

// openNode opens a folder as a node.
func openNode(t *testing.T) *Program {
	t.Helper()
	config := silentConfig(t.TempDir())
	config.Role = Node
	p, err := openWith(t, config)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// TestChangingANodesAddress gives a node another address. The Raft cluster commits with it there, and other devices read the address in
// its record.
func TestChangingANodesAddress(t *testing.T) {
	t.Parallel()
	p, other := openNode(t), openNode(t)
	defer closeProgram(t, p)
	defer closeProgram(t, other)
	if _, err := p.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", BerlinCalendar: true}); err != nil {
		t.Fatal(err)
	}
	if _, err := other.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, p, "node")}); err != nil {
		t.Fatal(err)
	}
	member := func() (found site.Member) {
		members, err := p.Services().Sync.Members(t.Context())
		if err != nil {
			return found
		}
		for _, m := range members.Members {
			if m.ID == other.folder.Device.ID().String() {
				found = m
			}
		}
		return found
	}
	waittest.For(t, "the node to be a voter", func() (any, bool) {
		current := member()
		return current, current.Voter
	})
	_, port, err := net.SplitHostPort(member().Address)
	if err != nil {
		t.Fatal(err)
	}
	sync, moved := p.Parts().Cluster, net.JoinHostPort("localhost", port)
	for _, wrong := range []struct {
		id, address string
		code        fault.Code
	}{
		{other.folder.Device.ID().String(), "localhost", fault.Invalid},
		{other.folder.Device.ID().String(), "localhost:0", fault.Invalid},
		{other.folder.Device.ID().String(), ":" + port, fault.Invalid},
		{p.folder.Device.ID().String(), moved, fault.Invalid},
		{record.DeviceID{1}.String(), moved, fault.NotFound},
	} {
		if err := sync.SetAddress(t.Context(), wrong.id, wrong.address); !fault.Is(err, wrong.code) {
			t.Errorf("%s at %q: %v, want %s", wrong.id, wrong.address, err, wrong.code)
		}
	}
	if err := sync.SetAddress(t.Context(), other.folder.Device.ID().String(), moved); err != nil {
		t.Fatal(err)
	}
	if m := member(); m.Address != moved || !m.Voter {
		t.Errorf("the group has it as %+v", m)
	}
	ticket, _ := createBerlinTicket(t, p) // two of two have to agree, so the leader reaches it there
	waittest.For(t, "the ticket and the new address to be committed", func() (any, bool) {
		state, err := other.currentSite().store.Committed(ticket)
		device, lookErr := other.currentSite().store.Committed(identity.DeviceRecord(other.folder.Device.ID()))
		return device, err == nil && lookErr == nil && state != nil && device.Shown(identity.FieldAddress).AsText() == moved
	})
}
