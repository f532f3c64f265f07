package program

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"holdfast/app/api"
	"holdfast/app/device/datafolder"
	"holdfast/backend/core/fault"
	"holdfast/backend/site"
)

// TestASiteThatCannotBeReopenedIsNotReplaced ensures that founding another site in its folder is refused, because that would overwrite
// its authority.
func TestASiteThatCannotBeReopenedIsNotReplaced(t *testing.T) {
	folder := t.TempDir()
	p := foundSite(t, folder)
	made := createTicket(t, p)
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
	if _, err := p.CreateSite(t.Context(), site.SiteOptions{
		Name: "Bern office", Code: "BER", Person: "Ben",
	}); !fault.Is(err, fault.Conflict) {
		t.Errorf("another site is begun: %v", err)
	}
	if _, err := p.Join(t.Context(), api.JoinOptions{Invite: invite, Person: "Ben"}); !fault.Is(err, fault.Conflict) {
		t.Errorf("another site is joined: %v", err)
	}
	closeProgram(t, p)
	if now, err := os.ReadFile(filepath.Join(folder, "device", "authority")); err != nil || !bytes.Equal(now, authority) {
		t.Errorf("the authority is another one: %v", err)
	}
	checkOpens(t, folder, datafolder.Keys{}, made)
}

// TestAHalfFoundedSiteIsFoundedAgain checks that, if a new site's last file cannot be written, nobody works in a site that the next
// start would not know.
func TestAHalfFoundedSiteIsFoundedAgain(t *testing.T) {
	folder := t.TempDir()
	p := openAt(t, folder)
	defer closeProgram(t, p)
	inTheWay := filepath.Join(folder, wipeMarkFile)
	if err := os.MkdirAll(filepath.Join(inTheWay, "which cannot be removed"), 0o700); err != nil {
		t.Fatal(err)
	}
	wish := site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana"}
	if _, err := p.CreateSite(t.Context(), wish); err == nil || p.Services() != nil {
		t.Fatalf("it is entered, and says %v", err)
	}
	if err := os.RemoveAll(inTheWay); err != nil {
		t.Fatal(err)
	}
	if _, err := p.CreateSite(t.Context(), wish); err != nil {
		t.Fatal(err)
	}
	createTicket(t, p)
}

// cancelOnFile is a context that is cancelled as soon as a file exists.
type cancelOnFile struct {
	context.Context
	file  string
	leave context.CancelFunc
}

func (f *cancelOnFile) Done() <-chan struct{} {
	if _, err := os.Stat(f.file); err == nil {
		f.leave()
	}
	return f.Context.Done()
}

// The founder may close the page before the response arrives. The site still gets its first records, and its person can work.
func TestAFounderWhoDoesNotWaitForTheAnswerHasASite(t *testing.T) {
	folder := t.TempDir()
	p := openAt(t, folder)
	defer closeProgram(t, p)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if _, err := p.CreateSite(&cancelOnFile{ctx, filepath.Join(folder, "device", "membership.json"), cancel}, site.SiteOptions{
		Name: "Lyon office", Code: "LYO", Person: "Ana",
	}); err != nil {
		t.Error(err)
	}
	createTicket(t, p)
}

// TestARetriedJoinUsesTheSameAddress matters because the cluster may have recorded the address before the first attempt failed.
func TestARetriedJoinUsesTheSameAddress(t *testing.T) {
	p := openAt(t, t.TempDir())
	defer closeProgram(t, p)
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
