package recordtests_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
)

// erase erases content as the administrator on the node, and waits until both desktops have the result.
func (o *backedUpOffice) erase(t *testing.T, id record.ID, request erasure.Request) {
	t.Helper()
	o.ben.WaitCommitted(t)
	o.node.WaitCommitted(t)
	request.Why = "Personal data"
	if _, err := erasure.Erase(t.Context(), o.node.Desk(), o.node.Actor(), id, request); err != nil {
		t.Fatal(err)
	}
	o.node.WaitCommitted(t)
	o.ben.CatchUpWith(t, o.node)
	o.cem.CatchUpWith(t, o.node)
}

// importRestoredSite replaces an offline desktop's site with the restored node's, as a bundle would. The node hears nothing in return.
func (o *backedUpOffice) importRestoredSite(t *testing.T, desktop *apptest.App) {
	t.Helper()
	space := record.SiteSpace(apptest.Office.Code)
	waittest.True(t, "the node to begin its generation", func() bool { return o.node.Store().Frontier(space).Generation > 1 })
	source, err := o.node.Store().SnapshotSpace(t.Context(), space, 1024)
	if err != nil {
		t.Fatal(err)
	}
	defer source.Close()
	sink, err := desktop.Store().ReplaceSpace(t.Context(), source.Frontier(), 0)
	if err != nil {
		t.Fatal(err)
	}
	for isDone := false; !isDone; {
		chunk, err := source.Next(sink.After(), 1<<20)
		if err == nil {
			err = sink.Add(t.Context(), chunk)
		}
		if err != nil {
			t.Fatal(err)
		}
		isDone = chunk.Done
	}
	if err := sink.Finish(t.Context()); err != nil {
		t.Fatal(err)
	}
}

