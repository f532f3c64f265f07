package recordtests_test

import (
	"encoding/json"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/device/datafolder/foldertest"
	"holdfast/app/device/drafts"
	"holdfast/app/node/recovery"
	"holdfast/app/program"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// restrictedOffice is an office in which only Ben belongs to the team HR. Ana's device is the node.
type restrictedOffice struct {
	ana, ben, cem *apptest.App
	team, ticket  string
	space         record.Space
}

// newRestrictedOffice lets Ben create the team's first record while he is offline, with the marker in its title and in a file.
func newRestrictedOffice(t *testing.T) *restrictedOffice {
	t.Helper()
	o := &restrictedOffice{}
	o.ana, o.ben, o.cem = apptest.NewOffice(t)
	o.team = o.ana.CreateTeam(t, "HR", o.ben)
	o.space = record.RestrictedSpace(apptest.Office.Code, uuid.MustParse(o.team))
	o.ben.GoOffline(t)
	o.ticket = o.ben.Create(t, "incident", apptest.Fields{
		"title": foldertest.Marker, "channel": "phone", "caller_name": "Eva", record.FieldRestrictedTo: o.team,
	})
	o.ben.Attach(t, o.ticket, "letter.txt", "text/plain", []byte("About "+foldertest.Marker))
	o.ben.GoOnline(t)
	o.ben.WaitCommitted(t)
	o.awaitFilesOnNode(t, 1)
	return o
}

// awaitFilesOnNode waits until the team's space refers to a number of files, and the node has them.
func (o *restrictedOffice) awaitFilesOnNode(t *testing.T, count int) {
	t.Helper()
	waittest.True(t, "the node to have the files", func() bool {
		blobs := o.ana.Store().Blobs()
		files, err := blobs.ReferencedIn(o.space)
		return err == nil && len(files) == count && !slices.ContainsFunc(files, func(h record.Hash) bool { return !blobs.Has(h) })
	})
}

// setMember adds the user of a device to the team, or removes them.
func (o *restrictedOffice) setMember(t *testing.T, op string, a *apptest.App) {
	t.Helper()
	o.ana.CommitEdit(t, o.team, apptest.Fields{"op": op, "field": identity.FieldMembers, "value": a.Actor().Person.String()})
}

// awaitErased waits until a device holds nothing of the team's space.
func (o *restrictedOffice) awaitErased(t *testing.T, a *apptest.App) {
	t.Helper()
	waittest.True(t, "the space to be erased", func() bool { return !slices.Contains(a.Store().HeldSpaces(), o.space) })
	foldertest.AwaitErased(t, a.DataFolder(), foldertest.Marker)
}

// awaitRemovalNotice waits until Ben is told that the team's records were erased.
func (o *restrictedOffice) awaitRemovalNotice(t *testing.T, details string) {
	t.Helper()
	waittest.For(t, "the notice about the erasure", func() (string, bool) {
		_, body := o.ben.Fetch(t, "/team-removals")
		return string(body), strings.Contains(string(body), `"HR"`) && strings.Contains(string(body), details)
	})
}

func TestARestrictedSpaceReachesOnlyTheDevicesOfMembers(t *testing.T) {
	o := newRestrictedOffice(t)
	o.cem.CatchUpWith(t, o.ana)
	waittest.Equal(t, "the outsider's sync state", "up_to_date", func() string { return o.cem.Services().Sync.Status().State })
	if found := foldertest.FilesWith(t, o.cem.DataFolder(), foldertest.Marker); len(found) > 0 {
		t.Fatalf("the outsider has the marker in %v", found)
	}
	apptest.AssertOmits(t, o.cem.Body(t, "/history?limit=200"), identity.FieldHoldsRestricted)
	o.setMember(t, "add", o.cem)
	o.cem.WaitForField(t, o.ticket, "title", foldertest.Marker)
}

func TestLeavingATeamErasesItsRecordsAndKeepsUnsyncedWork(t *testing.T) {
	o := newRestrictedOffice(t)
	const note = "Written after the removal, " + foldertest.Marker
	o.ben.GoOffline(t)
	o.setMember(t, "remove", o.ben)
	o.ben.Comment(t, o.ticket, "notes", note)
	o.ben.Attach(t, o.ticket, "late.txt", "text/plain", []byte("Only here: "+foldertest.Marker))
	typed := drafts.Draft{Key: o.ticket + "/note", At: o.ben.Clock.Now(), Value: json.RawMessage(`"` + foldertest.Marker + `"`)}
	if err := o.ben.Drafts().Save(typed, drafts.Sequence{}); err != nil {
		t.Fatal(err)
	}
	o.ben.GoOnline(t)
	waittest.True(t, "the note to reach the team's record", func() bool {
		o.ana.RunJobs(t)
		return strings.Contains(string(record.EncodeState(o.ana.Record(t, o.ticket))), note)
	})
	o.awaitFilesOnNode(t, 2)
	o.awaitErased(t, o.ben)
	o.awaitRemovalNotice(t, `"reason":"left","handedOver":true`)
	apptest.AssertOmits(t, o.ben.Body(t, "/drafts"), o.team)
	apptest.Post[struct{}](t, o.ben, "/team-removals/dismiss", apptest.Fields{"team": o.team})
	apptest.AssertOmits(t, o.ben.Body(t, "/team-removals"), o.team)

	o.setMember(t, "add", o.ben)
	o.ben.WaitForField(t, o.ticket, "title", foldertest.Marker)
	o.ben.Set(t, o.ticket, "title", "Back in the team")
	o.ana.WaitForField(t, o.ticket, "title", "Back in the team")
	if notices := o.ben.Services().Sync.Status().Notices; len(notices) > 0 {
		t.Errorf("after rejoining, the device warns: %+v", notices)
	}
}

func TestADeviceThatLosesItsEntitlementErasesRestrictedRecords(t *testing.T) {
	for name, withdraw := range map[string]func(*testing.T, *restrictedOffice){
		"the person is deactivated": func(t *testing.T, o *restrictedOffice) {
			o.ben.GoOffline(t)
			o.ben.Comment(t, o.ticket, "notes", foldertest.Marker)
			o.ana.Set(t, o.ben.Actor().Person.String(), identity.FieldActive, false)
			o.ben.GoOnline(t)
		},
		"the device loses the site": func(t *testing.T, o *restrictedOffice) {
			err := o.ana.Parts().Cluster.SetSites(t.Context(), o.ben.Services().Device.String(), operations.DeviceSitesRequest{Site: "LYO"})
			if err != nil {
				t.Fatal(err)
			}
		},
		"an outsider shares the computer": func(t *testing.T, o *restrictedOffice) {
			o.ana.CommitMutations(t, identity.DeviceRecord(o.ben.Services().Device), record.Mutation{
				Op: record.OpAdd, Field: identity.FieldPeople, Value: record.Ref(o.cem.Actor().Person),
			})
			waittest.For(t, "a notice for each user of the computer", func() ([]drafts.TeamRemoval, bool) {
				member, _ := o.ben.Drafts().TeamRemovals()
				outsider, _ := o.ben.Drafts().For(o.cem.Actor().Person).TeamRemovals()
				team := o.space.Team()
				got := slices.Concat(member, outsider)
				return got, slices.Equal(
					got, []drafts.TeamRemoval{{Team: team, Reason: drafts.SharedWithOutsider}, {Team: team, Reason: drafts.NotAMember}},
				)
			})
			o.awaitErased(t, o.ben)
			o.ben.WaitForText(t, "/teams/"+o.team+"/readers", `"outsiders":[{"id":"`+o.cem.Actor().Person.String())
			created := apptest.Post[site.RecordView](t, o.ben, "/records/incident", apptest.Fields{"fields": apptest.Fields{
				"title": "Dismissal", "channel": "phone", "caller_name": "Eva", record.FieldRestrictedTo: o.team,
			}})
			if !created.Placeholder || !created.SharedComputer {
				t.Errorf("the member's new record is %+v, want the placeholder of a shared computer", created)
			}
			refusal := o.ben.Body(t, "/records/"+created.ID)
			apptest.AssertContains(t, refusal, "This computer is shared", "on your own computer")
			apptest.AssertOmits(t, refusal, "Only the members")
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := newRestrictedOffice(t)
			withdraw(t, o)
			o.awaitErased(t, o.ben)
		})
	}
}

