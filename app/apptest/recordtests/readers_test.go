package recordtests_test

import (
	"bufio"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Every planted text has both markers, so that a request can search for one while the response is checked for the other.
const (
	marker      = "Zebracorn"
	otherMarker = "Wombatique"
	plantedText = marker + " " + otherMarker
)

// readersSite is a desktop that is its site's node. Its own person and Olga are administrators outside the team HR, and Hanna is one in it.
type readersSite struct {
	*apptest.App
	member            *apptest.App
	hanna, olga, team string
}

// newReadersSite returns such a site without restricted records.
func newReadersSite(t *testing.T) readersSite {
	t.Helper()
	s := readersSite{App: apptest.New(t)}
	s.hanna, s.olga = s.addPerson(t, "Hanna", "administrator"), s.addPerson(t, "Olga", "administrator")
	s.team = s.Create(t, "team", apptest.Fields{"title": "HR", "members": []string{s.hanna}})
	s.Settle(t)
	s.member = s.As(s.hanna)
	return s
}

// addPerson creates an active person with a role.
func (s readersSite) addPerson(t *testing.T, name, role string) string {
	t.Helper()
	return s.Create(t, "person", apptest.Fields{"title": name, "active": true, "roles": []string{role}})
}

// plant creates a restricted record with the markers in its title, a note and a file. It returns the ids of record and attachment.
func (s readersSite) plant(t *testing.T, kind string, fields apptest.Fields) (id, item string) {
	t.Helper()
	fields["title"], fields[record.FieldRestrictedTo] = plantedText, s.team
	id = s.member.Create(t, kind, fields)
	s.member.Comment(t, id, "notes", "About "+plantedText)
	return id, s.member.AttachItem(t, id, plantedText+".txt", "text/plain", []byte("The file on "+plantedText))
}

// incidentOf returns the required fields of an incident, without its title.
func incidentOf(requester string) apptest.Fields {
	return apptest.Fields{"caller": requester, "channel": "phone"}
}

func TestNoRouteRevealsARestrictedRecordToOutsiders(t *testing.T) {
	testtier.Slow(t)
	s := newReadersSite(t)
	incident, item := s.plant(t, "incident", incidentOf(s.olga))
	problem, _ := s.plant(t, "problem", apptest.Fields{})
	change, _ := s.plant(t, "change", apptest.Fields{"type": "normal"})
	open := s.member.CreateIncident(t, apptest.Fields{"title": "Printer jams"})
	later := s.member.CreateIncident(t, apptest.Fields{"title": plantedText})
	s.member.Set(t, later, record.FieldRestrictedTo, s.team)
	apptest.Post[any](t, s.member, "/records/"+open+"/links", apptest.Fields{"to": incident, "as": "relates_to"})
	apptest.Post[any](t, s.member, "/records/"+problem+"/links", apptest.Fields{"to": open, "as": "causes"})
	number := waitForNumber(t, s.member, incident)
	s.member.Comment(t, open, "notes", "See "+number)
	audited := s.Create(t, "audit", apptest.Fields{
		"title": "Year", "audited_from": s.Clock.Day(-9), "audited_until": s.Clock.Day(1), "sample_lists": []string{"Incidents"},
		"sample_seed": "7", "sample_size": 9, "owner": s.olga,
	})
	s.Settle(t)

	walk := routeWalk{
		describedRoutes: apptest.Get[describedRoutes](t, s.App, "/openapi.json"), item: item,
		ids: []string{incident, problem, change, later, open, audited, s.olga}, guesses: []string{incident, number, marker},
		names: []string{number}, kinds: []string{"incident", "problem", "change"},
	}
	for _, metric := range apptest.Get[reportingservice.MetricList](t, s.App, "/reports").Figures {
		walk.names = append(walk.names, metric.Name)
	}
	seen := revealing(t, s.member, walk.probes(false), marker, otherMarker)
	for _, operation := range []string{
		"get-record", "list-records", "list-tickets", "get-board", "search", "list-links", "record-history", "history", "record-paper",
		"attachment-content", "export-records", "export", "export-history", "audit-pack", "personal-data", "report", "numbered",
	} {
		if seen[operation] == "" {
			t.Errorf("a member finds no marker through %s, only through %v", operation, slices.Sorted(maps.Keys(seen)))
		}
	}
	before := s.CommittedRecord(t, incident).Changed
	for name, outsider := range map[string]*apptest.App{
		"the device's own person":                   s.App,
		"a person in a browser":                     s.InBrowser(s.olga),
		"a member's phone":                          s.OnPhone(s.hanna).App,
		"an outsider's token":                       s.WithToken(s.olga, site.Scope{Write: true, Restricted: true}),
		"a member's token that does not cover them": s.WithToken(s.hanna, site.Scope{Write: true}),
	} {
		for _, request := range revealing(t, outsider, walk.probes(false), marker, otherMarker) {
			t.Errorf("%s finds a marker: %s", name, request)
		}
	}
	writes := slices.DeleteFunc(walk.probes(true), func(p probe) bool {
		return p.method == http.MethodGet || strings.Contains(p.path+" "+fmt.Sprint(p.body), marker) // later responses would repeat it
	})
	for _, request := range revealing(t, s.InBrowser(s.olga), writes, otherMarker) {
		t.Errorf("a write reveals a marker: %s", request)
	}
	if after := s.CommittedRecord(t, incident).Changed; after != before {
		t.Errorf("an outsider has edited the record: %+v", after)
	}
}

// countPattern matches what a response counts or lists.
var countPattern = regexp.MustCompile(`"(total|count|id)":[^,}]+`)

func TestCountsAndMetricsLeaveOutRestrictedRecords(t *testing.T) {
	s := newReadersSite(t)
	s.member.CreateIncident(t, apptest.Fields{"title": "Printer jams"})
	paths := []string{"/records?kind=incident", "/board?kind=incident&by=status", "/search?q=" + marker}
	counts := func(reader *apptest.App) (all []string) {
		for _, path := range paths {
			all = append(all, countPattern.FindAllString(reader.Body(t, path), -1)...)
		}
		return append(all, reader.ReportText(t, "created"), fmt.Sprint(apptest.Get[api.Status](t, reader, "/status").Records))
	}
	s.Settle(t)
	before := counts(s.App)
	s.plant(t, "incident", incidentOf(s.olga))
	s.Settle(t)
	if forMember := counts(s.member); slices.Equal(forMember, before) { // also fills the caches
		t.Errorf("a member still counts %q", forMember)
	}
	if after := counts(s.App); !slices.Equal(after, before) {
		t.Errorf("an outsider counted %q, and now counts %q", before, after)
	}
}

func TestOutsidersCannotEditARestrictedRecord(t *testing.T) {
	s := newReadersSite(t)
	id, _ := s.plant(t, "incident", incidentOf(s.olga))
	s.Settle(t)
	note := apptest.Fields{"op": "append", "field": "notes", "value": apptest.Fields{"text": "Intruding"}}
	s.AssertRefused(t, "/records/"+id+"/changes", apptest.EditBody(note), `"restricted"`)
	s.Request(t, http.MethodPost, "/records/changes", apptest.Fields{"records": []string{id}, "changes": []any{note}})
	exported := s.member.Request(t, http.MethodPost, "/exports", nil).Body.String()
	planned := s.PlanImport(t, strings.ReplaceAll(exported, plantedText, "Intruding"))
	apptest.AssertOmits(t, s.Body(t, "/imports/"+planned.ID), marker)
	s.RunImport(t, planned.ID)
	apptest.AssertOmits(t, s.member.Body(t, "/records/"+id), "Intruding")
}

func TestServicesForNobodyAndForARequester(t *testing.T) {
	s := newReadersSite(t)
	own, _ := s.plant(t, "incident", incidentOf(s.olga))
	foreign, _ := s.plant(t, "incident", incidentOf(s.hanna))
	s.Settle(t)
	s.AwaitLists(t.Context())
	olga, hanna := uuid.MustParse(s.olga), uuid.MustParse(s.hanna)
	for name, c := range map[string]struct {
		services *site.Services
		sees     []string
	}{
		"background code": {s.Services(), []string{own, foreign}},
		"a member":        {s.Services().As(olga).As(hanna), []string{own, foreign}},
		"an outsider":     {s.Services().As(olga), nil},
		"the requester":   {s.Services().AsRequester(olga), []string{own}},
		"nobody":          {s.Services().As(hanna).WithoutRestricted(), nil},
		"a node's owner":  {s.Services().As(record.ID{}), nil},
	} {
		for _, id := range []string{own, foreign} {
			state, err := c.services.Desk.Store().Committed(uuid.MustParse(id))
			want := slices.Contains(c.sees, id)
			if err != nil || state.IsPlaceholder() == want || c.services.HasRecord(id) != want {
				t.Errorf("%s: %+v, %v", name, state, err)
			}
		}
	}
}

func TestEventsDoNotNameRestrictedRecords(t *testing.T) {
	s := newReadersSite(t)
	hidden, _ := s.plant(t, "incident", incidentOf(s.olga))
	open := s.member.CreateIncident(t, apptest.Fields{"title": "Printer jams"})
	s.Settle(t)
	for person, isMember := range map[string]bool{s.hanna: true, s.olga: false} {
		server := httptest.NewServer(web.ServeAs(s.Handler(), site.Principal{Person: uuid.MustParse(person), Channel: site.Browser}))
		t.Cleanup(server.Close)
		request, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL+web.Base+"/events", nil)
		response, err := server.Client().Do(request)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		s.member.Comment(t, hidden, "notes", "More")
		// The hub merges waiting events, so the visible record is edited until an event names it.
		var events string
		for lines := bufio.NewScanner(response.Body); !strings.Contains(events, open) && lines.Scan(); {
			if events += lines.Text(); lines.Text() != "" {
				s.member.Comment(t, open, "notes", "More")
			}
		}
		if strings.Contains(events, hidden) != isMember || !strings.Contains(events, open) {
			t.Errorf("as a member: %t: %s", isMember, events)
		}
	}
}

