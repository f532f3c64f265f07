//holdfast:serial

package lineagetest

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/web"
)

type object = apptest.Fields

type reference struct{ ID string }

const (
	berlin, paris = "BER", "PAR"
	orderForm     = "label: Chair\nservices: ['*']\ntitle: Chair\nquestions: [{key: why, label: Why, type: text}]\n" +
		"approval: {days: 5, groups: [{label: Owner, owner: true}]}\ntasks: [{key: deliver, label: Deliver}]\n"
)

// office is a running organisation that many sequences use, one after another. Ana's device is the leader. Ben's laptop syncs both sites,
// and Cem's only Paris.
type office struct {
	t             *testing.T
	ana, ben, cem *apptest.App
	requesters    map[string]*requester // by name
	service, team string
	routes        []string // every GET route that needs only an id and answers with JSON
	trials        int
}

type requester struct {
	*portaltest.Visitor
	name, id string
}

// sequential hides the type of a test, so that apptest does not make it parallel.
type sequential struct{ *testing.T }

func newOffice(t *testing.T) *office {
	site := mailtest.NewMailSite(sequential{t}, apptest.Joinable(), apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	o := &office{t: t, ana: site.App, requesters: map[string]*requester{}}
	o.ana.Create(t, "site", object{"title": "Paris", "code": paris})
	signIn := portaltest.Login(t, site)
	for _, name := range []string{"Otto", "Rita"} {
		address := strings.ToLower(name) + "@k.example"
		id := o.ana.Create(t, "person", object{"title": name, "email": address})
		o.ana.Settle(t)
		o.requesters[name] = &requester{signIn(address), name, id}
	}
	o.ana.CommitEdit(t, site.Mailbox, object{"op": "archive"}) // polling it would cost more than the sequences
	o.service, o.team = o.ana.CreateLiveService(t, "Furniture"), o.ana.Create(t, "team", object{"title": "Service desk"})
	o.ana.PublishFile(t, "forms/chair.yaml", orderForm)
	o.addLaptops()
	o.findRoutes()
	o.sync()
	return o
}

func (o *office) addLaptops() {
	o.ben, o.cem = o.ana.AddDesktop(o.t, "Ben"), o.ana.OpenFolder(o.t, o.t.TempDir())
	o.ana.Promote(o.t, o.ben)
	sites := object{"site": berlin, "sites": []string{paris}}
	apptest.Call[any](o.t, o.ana, http.MethodPut, "/sync/devices/"+o.ben.Services().Device.String()+"/sites", sites)
	waittest.True(o.t, "Ben's laptop to sync Paris", func() bool { return o.ben.Desk().SyncsSite(paris) })
	invite := apptest.Post[struct{ Text string }](o.t, o.ana, "/sync/invites", object{"role": "desktop", "site": paris, "hours": 1})
	if _, err := o.cem.Join(o.t.Context(), api.JoinOptions{Invite: invite.Text, Person: "Cem"}); err != nil {
		o.t.Fatal(err)
	}
}

// expensiveRoutes show a person's permissions and the canned responses, which no sequence changes.
var expensiveRoutes = []string{"/people/{id}/access", "/records/{id}/replies"}

func (o *office) findRoutes() {
	type operation struct {
		Parameters []struct{ Required bool }
		Responses  map[string]struct{ Content object }
	}
	paths := apptest.Get[struct {
		Paths map[string]map[string]operation
	}](o.t, o.ana, "/openapi.json").Paths
	for _, path := range slices.Sorted(maps.Keys(paths)) {
		get := paths[path]["get"]
		required := slices.DeleteFunc(get.Parameters, func(p struct{ Required bool }) bool { return !p.Required })
		route, isJSON := strings.TrimPrefix(path, web.Base), get.Responses["200"].Content["application/json"] != nil
		if strings.Contains(route, "{id}") && len(required) == 1 && isJSON && !slices.Contains(expensiveRoutes, route) {
			o.routes = append(o.routes, route)
		}
	}
}

var spaces = []record.Space{record.SiteSpace(berlin), record.Organisation, record.SiteSpace(paris)}

func (o *office) commits() (sum uint64) {
	for _, space := range spaces {
		sum += o.ana.Store().Frontier(space).Commit
	}
	return sum
}

// runJobs lets the leader finish whatever follows from the committed edits.
func (o *office) runJobs() {
	for before := uint64(0); ; {
		o.ana.Settle(o.t)
		if before == o.commits() {
			return
		}
		before = o.commits()
		if err := o.ana.RunDueJobs(o.t.Context()); err != nil {
			o.t.Fatal(err)
		}
	}
}

// sync waits until nothing is left to do, and each laptop has the commits of its sites.
func (o *office) sync() {
	o.ben.WaitCommitted(o.t)
	o.runJobs()
	for laptop, held := range map[*apptest.App][]record.Space{o.ben: spaces, o.cem: spaces[1:]} {
		for _, space := range held {
			want := o.ana.Store().Frontier(space).Commit
			waittest.True(o.t, fmt.Sprint("the commits of ", space), func() bool { return laptop.Store().Frontier(space).Commit >= want })
		}
	}
}
