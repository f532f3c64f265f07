package module_test

import (
	"maps"
	"net/url"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site/phone"
)

// loggingSite is a node, and the phone of the technician Tom.
type loggingSite struct {
	*apptest.App
	tom   string
	phone *apptest.Phone
}

func newLoggingSite(t *testing.T) *loggingSite {
	t.Helper()
	apptest.Parallel(t)
	s := &loggingSite{App: apptest.New(t, apptest.Frozen())}
	s.tom, s.phone = s.phoneOf(t, "Tom", "technician")
	return s
}

func (s *loggingSite) phoneOf(t *testing.T, name, role string) (person string, phone *apptest.Phone) {
	t.Helper()
	person = s.Create(t, "person", apptest.Fields{"title": name, "roles": []string{role}})
	s.WaitCommitted(t)
	s.Clock.Advance(time.Minute)
	return person, s.OnPhone(person)
}

// ticketInput fills in a phone's form for an incident, with its defaults and a title.
func ticketInput(t *testing.T, phone *apptest.Phone, code string, fields apptest.Fields) apptest.Fields {
	t.Helper()
	values := apptest.Fields{"title": "Paper jam"}
	for _, field := range apptest.PhoneData[assetservice.PhoneNewRecords](t, phone, "new-records").Forms[0].Fields {
		if field.Default != nil {
			values[field.Name] = field.Default
		}
	}
	maps.Copy(values, fields)
	return apptest.Fields{"kind": "incident", "code": code, "fields": values}
}

// sendWithPhotos sends an action with photos, as the app does, and then repeats it.
func sendWithPhotos(t *testing.T, handset *apptest.Phone, action apptest.PhoneAction, contents ...string) {
	t.Helper()
	var photos []phone.PhonePhoto
	for _, content := range contents {
		photos = append(
			photos, phone.PhonePhoto{ID: uuid.NewString(), PhoneFile: apptest.PhoneFile("a.jpg", "image/jpeg", []byte(content))},
		)
	}
	action.Input.(apptest.Fields)["photos"] = photos
	for i, photo := range photos {
		handset.AssertRefused(t, action.Path(), action, `"upload_incomplete"`)
		upload := action
		upload.ID = photo.ID
		handset.Upload(t, upload, []byte(contents[i]))
	}
	for range 2 {
		if result := handset.Send(t, action); result.State != phone.Committed {
			t.Fatalf("the action is %+v", result)
		}
	}
}

func logged(t *testing.T, phone *apptest.Phone, keys ...string) []assetservice.PhoneLoggedRecord {
	t.Helper()
	return apptest.PhoneData[assetservice.PhoneLog](t, phone, "logged?"+url.Values{"key": keys}.Encode()).Records
}

func (s *loggingSite) assertLinked(t *testing.T, ticket, asset string) {
	t.Helper()
	if links := record.LinksOf(s.CommittedRecord(t, ticket)); len(links) != 1 || links[0].To.String() != asset {
		t.Errorf("the ticket has the links %v, want one to %s", links, asset)
	}
}

func TestATicketFromAPhoneEqualsOneFromADesktop(t *testing.T) {
	s := newLoggingSite(t)
	printer := s.Create(t, "asset", apptest.Fields{"name": "Printer", "class": "printer", "asset_tag": "PR-17"})
	input := ticketInput(t, s.phone, "pr-17", nil)
	action := s.phone.NewAction("log-ticket", uuid.NewString(), input)
	s.Clock.Advance(3 * time.Hour)
	sendWithPhotos(t, s.phone, action, "front", "back")

	fromDesktop := s.As(s.tom).Create(t, "incident", input["fields"].(apptest.Fields))
	s.WaitCommitted(t)
	got, want := s.CommittedRecord(t, action.Record), s.CommittedRecord(t, fromDesktop)
	for name := range want.Fields {
		if name != record.FieldNumber && !got.Shown(name).Equal(want.Shown(name)) {
			t.Errorf("%s is %v, but %v from a desktop", name, got.Shown(name), want.Shown(name))
		}
	}
	s.assertLinked(t, action.Record, printer)
	files := attachment.Of(got)
	if len(files) != 2 || s.Body(t, "/records/"+action.Record+"/attachments/"+files[1].ID.String()+"/content") != "back" {
		t.Errorf("attached are %+v", files)
	}
	list := logged(t, s.phone, action.Record, "no such label", uuid.NewString())
	if len(list) != 1 || list[0].Number == "" || !list[0].At.Equal(action.At) || list[0].Incomplete {
		t.Errorf("the phone lists %+v for a ticket of %v", list, action.At)
	}
}