func TestEveryRouteHasAClass(t *testing.T) {
	s := newReadersSite(t)
	inBrowser, script := s.InBrowser(s.olga), s.WithToken(s.olga, site.Scope{Write: true})
	for full, routes := range apptest.Get[describedRoutes](t, s.App, "/openapi.json").Paths {
		for method, route := range routes {
			path, method := pathParameter.ReplaceAllString(strings.TrimPrefix(full, web.Base), "1"), strings.ToUpper(method)
			if route.Access == "" {
				t.Errorf("%s is local only by default; list it in its module's Classes", route.OperationID)
			}
			if route.Access == "phone" {
				for _, other := range []*apptest.App{s.App, inBrowser, script} {
					apptest.AssertContains(t, other.Request(t, method, path, nil).Body.String(), "only to a paired phone")
				}
				continue
			}
			apptest.AssertContains(t, s.OnPhone(s.olga).Request(t, method, path, nil).Body.String(), "not available in the phone app")
			if route.Access == "local" {
				apptest.AssertContains(t, inBrowser.Request(t, method, path, nil).Body.String(), `"code":"local_only"`)
			}
			if !strings.HasSuffix(route.Access, "token") {
				apptest.AssertContains(t, script.Request(t, method, path, nil).Body.String(), "serves only the operations on records")
			}
		}
	}
	apptest.AssertOmits(t, inBrowser.Body(t, "/setup"), s.DataFolder())
	apptest.AssertContains(t, inBrowser.Body(t, "/setup"), "Olga")
	s.Set(t, s.olga, "active", false)
	apptest.AssertContains(t, s.OnPhone(s.olga).Body(t, "/phone/session"), "Your account is inactive")
	for _, path := range []string{"/me", "/drafts", "/events", "/manual"} {
		for _, refused := range []*apptest.App{inBrowser, s.InBrowser(uuid.NewString()), s.InBrowser(uuid.Nil.String())} {
			if status, body := refused.Fetch(t, path); status != http.StatusForbidden {
				t.Errorf("%s: %d %s", path, status, body)
			}
		}
	}
}

