package program

import (
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/diskfile/diskfiletest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/exchange"
)

const (
	berlin = record.Space("site/BER")
	marker = "Zanzibarquagga"
)

// createBerlinTicket saves a ticket with an attachment in Berlin's space, and returns both.
func createBerlinTicket(t *testing.T, p *Program) (record.ID, record.Hash) {
	t.Helper()
	s := p.currentSite()
	file, _, err := s.store.Blobs().Put(t.Context(), strings.NewReader("A file about "+marker))
	if err != nil {
		t.Fatal(err)
	}
	id := uuid.Must(uuid.NewV7())
	_, err = s.store.Append(
		t.Context(),
		record.Draft{
			Space: berlin, Author: s.actor().Person, Action: exchange.Action, Blobs: []record.Hash{file},
			Mutations: []record.Mutation{
				{Op: record.OpCreate, Record: id, Kind: "incident"},
				{Op: record.OpSet, Record: id, Field: "title", Value: record.Text("Printer " + marker + " jams")},
				{Op: record.OpTransition, Record: id, Field: "status", Value: record.Text("new")},
			},
		},
	)
	if err != nil {
		t.Fatal(err)
	}
	return id, file
}

// assignSites assigns the device of other to the given sites besides its own.
func assignSites(t *testing.T, p, other *Program, op record.Op, code string) {
	t.Helper()
	device := identity.DeviceRecord(other.folder.Device.ID())
	m := record.Mutation{Op: op, Field: identity.FieldSites, Value: record.Text(code)}
	if _, err := p.site.desk.Edit(t.Context(), p.site.actor(), desk.Intent{Record: device, Mutations: []record.Mutation{m}}); err != nil {
		t.Fatal(err)
	}
}

func seen(p *Program, id record.ID) bool {
	state, err := p.currentSite().store.View(id)
	return err == nil && state != nil
}

func finds(t *testing.T, p *Program, text string) bool {
	t.Helper()
	hits, err := p.currentSite().index.Search(t.Context(), search.Request{Text: text, Limit: 5})
	return err == nil && len(hits) > 0
}

// TestADeviceReceivesOnlyItsSites is scenario 26, with a site that is joined and left while the program runs.
func TestADeviceReceivesOnlyItsSites(t *testing.T) {
	t.Parallel()
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	folder := t.TempDir()
	other := joinDesktop(t, p, folder)
	defer func() { closeProgram(t, other) }()
	ticket, file := createBerlinTicket(t, p)
	agreed := func(at *Program, id record.ID) func() bool {
		return func() bool {
			state, err := at.currentSite().store.Committed(id)
			return err == nil && state != nil
		}
	}
	waittest.True(t, "the ticket to be committed", agreed(p, ticket))
	assignSites(t, p, other, record.OpAdd, "HAM") // a change that other hears of: what came before it had its time too
	waittest.Equal(t, "the number of the desktop's sites", 2, func() int {
		return len(other.currentSite().replica.Trust.Identity().Sites)
	})
	if seen(other, ticket) || len(diskfiletest.FilesContaining(t, folder, marker)) > 0 {
		t.Fatal("a device holds what belongs to a site that is not its own")
	}

	assignSites(t, p, other, record.OpAdd, "BER")
	waittest.True(t, "the ticket, its search entry and its file to arrive", func() bool {
		return agreed(other, ticket)() && finds(t, other, marker) && other.currentSite().store.Blobs().Has(file)
	})

	if err := other.Parts().Cluster.Pause(); err != nil {
		t.Fatal(err)
	}
	own, _ := createBerlinTicket(t, other)
	assignSites(t, p, other, record.OpRemove, "BER")
	if err := other.Parts().Cluster.Resume(); err != nil {
		t.Fatal(err)
	}
	waittest.True(t, "the desktop's own ticket to be committed", agreed(p, own)) // handed over before it was left
	waittest.For(t, "the desktop to drop the site and its ticket", func() (any, bool) {
		sites := other.currentSite().replica.Trust.Identity().Sites
		return sites, len(sites) == 2 && !seen(other, own)
	})
	if seen(other, ticket) || finds(t, other, marker) || other.currentSite().store.Blobs().Has(file) {
		t.Error("a site that was left is still seen")
	}
	if _, listed := other.currentSite().tables.Row(own); listed {
		t.Error("a ticket of a site that was left is still listed")
	}
	if err := other.Close(); err != nil {
		t.Fatal(err)
	}
	if found := diskfiletest.FilesContaining(t, folder, marker); len(found) > 0 {
		t.Errorf("what was left is still in %v", found)
	}
	other = openAt(t, folder)
	if seen(other, ticket) || other.currentSite().store.PendingCount() > 0 {
		t.Error("after a restart something is back")
	}
}

// TestADeviceIsForASiteAgain lets a device write in a site, leave it and come back: it sees again what it wrote there, and keeps writing.
func TestADeviceIsForASiteAgain(t *testing.T) {
	t.Parallel()
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	folder := t.TempDir()
	other := joinDesktop(t, p, folder)
	defer func() { closeProgram(t, other) }()
	assignSites(t, p, other, record.OpAdd, "BER")
	waittest.Equal(t, "the number of the desktop's sites", 2, func() int {
		return len(other.currentSite().replica.Trust.Identity().Sites)
	})
	var written []record.ID
	agreed := func() bool {
		at, store := p.currentSite().store, other.currentSite().store
		return len(written) > 0 && store.PendingIn(berlin) == 0 && store.Frontier(berlin) == at.Frontier(berlin) &&
			seen(other, written[len(written)-1]) &&
			seen(p, written[len(written)-1])
	}
	for range 3 {
		ticket, _ := createBerlinTicket(t, other)
		written = append(written, ticket)
		waittest.True(t, "the ticket to be committed", agreed)

		assignSites(t, p, other, record.OpRemove, "BER")
		waittest.For(t, "the desktop to drop the site and its ticket", func() (any, bool) {
			sites := other.currentSite().replica.Trust.Identity().Sites
			return sites, len(sites) == 1 && !seen(other, ticket)
		})
		assignSites(t, p, other, record.OpAdd, "BER")
		waittest.True(t, "the ticket to be committed again", agreed)
	}
	if err := other.Close(); err != nil {
		t.Fatal(err)
	}
	other = openAt(t, folder)
	for _, ticket := range written {
		if !seen(other, ticket) {
			t.Error("a ticket of the site is missing after a restart")
		}
	}
	if waits := other.currentSite().store.PendingIn(berlin); waits > 0 {
		t.Errorf("%d changes wait after a restart", waits)
	}
}
