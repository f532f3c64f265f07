//holdfast:serial

package module_test

import (
	"flag"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/itsm/discovery/discoverytest"
	"holdfast/backend/itsm/discovery/httpapi"
	discoveryservice "holdfast/backend/itsm/discovery/service"
)

var networkSize = flag.Int("devices", 8, "the size of the simulated network, from 8 to 254")

const (
	rangeID   = "0198c0de-0000-7000-8000-000000000038"
	rangePath = "/discovery/ranges/" + rangeID
)

func deviceOf(p *apptest.App) string { return identity.DeviceRecord(p.Services().Device).String() }

// officeRange uses neither ping, which every loopback address answers, nor DNS.
func officeRange(node *apptest.App, scope discovery.Scope) discoveryservice.SaveDiscoveryRange {
	return discoveryservice.SaveDiscoveryRange{
		Credentials: []discovery.SNMPCredential{discoverytest.Community},
		Settings: discoveryservice.DiscoverySettings{
			Name: "Office", Addresses: scope.Addresses, Port: scope.Port, Rate: 1000, Enabled: true, Node: deviceOf(node),
		},
	}
}

func save(t *testing.T, p *apptest.App, request discoveryservice.SaveDiscoveryRange) {
	t.Helper()
	apptest.Call[any](t, p, http.MethodPut, rangePath, request)
}

func scans(t *testing.T, p *apptest.App) []discoveryservice.DiscoveryScan {
	t.Helper()
	return apptest.Get[discoveryservice.DiscoveryRanges](t, p, "/discovery/ranges").Ranges[0].Scans
}

func runScans(t *testing.T, p *apptest.App) {
	t.Helper()
	p.AwaitLists(t.Context())
	if err := p.RunJob(t.Context(), "discovery"); err != nil {
		t.Fatal(err)
	}
}

func scanHere(t *testing.T, p *apptest.App) {
	t.Helper()
	apptest.Post[any](t, p, rangePath+"/scans", httpapi.StartDiscoveryScan{Here: true})
	runScans(t, p)
	if scan := scans(t, p)[0]; scan.Status != discovery.Completed || len(scan.Warnings) > 0 {
		t.Fatalf("the scan is %+v", scan)
	}
}

// findings requires that a number of findings have a state, and returns them.
func findings(t *testing.T, p *apptest.App, state string, want int) []discoveryservice.DiscoveryFinding {
	t.Helper()
	all := apptest.Get[discoveryservice.DiscoveryFindings](t, p, "/discovery/findings").Findings
	found := slices.DeleteFunc(slices.Clone(all), func(f discoveryservice.DiscoveryFinding) bool { return f.State != state })
	if len(found) != want {
		t.Fatalf("%d findings are %s, want %d: %+v", len(found), state, want, all)
	}
	return found
}

func review(t *testing.T, p *apptest.App, decision string, chosen ...discoveryservice.DiscoveryFinding) {
	t.Helper()
	request := discoveryservice.DiscoveryReview{Decision: decision}
	for _, f := range chosen {
		request.Findings = append(request.Findings, f.ID)
	}
	if result := apptest.Post[discoveryservice.DiscoveryReviewResult](
		t, p, "/discovery/findings/review", request,
	); result.Done != len(chosen) {
		t.Fatalf("%s: %+v", decision, result)
	}
}

func assertMap(t *testing.T, p *apptest.App, devices, links int) {
	t.Helper()
	if m := apptest.Get[discoveryservice.NetworkMap](t, p, "/discovery/map"); len(m.Devices) != devices || len(m.Links) != links {
		t.Fatalf("the map has %d devices and %d links, want %d and %d", len(m.Devices), len(m.Links), devices, links)
	}
}