func TestATokenIsLimitedToItsScope(t *testing.T) {
	s := newReadersSite(t)
	hidden, _ := s.plant(t, "incident", incidentOf(s.olga))
	incident := s.CreateIncident(t, apptest.Fields{"title": "Printer jams", "caller": s.olga})
	problem := s.Create(t, "problem", apptest.Fields{"title": "Printer wears out"})
	s.Settle(t)
	script := s.WithToken(s.hanna, site.Scope{Write: true, Kinds: []string{"incident"}})
	apptest.AssertContains(t, script.Body(t, "/records/"+incident), "Printer jams", "Olga")
	apptest.AssertContains(t, script.Body(t, "/search?q=Printer"), "Printer jams")
	apptest.AssertOmits(t, script.Body(t, "/search?q=Printer")+script.Body(t, "/tickets?view=all"), "wears out", marker)
	for _, path := range []string{"/records/" + problem, "/records?kind=problem", "/records/export?kind=person", "/reports/created"} {
		apptest.AssertContains(t, script.Body(t, path), "limited to other record types")
	}
	script.AssertRefused(t, "/records/problem", apptest.CreateBody("title", "Another"), "limited to other record types")
	script.CreateIncident(t, apptest.Fields{"title": "Backup failed"})
	reader := s.WithToken(s.hanna, site.Scope{Restricted: true})
	apptest.AssertContains(t, reader.Body(t, "/records/"+hidden)+reader.Body(t, "/records/"+problem), marker, "wears out")
	reader.AssertRefused(t, "/records/problem", apptest.CreateBody("title", "Another"), "read-only")
}