func TestATicketFromAPhoneOutlastsWhatChangedMeanwhile(t *testing.T) {
	s := newLoggingSite(t)
	leaver, _ := s.phoneOf(t, "Lea", "technician")
	s.PublishFile(t, "fields/incident.yaml", "kinds: [incident]\nfields: [{key: meter, label: Meter, type: text}]\n")
	fields := apptest.Fields{"own_meter": "4711", "assignee": leaver, "caller_name": "Eva", "description": "Tray 2"}
	input := ticketInput(t, s.phone, "X-9", fields)
	s.PublishFile(t, "fields/incident.yaml", "kinds: [incident]\nfields: [{key: cost, label: Cost, type: text, required: true}]\n")
	s.CommitEdit(t, leaver, apptest.Fields{"op": "archive"})

	id := s.phone.Do(t, "log-ticket", uuid.NewString(), input).Record
	state := s.CommittedRecord(t, id)
	apptest.AssertContains(t, state.Text("own_meter")+state.Text("caller_name")+state.Text("description"), "4711", "Eva", "Tray 2", "X-9")
	if len(state.Shown("assignee"))+len(state.Shown("caller")) > 0 || !logged(t, s.phone, id)[0].Incomplete {
		t.Errorf("the ticket is %+v", state)
	}
}

func TestATicketFromAPhoneForAnAssetThatWasArchivedOrRestricted(t *testing.T) {
	s := newLoggingSite(t)
	archived := s.Create(t, "asset", apptest.Fields{"name": "Old", "class": "printer", "asset_tag": "PR1"})
	hidden := s.Create(t, "asset", apptest.Fields{"name": "Vault", "class": "printer", "asset_tag": "PR2"})
	s.CommitEdit(t, archived, apptest.Fields{"op": "archive"})
	s.Set(t, hidden, "restricted_to", s.CreateTeam(t, "Security", s.App))
	s.Settle(t)
	log := func(code, shown string) string {
		input := ticketInput(t, s.phone, code, nil)
		input["asset"] = shown
		return s.phone.Do(t, "log-ticket", uuid.NewString(), input).Record
	}
	s.assertLinked(t, log("", archived), archived)
	s.assertLinked(t, log("PR1", ""), archived)
	state := s.CommittedRecord(t, log("PR2", hidden))
	if text := state.Text("description"); text != "The label PR2 could not be linked to an asset." || len(record.LinksOf(state)) > 0 {
		t.Errorf("the ticket says %q and has the links %v", text, record.LinksOf(state))
	}
}

func TestAPhoneLogsARestrictedTicketAndKeepsOnlyItsNumber(t *testing.T) {
	s := newLoggingSite(t)
	team := s.CreateTeam(t, "HR", s.App)
	s.PublishFile(t, config.FileRestrictions, "categories:\n  - {category: security, team: HR}\n")
	input := ticketInput(t, s.phone, "", apptest.Fields{"category": "security", "assignee": s.tom})
	action := s.phone.NewAction("log-ticket", uuid.NewString(), input)
	sendWithPhotos(t, s.phone, action, "evidence")
	s.Settle(t)
	if state := s.CommittedRecord(t, action.Record); state.Space.Team().String() != team || len(attachment.Of(state)) != 1 {
		t.Errorf("the ticket is %+v", state)
	}
	if list := logged(t, s.phone, action.Record); len(list) != 1 || !list[0].Placeholder || list[0].Number == "" {
		t.Errorf("the phone lists %+v", list)
	}
	apptest.AssertOmits(t, s.phone.Body(t, "/phone/data/logged?key="+action.Record), "Paper jam")
}

