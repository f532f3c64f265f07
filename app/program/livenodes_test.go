package program

import (
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/app/node/cluster"
	"holdfast/app/node/recovery"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

// TestNobodyRecoversWhileNodesAnswer closes a desktop whose node is healthy, and tries to recover the cluster from the desktop and from
// a backup.
func TestNobodyRecoversWhileNodesAnswer(t *testing.T) {
	t.Parallel()
	// The restart gives the node another port than its device record names, as when "holdfast init" is followed by "holdfast node".
	nodeFolder := t.TempDir()
	closeProgram(t, foundSite(t, nodeFolder))
	p := openAt(t, nodeFolder)
	defer closeProgram(t, p)
	key, err := p.Parts().Cluster.RecoveryKey(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir()
	desktop := joinDesktop(t, p, folder)
	waittest.For(t, "the desktop to catch up", func() (any, bool) {
		frontier := desktop.currentSite().store.Frontier("org")
		return frontier, frontier == p.currentSite().store.Frontier("org")
	})
	closeProgram(t, desktop)
	if _, err := recovery.Recover(
		t.Context(), ForRecovery(silentConfig(folder)), recovery.RecoverOptions{Key: key},
	); !fault.Is(err, recovery.NodesAnswer) ||
		!strings.Contains(fault.SentenceOf(err), cluster.DefaultDeviceName()) {
		t.Errorf("a recovery beside a node that answers: %v", err)
	}
	file, fresh := filepath.Join(t.TempDir(), "backup.age"), filepath.Join(t.TempDir(), "data")
	if _, err := p.Parts().Cluster.Backup(t.Context(), file); err != nil {
		t.Fatal(err)
	}
	if _, err := recovery.Restore(
		t.Context(), ForRecovery(silentConfig(fresh)), recovery.RestoreOptions{File: file, Key: key},
	); !fault.Is(err, recovery.NodesAnswer) {
		t.Errorf("a restore beside a node that answers: %v", err)
	}
	if done, err := recovery.Restore(
		t.Context(), ForRecovery(silentConfig(fresh)), recovery.RestoreOptions{File: file, Key: key, Anyway: true},
	); err != nil || done.Former != 1 {
		t.Errorf("a restore that is wanted all the same: %+v, %v", done, err)
	}
	if _, err := recovery.Recover(
		t.Context(), ForRecovery(silentConfig(folder)), recovery.RecoverOptions{Key: key, Anyway: true},
	); err != nil {
		t.Errorf("a recovery that is wanted all the same: %v", err)
	}
}

func TestADeviceIsNamed(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	other := joinDesktop(t, p, t.TempDir())
	defer closeProgram(t, other)
	id := other.folder.Device.ID().String()
	if err := other.Parts().Cluster.Rename(t.Context(), id, "Mine"); !fault.Is(err, fault.Forbidden) {
		t.Errorf("a technician may name devices: %v", err)
	}
	for _, name := range []string{" ", strings.Repeat("long ", 20)} {
		if err := p.Parts().Cluster.Rename(t.Context(), id, name); !fault.Is(err, fault.Invalid) {
			t.Errorf("the name %q is taken: %v", name, err)
		}
	}
	if err := p.Parts().Cluster.Rename(t.Context(), id, " Ward 3 "); err != nil {
		t.Fatal(err)
	}
	waittest.For(t, "a peer named Ward 3", func() (any, bool) {
		peers := p.Services().Sync.Status().Peers
		return peers, len(peers) == 1 && peers[0].Name == "Ward 3"
	})
}

func TestRejoinRefusesAHealthyNode(t *testing.T) {
	first := silentConfig(t.TempDir())
	first.Role = Node
	p, err := openWith(t, first)
	if err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, p)
	if _, err := p.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon", Code: "LYO", BerlinCalendar: true}); err != nil {
		t.Fatal(err)
	}
	config := silentConfig(t.TempDir())
	config.Role = Node
	node, err := openWith(t, config)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := node.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, p, "node")}); err != nil {
		t.Fatal(err)
	}
	closeProgram(t, node)
	if _, err := recovery.Rejoin(
		t.Context(), ForRecovery(config), inviteFor(t, p, "node"), func(i18n.Text) {},
	); !fault.Is(err, fault.Conflict) {
		t.Errorf("a node that nobody left behind: %v", err)
	}
}
