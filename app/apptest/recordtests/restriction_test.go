package recordtests_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/device/datafolder/foldertest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

const confidentialWord = "Quillfeather"

// teamOf creates a team of the devices' people, and waits until it is committed.
func teamOf(t *testing.T, leader *apptest.App, name string, members ...*apptest.App) record.ID {
	t.Helper()
	team := leader.Create(t, "team", apptest.Fields{"title": name})
	for _, member := range members {
		waittest.True(t, "the member to reach the leader", func() bool { return leader.Has(member.Actor().Person) })
		leader.Edit(t, team, apptest.Fields{"op": "add", "field": "members", "value": member.Actor().Person.String()})
	}
	leader.WaitCommitted(t)
	return uuid.MustParse(team)
}

// newTicket creates an incident on the desk, restricted to team unless that is zero.
func newTicket(t *testing.T, a *apptest.App, title string, team record.ID) record.ID {
	t.Helper()
	fields := map[string]record.Value{"title": record.Text(title), "caller": record.Ref(a.Actor().Person), "channel": record.Text("phone")}
	if team != (record.ID{}) {
		fields[record.FieldRestrictedTo] = record.Ref(team)
	}
	state, err := a.Desk().Create(t.Context(), a.Actor(), desk.Creation{Kind: "incident", Fields: fields})
	if err != nil {
		t.Fatal(err)
	}
	return state.ID
}

// restrict changes a record's restriction without waiting for the commit.
func restrict(t *testing.T, a *apptest.App, id, team record.ID) {
	t.Helper()
	a.Mutate(t, id, record.Mutation{Op: record.OpSet, Field: record.FieldRestrictedTo, Value: record.Ref(team)})
}

// addNote appends an internal note without waiting for the commit.
func addNote(t *testing.T, a *apptest.App, id record.ID, text string) {
	t.Helper()
	if _, err := a.Desk().AddComment(t.Context(), a.Actor(), id, "notes", text, uuid.New()); err != nil {
		t.Fatal(err)
	}
}