// shownText returns what a device shows of a record in its views, its history and its lists.
func shownText(t *testing.T, a *apptest.App, id record.ID) string {
	t.Helper()
	view, err := a.Store().View(id)
	history, historyErr := a.Store().History(t.Context(), id)
	if err != nil || historyErr != nil || view == nil {
		t.Fatalf("the record is %v (%v, %v)", view, err, historyErr)
	}
	shown := string(record.EncodeState(view))
	for _, row := range history {
		shown += string(row.From) + string(row.To)
	}
	err = a.Store().EachView(t.Context(), func(listed *record.State) error {
		if listed.ID == id {
			shown += string(record.EncodeState(listed))
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return shown
}

// awaitErased waits until no device shows the confidential word in a record.
func awaitErased(t *testing.T, id record.ID, devices ...*apptest.App) {
	t.Helper()
	for i, a := range devices {
		waittest.For(t, fmt.Sprint("the erasure on device ", i), func() (string, bool) {
			shown := shownText(t, a, id)
			return fmt.Sprintf("%q, tentative: %v", shown, tentativeActions(a)), !strings.Contains(shown, confidentialWord)
		})
	}
}

func TestAnOutsiderWhoReconnectsFirstRestoresTheRestriction(t *testing.T) {
	for _, isTeamInBackup := range []bool{true, false} {
		t.Run(fmt.Sprint("team in backup: ", isTeamInBackup), func(t *testing.T) {
			o := newBackedUpOffice(t)
			id := newTicket(t, o.ben, confidentialWord, record.ID{})
			addNote(t, o.ben, id, "In the backup")
			file := attachFile(t, o.ben, id, "File "+confidentialWord)
			waittest.True(t, "the file to reach the node", func() bool { return o.node.Store().HasBlob(file) })
			o.backUp(t)
			team := o.hr
			if !isTeamInBackup {
				team = teamOf(t, o.node, "Legal", o.ben)
				o.ben.CatchUpWith(t, o.node)
			}
			addNote(t, o.ben, id, "Before")
			o.restrictAndSettle(t, id, team)
			before := o.settle(t, id, team)

			o.restore(t)
			o.reconnect(t, o.cem)
			if shown := shownText(t, o.cem, id); strings.Contains(shown, confidentialWord) {
				t.Errorf("the outsider sees %q", shown)
			}
			if restored := awaitSettled(t, o.node, id, team); !slices.Equal(notesOf(restored), []string{"In the backup"}) {
				t.Errorf("without a member, the team has the notes %v", notesOf(restored))
			}
			awaitNoTraces(t, o.cem, id)
			waittest.True(t, "the file to leave the outsider's desktop", func() bool { return !o.cem.Store().HasBlob(file) })

			o.reconnect(t, o.ben)
			o.awaitRestored(t, before, "In the backup", "Before")
			o.checkNothingToReview(t)
		})
	}
}

func TestADesktopHidesWhatItKnewToBeGoneUntilTheNodeHears(t *testing.T) {
	o := newBackedUpOffice(t)
	restricted, erased := newTicket(t, o.ben, confidentialWord, record.ID{}), newTicket(t, o.ben, "Printer", record.ID{})
	addNote(t, o.ben, erased, confidentialWord)
	o.backUp(t)
	o.restrictAndSettle(t, restricted, o.hr)
	o.erase(t, erased, erasure.Request{Field: "notes", Item: o.node.Record(t, erased.String()).Fields["notes"].Items[0].ID})

	o.restore(t)
	o.importRestoredSite(t, o.cem)
	for range 2 {
		for _, id := range []record.ID{restricted, erased} {
			if shown := shownText(t, o.cem, id); strings.Contains(shown, confidentialWord) {
				t.Errorf("the desktop shows %q", shown)
			}
		}
		waittest.Contains(t, "the search", erased.String(), func() string { return o.cem.Body(t, "/search?q=Printer") })
		if found := o.cem.Body(t, "/search?q="+confidentialWord); strings.Contains(found, restricted.String()) ||
			strings.Contains(found, erased.String()) {
			t.Errorf("the search finds %s", found)
		}
		o.cem.Stop(t)
		o.cem = o.cem.OpenFolder(t, o.cem.Folder)
	}
}

func TestARestrictionThatMovedAfterTheBackupLeavesTheEarlierTeamAgain(t *testing.T) {
	o := newBackedUpOffice(t)
	front := teamOf(t, o.node, "Front desk", o.ben, o.cem)
	o.ben.CatchUpWith(t, o.node)
	id := newTicket(t, o.ben, confidentialWord, front)
	o.backUp(t)
	o.restrictAndSettle(t, id, o.hr)
	left := record.RestrictedSpace(apptest.Office.Code, front)
	waittest.True(t, "Cem to lose the record", func() bool { return o.cem.Store().Frontier(left) == o.node.Store().Frontier(left) })

	o.restore(t)
	o.reconnect(t, o.cem)
	awaitSettled(t, o.node, id, o.hr)
	awaitErased(t, id, o.cem)
}

func TestADesktopThatMissedARestrictionDoesNotUndoIt(t *testing.T) {
	o := newBackedUpOffice(t)
	behind := o.node.AddDesktop(t, "Dan")
	o.backUp(t)
	id := newTicket(t, o.ben, confidentialWord, record.ID{})
	waittest.True(t, "the ticket to reach the node", func() bool { return o.node.Has(id) })
	o.ben.WaitCommitted(t)
	behind.CatchUpWith(t, o.node)
	behind.GoOffline(t)
	o.restrictAndSettle(t, id, o.hr)

	o.restore(t)
	o.reconnect(t, o.cem)
	o.reconnect(t, behind)
	awaitSettled(t, o.node, id, o.hr)
	awaitNoTraces(t, behind, id)
	awaitNoTraces(t, o.cem, id)
}

// A placeholder of an earlier release does not name its team.
func TestARecordWhoseTeamIsUnknownIsHeldUntilAMemberSyncs(t *testing.T) {
	o := newBackedUpOffice(t)
	id := newTicket(t, o.ben, confidentialWord, record.ID{})
	o.ben.Set(t, id.String(), "assignee", o.ben.Actor().Person.String())
	o.backUp(t)
	o.restrictAndSettle(t, id, o.hr)
	before := o.settle(t, id, o.hr)

	o.restore(t)
	report := &record.WithdrawnErasure{Record: id, Space: before.Space.Unrestricted(), At: before.Changed.At}
	if _, err := restriction.ReportWithdrawn(t.Context(), o.node.Desk(), o.node.Actor(), report); err != nil {
		t.Fatal(err)
	}
	holder := waittest.For(t, "a restriction", func() (record.ID, bool) {
		team := o.node.CommittedRecord(t, id.String()).Space.Team()
		return team, team != record.ID{}
	})
	awaitSettled(t, o.node, id, holder)
	if team := o.node.Record(t, holder.String()); holder == o.hr || len(team.Refs("members")) > 0 {
		t.Errorf("the record is restricted to %+v", team)
	}
	o.reconnect(t, o.ben)
	o.reconnect(t, o.cem)
	o.awaitRestored(t, before)
}

// The lost node's erasures follow edits of its own that they erased, so no desktop can resubmit them.
func TestErasuresSinceTheBackupAreRepeated(t *testing.T) {
	for _, keepsValue := range []bool{false, true} {
		t.Run(fmt.Sprint("keeps the value: ", keepsValue), func(t *testing.T) {
			o := newBackedUpOffice(t)
			id := newTicket(t, o.ben, "First "+confidentialWord, record.ID{})
			file := attachFile(t, o.ben, id, "File "+confidentialWord)
			waittest.True(t, "the file to reach the node", func() bool { return o.node.Store().HasBlob(file) })
			o.backUp(t)
			o.node.Rename(t, id, "Printer")
			o.erase(t, id, erasure.Request{Field: "title", KeepInUse: keepsValue})
			attached := o.node.Record(t, id.String()).Fields[attachment.Field].Items[0].ID
			o.erase(t, id, erasure.Request{Field: attachment.Field, Item: attached})
			want := o.node.Record(t, id.String()).Text("title")

			o.restore(t)
			o.reconnect(t, o.cem)
			awaitErased(t, id, o.node, o.cem)
			o.node.WaitForField(t, id.String(), "title", want)
			waittest.True(t, "the file to be deleted", func() bool { return !o.node.Store().HasBlob(file) && !o.cem.Store().HasBlob(file) })
			waittest.Len(t, "erasures that the desktop remembers", 0, o.cem.Store().WithdrawnErasures)
			awaitNoTraces(t, o.node, id)
			o.checkNothingToReview(t)
		})
	}
}

func TestARepeatedErasureKeepsWhatWasWrittenAfterIt(t *testing.T) {
	o := newBackedUpOffice(t)
	id := newTicket(t, o.ben, "First "+confidentialWord, record.ID{})
	o.backUp(t)
	o.node.Rename(t, id, "Second "+confidentialWord)
	o.erase(t, id, erasure.Request{Field: "title"})
	o.cem.Rename(t, id, "Printer")
	o.cem.WaitCommitted(t)

	o.restore(t)
	o.reconnect(t, o.cem)
	awaitErased(t, id, o.node, o.cem)
	o.node.WaitForField(t, id.String(), "title", "Printer")
}

func TestWhatWasErasedBeforeARestrictionDoesNotReturnToTheTeam(t *testing.T) {
	o := newBackedUpOffice(t)
	id := newTicket(t, o.ben, confidentialWord, record.ID{})
	addNote(t, o.ben, id, confidentialWord)
	o.backUp(t)
	o.erase(t, id, erasure.Request{Field: "notes", Item: o.node.Record(t, id.String()).Fields["notes"].Items[0].ID})
	o.erase(t, id, erasure.Request{Field: "title"})
	addNote(t, o.ben, id, "Kept")
	o.restrictAndSettle(t, id, o.hr)

	o.restore(t)
	o.reconnect(t, o.ben)
	waittest.For(t, "the notes", func() ([]string, bool) {
		notes := notesOf(o.node.CommittedRecord(t, id.String()))
		return notes, slices.Equal(notes, []string{record.Removed, "Kept"})
	})
	awaitErased(t, id, o.node, o.ben)
}

func TestAReportWithoutProofOrPermissionErasesNothing(t *testing.T) {
	o := newBackedUpOffice(t)
	id := newTicket(t, o.ben, "Printer", record.ID{})
	o.backUp(t)
	o.restore(t)
	o.reconnect(t, o.cem)
	title := o.cem.Record(t, id.String()).Origin("title")
	report := &record.WithdrawnErasure{
		Record: id, Space: record.SiteSpace(apptest.Office.Code), At: title.At + 1, Field: "title", Edits: []record.EditID{title.Edit},
	}
	if _, err := restriction.ReportWithdrawn(t.Context(), o.cem.Desk(), o.cem.Actor(), report); err != nil {
		t.Fatal(err)
	}
	o.cem.WaitCommitted(t)
	o.node.RunJobs(t)
	if got := o.node.Record(t, id.String()).Text("title"); got != "Printer" {
		t.Errorf("a technician's report has left the title %q", got)
	}
	if _, err := restriction.ReportWithdrawn(t.Context(), o.node.Desk(), o.node.Actor(), report); err != nil {
		t.Fatal(err)
	}
	o.node.WaitForField(t, id.String(), "title", record.Removed)
}

func TestARecordCreatedAfterTheBackupSurvivesAnErasureInIt(t *testing.T) {
	for _, field := range []string{"title", "notes"} {
		t.Run(field, func(t *testing.T) {
			o := newBackedUpOffice(t)
			o.node.Mutate(t, o.ben.Actor().Person, record.Mutation{Op: record.OpAdd, Field: "roles", Value: record.Text("administrator")})
			o.node.WaitCommitted(t)
			o.ben.CatchUpWith(t, o.node)
			newTicket(t, o.ben, "In the backup", record.ID{})
			o.backUp(t)
			texts := map[string]string{"title": "Printer", "notes": "First", field: confidentialWord}
			id := newTicket(t, o.ben, texts["title"], record.ID{})
			addNote(t, o.ben, id, texts["notes"])
			addNote(t, o.ben, id, "Kept")
			request := erasure.Request{Field: field, Why: "Personal data"}
			if field == "notes" {
				request.Item = o.ben.Record(t, id.String()).Fields[field].Items[0].ID
			}
			o.ben.WaitCommitted(t)
			if _, err := erasure.Erase(t.Context(), o.ben.Desk(), o.ben.Actor(), id, request); err != nil {
				t.Fatal(err)
			}
			later := newTicket(t, o.ben, "Later", record.ID{})
			o.ben.WaitCommitted(t)
			before := o.ben.Record(t, id.String())

			o.restore(t)
			o.reconnect(t, o.ben)
			waittest.True(t, "the later ticket", func() bool { return o.node.Has(later) })
			o.node.WaitForField(t, id.String(), record.FieldNumber, before.Text(record.FieldNumber))
			o.ben.WaitCommitted(t)
			awaitErased(t, id, o.node, o.ben)
			after := o.node.CommittedRecord(t, id.String())
			for name := range before.Fields {
				if !after.Shown(name).Equal(before.Shown(name)) {
					t.Errorf("%s is %v, and was %v", name, after.Shown(name), before.Shown(name))
				}
			}
			if !slices.Equal(notesOf(after), notesOf(before)) {
				t.Errorf("the notes are %q, and were %q", notesOf(after), notesOf(before))
			}
			o.checkNothingToReview(t)
		})
	}
}

// Cem's note waits for a ticket that only the lost node could bring back.
func TestAReportDoesNotWaitBehindAnEditOfALostRecord(t *testing.T) {
	o := newBackedUpOffice(t)
	id := newTicket(t, o.ben, confidentialWord, record.ID{})
	o.backUp(t)
	o.restrictAndSettle(t, id, o.hr)
	lost := newTicket(t, o.node, "Lost", record.ID{})
	o.erase(t, lost, erasure.Request{Field: "title"})
	addNote(t, o.cem, lost, "Waiting")
	o.cem.WaitCommitted(t)

	o.restore(t)
	o.reconnect(t, o.cem)
	waittest.True(t, "the restriction", func() bool {
		state, err := o.node.Store().Committed(id)
		return err == nil && state.Space.Team() == o.hr
	})
}