func TestAPersonInABrowserActsWithTheirOwnRights(t *testing.T) {
	s := newReadersSite(t)
	requester, administrator := s.InBrowser(s.addPerson(t, "Rita", "requester")), s.InBrowser(s.olga)
	s.Settle(t)
	rename := "/sync/devices/" + s.Services().Device.String() + "/name"
	file := apptest.Fields{"text": "require_permission: false\n", "base": s.DraftCommit(t, "roles.yaml")}
	for _, p := range []probe{
		{method: http.MethodPut, path: rename, body: apptest.Fields{"name": "Front desk"}},
		{method: http.MethodPost, path: "/sync/invites", body: apptest.Fields{"role": "desktop"}},
		{method: http.MethodPost, path: "/imports", body: imports.ImportRequest{Name: "a.csv", Size: 1, As: imports.ImportAuto}},
		{method: http.MethodPut, path: "/config/file?path=access/exports.yaml", body: file},
		{method: http.MethodPost, path: "/config/publish", body: apptest.Fields{"message": "Open the exports"}},
	} {
		if response := requester.Request(t, p.method, p.path, p.body); response.Code != http.StatusForbidden {
			t.Errorf("a requester: %s: %d %s", p.path, response.Code, response.Body)
		}
		apptest.Call[any](t, administrator, p.method, p.path, p.body)
	}
	s.Settle(t)
	apptest.AssertContains(t, s.Body(t, "/config/log?limit=1"), "Olga")
	if author := s.CommittedRecord(t, record.ID(s.Services().Device).String()).Origin("title").Author; author.String() != s.olga {
		t.Errorf("the device was renamed by %s", author)
	}
}

func TestExportsNeedAPermissionUnlessTheConfigurationSaysOtherwise(t *testing.T) {
	s := newReadersSite(t)
	technician, requester := s.As(s.addPerson(t, "Tom", "technician")), s.As(s.addPerson(t, "Rita", "requester"))
	manager := s.As(s.addPerson(t, "Mia", "service-manager"))
	audited := s.Create(t, "audit", apptest.Fields{"title": "Year", "audited_from": s.Clock.Day(-9), "audited_until": s.Clock.Day(1)})
	s.Settle(t)
	allowed := func(reader *apptest.App) (count int) {
		for _, route := range []string{
			"GET /records/export?kind=incident", "POST /exports", "POST /audits", "GET /audits/" + audited + "/pack",
			"GET /personal-data?also=Olga", "GET /personal-data/file?also=Olga",
		} {
			if method, path, _ := strings.Cut(route, " "); reader.Request(t, method, path, nil).Code == http.StatusOK {
				count++
			}
		}
		return count
	}
	if got := []int{allowed(requester), allowed(technician), allowed(manager)}; !slices.Equal(got, []int{0, 1, 6}) {
		t.Errorf("on a new site, a requester, a technician and a service manager may use %v routes", got)
	}
	const warning = `"name":"export_permissions"`
	s.PublishFile(t, "access/exports.yaml", "") // as on a site that an earlier release created
	if got := []int{allowed(requester), allowed(technician), allowed(manager)}; !slices.Equal(got, []int{0, 1, 6}) {
		t.Errorf("without the file, a requester, a technician and a service manager may use %v routes", got)
	}
	apptest.AssertOmits(t, s.Body(t, "/sync/care"), warning)

	s.PublishFile(t, "access/exports.yaml", "require_permission: false\n")
	if got := allowed(requester); got != 6 || !apptest.Get[site.Me](t, requester, "/me").May["record.export"] {
		t.Errorf("with the permissions turned off, a requester may use %d routes", got)
	}
	apptest.AssertContains(t, s.Body(t, "/sync/care"), warning, "Configuration → Export permissions")
	apptest.AssertOmits(t, technician.Body(t, "/sync/care"), warning)

	s.PublishFile(t, "access/exports.yaml", "")
	s.PublishFile(t, "rights/ours.yaml", "rights:\n  - {role: requester, may: [list.export]}\n")
	apptest.AssertContains(t, s.Body(t, "/sync/care"), warning, "Requester", "Configuration → Roles")

	apptest.AssertOmits(t, s.Body(t, "/sync/care"), "outdated_roles")
	s.PublishFile(t, "rights/roles.yaml", "rights: []\n") // as in the first release
	apptest.AssertContains(t, s.Body(t, "/sync/care"), "outdated_roles", "New in the starter pack")
}

