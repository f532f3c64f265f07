//holdfast:serial

package readiness_test

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/node/readiness"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/connection/overview"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote/channels/channelstest"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

const drawing = "The switch is in rack 4."

// office has a plan in effect whose responders are Ben and Cem. Ana's desktop is the node.
type office struct {
	t                *testing.T
	ana, ben, cem    *apptest.App
	running          []*apptest.App
	plan, step, role string
	sms              *channelstest.StandIn
}

// newOffice returns an office that is ready for an outage.
func newOffice(t *testing.T) *office {
	o := &office{t: t}
	o.ana, o.ben, o.cem = apptest.NewOffice(t)
	ana, ben, cem := o.ana, o.ben.Actor().Person, o.cem.Actor().Person
	o.running = []*apptest.App{ana, o.ben, o.cem}
	waittest.True(t, "Ben and Cem to reach the node", func() bool { return ana.Desk().IsAgent(ben) && ana.Desk().IsAgent(cem) })
	ana.PublishFile(t, "runbooks/switch.md", "---\ntitle: Switch\n---\nRestart it.\n")
	o.role = ana.Create(t, "plan_role", apptest.Fields{"title": "Network", "held_by": ben, "role_deputy": cem})
	o.plan = ana.Create(t, "plan", apptest.Fields{"title": "Site down", "owner": ana.Actor().Person, "lead_role": o.role})
	o.step = ana.Create(t, "plan_step", apptest.Fields{"title": "Restart", "of_plan": o.plan, "step_runbook": "runbooks/switch.md"})
	ana.Attach(t, o.plan, "rack.txt", "text/plain", []byte(drawing))
	ana.Settle(t)
	ana.Transition(t, o.plan, plan.InForce)
	o.sms = channelstest.Start(t, channel.HTTPSMS)
	o.saveChannel(o.sms.SaveRequest(deviceOf(o.ben)))
	o.expect(ana, "channel_unproven")
	o.sendTest()
	for _, device := range o.running {
		o.expect(device)
	}
	return o
}

func (o *office) sendTest() {
	to := apptest.Fields{"to": channelstest.Recipient(channel.HTTPSMS)}
	apptest.Post[any](o.t, o.ana, "/channels/"+o.sms.Config.ID.String()+"/test", to)
}

func (o *office) path() string { return "/plans/" + o.plan + "/readiness" }

// runRounds does what the timers of the running devices would.
func (o *office) runRounds() {
	for _, device := range o.running {
		if err := device.RunJob(o.t.Context(), "outage-readiness"); err != nil {
			o.t.Fatal(err)
		}
	}
}

// expect waits until a device shows exactly the gaps with these codes.
func (o *office) expect(viewer *apptest.App, codes ...string) (view readiness.OutageReadiness) {
	o.t.Helper()
	waittest.For(o.t, fmt.Sprint("the gaps ", codes), func() (string, bool) {
		o.runRounds()
		view = apptest.Get[readiness.OutageReadiness](o.t, viewer, o.path())
		var got []string
		for _, gap := range view.Gaps {
			got = append(got, gap.Code)
		}
		slices.Sort(got)
		return fmt.Sprint(view.State, got), slices.Equal(got, codes) && view.State != "checking"
	})
	if isReady := view.State == "ready"; isReady != (len(codes) == 0) {
		o.t.Fatalf("the state is %s", view.State)
	}
	return view
}

// checkNow asks for new reports, and waits until a viewer has those of some devices.
func (o *office) checkNow(viewer *apptest.App, answering int) {
	o.t.Helper()
	viewer.Clock.Advance(time.Second)
	apptest.Post[any](o.t, viewer, o.path()+"/check", nil)
	waittest.Equal(o.t, "the number of answers", answering, func() (count int) {
		o.runRounds()
		for _, row := range apptest.Get[readiness.OutageReadiness](o.t, viewer, o.path()).Responders {
			if row.ReportedAt.Equal(viewer.Clock.Now()) {
				count++
			}
		}
		return count
	})
}

func (o *office) stop(device *apptest.App) {
	device.Stop(o.t)
	o.running = slices.DeleteFunc(o.running, func(other *apptest.App) bool { return other == device })
}

func (o *office) failsHealthCheck() bool {
	o.runRounds()
	checks := apptest.Get[operations.ClusterHealth](o.t, o.ana, "/sync/care").Checks
	return slices.ContainsFunc(checks, func(c site.Check) bool { return c.Name == "outage_readiness" && !c.OK && c.About == o.plan })
}

