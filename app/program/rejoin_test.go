package program

import (
	"context"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/node/recovery"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/site/operations"
)

// clusterWithLeftBehindNode creates a cluster that was recovered on a desktop while its only node was away. Alone, that node committed
// a ticket with an attachment that nobody else has.
func clusterWithLeftBehindNode(t *testing.T) (home string, recovered *Program, only record.ID, file record.Hash) {
	t.Helper()
	home = t.TempDir()
	p := foundSite(t, home)
	key, err := p.Parts().Cluster.RecoveryKey(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	known := createTicket(t, p)
	folder := t.TempDir()
	desktop := joinDesktop(t, p, folder)
	waitForRecord(t, desktop, known)
	waitCommitted(t, desktop)
	closeProgram(t, desktop)
	if file, _, err = p.site.store.Blobs().Put(t.Context(), strings.NewReader("What only the node has")); err != nil {
		t.Fatal(err)
	}
	only = uuid.Must(uuid.NewV7())
	_, err = p.site.store.Append(t.Context(), record.Draft{
		Space: record.SiteSpace("LYO"), Author: p.site.actor().Person, Action: exchange.Action, Blobs: []record.Hash{file},
		Mutations: []record.Mutation{
			{Op: record.OpCreate, Record: only, Kind: "incident"},
			{Op: record.OpSet, Record: only, Field: "title", Value: record.Text(secret)},
			{Op: record.OpTransition, Record: only, Field: "status", Value: record.Text("new")},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, p)
	closeProgram(t, p)
	if _, err := recovery.Recover(t.Context(), ForRecovery(silentConfig(folder)), recovery.RecoverOptions{Key: key}); err != nil {
		t.Fatal(err)
	}
	recovered, err = openWith(t, silentConfig(folder))
	if err != nil {
		t.Fatal(err)
	}
	return home, recovered, only, file
}

func inviteFor(t *testing.T, p *Program, role string) string {
	t.Helper()
	var invite operations.Invite
	waittest.For(t, "an invite", func() (any, bool) {
		var err error
		invite, err = p.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: role, Hours: 1})
		return err, err == nil
	})
	return invite.Text
}

// errCrash aborts a rejoin as a crash would.
var errCrash = fault.New(fault.Internal, "test", i18n.Verbatim("The computer crashed."))

// crashAt runs a rejoin until it reaches a step that it has not reached before.
func crashAt(t *testing.T, home, invite string, reached map[string]bool) (done recovery.Rejoined, err error) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	config := ForRecovery(silentConfig(home))
	told := func(message i18n.Text) {
		if strings.Contains(message.String(), "holdfast rejoin") {
			t.Errorf("whoever has just typed it is told to: %s", message)
		}
	}
	config.AfterStep = func(step string) {
		if reached[step] {
			return
		}
		reached[step] = true
		if step == "joined" || step == "files taken along" || step == "retired" {
			cancel() // the program is open, and must let go of the folder as a process does that ends
			return
		}
		panic(errCrash)
	}
	defer func() {
		if crash := recover(); crash != nil {
			err = crash.(error)
		}
	}()
	return recovery.Rejoin(ctx, config, invite, told)
}

// startDuringRejoin starts the program normally, as after a crash, while a rejoin is unfinished.
func startDuringRejoin(t *testing.T, home string) {
	t.Helper()
	p, err := openWith(t, silentConfig(home))
	if err == nil {
		closeProgram(t, p)
	}
	if !fault.Is(err, fault.Conflict) || !strings.Contains(fault.SentenceOf(err), "holdfast rejoin") {
		t.Errorf("a node that has not joined again yet is opened: %v", err)
	}
}

