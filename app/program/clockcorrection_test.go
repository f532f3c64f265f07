package program

import (
	"log/slog"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// TestAClockThatRunsBehindIsCorrected checks that a desktop whose clock is an hour behind uses the node's time, that the node records
// the skew, and that both end once the clock is set right.
func TestAClockThatRunsBehindIsCorrected(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	clock := &manualClock{}
	clock.now.Store(time.Now().Add(-time.Hour).UnixMilli())
	q, err := openWith(t, Config{
		Data: t.TempDir(), Version: "test", Listen: "127.0.0.1:0", Wall: clock.wall, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, q)
	invite, err := p.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: "desktop", Hours: 1})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := q.Join(t.Context(), api.JoinOptions{Invite: invite.Text, Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	off := func() time.Duration {
		state, err := p.site.store.Committed(identity.DeviceRecord(q.folder.Device.ID()))
		if err != nil || state == nil {
			t.Fatal(err)
		}
		return time.Duration(state.Shown(identity.FieldClockSkew).AsInteger()) * time.Second
	}
	waittest.For(t, "a clock offset of about an hour", func() (any, bool) {
		offset := off()
		return offset, (offset + time.Hour).Abs() < 5*time.Minute
	})
	waitForSyncStatus(t, q, "a suspicious clock on a synced device", func(s site.SyncStatus) bool {
		return s.Clock.Suspicious && s.State == "up_to_date"
	})
	if err := q.Parts().Cluster.Pause(); err != nil { // without a network too
		t.Fatal(err)
	}
	made := createTentativeTicket(t, q)
	if at := writtenAt(t, q, made); time.Since(at).Abs() > 5*time.Minute {
		t.Errorf("what it writes bears %s", at)
	}
	clock.advance(time.Hour)
	if err := q.Parts().Cluster.Resume(); err != nil {
		t.Fatal(err)
	}
	waittest.Equal(t, "the clock offset", 0, func() time.Duration { return off() })
	waitForSyncStatus(t, q, "the clock to be trusted again", func(s site.SyncStatus) bool { return !s.Clock.Suspicious })
	if at := writtenAt(t, q, createTentativeTicket(t, q)); time.Since(at).Abs() > 5*time.Minute {
		t.Errorf("after its clock was set right, what it writes bears %s", at)
	}
}

func writtenAt(t *testing.T, p *Program, id record.ID) time.Time {
	t.Helper()
	state, err := p.site.store.View(id)
	if err != nil || state == nil {
		t.Fatal(err)
	}
	return state.Created.When().Time()
}
