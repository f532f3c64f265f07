package offlinetest

import (
	"fmt"
	"net/http"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
)

type object = apptest.Fields

// The people of a site. Ana works on the leader, Ben and Cem on laptops, and Dora on a phone.
const (
	ana = iota
	ben
	cem
	dora
)

var names = []string{"Ana", "Ben", "Cem", "Dora"}

const (
	costCentreFile = "kinds: [incident]\nfields: [{key: cost_centre, label: Cost centre, type: text, required: %t}]\n"
	ruleFile       = "label: Route %[1]s\nwhen: [created]\nif: {title: [%[1]s]}\n" +
		"then: {fields: {category: hardware, subcategory: Routed}%s}\n"
)

// site is a running office that many sequences use, one after another.
type site struct {
	devices           []*apptest.App // by person
	leader            *apptest.App
	phone             *apptest.Phone
	people            []string
	service, supplier string
	team              string
	staff             staff
	firstIDs          map[string]string // of converted tickets, by their new id
	choicesFile       string            // its original text
}

func newSite(t testing.TB) *site {
	leader, first, second := apptest.NewOffice(t)
	s := &site{leader: leader, devices: []*apptest.App{leader, first, second}}
	for _, device := range s.devices {
		s.people = append(s.people, device.Actor().Person.String())
	}
	leader.Promote(t, first)
	leader.Promote(t, second)
	s.people = append(s.people, leader.Create(t, "person", object{"title": names[dora]}))
	leader.CommitEdit(t, s.people[dora], object{"op": "add", "field": "roles", "value": "technician"})
	s.phone = leader.OnPhone(s.people[dora])
	s.service, s.supplier = leader.Create(t, "service", object{"title": "VPN"}), leader.Create(t, "supplier", object{"title": "Acme"})
	s.team, s.firstIDs = leader.Create(t, "team", object{"title": "Field service"}), map[string]string{}
	s.sync(t)
	return s
}

// newConfiguredSite adds the channel, the rules and the custom field that the whole vocabulary needs.
func newConfiguredSite(t testing.TB) *site {
	s := newSite(t)
	s.staff = newStaff(t, s.leader)
	s.choicesFile = apptest.Get[configFile](t, s.leader, "/config/file?path=choices.yaml").Text
	s.draft(t, "automation/plotter.yaml", fmt.Sprintf(ruleFile, "plotter", ""))
	s.draft(t, "automation/scanner.yaml", fmt.Sprintf(ruleFile, "scanner", ", status: in_progress, reply: We are working on it."))
	s.resetConfiguration(t)
	return s
}

type configFile struct{ Text, Commit string }

func (s *site) draft(t testing.TB, name, text string) {
	path, before := "/config/file?path="+name, configFile{}
	if status, _ := s.leader.Fetch(t, path); status == http.StatusOK {
		before = apptest.Get[configFile](t, s.leader, path)
	}
	if before.Text != text {
		apptest.Call[any](t, s.leader, http.MethodPut, path, object{"text": text, "base": before.Commit})
	}
}

func (s *site) publish(t testing.TB) {
	result := apptest.Post[object](t, s.leader, "/config/publish", object{"message": "Change the forms"})
	if result["state"] != "published" && result["state"] != "waiting" {
		t.Fatalf("the publication ends with %v", result)
	}
	s.leader.WaitCommitted(t)
	waittest.Equal(t, "the configuration", fmt.Sprint(result["commit"]), func() string { return configuration(t, s.leader) })
}

func configuration(t testing.TB, device *apptest.App) string {
	return apptest.Get[configFile](t, device, "/config").Commit
}

func (s *site) resetConfiguration(t testing.TB) {
	s.draft(t, "fields/cost.yaml", fmt.Sprintf(costCentreFile, false))
	s.draft(t, "choices.yaml", s.choicesFile)
	s.publish(t)
	s.awaitConfiguration(t)
}

func (s *site) awaitConfiguration(t testing.TB) {
	want := configuration(t, s.leader)
	for _, device := range s.devices[ben:] {
		waittest.Equal(t, "the laptop's configuration", want, func() string { return configuration(t, device) })
	}
}

// sync waits until every device has everybody's edits.
func (s *site) sync(t testing.TB) {
	for _, device := range s.devices {
		device.WaitCommitted(t)
	}
	for _, device := range s.devices[ben:] {
		s.leader.CatchUpWith(t, device)
		device.CatchUpWith(t, s.leader)
	}
}

// count returns the number of records of a kind that are not archived.
func (s *site) count(t testing.TB, kind string) int {
	return apptest.Get[struct{ Total int }](t, s.leader, "/records?view=all&limit=1&kind="+kind).Total
}

type reference struct{ ID string }

type shownField struct {
	Name  string
	Value any
	Seen  []string
}

// shownRecord holds the fields of a record by name.
type shownRecord map[string]shownField

// show returns nil if the device does not have the record. Like the screen, it follows a conversion. It adds the fields id and kind.
func show(t testing.TB, device *apptest.App, id string) shownRecord {
	if status, _ := device.Fetch(t, "/records/"+id); status == http.StatusNotFound {
		return nil
	}
	view := apptest.Get[struct {
		Kind   string
		Fields []shownField
	}](t, device, "/records/"+id)
	shown := shownRecord{"id": {Value: id}, "kind": {Value: view.Kind}}
	for _, field := range view.Fields {
		shown[field.Name] = field
	}
	if next := shown.text("merged_into"); next != "" && apptest.Get[struct{ Converted bool }](t, device, "/tickets/"+id).Converted {
		return show(t, device, next)
	}
	for status, key := range requestStatuses {
		if shown.text("status") == key {
			shown["status"] = shownField{Value: status, Seen: shown["status"].Seen}
		}
	}
	return shown
}

func (r shownRecord) text(field string) string {
	value := r[field].Value
	if ref, isRef := value.(object); isRef {
		value = ref["id"]
	}
	if number, isNumber := value.(float64); isNumber {
		return fmt.Sprint(number)
	}
	text, _ := value.(string)
	return text
}

func (r shownRecord) has(values object) bool {
	for field, value := range values {
		if r.text(field) != fmt.Sprint(value) {
			return false
		}
	}
	return true
}