// attachFile stores a file and attaches it to a record.
func attachFile(t *testing.T, a *apptest.App, id record.ID, content string) record.Hash {
	t.Helper()
	hash, size, err := a.Store().Blobs().Put(t.Context(), strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	file := attachment.File{ID: uuid.New(), Blob: hash, Name: "letter.txt", Size: size, Media: "text/plain"}
	_, err = a.Desk().Edit(t.Context(), a.Actor(), desk.Intent{Record: id, Blobs: []record.Hash{hash}, Mutations: []record.Mutation{
		{Op: record.OpAppend, Field: attachment.Field, Item: file.ID, Value: file.Value()},
	}})
	if err != nil {
		t.Fatal(err)
	}
	return hash
}

// awaitSettled waits until the leader holds a record in the team's space only, with nothing left to commit, and returns it.
func awaitSettled(t *testing.T, leader *apptest.App, id, team record.ID) *record.State {
	t.Helper()
	var current *record.State
	waittest.For(t, "the record to settle in its space", func() (string, bool) {
		copies, err := leader.Store().Copies(id)
		report, settled := fmt.Sprint(err, leader.Store().PendingCount()), err == nil && leader.Store().PendingCount() == 0
		current = nil
		for _, state := range copies {
			report += fmt.Sprintf("; %s placeholder=%v %v", state.Space, state.IsPlaceholder(), state.FieldsToVacate())
			if state.Space.Team() == team && !state.IsPlaceholder() && !state.IsInTransit() {
				current = state
			} else {
				settled = settled && state.IsPlaceholder() && len(state.FieldsToVacate()) == 0
			}
		}
		return report, settled && current != nil
	})
	return current
}

// tracesOf names the places in a device's unrestricted spaces, and its tentative edits, that contain a word.
func tracesOf(t *testing.T, a *apptest.App, word string, ids ...record.ID) (traces []string) {
	t.Helper()
	note := func(place string, raw []byte) {
		if bytes.Contains(raw, []byte(word)) {
			traces = append(traces, place)
		}
	}
	for _, space := range slices.DeleteFunc(a.Store().Spaces(), record.Space.IsRestricted) {
		commits, err := a.Store().CommitsWithRedacted(space, 1, 64<<20)
		if err != nil && !fault.Is(err, "trimmed") {
			t.Fatal(err)
		}
		for i, c := range commits {
			note(fmt.Sprint("commit ", i+1, " of ", space), slices.Concat(c.Outcome, c.Sealed.Payload))
		}
		for _, e := range a.Store().Pending(space) {
			note("tentative edit "+e.Action, e.Sealed.Payload)
		}
		err = a.Store().EachParkedIn(space, func(e *record.Edit, _ *record.Outcome) { note("parked edit "+e.Action, e.Sealed.Payload) })
		for _, id := range ids {
			rows, historyErr := a.Store().HistoryIn(space, id)
			state, stateErr := a.Store().CommittedIn(space, id)
			if err != nil || historyErr != nil || stateErr != nil {
				t.Fatal(err, historyErr, stateErr)
			}
			if note("history", record.EncodeChanges(rows)); state != nil {
				note("state", record.EncodeState(state))
			}
		}
	}
	return traces
}

// awaitNoTraces waits until a device's unrestricted spaces no longer contain confidentialWord.
func awaitNoTraces(t *testing.T, a *apptest.App, ids ...record.ID) {
	t.Helper()
	waittest.Len(t, "traces of the confidential word", 0, func() []string { return tracesOf(t, a, confidentialWord, ids...) })
}

// notesOf returns the texts of a record's notes.
func notesOf(state *record.State) (texts []string) {
	for _, item := range state.Fields["notes"].Items {
		texts = append(texts, item.Value.AsNamed()["text"].AsText())
	}
	return texts
}

func TestARestrictedRecordIsNumberedFromItsSitesSequence(t *testing.T) {
	ana := apptest.New(t)
	hr := teamOf(t, ana, "HR", ana)
	before, restricted := newTicket(t, ana, "Printer", record.ID{}), newTicket(t, ana, confidentialWord, hr)
	if shown := ana.Record(t, restricted.String()); shown.Text("title") != confidentialWord || shown.RestrictedTo() != hr {
		t.Fatalf("before the commit the record is %+v", shown)
	}
	after := newTicket(t, ana, "Monitor", record.ID{})
	awaitSettled(t, ana, restricted, hr)
	for i, id := range []record.ID{before, restricted, after} {
		if number := ana.CommittedRecord(t, id.String()).Text("number"); !strings.HasSuffix(number, fmt.Sprintf("-%05d", i+1)) {
			t.Errorf("ticket %d has the number %q", i+1, number)
		}
	}
	if traces := tracesOf(t, ana, confidentialWord, restricted); len(traces) > 0 {
		t.Errorf("the site's space has the title in %v", traces)
	}
	waittest.True(t, "the team to be flagged", func() bool {
		return ana.CommittedRecord(t, hr.String()).Shown(identity.FieldHoldsRestricted).AsFlag()
	})
}

// The first restriction builds the leader's index of children and files, which the second must find up to date.
func TestALaterRestrictionKnowsTheTasksAndFilesThatWereAddedSince(t *testing.T) {
	ana := apptest.New(t)
	hr := teamOf(t, ana, "HR", ana)
	first, second := newTicket(t, ana, "First", record.ID{}), newTicket(t, ana, "Second", record.ID{})
	attachFile(t, ana, first, "logo")
	ana.WaitCommitted(t)
	restrict(t, ana, first, hr)
	awaitSettled(t, ana, first, hr)

	other := newTicket(t, ana, "Printer", record.ID{})
	logo, manual := attachFile(t, ana, second, "logo"), attachFile(t, ana, second, "manual")
	attachFile(t, ana, other, "manual")
	task := uuid.MustParse(ana.Create(t, "task", apptest.Fields{"title": "Task", "task_for": second.String()}))
	ana.WaitCommitted(t)
	restrict(t, ana, second, hr)
	awaitSettled(t, ana, task, hr)
	awaitSettled(t, ana, second, hr)
	files, err := ana.Store().Blobs().ReferencedIn(ana.CommittedRecord(t, other.String()).Space)
	if err != nil || slices.Contains(files, logo) || !slices.Contains(files, manual) {
		t.Errorf("the site's space refers to %v (%v), want only the file that another ticket has there", files, err)
	}
}

func TestRestrictingErasesTheRecordElsewhereAndKeepsItForTheTeam(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	hr := teamOf(t, ana, "HR", ana)
	id, other := newTicket(t, ana, "First "+confidentialWord, record.ID{}), newTicket(t, ana, "Printer", record.ID{})
	ana.Rename(t, id, "Second "+confidentialWord)
	addNote(t, ana, id, "Note "+confidentialWord)
	secret, logo := attachFile(t, ana, id, "File "+confidentialWord), attachFile(t, ana, id, "logo")
	attachFile(t, ana, other, "logo")
	task := uuid.MustParse(ana.Create(t, "task", apptest.Fields{"title": "Task " + confidentialWord, "task_for": id.String()}))
	ana.CommitMutations(t, task, record.Mutation{Op: record.OpArchive})
	number := ana.CommittedRecord(t, id.String()).Text("number")
	history, _ := ana.Store().History(t.Context(), id)
	ben.CatchUpWith(t, ana)
	waittest.True(t, "the files to reach Ben", func() bool { return ben.Store().HasBlob(secret) && ben.Store().HasBlob(logo) })

	restrict(t, ana, id, hr)
	addNote(t, ana, id, "Written at once")
	awaitSettled(t, ana, task, hr)
	state := awaitSettled(t, ana, id, hr)
	if state.Text("number") != number || state.Text("title") != "Second "+confidentialWord || state.Archived ||
		!slices.Equal(notesOf(state), []string{"Note " + confidentialWord, "Written at once"}) {
		t.Errorf("the restricted record is %+v", state)
	}
	if !ana.Store().HasCommitsElsewhere(state.Space, state.Origin("status").Edit.Incarnation) {
		t.Error("the next transition would wait for the edit that set the status in the site's space")
	}
	kept, _ := ana.Store().History(t.Context(), id)
	sameRow := func(a, b record.Change) bool {
		return a.Edit == b.Edit && a.Field == b.Field && a.To.Equal(b.To) && a.At == b.At
	}
	if len(kept) <= len(history) || !slices.EqualFunc(history, kept[:len(history)], sameRow) {
		t.Errorf("the history was %v and is %v", history, kept)
	}

	ben.CatchUpWith(t, ana)
	awaitNoTraces(t, ben, id, task)
	awaitNoTraces(t, ana, id, task)
	waittest.True(t, "the file to leave Ben's device", func() bool { return !ben.Store().HasBlob(secret) })
	if err := ana.Store().Purge(t.Context()); err != nil || !ana.Store().HasBlob(secret) || !ben.Store().HasBlob(logo) {
		t.Errorf("a file that is still attached was deleted (%v)", err)
	}
	if left := ben.Record(t, id.String()); !left.IsPlaceholder() || left.Text("number") != number || left.Text("status") != "" {
		t.Errorf("Ben has %+v", left)
	}
	if traces := tracesOf(t, ben, "Written at once", id); len(traces) > 0 {
		t.Errorf("a note that followed the restriction reached Ben: %v", traces)
	}
	_, err := ben.Desk().AddComment(t.Context(), ben.Actor(), id, "notes", "Hello", uuid.New())
	if !fault.Is(err, desk.Restricted) {
		t.Errorf("editing the placeholder: %v", err)
	}

	restrict(t, ana, id, record.ID{})
	awaitSettled(t, ana, task, record.ID{})
	awaitSettled(t, ana, id, record.ID{})
	ben.CatchUpWith(t, ana)
	lifted, _ := ben.Store().History(t.Context(), id)
	if back := ben.Record(t, id.String()); back.Archived || back.Text("number") != number || len(notesOf(back)) != 2 ||
		len(lifted) != len(kept)+1 || !slices.EqualFunc(kept, lifted[:len(kept)], sameRow) {
		t.Errorf("after lifting the restriction Ben has %+v with the history %v", back, lifted)
	}
	waittest.True(t, "the file to return to Ben", func() bool { return ben.Store().HasBlob(secret) })
}

func TestEditsMadeWithoutKnowingOfARestrictionFollowTheRecord(t *testing.T) {
	t.Run("together", func(t *testing.T) { syncLateEdits(t, false) })
	t.Run("the outsider last", func(t *testing.T) { syncLateEdits(t, true) })
}

func syncLateEdits(t *testing.T, isOutsiderLast bool) {
	ana, ben, cem := apptest.NewOffice(t)
	hr := teamOf(t, ana, "HR", ana, ben)
	id := newTicket(t, ana, "Contract", record.ID{})
	ana.WaitCommitted(t)
	for _, desktop := range []*apptest.App{ben, cem} {
		desktop.CatchUpWith(t, ana)
		desktop.GoOffline(t)
	}
	restrict(t, ana, id, hr)
	awaitSettled(t, ana, id, hr)

	ben.Rename(t, id, "Draft "+confidentialWord)
	ben.Rename(t, id, "Final "+confidentialWord)
	file := attachFile(t, ben, id, "Late file "+confidentialWord)
	task := uuid.MustParse(ben.Create(t, "task", apptest.Fields{"title": "Task " + confidentialWord, "task_for": id.String()}))
	addNote(t, cem, id, "Cem's "+confidentialWord)
	cem.Mutate(t, id, record.Mutation{Op: record.OpSet, Field: "location", Value: record.Text("Room " + confidentialWord)})
	ben.GoOnline(t)
	if isOutsiderLast { // nothing but his own edits then gives the leader work
		ben.WaitCommitted(t)
		awaitSettled(t, ana, task, hr)
		awaitNoTraces(t, ana, id, task)
		ana.Settle(t)
	}
	cem.GoOnline(t)
	ben.WaitCommitted(t)
	cem.WaitCommitted(t)
	awaitSettled(t, ana, task, hr)
	awaitNoTraces(t, ana, id, task)
	awaitNoTraces(t, cem, id, task)

	state := awaitSettled(t, ana, id, hr)
	title := state.Fields["title"]
	if state.Text("title") != "Final "+confidentialWord || len(title.Conflicts()) > 0 || title.Values[0].Author != ben.Actor().Person {
		t.Errorf("the member's edits gave the title %+v", title)
	}
	if !slices.Equal(notesOf(state), []string{"Cem's " + confidentialWord}) || !slices.Equal(state.Files(""), []record.Hash{file}) {
		t.Errorf("notes %v, files %v", notesOf(state), state.Files(""))
	}
	parked, _, err := ana.Store().Parked(t.Context(), "")
	isLocation := func(m record.Mutation) bool { return m.Field == "location" }
	if err != nil || state.Text("location") != "" || len(parked) != 2 {
		t.Fatalf("the outsider's edit is not up for review: location %q, %v, %v", state.Text("location"), parked, err)
	}
	if !parked[0].Edit.Space.IsRestricted() {
		slices.Reverse(parked)
	}
	if !parked[0].Edit.Space.IsRestricted() || !slices.ContainsFunc(parked[0].Edit.Mutations, isLocation) ||
		parked[1].Outcome.Reason.Code != desk.ReasonTeamReviews || slices.ContainsFunc(parked[1].Edit.Mutations, isLocation) {
		t.Errorf("the team does not have the edit, or its author no notice without its content: %v", parked)
	}
}

func TestTextThatIsSavedWithARestrictionStaysInTheTeamsSpace(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	hr := teamOf(t, ana, "HR", ana, ben)
	id := newTicket(t, ana, "Contract", record.ID{})
	ana.WaitCommitted(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	ben.Edit(t, id.String(),
		apptest.Fields{"op": "append", "field": "notes", "value": apptest.Fields{"text": confidentialWord}},
		apptest.Fields{"op": "set", "field": record.FieldRestrictedTo, "value": hr.String()},
	)
	var spacesOfNote []record.Space
	for _, edit := range ben.Store().PendingOf(id) {
		if slices.ContainsFunc(edit.Mutations, func(m record.Mutation) bool { return m.Field == "notes" }) {
			spacesOfNote = append(spacesOfNote, edit.Space)
		}
	}
	if len(spacesOfNote) != 1 || spacesOfNote[0].Team() != hr {
		t.Errorf("the note was saved in %v", spacesOfNote)
	}
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	if notes := notesOf(awaitSettled(t, ana, id, hr)); !slices.Equal(notes, []string{confidentialWord}) {
		t.Errorf("the team has the notes %v", notes)
	}
}

func TestOneSaveThatRestrictsSeveralRecordsKeepsTheirTextInTheTeamsSpace(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	hr := teamOf(t, ana, "HR", ana, ben)
	ids := []record.ID{newTicket(t, ana, "Contract", record.ID{}), newTicket(t, ana, "Salary", record.ID{})}
	ana.WaitCommitted(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	var drafts []record.Draft
	for _, id := range ids {
		own, err := ben.Desk().EditDrafts(ben.Actor(), desk.Intent{Record: id, Action: "edit", Mutations: []record.Mutation{
			{Op: record.OpSet, Record: id, Field: "location", Value: record.Text(confidentialWord)},
			{Op: record.OpSet, Record: id, Field: record.FieldRestrictedTo, Value: record.Ref(hr)},
		}})
		if err != nil {
			t.Fatal(err)
		}
		drafts = append(drafts, own...)
	}
	edits, err := ben.Store().Append(t.Context(), drafts...)
	if err != nil || len(edits) != len(ids) {
		t.Fatalf("saved %v: %v", edits, err)
	}
	for _, id := range edits {
		if edit, err := ben.Store().Edit(id); err != nil || edit.Space.Team() != hr || edit.Mutations[0].Field != "location" {
			t.Errorf("the location was saved as %+v: %v", edit, err)
		}
	}
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	for _, id := range ids {
		if location := awaitSettled(t, ana, id, hr).Text("location"); location != confidentialWord {
			t.Errorf("the team has the location %q", location)
		}
	}
}

func TestALaptopThatWasAwayForgetsWhatItsOwnPersonWrote(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	hr := teamOf(t, ana, "HR", ana)
	id := newTicket(t, ben, "Contract "+foldertest.Marker, record.ID{})
	attachFile(t, ben, id, foldertest.Marker)
	ben.WaitCommitted(t)
	waittest.True(t, "the file to reach the leader", func() bool { return ana.Store().HasBlob(sha256.Sum256([]byte(foldertest.Marker))) })
	ben.GoOffline(t)
	restrict(t, ana, id, hr)
	awaitSettled(t, ana, id, hr)
	ben.GoOnline(t)
	foldertest.AwaitErased(t, ben.Folder, foldertest.Marker)
}

func TestAFileThatNoNodeHasYetLeavesTheSiteLater(t *testing.T) {
	ana := apptest.New(t)
	hr := teamOf(t, ana, "HR", ana)
	id := newTicket(t, ana, "Contract", record.ID{})
	file := attachment.File{ID: uuid.New(), Blob: sha256.Sum256([]byte("late")), Name: confidentialWord, Size: 4, Media: "text/plain"}
	_, err := ana.Desk().Edit(t.Context(), ana.Actor(), desk.Intent{
		Record: id, Blobs: []record.Hash{file.Blob},
		Mutations: []record.Mutation{{Op: record.OpAppend, Field: attachment.Field, Item: file.ID, Value: file.Value()}},
	})
	if err != nil {
		t.Fatal(err)
	}
	restrict(t, ana, id, hr)
	site := awaitSettled(t, ana, id, hr).Space.Unrestricted()
	awaitNoTraces(t, ana, id)
	filesOfSite := func() []record.Hash {
		files, _ := ana.Store().Blobs().ReferencedIn(site)
		return files
	}
	if len(filesOfSite()) != 1 {
		t.Fatal("the device with the only copy of the file would delete it")
	}
	if _, _, err := ana.Store().Blobs().Put(t.Context(), strings.NewReader("late")); err != nil {
		t.Fatal(err)
	}
	ana.RunJobs(t)
	waittest.Len(t, "the site's files", 0, filesOfSite)
}

func TestAnOutsiderLogsATicketForATeamWithoutItReachingOtherDevices(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	hr := teamOf(t, ana, "HR", ana)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	typed := ana.Clock.Now()
	id := newTicket(t, ben, confidentialWord, hr)
	if !ben.Record(t, id.String()).IsPlaceholder() || len(tracesOf(t, ben, confidentialWord, id)) > 0 {
		t.Fatal("the author's device keeps the ticket")
	}
	ana.Clock.AdvanceDays(1)
	ben.GoOnline(t)
	state := awaitSettled(t, ana, id, hr)
	if state.Text("title") != confidentialWord || state.Created.Author != ben.Actor().Person || !state.Created.When().Time().Equal(typed) {
		t.Errorf("the team has %+v", state)
	}
	for _, outsider := range []*apptest.App{ben, cem} {
		outsider.CatchUpWith(t, ana)
		if number := outsider.Record(t, id.String()).Text("number"); number == "" || number != state.Text("number") {
			t.Errorf("the placeholder has the number %q", number)
		}
		if traces := tracesOf(t, outsider, confidentialWord, id); len(traces) > 0 {
			t.Error(traces)
		}
	}
}

func TestALongRecordIsTransferredInSeveralEditsAndBetweenTeams(t *testing.T) {
	testtier.Slow(t)
	ana := apptest.New(t)
	hr, legal := teamOf(t, ana, "HR", ana), teamOf(t, ana, "Legal", ana)
	id := newTicket(t, ana, "Long", record.ID{})
	var notes []string
	for i := range 24 {
		notes = append(notes, strings.Repeat(fmt.Sprintf("%x ", sha256.Sum256([]byte{byte(i)})), 800)+confidentialWord)
		addNote(t, ana, id, notes[i])
	}
	for _, team := range []record.ID{hr, legal, hr} {
		restrict(t, ana, id, team)
		state := awaitSettled(t, ana, id, team)
		history, err := ana.Store().History(t.Context(), id)
		rows := slices.DeleteFunc(history, func(c record.Change) bool { return c.Field != "notes" })
		if err != nil || !slices.Equal(notesOf(state), notes) || len(rows) != len(notes) || state.Archived {
			t.Fatalf("%d notes and %d history rows of %d, error %v", len(notesOf(state)), len(rows), len(notes), err)
		}
	}
	awaitNoTraces(t, ana, id)
	if findings, err := ana.Store().Verify(t.Context()); err != nil || len(findings) > 0 {
		t.Error(findings, err)
	}
}

// An import of tickets creates their teams in the site's space.
func TestATeamThatIsStoredInItsSitesSpaceHasRestrictedRecordsToo(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	hr, member := uuid.New(), record.Ref(ben.Actor().Person)
	ana.CatchUpWith(t, ben)
	_, err := ana.Store().Append(t.Context(), desk.SystemDraft(record.SiteSpace(ana.Actor().Site), desk.ActionImport, []record.Mutation{
		{Op: record.OpCreate, Record: hr, Kind: identity.Team},
		{Op: record.OpSet, Record: hr, Field: identity.FieldTitle, Value: record.Text("HR")},
		{Op: record.OpAdd, Record: hr, Field: identity.FieldMembers, Value: record.Ref(ana.Actor().Person)},
	}))
	if err != nil {
		t.Fatal(err)
	}
	id := newTicket(t, ana, foldertest.Marker, hr)
	awaitSettled(t, ana, id, hr)
	ben.CatchUpWith(t, ana)
	ana.CommitMutations(t, hr, record.Mutation{Op: record.OpAdd, Field: identity.FieldMembers, Value: member})
	ben.WaitForField(t, id.String(), "title", foldertest.Marker)
	ana.CommitMutations(t, hr, record.Mutation{Op: record.OpRemove, Field: identity.FieldMembers, Value: member})
	foldertest.AwaitErased(t, ben.Folder, foldertest.Marker)
}

func TestAnOrganisationWideRecordCanBeRestricted(t *testing.T) {
	ana := apptest.New(t)
	hr := teamOf(t, ana, "Security", ana)
	risk := uuid.MustParse(ana.Create(t, "risk", apptest.Fields{"title": confidentialWord}))
	option := uuid.MustParse(ana.Create(t, "risk_alternative", apptest.Fields{"title": confidentialWord, "of_risk": risk.String()}))
	restrict(t, ana, risk, hr)
	awaitSettled(t, ana, option, hr)
	if state := awaitSettled(t, ana, risk, hr); state.Space != record.RestrictedSpace("", hr) {
		t.Errorf("the risk is in %s", state.Space)
	}
	awaitNoTraces(t, ana, risk, option)
}

func TestRestrictionsThatWouldHideARecordFromEverybodyAreRefused(t *testing.T) {
	ana := apptest.New(t)
	hr, empty := teamOf(t, ana, "HR", ana), teamOf(t, ana, "Nobody")
	id := newTicket(t, ana, "Printer", hr)
	task := ana.Create(t, "task", apptest.Fields{"title": "Call", "task_for": id.String()})
	set := func(value any) apptest.Fields {
		return apptest.EditBody(apptest.Fields{"op": "set", "field": record.FieldRestrictedTo, "value": value})
	}
	ana.AssertRefused(t, "/records/"+id.String()+"/changes", set(empty.String()), "has no active members")
	ana.AssertRefused(t, "/records/"+id.String()+"/changes", set(ana.Actor().Person.String()), "eam")
	ana.AssertRefused(t, "/records/"+task+"/changes", set(nil), "belongs to a restricted record")
}

func TestUndoingABulkEditDoesNotLiftARestriction(t *testing.T) {
	s := newReadersSite(t)
	id := s.member.CreateIncident(t, apptest.Fields{"title": "Printer jams"})
	restricted := apptest.Post[site.BulkEditResult](t, s.member, "/records/changes", apptest.Fields{
		"records": []string{id}, "changes": []any{apptest.Fields{"op": "set", "field": record.FieldRestrictedTo, "value": s.team}},
	})
	s.Settle(t)
	undone := apptest.Post[site.BulkEditResult](t, s.member, "/records/changes/undo", apptest.Fields{"edits": restricted.Edits})
	if undone.Changed != 0 || undone.Refused != 1 || s.Record(t, id).RestrictedTo().String() != s.team {
		t.Errorf("the undo gave %+v", undone)
	}
}