func TestANodeThatWasLeftBehindJoinsAgain(t *testing.T) {
	home, recovered, only, file := clusterWithLeftBehindNode(t)
	defer closeProgram(t, recovered)
	before := founderOf(t, home)
	if own := recovered.folder.Device.ID(); !recovered.site.replica.IsExcluded(before) || recovered.site.replica.IsExcluded(own) {
		t.Error("files that only the lost node is known to keep are dropped")
	}
	if _, err := recovery.Rejoin(
		t.Context(), ForRecovery(silentConfig(home)), inviteFor(t, recovered, "desktop"), func(i18n.Text) {},
	); !fault.Is(err, fault.Invalid) {
		t.Errorf("with an invite for a desktop: %v", err)
	}
	invite := inviteFor(t, recovered, "node")
	reached := map[string]bool{}
	var done recovery.Rejoined
	err := error(errCrash)
	crashes := 0
	for ; err != nil; crashes++ {
		if crashes > 20 {
			t.Fatal(err)
		}
		done, err = crashAt(t, home, invite, reached)
		if err != nil && !reached["joined"] {
			startDuringRejoin(t, home)
		}
	}
	t.Logf("after %d crashes: %+v", crashes-1, done)
	if crashes < 6 || done.Aside == "" {
		t.Errorf("it crashed %d times: %v", crashes-1, reached)
	}
	for _, part := range []string{"store", "device", "configuration.git", "raft"} {
		if _, err := os.Stat(filepath.Join(done.Aside, part)); err != nil {
			t.Errorf("what it held is not set aside: %v", err)
		}
	}
	waittest.For(t, "the ticket to be committed and numbered", func() (any, bool) {
		state, err := recovered.site.store.Committed(only)
		return state, err == nil && state != nil && state.Shown("number").AsText() != ""
	})
	node, err := openWith(t, silentConfig(home))
	if err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, node)
	waittest.For(t, "the node to catch up", func() (any, bool) {
		frontier := node.currentSite().store.Frontier(record.SiteSpace("LYO"))
		return frontier, frontier == recovered.site.store.Frontier(record.SiteSpace("LYO")) && seen(node, only)
	})
	if !node.currentSite().store.Blobs().Has(file) || node.folder.Device.ID() == before || node.currentSite().cluster.IsFenced() {
		t.Errorf(
			"file there: %v, a new device: %v, fenced: %v",
			node.currentSite().store.Blobs().Has(file),
			node.folder.Device.ID() != before,
			node.currentSite().cluster.IsFenced(),
		)
	}
	waittest.For(t, "the former device to be revoked", func() (any, bool) {
		state, err := recovered.site.store.Committed(identity.DeviceRecord(before))
		return state, err == nil && state.Shown(identity.FieldRevokedAs).AsText() == identity.Left &&
			strings.Contains(state.Shown(identity.FieldRevoked).AsText(), node.folder.Device.ID().String())
	})
	waittest.For(t, "both nodes to be voters", func() (any, bool) {
		members, err := recovered.Services().Sync.Members(t.Context())
		return members, err == nil && len(members.Members) == 2 && members.Members[0].Voter && members.Members[1].Voter
	})
}

// founderOf gives the device of a folder.
func founderOf(t *testing.T, folder string) record.DeviceID {
	t.Helper()
	p := openAt(t, folder)
	defer closeProgram(t, p)
	return p.folder.Device.ID()
}

func TestRejoinRefusesDevicesThatWereNotLeftBehind(t *testing.T) {
	home, elsewhere := t.TempDir(), t.TempDir()
	p := foundSite(t, home)
	desktop := joinDesktop(t, p, elsewhere)
	closeProgram(t, desktop)
	invite := inviteFor(t, p, "node")
	if _, err := recovery.Rejoin(
		t.Context(), ForRecovery(silentConfig(elsewhere)), invite, func(i18n.Text) {},
	); !fault.Is(err, fault.Conflict) {
		t.Errorf("a desktop: %v", err)
	}
	if _, err := recovery.Rejoin(t.Context(), ForRecovery(silentConfig(home)), invite, func(i18n.Text) {}); !fault.Is(err, fault.InUse) {
		t.Errorf("a folder in use: %v", err)
	}
	closeProgram(t, p)
	ctx, cancel := context.WithCancel(t.Context())
	_, err := recovery.Rejoin(ctx, ForRecovery(silentConfig(home)), invite, func(i18n.Text) { cancel() })
	if !fault.Is(err, fault.Unavailable) || !strings.Contains(fault.SentenceOf(err), "Nothing was changed") {
		t.Errorf("a node of a cluster that was never recovered: %v", err)
	}
	p = openAt(t, home)
	defer closeProgram(t, p)
	createTicket(t, p)
}

// A desktop finds its moved cluster with an invite, which stays unused, and keeps its unsynced edits.
func TestAnInviteLeadsADeviceToItsOwnCluster(t *testing.T) {
	t.Parallel()
	home, folder := t.TempDir(), t.TempDir()
	p := foundSite(t, home)
	desktop := joinDesktop(t, p, folder)
	before := []string{desktop.site.cluster.Listener().Addresses()[0], p.site.cluster.Listener().Addresses()[0]}
	closeProgram(t, desktop)
	closeProgram(t, p)
	for _, address := range before { // neither finds the other where it was
		taken, err := net.Listen("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		defer taken.Close()
	}
	desktop = openAt(t, folder)
	defer closeProgram(t, desktop)
	unshared := createTentativeTicket(t, desktop)
	moved := openAt(t, home)
	defer closeProgram(t, moved)
	invite := inviteFor(t, moved, "desktop")
	if _, err := desktop.Join(t.Context(), api.JoinOptions{Invite: invite}); err != nil {
		t.Fatal(err)
	}
	waitForRecord(t, moved, unshared)
	waitCommitted(t, desktop)
	invites, err := moved.Parts().Cluster.Invites(t.Context())
	if err != nil || len(invites) == 0 || invites[0].Used != nil {
		t.Errorf("the invite was used: %+v, %v", invites, err)
	}
	other := foundSite(t, t.TempDir())
	defer closeProgram(t, other)
	if _, err := desktop.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, other, "desktop")}); !fault.Is(err, fault.Conflict) {
		t.Errorf("an invite of another cluster: %v", err)
	}
}