func TestDiscoveryDrawsTheMapAndASecondRunChangesNothing(t *testing.T) {
	p, size := apptest.New(t), *networkSize
	_, port := discoverytest.Listen(t)
	network := discoverytest.Office(size)
	stop := discoverytest.Simulate(t, port, network)
	save(t, p, officeRange(p, discovery.Scope{Addresses: fmt.Sprint("127.0.38.1-", size), Port: port}))
	scanHere(t, p)
	assertMap(t, p, 0, 0)

	p.Stop(t)
	p = p.OpenFolder(t, p.Folder)
	found := findings(t, p, discoveryservice.StateNew, size)
	for i, f := range found {
		if f.Name != network[i].Name || f.Type != network[i].Type || f.Type == discovery.Printer && f.Levels[0].Percent != 25 {
			t.Errorf("%s was found as %+v", network[i].Type, f)
		}
	}
	neighbours := found[2].Differences[len(found[2].Differences)-1]
	apptest.AssertContains(t, neighbours.Label+" "+neighbours.There, "Connected to 00:00:5e:00:53:01, 00:00:5e:00:53:04")
	review(t, p, discoveryservice.Ignore, found[size-1])
	review(t, p, discoveryservice.Accept, found[:size-1]...)
	findings(t, p, discoveryservice.StateUnchanged, size-1)
	review(t, p, discoveryservice.Restore, findings(t, p, discoveryservice.StateIgnored, 1)...)
	review(t, p, discoveryservice.Accept, findings(t, p, discoveryservice.StateNew, 1)...)
	assertMap(t, p, size, size-1)

	stored := func() any {
		p.Settle(t)
		return append(p.Desk().Records().Find(asset.Asset, nil), p.Desk().Records().Find(discovery.KindFinding, nil)...)
	}
	before := stored()
	scanHere(t, p)
	review(t, p, discoveryservice.Accept, findings(t, p, discoveryservice.StateUnchanged, size)...)
	if !reflect.DeepEqual(before, stored()) {
		t.Error("the second run has edited an asset or a finding")
	}

	stop()
	network[1].Objects[discoverytest.Location], network[3].Objects[discoverytest.TonerLevel] = "4|Basement", "2|400"
	discoverytest.Simulate(t, port, network[:size-1])
	scanHere(t, p)
	outdated := discoveryservice.DiscoveryReview{Decision: discoveryservice.Accept, Findings: []string{found[1].ID}}
	p.AssertRefused(t, "/discovery/findings/review", outdated, "changed in the meantime")
	moved, missing := findings(t, p, discoveryservice.StateChanged, 1)[0], findings(t, p, discoveryservice.StateMissing, 1)[0]
	if d := moved.Differences; len(d) != 1 || d[0].Here != "Floor 1" || d[0].There != "Basement" {
		t.Errorf("the differences are %+v", d)
	}
	review(t, p, discoveryservice.Accept, moved, missing, findings(t, p, discoveryservice.StateReadings, 1)[0])
	p.Settle(t)
	p.RequireStatus(t, missing.Asset.ID, asset.Retired)
	findings(t, p, discoveryservice.StateUnchanged, size-1)
	findings(t, p, discoveryservice.StateMissing, 0)
	assertMap(t, p, size-1, size-2)
}

func TestLaptopScansOfflineAndAnotherDesktopReviews(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	ben, cem := node.AddDesktop(t, "Ben"), node.AddDesktop(t, "Cem")
	request := officeRange(node, discoverytest.StartSNMPD(t))
	request.Credentials[0] = discoverytest.User
	save(t, node, request)
	request.Credentials, request.Settings.Laptops = nil, []string{deviceOf(ben)}
	save(t, node, request)
	state := node.Record(t, rangeID)
	waittest.For(t, "the laptop's credentials", func() (error, bool) {
		_, err := ben.Services().Unseal(state)
		return err, err == nil
	})
	cem.CatchUpWith(t, node)
	if _, err := cem.Services().Unseal(state); err == nil {
		t.Error("another desktop can decrypt the credentials")
	}
	cem.AssertRefused(t, rangePath+"/scans", httpapi.StartDiscoveryScan{Here: true}, "may not scan")
	if response := ben.Request(t, http.MethodPut, rangePath, request); response.Code != http.StatusForbidden {
		t.Errorf("a technician has saved a range: %s", response.Body)
	}

	ben.GoOffline(t)
	scanHere(t, ben)
	review(t, ben, discoveryservice.Ignore, findings(t, ben, discoveryservice.StateNew, 1)...)
	apptest.Post[any](t, cem, rangePath+"/scans", httpapi.StartDiscoveryScan{})
	cem.WaitForText(t, "/discovery/ranges", discovery.Completed)
	findings(t, cem, discoveryservice.StateNew, 1)

	ben.GoOnline(t)
	ben.WaitCommitted(t)
	cem.CatchUpWith(t, node)
	cem.GoOffline(t)
	review(t, cem, discoveryservice.Accept, findings(t, cem, discoveryservice.StateIgnored, 1)...)
	cem.GoOnline(t)
	cem.WaitCommitted(t)
	findings(t, node, discoveryservice.StateUnchanged, 1)
	apptest.AssertContains(t, node.Body(t, "/conflicts"), `"total":0`)
	secret := node.Record(t, connection.SecretID(uuid.MustParse(rangeID)).String()).Shown(connection.FieldSealed)
	apptest.AssertOmits(t, node.Body(t, "/discovery/ranges")+string(secret), discoverytest.User.AuthPassword)

	request.Settings.Laptops = nil
	save(t, node, request)
	node.WaitForText(t, "/discovery/ranges", "can still decrypt")
}