func TestAnOutsidersHistoryVerifiesWithoutARecordThatWasRestrictedLater(t *testing.T) {
	s := newReadersSite(t)
	s.plant(t, "incident", incidentOf(s.olga))
	later := s.member.CreateIncident(t, apptest.Fields{"title": marker})
	s.member.Set(t, later, record.FieldRestrictedTo, s.team)
	isExcerpt := func() bool {
		history := s.Request(t, http.MethodPost, "/audits", nil).Body
		apptest.AssertOmits(t, decoded(history.Bytes()), marker)
		report, err := audit.Verify(history)
		if err != nil {
			t.Fatal(err)
		}
		return report.Head.IsExcerpt()
	}
	waittest.Equal(t, "whether the history is an excerpt", false, func() bool {
		defer s.RunJobs(t) // they transfer the record, and erase what it leaves behind
		return isExcerpt()
	})
}

func TestAnAuditPackHoldsOnlyItsScope(t *testing.T) {
	p := apptest.New(t)
	control := p.Create(t, "control", apptest.Fields{"title": "Restore"})
	p.Create(t, "control", apptest.Fields{"title": marker})
	p.CreateIncident(t, apptest.Fields{"title": marker})
	p.Set(t, control, "title", "Restore monthly")
	id := p.Create(t, "audit", apptest.Fields{
		"title": "Year", "audited_from": p.Clock.Day(-9), "audited_until": p.Clock.Day(1), "controls": []string{control},
	})
	p.Settle(t)
	_, pack := p.Fetch(t, "/audits/"+id+"/pack")
	apptest.AssertOmits(t, decoded(pack), marker)
	report, err := audit.VerifyPack(pack)
	if err != nil || !report.Head.IsExcerpt() || len(report.Spaces) != 1 || report.Spaces[0].Commits != 3 {
		t.Errorf("%+v, %v", report, err)
	}
}

func TestAnAuditPackHasRestrictedRecordsOnlyOnRequest(t *testing.T) {
	p := apptest.New(t)
	team := p.Create(t, "team", apptest.Fields{"title": "HR", "members": []string{p.Actor().Person.String()}})
	p.Settle(t)
	waitForNumber(t, p, p.CreateIncident(t, apptest.Fields{"title": marker, "restricted_to": team}))
	id := p.Create(t, "audit", apptest.Fields{
		"title": "Year", "audited_from": p.Clock.Day(-9), "audited_until": p.Clock.Day(1), "sample_lists": []string{"Incidents"},
		"sample_size": 5, "sample_seed": "1",
	})
	p.Settle(t)
	_, pack := p.Fetch(t, "/audits/"+id+"/pack")
	apptest.AssertOmits(t, decoded(pack), marker)
	_, pack = p.Fetch(t, "/audits/"+id+"/pack?restricted=true")
	apptest.AssertContains(t, decoded(pack), marker)
}
