package recordtests_test

import (
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/node/recovery"
	"holdfast/app/program"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// backedUpOffice is an office whose node can be replaced by a backup. Ben belongs to the team HR, and Cem to none.
type backedUpOffice struct {
	node, ben, cem *apptest.App
	hr             record.ID
	file, key      string
}

func newBackedUpOffice(t *testing.T) *backedUpOffice {
	t.Helper()
	o := &backedUpOffice{}
	o.node, o.ben, o.cem = apptest.NewOffice(t)
	o.hr = teamOf(t, o.node, "HR", o.ben)
	o.ben.CatchUpWith(t, o.node)
	return o
}

func (o *backedUpOffice) backUp(t *testing.T) {
	t.Helper()
	o.ben.WaitCommitted(t)
	var err error
	if o.key, err = o.node.Parts().Cluster.RecoveryKey(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	o.file = filepath.Join(t.TempDir(), "backup.age")
	if _, err := o.node.Parts().Cluster.Backup(t.Context(), o.file); err != nil {
		t.Fatal(err)
	}
}

// restrictAndSettle has Ben change a record's restriction, and waits until both desktops have the result.
func (o *backedUpOffice) restrictAndSettle(t *testing.T, id, team record.ID) {
	t.Helper()
	o.ben.Mutate(t, id, o.ben.Record(t, id.String()).SetMutation(record.FieldRestrictedTo, record.Ref(team)))
	o.settle(t, id, team)
}

// settle waits until Ben's edits are committed, the record is in the team's space only, and both desktops have caught up.
func (o *backedUpOffice) settle(t *testing.T, id, team record.ID) *record.State {
	t.Helper()
	o.ben.WaitCommitted(t)
	state := awaitSettled(t, o.node, id, team)
	waittest.True(t, "Ben to catch up", func() bool {
		differs := func(f record.Frontier) bool {
			isHis := !f.Space.IsRestricted() || identity.MayHold(o.node.Store(), o.ben.Services().Device, f.Space)
			return isHis && o.ben.Store().Frontier(f.Space) != f
		}
		return !slices.ContainsFunc(o.node.Store().Frontiers(), differs)
	})
	o.cem.CatchUpWith(t, o.node)
	return state
}

// restore takes the desktops offline and replaces the node with one that is restored from the backup.
func (o *backedUpOffice) restore(t *testing.T) {
	t.Helper()
	o.node = o.node.OpenFolder(t, o.restoreFolder(t).Data)
	waittest.True(t, "the node to register itself", func() bool {
		device, err := o.node.Store().Committed(identity.DeviceRecord(o.node.Services().Device))
		return err == nil && device != nil
	})
}

// restoreFolder takes the desktops offline, stops the node and restores the backup into a new folder, which it does not start.
func (o *backedUpOffice) restoreFolder(t *testing.T) program.Config {
	t.Helper()
	o.ben.GoOffline(t)
	o.cem.GoOffline(t)
	o.node.Stop(t)
	o.node.Clock.AdvanceDays(1) // edits that follow the restore must sort after the lost ones
	config := program.Config{
		Data: filepath.Join(t.TempDir(), "restored"), Version: "test", Listen: "127.0.0.1:0", Wall: o.node.Clock.Now,
		Log: slog.New(slog.DiscardHandler),
	}
	options := recovery.RestoreOptions{File: o.file, Key: o.key, Anyway: true}
	if _, err := recovery.Restore(t.Context(), program.ForRecovery(config), options); err != nil {
		t.Fatal(err)
	}
	return config
}

// deliverToStopped stores a desktop's tentative edits of a space in the folder of a node that is not running.
func deliverToStopped(t *testing.T, from *apptest.App, space record.Space, node program.Config) {
	t.Helper()
	c := program.ForRecovery(node)
	if err := c.Folder.LoadDevice(); err != nil {
		t.Fatal(err)
	}
	to, err := store.Open(t.Context(), c.Folder.StoreConfig(c.Kinds))
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range from.Store().Pending(space) {
		if _, err := to.Receive(t.Context(), from.Cluster().Replica().Roster.KeyOf, space, []record.Sealed{e.Sealed}); err != nil {
			t.Error(err)
		}
	}
	if err := to.Close(); err != nil {
		t.Fatal(err)
	}
}

// reconnect brings a desktop online, and waits until it has the restored node's state of the site.
func (o *backedUpOffice) reconnect(t *testing.T, desktop *apptest.App) {
	t.Helper()
	desktop.GoOnline(t)
	if err := desktop.Cluster().Syncer().Connect(t.Context(), o.node.Address()); err != nil {
		t.Fatal(err)
	}
	waittest.True(t, "the desktop to reach the new generation", func() bool {
		return desktop.Store().Frontier(record.SiteSpace(apptest.Office.Code)).Generation > 1
	})
}

// awaitRestored waits until a record is in the team's space with the notes, and checks that it is otherwise as it was before the restore.
func (o *backedUpOffice) awaitRestored(t *testing.T, before *record.State, notes ...string) {
	t.Helper()
	waittest.For(t, "the notes of "+before.Text("title"), func() (string, bool) {
		state, err := o.node.Store().CommittedIn(before.Space, before.ID)
		if err != nil || state == nil {
			return fmt.Sprint("no record; tentative: ", tentativeActions(o.node), ", at Ben's: ", tentativeActions(o.ben)), false
		}
		return fmt.Sprint(notesOf(state), "; tentative: ", tentativeActions(o.node)), slices.Equal(notesOf(state), notes)
	})
	awaitNumber(t, before.ID, before.Text("number"), o.node)
	state := o.settle(t, before.ID, before.Space.Team())
	for name, field := range before.Fields {
		now := state.Fields[name]
		if !record.IsPlacementField(name) && (!state.Shown(name).Equal(before.Shown(name)) || len(now.Conflicts()) > 0) {
			t.Errorf("%s: the field %s was %+v and is %+v", before.Text("title"), name, field, now)
		}
	}
	if state.Archived || state.Created != before.Created {
		t.Errorf("the record was %+v and is %+v", before, state)
	}
	history, err := o.ben.Store().History(t.Context(), before.ID)
	if history = slices.DeleteFunc(history, func(c record.Change) bool { return c.Field != "notes" }); len(history) != len(notes) {
		t.Errorf("%s: the history of the notes is %v (%v)", before.Text("title"), history, err)
	}
}

// tentativeActions lists a device's tentative edits for a failure message.
func tentativeActions(a *apptest.App) (actions []string) {
	for _, space := range a.Store().Spaces() {
		for _, e := range a.Store().Pending(space) {
			actions = append(actions, fmt.Sprintf("%s %d", e.Action, e.ID.Sequence))
		}
	}
	return actions
}

// checkNothingToReview fails if the restore has left a parked edit, or made a device look cloned.
func (o *backedUpOffice) checkNothingToReview(t *testing.T) {
	t.Helper()
	parked, _, err := o.node.Store().Parked(t.Context(), "")
	for _, p := range parked {
		t.Errorf("the edit %s is parked: %+v", p.Edit.Action, p.Outcome.Reason)
	}
	quarantined, quarantineErr := o.ben.Store().Quarantine(t.Context())
	if err != nil || quarantineErr != nil || slices.ContainsFunc(quarantined, func(q store.Quarantined) bool { return !q.FollowsErasure }) {
		t.Errorf("the quarantine is %+v (%v, %v)", quarantined, err, quarantineErr)
	}
}

func TestARecordThatWasCreatedAndRestrictedAfterTheBackupComesBack(t *testing.T) {
	o := newBackedUpOffice(t)
	newTicket(t, o.ben, "Monitor", record.ID{})
	o.backUp(t)
	id := newTicket(t, o.ben, confidentialWord, record.ID{})
	addNote(t, o.ben, id, "Before "+confidentialWord)
	file := attachFile(t, o.ben, id, "File "+confidentialWord)
	next := newTicket(t, o.ben, "Printer", record.ID{})
	restrict(t, o.ben, id, o.hr)
	addNote(t, o.ben, id, "At once")
	o.settle(t, id, o.hr)
	addNote(t, o.ben, id, "Later")
	before, nextNumber := o.settle(t, id, o.hr), o.node.Record(t, next.String()).Text("number")

	o.restore(t)
	o.reconnect(t, o.ben)
	o.reconnect(t, o.cem)
	o.awaitRestored(t, before, "Before "+confidentialWord, "At once", "Later")
	waittest.True(t, "the file to reach the node", func() bool { return o.node.Store().HasBlob(file) })
	if left := o.cem.Record(t, id.String()); !left.IsPlaceholder() || left.Text("number") != before.Text("number") {
		t.Errorf("the outsider has %+v", left)
	}
	awaitNumber(t, next, nextNumber, o.node)
	awaitNoTraces(t, o.cem, id)
	o.checkNothingToReview(t)
}

func TestARecordThatWasRestrictedAfterTheBackupIsRestrictedAgain(t *testing.T) {
	o := newBackedUpOffice(t)
	id := newTicket(t, o.ben, "First "+confidentialWord, record.ID{})
	addNote(t, o.ben, id, "In the backup")
	o.backUp(t)
	o.ben.Rename(t, id, "Second "+confidentialWord)
	addNote(t, o.ben, id, "Before")
	o.restrictAndSettle(t, id, o.hr)
	addNote(t, o.ben, id, "Later")
	before := o.settle(t, id, o.hr)

	o.restore(t)
	addNote(t, o.node, id, "Before a member synced")
	o.node.WaitCommitted(t)
	o.reconnect(t, o.cem)
	o.reconnect(t, o.ben)
	o.awaitRestored(t, before, "In the backup", "Before", "Later", "Before a member synced")
	awaitNoTraces(t, o.cem, id)
	o.checkNothingToReview(t)
}

// A restored node accepts edits before it is elected. Its first term then decides those of a space that the backup lacks before any other
// space has reached the new generation.
func TestTransfersThatArriveBeforeTheRestoredNodeLeadsRestoreTheirRecords(t *testing.T) {
	o := newBackedUpOffice(t)
	inBackup := newTicket(t, o.ben, "In the backup", record.ID{})
	o.backUp(t)
	var before []*record.State
	for _, id := range []record.ID{inBackup, newTicket(t, o.ben, "After the backup", record.ID{})} {
		addNote(t, o.ben, id, "Before")
		o.restrictAndSettle(t, id, o.hr)
		addNote(t, o.ben, id, "Later")
		before = append(before, o.settle(t, id, o.hr))
	}

	restored, space := o.restoreFolder(t), before[0].Space
	if err := o.ben.Store().WithdrawSpace(t.Context(), space); err != nil {
		t.Fatal(err)
	}
	o.ben.Stop(t) // he restarts after withdrawing the team's space and before replacing the site's
	o.ben = o.ben.OpenFolder(t, o.ben.Folder)
	deliverToStopped(t, o.ben, space, restored)
	o.node = o.node.OpenFolder(t, restored.Data)
	o.reconnect(t, o.ben)
	o.reconnect(t, o.cem)
	for _, state := range before {
		o.awaitRestored(t, state, "Before", "Later")
	}
	o.checkNothingToReview(t)
}

func TestRestrictionsThatWereChangedOrLiftedAfterTheBackupAreSoAgain(t *testing.T) {
	o := newBackedUpOffice(t)
	moved, lifted := newTicket(t, o.ben, "Moved "+confidentialWord, o.hr), newTicket(t, o.ben, "Lifted", o.hr)
	o.backUp(t)
	legal := teamOf(t, o.node, "Legal", o.ben)
	o.ben.CatchUpWith(t, o.node)
	// The node's own record passes through a space that the backup lacks, and leaves erased edits there.
	passing := newTicket(t, o.node, "Passing", record.ID{})
	o.settle(t, passing, record.ID{})
	o.restrictAndSettle(t, passing, legal)
	var before []*record.State
	for _, change := range []struct{ id, team record.ID }{{moved, legal}, {lifted, record.ID{}}, {passing, record.ID{}}} {
		addNote(t, o.ben, change.id, "Before")
		o.restrictAndSettle(t, change.id, change.team)
		addNote(t, o.ben, change.id, "Later")
		before = append(before, o.settle(t, change.id, change.team))
	}

	o.restore(t)
	o.reconnect(t, o.ben)
	o.reconnect(t, o.cem)
	for _, state := range before {
		o.awaitRestored(t, state, "Before", "Later")
	}
	o.cem.WaitForField(t, lifted.String(), "title", "Lifted")
	awaitNoTraces(t, o.cem, moved)
	o.checkNothingToReview(t)
}