func TestTwoPhonesRegisterOneLabelOnce(t *testing.T) {
	s := newLoggingSite(t)
	_, second := s.phoneOf(t, "Uma", "technician")
	register := func(phone *apptest.Phone, name string) (registration, ticket apptest.PhoneAction) {
		input := apptest.Fields{"code": "PL-1", "fields": apptest.Fields{"name": name, "class": "printer"}}
		registration = phone.NewAction("register-asset", uuid.NewString(), input)
		input = ticketInput(t, phone, "PL-1", nil)
		input["asset"] = registration.Record
		return registration, phone.NewAction("log-ticket", uuid.NewString(), input)
	}
	toms, tomsTicket := register(s.phone, "Plotter")
	umas, umasTicket := register(second, "Big printer")
	same, _ := register(second, "Plotter")
	s.Clock.Advance(time.Hour)
	sendWithPhotos(t, s.phone, toms, "front")
	sendWithPhotos(t, s.phone, tomsTicket)
	sendWithPhotos(t, second, umas, "back")
	sendWithPhotos(t, second, umasTicket)
	sendWithPhotos(t, second, same)

	s.assertLinked(t, tomsTicket.Record, toms.Record)
	s.assertLinked(t, umasTicket.Record, toms.Record)
	state := s.CommittedRecord(t, toms.Record)
	if state.Text("name") != "Plotter" || len(attachment.Of(state)) != 2 || len(state.Fields["notes"].Items) != 1 {
		t.Fatalf("the asset is %+v", state)
	}
	apptest.AssertContains(t, state.Fields["notes"].Items[0].Value.AsNamed()["text"].AsText(), "Name: Big printer")
	if list := logged(t, second, "PL-1", toms.Record, umas.Record, same.Record); len(list) != 1 || list[0].ID != toms.Record {
		t.Errorf("the second phone lists %+v", list)
	}
}

func TestAPhoneCreatesOnlyWhatItsPersonMay(t *testing.T) {
	s := newLoggingSite(t)
	file, err := s.Services().Config.File(t.Context(), "roles.yaml", "")
	if err != nil {
		t.Fatal(err)
	}
	s.PublishFile(t, "roles.yaml", file.Text+"  - {key: guest, label: Guest, may: [article.edit]}\n")
	_, guest := s.phoneOf(t, "Gus", "guest")
	if forms := apptest.PhoneData[assetservice.PhoneNewRecords](t, guest, "new-records").Forms; len(forms) > 0 {
		t.Errorf("the phone offers %+v", forms)
	}
	plotter := apptest.Fields{"name": "Plotter", "class": "printer"}
	for _, refused := range []struct {
		phone      *apptest.Phone
		name, want string
		input      apptest.Fields
	}{
		{guest, "log-ticket", "forbidden", ticketInput(t, s.phone, "", nil)},
		{guest, "register-asset", "forbidden", apptest.Fields{"code": "PL-1", "fields": plotter}},
		{s.phone, "log-ticket", "not available", ticketInput(t, s.phone, "", apptest.Fields{"major": true})},
		{s.phone, "log-ticket", "requires: Title", ticketInput(t, s.phone, "", apptest.Fields{"title": ""})},
		{s.phone, "register-asset", "Enter a code", apptest.Fields{"code": " ", "fields": plotter}},
		{s.phone, "register-asset", "requires: Class", apptest.Fields{"code": "PL-1", "fields": apptest.Fields{"name": "Plotter"}}},
	} {
		action := refused.phone.NewAction(refused.name, uuid.NewString(), refused.input)
		refused.phone.AssertRefused(t, action.Path(), action, refused.want)
	}
}