func holdings(row readiness.ResponderDevice) string {
	return strings.Join([]string{row.People[0].Title, row.Plan, row.Runbooks, row.Files, row.Contacts}, " ")
}

func TestAStoppedLaptopFallsBehindInEachPartAndCatchesUp(t *testing.T) {
	o := newOffice(t)
	o.stop(o.cem)
	for _, step := range []struct {
		edit func()
		want string
	}{
		{func() { o.ana.Set(t, o.step, "title", "Replace") }, "Cem failed ok ok ok"},
		{func() { o.ana.PublishFile(t, "runbooks/switch.md", "---\ntitle: Switch\n---\nReplace it.\n") }, "Cem failed failed ok ok"},
		{func() { o.ana.Attach(t, o.plan, "new.txt", "text/plain", []byte("Rack 5")) }, "Cem failed failed failed ok"},
		{func() { o.ana.Set(t, o.ben.Actor().Person.String(), "mobile_phone", "+49 171 5550102") }, "Cem failed failed failed failed"},
	} {
		step.edit()
		waittest.Equal(t, "what the laptops hold", "Ben ok ok ok ok, "+step.want, func() string {
			rows := o.expect(o.ben, "outdated").Responders
			return holdings(rows[0]) + ", " + holdings(rows[1])
		})
	}
	o.checkNow(o.ana, 1)
	o.ana.Clock.Advance(time.Minute)
	o.expect(o.ana, "outdated", "silent") // Ben's failed probe does not blame the network.

	o.running = append(o.running, o.ana.OpenFolder(t, o.cem.Folder))
	waittest.True(t, "Cem's report", func() bool { o.runRounds(); return !strings.Contains(o.ana.Body(t, o.path()), `"outdated"`) })
	o.checkNow(o.ana, 2)
	o.expect(o.ana)
}

func TestABlockedPortShowsInOneDirectionAndFailsHealthAfterADay(t *testing.T) {
	o := newOffice(t)
	address := o.cem.Address()
	if err := o.cem.Health().Cluster.Listener().Close(); err != nil { // Its own connection to the node stays open.
		t.Fatal(err)
	}
	o.checkNow(o.ben, 2)
	view := o.expect(o.ana, "unreachable")
	if to, from := view.Responders[0].Reaches[1], view.Responders[1].Reaches[0]; to.State != "failed" || from.State != "ok" {
		t.Errorf("Ben to Cem: %+v, Cem to Ben: %+v", to, from)
	}
	apptest.AssertContains(t, view.Gaps[0].Problem.String()+view.Gaps[0].Fix.String(), "(Cem) cannot be reached", address, "firewall")
	for _, want := range []bool{false, true} {
		o.ana.Clock.Advance(13 * time.Hour)
		o.expect(o.ana, "unreachable")
		if o.failsHealthCheck() != want {
			t.Errorf("the health check must fail: %v", want)
		}
	}
	o.ana.Transition(t, o.plan, plan.Draft)
	if o.failsHealthCheck() {
		t.Error("a draft fails the health check")
	}
}

func TestADamagedFileCountsAsMissing(t *testing.T) {
	checkLossOfAFile(t, func(path string) error { return os.WriteFile(path, []byte(strings.ToUpper(drawing)), 0o600) })
}

func TestADeletedFileCountsAsMissing(t *testing.T) { checkLossOfAFile(t, os.Remove) }

// checkLossOfAFile expects a gap after lose has been applied to a file of the plan, until the file has been downloaded again.
func checkLossOfAFile(t *testing.T, lose func(path string) error) {
	o := newOffice(t)
	o.ben.GoOffline(t)
	damaged := 0
	err := filepath.WalkDir(o.ben.Folder, func(path string, entry fs.DirEntry, _ error) error {
		if info, err := os.Stat(path); err != nil || entry.IsDir() || info.Size() != int64(len(drawing)) {
			return nil
		}
		if content, _ := os.ReadFile(path); string(content) != drawing {
			return nil
		}
		damaged++
		return lose(path)
	})
	if err != nil || damaged != 1 {
		t.Fatal(damaged, err)
	}
	o.checkNow(o.ben, 1)
	if view := o.expect(o.ben, "missing_files"); !view.IsOffline || holdings(view.Responders[0]) != "Ben ok ok failed ok" {
		t.Errorf("%+v", view)
	}
	o.ben.GoOnline(t)
	o.expect(o.ben)
}