func TestIgnoredDeviceStaysIgnoredWhenItIsIdentifiedOrFoundInAnotherRange(t *testing.T) {
	p := apptest.New(t)
	request := officeRange(p, discoverytest.StartSNMPD(t))
	scanAs := func(user, path string) {
		request.Credentials[0] = discoverytest.User
		request.Credentials[0].User = user
		apptest.Call[any](t, p, http.MethodPut, path, request)
		apptest.Post[any](t, p, path+"/scans", httpapi.StartDiscoveryScan{})
		runScans(t, p)
		p.Clock.AdvanceDays(1)
	}
	scanAs("unknown", rangePath)
	review(t, p, discoveryservice.Ignore, findings(t, p, discoveryservice.StateNew, 1)...)
	scanAs(discoverytest.User.User, rangePath)
	findings(t, p, discoveryservice.StateNew, 0)

	request.Settings.Name = "Servers"
	scanAs(discoverytest.User.User, "/discovery/ranges/"+uuid.NewString())
	ignored := findings(t, p, discoveryservice.StateIgnored, 1)[0]
	if ignored.Name != "files-1" || ignored.Range != "Servers" {
		t.Errorf("the finding is not that of the newest scan: %+v", ignored)
	}
	review(t, p, discoveryservice.Restore, ignored)
	findings(t, p, discoveryservice.StateNew, 1)
}

func TestScheduleRunsOnlyWhenScansAreAllowed(t *testing.T) {
	p := apptest.New(t)
	request := officeRange(p, discoverytest.StartSNMPD(t))
	request.Settings.Enabled, request.Settings.IntervalHours = false, 48
	expect := func(want int) {
		t.Helper()
		p.RunJobs(t, "discovery")
		if got := scans(t, p); len(got) != want || want > 0 && got[0].WithSNMP != 1 {
			t.Fatalf("got %+v, want %d scans", got, want)
		}
		p.Clock.AdvanceDays(1)
	}
	save(t, p, request)
	p.AssertRefused(t, rangePath+"/scans", httpapi.StartDiscoveryScan{}, "turned off")
	expect(0)
	request.Settings.Enabled = true
	save(t, p, request)
	for day := range 12 {
		expect(min(1+day/2, 5)) // older scans are archived
	}
	apptest.Post[any](t, p, rangePath+"/archive", nil)
	findings(t, p, discoveryservice.StateNew, 0)
}

func TestCredentialsDoNotFollowAnEditedRange(t *testing.T) {
	p := apptest.New(t)
	_, port := discoverytest.Listen(t)
	request := officeRange(p, discovery.Scope{Addresses: "127.0.38.1-2", Port: port})
	save(t, p, request)
	request.Credentials, request.Settings.Exclusions = nil, "127.0.38.2"
	save(t, p, request)
	request.Settings.Addresses = "127.0.0.1"
	apptest.AssertContains(t, p.Request(t, http.MethodPut, rangePath, request).Body.String(), "credentials again")

	p.Set(t, rangeID, discovery.FieldAddresses, request.Settings.Addresses)
	apptest.Post[any](t, p, rangePath+"/scans", httpapi.StartDiscoveryScan{})
	runScans(t, p)
	apptest.AssertContains(t, p.Body(t, "/discovery/ranges"), discovery.Failed, "credentials again")
}

func TestCancelStopsARunningScan(t *testing.T) {
	p := apptest.New(t)
	request := officeRange(p, discoverytest.StartSNMPD(t))
	request.Settings.Rate = 1
	save(t, p, request)
	scan := apptest.Post[discoveryservice.DiscoveryScan](t, p, rangePath+"/scans", httpapi.StartDiscoveryScan{})
	p.WaitForText(t, "/discovery/ranges", discovery.Running)
	apptest.Post[any](t, p, "/discovery/scans/"+scan.ID+"/cancel", nil)
	runScans(t, p) // waits for the running scan
	if scan = scans(t, p)[0]; scan.Status != discovery.Cancelled || scan.Done > 0 {
		t.Errorf("the scan is %+v", scan)
	}
}
