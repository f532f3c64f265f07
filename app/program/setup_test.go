package program

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"holdfast/app/api"
	"holdfast/app/datafolder"
	"holdfast/backend/core/fault"
)

// A site that could not be entered again is there all the same: who begins another one in its folder would put another authority in the place of its own.
func TestASiteThatCannotBeEnteredAgainIsNotReplaced(t *testing.T) {
	folder := t.TempDir()
	p := founded(t, folder)
	made := report(t, p)
	invite := inviteFor(t, p, "desktop")
	authority, err := os.ReadFile(filepath.Join(folder, "device", "authority"))
	if err != nil {
		t.Fatal(err)
	}
	over, cancel := context.WithCancel(t.Context())
	cancel()
	if err := p.reopenSite(over); err == nil || p.Services() != nil {
		t.Fatalf("it was entered again: %v", err)
	}
	if _, err := p.Found(t.Context(), api.FirstSite{Name: "Bern office", Code: "BER", Person: "Ben"}); !fault.Is(err, fault.Conflict) {
		t.Errorf("another site is begun: %v", err)
	}
	if _, err := p.Join(t.Context(), api.Joining{Invite: invite, Person: "Ben"}); !fault.Is(err, fault.Conflict) {
		t.Errorf("another site is joined: %v", err)
	}
	shutAt(t, p)
	if now, err := os.ReadFile(filepath.Join(folder, "device", "authority")); err != nil || !bytes.Equal(now, authority) {
		t.Errorf("the authority is another one: %v", err)
	}
	complete(t, folder, datafolder.Keys{}, made)
}

// Where the folder does not take the last file of a new site, nobody works in a site that the next start would know nothing of.
func TestASiteThatIsHalfBegunIsBegunAnew(t *testing.T) {
	folder := t.TempDir()
	p := openAt(t, folder)
	defer shutAt(t, p)
	inTheWay := filepath.Join(folder, wipeMarkFile)
	if err := os.MkdirAll(filepath.Join(inTheWay, "which cannot be removed"), 0o700); err != nil {
		t.Fatal(err)
	}
	wish := api.FirstSite{Name: "Lyon office", Code: "LYO", Person: "Ana"}
	if _, err := p.Found(t.Context(), wish); err == nil || p.Services() != nil {
		t.Fatalf("it is entered, and says %v", err)
	}
	if err := os.RemoveAll(inTheWay); err != nil {
		t.Fatal(err)
	}
	if _, err := p.Found(t.Context(), wish); err != nil {
		t.Fatal(err)
	}
	report(t, p)
}

// gone is the context of somebody who goes away as soon as a file is there.
type gone struct {
	context.Context
	file  string
	leave context.CancelFunc
}

func (g *gone) Done() <-chan struct{} {
	if _, err := os.Stat(g.file); err == nil {
		g.leave()
	}
	return g.Context.Done()
}

// Who founds a site may close the page before the answer comes. The site has its first records all the same, and its person can work.
func TestAFounderWhoDoesNotWaitForTheAnswerHasASite(t *testing.T) {
	folder := t.TempDir()
	p := openAt(t, folder)
	defer shutAt(t, p)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if _, err := p.Found(&gone{ctx, filepath.Join(folder, "device", "membership.json"), cancel}, api.FirstSite{Name: "Lyon office", Code: "LYO", Person: "Ana"}); err != nil {
		t.Error(err)
	}
	report(t, p)
}

// The cluster may have noted the address of a device whose first attempt to join failed after that.
func TestWhoJoinsOnceMoreIsAtTheSameAddress(t *testing.T) {
	p := openAt(t, t.TempDir())
	defer shutAt(t, p)
	first, err := p.reservePort()
	if err != nil {
		t.Fatal(err)
	}
	p.releasePort()
	again, err := p.reservePort()
	if err != nil {
		t.Fatal(err)
	}
	p.releasePort()
	if len(first) == 0 || !slices.Equal(first, again) {
		t.Errorf("it was at %v, then at %v", first, again)
	}
}