func TestReportsSurviveARestartAgeOfflineAndAddNoEdits(t *testing.T) {
	o := newOffice(t)
	reported := o.ana.Clock.Now()
	o.ana.Clock.Advance(time.Minute)
	if view := o.expect(o.ben); !view.Oldest.Equal(reported) || !view.Responders[0].ReportedAt.Equal(reported) {
		t.Errorf("an idle laptop has reported again: %+v", view)
	}
	o.checkNow(o.ben, 2)
	reported = o.ana.Clock.Now()
	o.ben.GoOffline(t)
	o.stop(o.cem)
	o.stop(o.ben)
	o.ana.Clock.Advance(3 * time.Hour)
	ben := o.ana.OpenFolder(t, o.ben.Folder)
	o.running = append(o.running, ben)
	view := o.expect(ben, "silent")
	if !view.IsOffline || !view.Oldest.Equal(reported) || view.Responders[1].Plan != "last_known" {
		t.Errorf("%+v", view)
	}
	if count := ben.Store().PendingCount(); count > 0 {
		t.Errorf("reporting has saved %d edits", count)
	}
	for _, want := range []bool{false, true} { // A weekend is not a lasting silence.
		if o.ana.Clock.Advance(60 * time.Hour); o.failsHealthCheck() != want {
			t.Errorf("the health check must fail: %v", want)
		}
	}
}

func TestANewLaptopGetsTheEarlierReports(t *testing.T) {
	o := newOffice(t)
	dora := o.ana.AddDesktop(t, "Dora")
	dora.CatchUpWith(t, o.ana)
	o.running = append(o.running, dora)
	o.expect(dora)
}

func TestADeviceCannotReportAboutAnother(t *testing.T) {
	o := newOffice(t)
	cem, body := o.cem.Health().Cluster, `{"number":9000000000000000,"at":"2026-10-23T12:00:00Z"}`
	forged, err := json.Marshal(map[string]any{"reports": []any{nil, map[string]any{
		"device": identity.DeviceRecord(o.ben.Services().Device), "body": json.RawMessage(body),
		"signature": cem.Replica().Trust.Device().Sign([]byte("holdfast-readiness/1\n" + body)),
	}}})
	if err != nil {
		t.Fatal(err)
	}
	cem.SendReadiness(record.DeviceID{}, string(forged))
	o.checkNow(o.cem, 2)
	o.expect(o.ana)
}

func TestUnknownIsNotReady(t *testing.T) {
	o := newOffice(t)
	ana, dora := o.ana, o.ana.Create(t, "person", apptest.Fields{"title": "Dora"})
	team := ana.CreateTeam(t, "Servers")
	ana.Create(t, "rota", apptest.Fields{
		"title": "Servers on call", "team": team, "members": []string{dora}, "zone": "Europe/Berlin", "first_hand_over": ana.Clock.Now(),
	})
	service := ana.Create(t, "service", apptest.Fields{"title": "ERP", "team": team})
	vacant := ana.Create(t, "plan_role", apptest.Fields{"title": "Storage"})
	ana.Create(t, "plan_step", apptest.Fields{
		"title": "Restore", "of_plan": o.plan, "step_role": vacant, "step_runbook": "runbooks/gone.md", "restores": []string{service},
	})
	view := o.expect(ana, "missing_runbook", "no_device", "vacant_role")
	if row := view.Responders[2]; holdings(row) != "Dora unknown unknown unknown unknown" || row.Duties[0] != "Servers on call" {
		t.Errorf("%+v", row)
	}
	ana.Clock.AdvanceDays(30)
	o.expect(ana, "channel_unproven", "missing_runbook", "no_device", "vacant_role")
}

// Reports go to every device, which is safe only while nothing that they describe can be restricted.
func TestReportsDescribeNoKindThatCanBeRestricted(t *testing.T) {
	for _, name := range []string{plan.KindPlan, plan.KindStep, plan.KindRole, identity.Person, identity.Device, channel.Kind} {
		kind, _ := itsm.Kinds().Kind(name)
		if _, canBeRestricted := kind.Field(record.FieldRestrictedTo); canBeRestricted {
			t.Errorf("a record of the kind %s can be restricted", name)
		}
	}
}

