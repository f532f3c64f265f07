package program

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket/tickettest"
	"holdfast/backend/site/operations"
	"holdfast/sync/session"
)

// createSites adds sites with the given codes, each with some tickets, and waits until they are committed.
func createSites(t testing.TB, node *Program, author record.ID, codes []string, tickets int) {
	t.Helper()
	var drafts []record.Draft
	for i, code := range codes {
		id := uuid.Must(uuid.NewV7())
		drafts = append(drafts, desk.SystemDraft(record.Organisation, desk.ActionUpsert, []record.Mutation{
			{Op: record.OpCreate, Record: id, Kind: identity.Site},
			{Op: record.OpSet, Record: id, Field: identity.FieldTitle, Value: record.Text("Branch " + code)},
			{Op: record.OpSet, Record: id, Field: identity.FieldCode, Value: record.Text(code)},
		}))
		drafts = append(drafts, tickettest.Drafts(i*tickets, tickets, record.SiteSpace(code), author)...)
	}
	if _, err := node.site.store.Append(t.Context(), drafts...); err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, node)
}

// siteCodes returns count codes of a length.
func siteCodes(count, length int) (codes []string) {
	for i := range count {
		codes = append(codes, fmt.Sprintf("S%0*d", length-1, i))
	}
	return codes
}

// assignAndSync gives a desktop further sites besides Lyon, and waits until it has all that the node has.
func assignAndSync(t testing.TB, node, desktop *Program, codes []string) {
	t.Helper()
	request := operations.DeviceSitesRequest{Site: "LYO", Sites: codes}
	if err := node.Parts().Cluster.SetSites(t.Context(), desktop.folder.Device.ID().String(), request); err != nil {
		t.Fatal(err)
	}
	waittest.Equal(t, "the number of sites in the certificate", len(codes)+1, func() int {
		return len(desktop.currentSite().replica.Trust.Identity().Sites)
	})
	waittest.For(t, "the desktop to hold all sites", func() (int, bool) {
		held := desktop.currentSite().store.Frontiers()
		return len(held), slices.Equal(held, node.site.store.Frontiers())
	})
}

func TestADesktopSyncsTheMostSitesWithACertificateThatEveryReleaseAccepts(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	node := foundSite(t, t.TempDir())
	defer closeProgram(t, node)
	desktop := joinDesktop(t, node, t.TempDir())
	defer closeProgram(t, desktop)
	codes := siteCodes(limit.SitesMax-1, limit.SiteCodesBytesMax/limit.SitesMax)
	createSites(t, node, node.site.actor().Person, codes, 1)
	for name, tooMany := range map[string][]string{"count": siteCodes(limit.SitesMax, 4), "length": siteCodes(200, 32)} {
		request := operations.DeviceSitesRequest{Site: "LYO", Sites: tooMany}
		if err := node.Parts().Cluster.SetSites(t.Context(), desktop.folder.Device.ID().String(), request); !fault.Is(err, fault.Invalid) {
			t.Errorf("sites beyond the limit of their %s: %v", name, err)
		}
	}
	assignAndSync(t, node, desktop, codes)
	const roomForAddresses = limit.AddressesMax * limit.AddressBytesMax
	if size := len(desktop.site.replica.Trust.Membership().Certificate); size+roomForAddresses > session.CertificateBytesMax {
		t.Errorf("the certificate has %d bytes", size)
	}
	creation := ticketOf(desktop)
	creation.Site = codes[len(codes)-1]
	state, err := desktop.site.desk.Create(t.Context(), desktop.site.actor(), creation)
	if err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, desktop)
	if there, err := node.site.store.Committed(state.ID); err != nil || there == nil || there.Space.Site() != creation.Site {
		t.Errorf("the ticket of the last site arrived as %v: %v", there, err)
	}
}

func TestAnEditForASiteThatTheDeviceLacksIsRefused(t *testing.T) {
	t.Parallel()
	node := foundSite(t, t.TempDir())
	defer closeProgram(t, node)
	desktop := joinDesktop(t, node, t.TempDir())
	defer closeProgram(t, desktop)
	creation := ticketOf(desktop)
	creation.Site = "BER"
	_, err := desktop.site.desk.Create(t.Context(), desktop.site.actor(), creation)
	if !fault.Is(err, fault.Forbidden) || !strings.Contains(err.Error(), "does not sync the site BER") ||
		desktop.site.store.PendingIn(berlin) > 0 {
		t.Errorf("the edit was not refused: %v", err)
	}
}

// Earlier releases saved edits for any site. Without its router, the store does the same.
func TestEditsThatWaitForASiteThatTheDeviceLacksAreDelivered(t *testing.T) {
	t.Parallel()
	node := foundSite(t, t.TempDir())
	defer closeProgram(t, node)
	desktop := joinDesktop(t, node, t.TempDir())
	defer closeProgram(t, desktop)
	createSites(t, node, node.site.actor().Person, []string{"BER"}, 0)
	existing, _ := createBerlinTicket(t, node)
	waitCommitted(t, node)
	desktop.mu.Lock() // the site must not be reopened before all edits are saved
	s := desktop.site
	s.store.SetRouter(func(all []record.Draft) ([]record.Draft, []int, error) { return all, nil, nil })
	create := func(code string) (record.Draft, record.ID) {
		creation := ticketOf(desktop)
		creation.Site = code
		draft, id, err := s.desk.CreationDraft(s.actor(), creation)
		if err != nil {
			t.Fatal(err)
		}
		return draft, id
	}
	edit := func(m record.Mutation) record.Draft {
		return record.Draft{Space: berlin, Author: s.actor().Person, Action: "edit", Mutations: []record.Mutation{m}}
	}
	inBerlin, own := create("BER")
	nowhere, mistyped := create("XYZ")
	ids, err := s.store.Append(t.Context(), inBerlin, nowhere)
	if err == nil {
		_, err = s.store.Append(t.Context(),
			edit(record.Mutation{Op: record.OpSet, Record: own, Field: "title", Value: record.Text("Renamed"), Seen: ids[:1]}),
			edit(record.Mutation{Op: record.OpSet, Record: existing, Field: "title", Value: record.Text("Overwritten")}),
		)
	}
	desktop.mu.Unlock()
	if err != nil {
		t.Fatal(err)
	}

	committed := func(id record.ID) *record.State {
		state, _ := node.site.store.Committed(id) // nil keeps the test waiting
		return state
	}
	waittest.For(t, "the renamed ticket in Berlin", func() (*record.State, bool) {
		state := committed(own)
		return state, state != nil && state.Space == berlin && state.Text("title") == "Renamed" && len(state.Fields["title"].Values) == 1
	})
	waittest.For(t, "the ticket for an unknown site in Lyon", func() (*record.State, bool) {
		state := committed(mistyped)
		return state, state != nil && state.Space.Site() == "LYO"
	})
	waittest.Equal(t, "the reasons of the edits that are parked in Berlin", "not_your_site", func() (reasons string) {
		collect := func(_ *record.Edit, o *record.Outcome) { reasons += o.Reason.Code }
		if err := node.site.store.EachParkedIn(berlin, collect); err != nil {
			t.Fatal(err)
		}
		return reasons
	})
	if title := committed(existing).Text("title"); title == "Overwritten" {
		t.Error("a device has changed a record of a site that it does not sync")
	}
	waittest.For(t, "the desktop to keep nothing of those sites", func() ([]record.Space, bool) {
		store := desktop.currentSite().store
		return store.Spaces(), store.PendingCount() == 0 && !slices.Contains(store.Spaces(), berlin)
	})
}