// Recovering on an outsider's desktop needs a confirmation. A member's laptop then brings the team's records back.
func TestRecoveryOnADesktopWithoutRestrictedRecords(t *testing.T) {
	o := newRestrictedOffice(t)
	key, err := o.ana.Parts().Cluster.RecoveryKey(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	waittest.True(t, "the team to be marked", func() bool {
		o.ana.RunJobs(t)
		return o.ana.Record(t, o.team).Shown(identity.FieldHoldsRestricted).AsFlag()
	})
	o.cem.CatchUpWith(t, o.ana)
	o.ben.CatchUpWith(t, o.ana)
	o.ben.GoOffline(t)
	o.cem.Stop(t)
	o.ana.Stop(t)
	config := program.Config{
		Data: o.cem.DataFolder(), Version: "test", Listen: "127.0.0.1:0", Wall: o.cem.Clock.Now, Log: slog.New(slog.DiscardHandler),
	}
	options := recovery.RecoverOptions{Key: key, Anyway: true}
	if _, err := recovery.Recover(t.Context(), program.ForRecovery(config), options); !fault.Is(err, recovery.DataIncomplete) ||
		!strings.Contains(fault.SentenceOf(err), "HR") {
		t.Fatalf("the recovery does not name the team: %v", err)
	}
	options.Incomplete = true
	if _, err := recovery.Recover(t.Context(), program.ForRecovery(config), options); err != nil {
		t.Fatal(err)
	}
	recovered, err := program.Open(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	defer recovered.Close()
	o.ben.GoOnline(t)
	if err := o.ben.Cluster().Syncer().Connect(t.Context(), recovered.Address()); err != nil {
		t.Fatal(err)
	}
	waittest.Equal(t, "the title on the recovered node", foldertest.Marker, func() string {
		state, err := recovered.Store().CommittedIn(o.space, uuid.MustParse(o.ticket))
		if err != nil || state == nil {
			return ""
		}
		return state.Text("title")
	})
}

// A device that lacks the team's record, as during a first sync, cannot tell that it is an outsider.
func TestAMissingTeamErasesNothing(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben := ana.AddDesktop(t, "Ben")
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	ben.Store().SetRouter(func(all []record.Draft) ([]record.Draft, []int, error) { return all, nil, nil })
	space := record.RestrictedSpace(ben.Actor().Site, uuid.New())
	if _, err := ben.Store().Append(t.Context(), record.Draft{
		Space: space, Author: ben.Actor().Person, Action: "create",
		Mutations: []record.Mutation{{Op: record.OpCreate, Record: uuid.New(), Kind: "incident"}},
	}); err != nil {
		t.Fatal(err)
	}
	if doomed := ben.Cluster().SpacesToErase(); len(doomed) > 0 || ben.Store().PendingIn(space) != 1 {
		t.Errorf("the device erases %v, and has %d edits left", doomed, ben.Store().PendingIn(space))
	}
}