// channelStatus returns what the channel's own page shows.
func (o *office) channelStatus() overview.ConnectionJob {
	o.ana.Settle(o.t)
	return apptest.Get[overview.ConnectionBoard](o.t, o.ana, "/connections").Connections[0].Jobs[0]
}

// saveChannel saves the channel a second after everything before it.
func (o *office) saveChannel(request map[string]any) {
	o.ana.Clock.Advance(time.Second)
	apptest.Call[any](o.t, o.ana, http.MethodPut, "/channels/"+o.sms.Config.ID.String(), request)
	o.ana.Settle(o.t)
}

func deviceOf(app *apptest.App) string { return identity.DeviceRecord(app.Services().Device).String() }

func TestOnlyADeliveryAfterTheLastChangeAndFailedTestProvesAChannel(t *testing.T) {
	o := newOffice(t)
	expect := func(isFailing, isUnproven bool, codes ...string) {
		t.Helper()
		o.expect(o.ana, codes...)
		o.expect(o.cem, codes...)
		if job := o.channelStatus(); job.Trouble.IsZero() == isFailing || job.Unproven != isUnproven {
			t.Fatalf("the channel's page shows %+v", job)
		}
	}
	change := func(setting, value string) {
		request := o.sms.SaveRequest(deviceOf(o.ben), deviceOf(o.cem))
		delete(request, "secret")
		request["settings"].(map[string]any)[setting] = value
		o.saveChannel(request)
	}
	change("name", "Renamed") // The new sender makes the leader encrypt the secret again.
	expect(false, false)
	change("from", "+4915550100")
	expect(false, true, "channel_unproven")
	change("name", "Restored")
	o.sendTest()
	expect(false, false)
	o.saveChannel(o.sms.SaveRequest(deviceOf(o.ben), deviceOf(o.cem))) // Only the secret is new.
	expect(false, true, "channel_unproven")
	o.sendTest()
	expect(false, false)

	o.ana.Clock.Advance(time.Second)
	o.sms.SetFailing(true)
	test := apptest.Fields{"to": channelstest.Recipient(channel.HTTPSMS)}
	o.ana.AssertRefused(t, "/channels/"+o.sms.Config.ID.String()+"/test", test, "refused")
	expect(true, false, "channel_failed")
	apptest.AssertContains(t, o.ana.Body(t, o.path()), "test message failed (503")
	o.ana.Clock.Advance(25 * time.Hour)
	expect(false, true, "channel_unproven")
	o.sms.SetFailing(false)
	o.sendTest()
	expect(false, false)
}

func TestAChannelNeedsOneSenderThatReportsAndIsReached(t *testing.T) {
	o := newOffice(t)
	dora := o.ana.AddDesktop(t, "Dora")
	waittest.True(t, "Dora to reach the node", func() bool { return o.ana.Desk().IsAgent(dora.Actor().Person) })
	o.running = append(o.running, dora)
	doras := deviceOf(dora)
	setSenders := func(senders ...string) {
		request := o.sms.SaveRequest(senders...)
		delete(request, "secret")
		o.saveChannel(request)
	}
	expectCause := func(cause string) {
		t.Helper()
		waittest.For(t, cause, func() (string, bool) {
			view := o.expect(o.ana, "no_ready_sender")
			text := view.Gaps[0].Problem.String() + view.Gaps[0].Fix.String()
			return text, strings.Contains(text, cause) && !view.Channels[0].IsReady
		})
	}
	setSenders(doras)
	if view := o.expect(o.ana); len(view.Responders) != 2 || len(view.Channels[0].ReadySenders) != 1 {
		t.Errorf("%+v", view)
	}

	if err := dora.Health().Cluster.Listener().Close(); err != nil {
		t.Fatal(err)
	}
	o.checkNow(o.ana, 2)
	expectCause("(Dora) cannot be reached directly")
	o.stop(dora)
	o.saveChannel(o.sms.SaveRequest(doras))
	o.sendTest()
	expectCause("(Dora) lacks the channel's current settings or secret")
	o.ana.Clock.Advance(3 * time.Hour)
	expectCause("(Dora) is not reporting")

	setSenders(doras, deviceOf(o.ben))
	if via := o.expect(o.ana).Channels[0]; len(via.Senders) != 2 || len(via.ReadySenders) != 1 {
		t.Errorf("%+v", via)
	}
}
