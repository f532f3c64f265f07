package counttest

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

type object = apptest.Fields

const resolutionTarget = 25 * time.Minute

// office is a site where Ana works at random. Tom is outside her confidential team, and Eva reports the tickets.
type office struct {
	*apptest.App
	t                            *testing.T
	random                       *rand.Rand
	ana, tom, eva, team, service string
	plan                         string
	pumps                        [2]string
	portal                       func(page string) string

	created  int
	focus    string                   // the title of the record that was worked on last
	compared map[string]items         // by kind, as of the last comparison
	timeOpen map[string]time.Duration // by title, which a move and a conversion keep
	causeOf  map[string]string        // the change by the title of an incident
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newOffice(t *testing.T, seed uint64) *office {
	o := &office{
		App: apptest.New(t, apptest.FrozenAt(apptest.OfficeStart)), t: t, random: rand.New(rand.NewPCG(seed, 0)),
		timeOpen: map[string]time.Duration{}, causeOf: map[string]string{}, compared: map[string]items{},
	}
	for file, kind := range map[string]string{"standard": "incident", "request": "request"} {
		policy := fmt.Sprintf("label: %s\nkind: %s\ndefault: true\ncalendar: always\npromises:\n", file, kind)
		for priority := range 5 {
			policy += fmt.Sprintf("  - {priority: \"%d\", resolution: %.0f minutes}\n", priority+1, resolutionTarget.Minutes())
		}
		o.PublishFile(t, "sla/"+file+".yaml", policy)
	}
	o.ana, o.team, o.service = o.Actor().Person.String(), o.CreateTeam(t, "HR", o.App), o.Create(t, "service", object{"title": "VPN"})
	o.tom = o.Create(t, "person", object{"title": "Tom", "active": true, "roles": []string{"administrator"}})
	o.eva = o.Create(t, "person", object{"title": "Eva", "email": "eva@northlake.example"})
	o.Create(t, "site", object{"title": "Berlin", "code": "BER"})
	o.openPortal()
	o.planMaintenance()
	return o
}

// openPortal issues Eva's session with the test's secret, because every way of signing in needs another server.
func (o *office) openPortal() {
	settings, secret := o.Create(o.t, "portal", object{"title": "Help"}), []byte("test")
	handler := portal.New(portal.Config{Node: o.GatewayNode, Secret: secret, Address: "http://localhost/portal/"})
	o.portal = func(page string) string {
		session := base64.RawURLEncoding.EncodeToString([]byte(o.Clock.Day(2) + " " + o.eva))
		signature := hmac.New(sha256.New, secret)
		signature.Write([]byte("portal " + settings + "holdfast_visitor " + session))
		request, response := httptest.NewRequest(http.MethodGet, "http://localhost/portal/"+page, nil), httptest.NewRecorder()
		request.Header.Set("Cookie", fmt.Sprintf("holdfast_visitor=%s.%x", session, signature.Sum(nil)))
		handler.ServeHTTP(response, request)
		return response.Body.String()
	}
}

func (o *office) kind(name string) *record.Kind {
	kind, _ := o.Desk().Kinds().Kind(name)
	return kind
}

func pick[T any](o *office, all ...T) T { return all[o.random.IntN(len(all))] }

// create adds a record. Tickets are reported now; other records are imported in any status, whatever their workflow requires.
func (o *office) create(name string) {
	o.created++
	kind, title := o.kind(name), fmt.Sprintf("Work %03d", o.created)
	if (item{kind: name}).isTicket() {
		o.Create(o.t, name, object{
			"title": title, "description": "Please help", "caller": o.eva, "channel": "phone", "assignee": pick(o, o.ana, o.tom),
		})
		return
	}
	machine, _ := o.Desk().Workflow(name)
	status := pick(o, machine.States()...).Key
	fields := map[string]record.Value{kind.Title: record.Text(title)}
	if name == "change" {
		status = pick(o, status, "review", "closed", "closed")
		fields["close_code"] = record.Text(pick(o, "successful", "successful", "unsuccessful"))
		fields["end"] = record.Instant(clock.At(o.Clock.Now().AddDate(0, 0, pick(o, -1, -100))))
	}
	if name == "inspection" {
		status = pick(o, status, "open", "open")
		fields["maintenance_plan"] = record.Ref(uuid.MustParse(o.plan))
		fields["inspected_asset"] = record.Ref(uuid.MustParse(pick(o, o.pumps[:]...)))
	}
	fields[statusField(kind)] = record.Text(status)
	if _, isDated := kind.Field("due_on"); isDated {
		fields["due_on"] = record.Instant(clock.At(o.Clock.Now().Truncate(24*time.Hour).AddDate(0, 0, pick(o, -1, 0, 1))))
	}
	if field := responsibleField(kind); field != "" && pick(o, true, false) {
		fields[field] = record.Ref(o.Actor().Person)
	}
	draft, _, err := o.Desk().CreationDraft(desk.Actor{Site: "LYO"}, desk.Creation{Kind: name, Action: desk.ActionImport, Fields: fields})
	must(o.t, err)
	_, err = o.Store().Append(o.t.Context(), draft)
	must(o.t, err)
}

// post reports whether a request was accepted. Random work is often refused, and must then change no count.
func (o *office) post(path string, body object) bool {
	response := o.Request(o.t, http.MethodPost, path, body)
	if response.Code >= http.StatusInternalServerError {
		o.t.Fatalf("%s %v: %s", path, body, response.Body)
	}
	return response.Code == http.StatusOK
}

func (o *office) edit(i item, change object) bool {
	return o.post("/records/"+i.id+"/changes", apptest.EditBody(change))
}

func (o *office) set(i item, field string, value any) bool {
	return o.edit(i, object{"op": "set", "field": field, "value": value})
}

func (o *office) transition(i item, to string) bool {
	machine, _ := o.Desk().Workflow(i.kind)
	known, with := map[string]string{"service": o.service, "team": o.team, "assignee": o.ana, "resolution_code": "solved"}, object{}
	for _, field := range machine.Required(i.status, to) {
		if field != o.kind(i.kind).Title {
			with[field] = cmp.Or(known[field], "As agreed")
		}
	}
	return i.status != to && o.edit(i, object{"op": "transition", "to": to, "with": with})
}

// verbs are the kinds of work. Each acts on one record, and may use the others.
var verbs = map[string]func(o *office, i item, all items) bool{
	"advance": func(o *office, i item, _ items) bool {
		machine, _ := o.Desk().Workflow(i.kind)
		next := machine.Next(i.status)
		return len(next) > 0 && o.transition(i, pick(o, next...).To)
	},
	"hold":    func(o *office, i item, _ items) bool { return o.transition(i, "on_hold") },
	"resolve": func(o *office, i item, _ items) bool { return o.transition(i, "resolved") },
	"cancel":  func(o *office, i item, _ items) bool { return o.transition(i, "cancelled") },
	"close":   func(o *office, i item, _ items) bool { return o.transition(i, "closed") },
	"resume":  func(o *office, i item, _ items) bool { return o.transition(i, "in_progress") },
	"assign": func(o *office, i item, _ items) bool {
		return o.set(i, responsibleField(o.kind(i.kind)), pick[any](o, o.ana, o.tom, nil))
	},
	"route": func(o *office, i item, _ items) bool { return o.set(i, "team", pick[any](o, o.team, o.team, nil)) },
	"assign in bulk": func(o *office, i item, all items) bool {
		change := object{"op": "set", "field": "assignee", "value": pick[any](o, o.ana, o.tom, nil)}
		return o.post("/records/changes", object{"records": []string{i.id, pick(o, all.of(i.kind)...).id}, "changes": []object{change}})
	},
	"change the requester": func(o *office, i item, _ items) bool {
		return i.isTicket() && o.set(i, "caller", map[bool]string{true: o.tom, false: o.eva}[i.caller == o.eva])
	},
	"reschedule": func(o *office, i item, _ items) bool {
		_, isDated := o.kind(i.kind).Field("due_on")
		return isDated && o.set(i, "due_on", o.Clock.Day(pick(o, -1, 0, 1)))
	},
	"archive": func(o *office, i item, _ items) bool { return !i.isArchived && o.edit(i, object{"op": "archive"}) },
	"restore": func(o *office, i item, _ items) bool { return i.isArchived && o.edit(i, object{"op": "restore"}) },
	"restrict": func(o *office, i item, _ items) bool {
		return i.responsible != o.tom && o.set(i, "restricted_to", o.team)
	},
	"lift the restriction": func(o *office, i item, _ items) bool { return i.isRestricted && o.set(i, "restricted_to", nil) },
	"merge": func(o *office, i item, all items) bool {
		return o.set(i, "merged_into", pick(o, all.where(item.isTicket)...).id)
	},
	"separate": func(o *office, i item, _ items) bool { return i.mergedInto != "" && o.set(i, "merged_into", nil) },
	"move":     func(o *office, i item, _ items) bool { return o.post("/tickets/"+i.id+"/move", object{"site": "BER"}) },
	"convert": func(o *office, i item, _ items) bool {
		other := map[string]string{"incident": "request", "request": "incident"}[i.kind]
		return !i.isFormer && o.post("/tickets/"+i.id+"/convert", object{"kind": other})
	},
	"split": func(o *office, i item, _ items) bool {
		o.created++
		title := fmt.Sprintf("Work %03d", o.created)
		return o.post("/tickets/"+i.id+"/split", object{"item": i.id, "kind": pick(o, "incident", "request"), "title": title})
	},
	"blame": func(o *office, i item, all items) bool {
		change := pick(o, all.of("change")...).id
		isLinked := i.kind == "incident" && !i.isFormer && o.causeOf[i.title] == "" &&
			o.post("/records/"+i.id+"/links", object{"as": "caused_by", "to": change})
		if isLinked {
			o.causeOf[i.title] = change
		}
		return isLinked
	},
	"pass":     func(o *office, i item, _ items) bool { return o.inspect(i, "pass") },
	"fail":     func(o *office, i item, _ items) bool { return o.inspect(i, "fail") },
	"register": func(o *office, _ item, _ items) bool { return o.register() },
	"wait":     func(o *office, _ item, all items) bool { return o.wait(15*time.Minute, all) },
	"wait long": func(o *office, _ item, all items) bool {
		return o.wait(pick(o, 10*time.Minute+time.Second, 24*time.Hour), all)
	},
}

func (o *office) wait(length time.Duration, all items) bool {
	for _, i := range all.where(item.isTicket).once() {
		machine, _ := o.Desk().Workflow(i.kind)
		if machine.Phase(o.Record(o.t, i.id).Text("status")) == "open" {
			o.timeOpen[i.title] += length
		}
	}
	o.Clock.Advance(length)
	return true
}

// do tries a verb on the generated records in random order until one accepts it. It usually begins with tickets, and often with the
// record that was worked on last, so that one thing after another happens to it.
func (o *office) do(verb string) bool {
	all := o.items().where(func(i item) bool {
		return strings.HasPrefix(strings.TrimPrefix(i.title, "Inspection failed: "), "Work ") && i.phase != ""
	})
	o.random.Shuffle(len(all), func(a, b int) { all[a], all[b] = all[b], all[a] })
	tickets, focused := all.where(item.isTicket), all.once().where(func(i item) bool { return i.title == o.focus })
	for _, i := range slices.Concat(pick(o, focused, nil), pick(o, tickets, tickets, nil), all) {
		if verbs[verb](o, i, all) {
			o.t.Logf("%s: %s %s (%s)", verb, i.kind, i.title, i.status)
			o.focus = i.title
			o.finishFollowUps()
			o.Body(o.t, "/reports/backlog") // an open dashboard makes the cached facts follow every step
			return true
		}
	}
	return false
}

// finishFollowUps runs the leader's jobs until they change nothing.
func (o *office) finishFollowUps() {
	waittest.True(o.t, "the follow-up work to end", func() bool {
		before := o.Store().Revision()
		o.RunJobs(o.t)
		return o.Store().Revision() == before
	})
}
