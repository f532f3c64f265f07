package clouddirectory

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/people"
	"holdfast/backend/remote"
	"holdfast/backend/remote/clouddirectory/googletest"
	"holdfast/backend/remote/graph/graphtest"
)

type values = map[string]any

// directoryWith returns a directory record with texts and flags. Later settings replace earlier ones.
func directoryWith(settings ...values) *record.State {
	state := &record.State{Fields: map[string]record.Field{}}
	for _, some := range settings {
		for field, value := range some {
			stored := record.Flag(value == true)
			if written, isText := value.(string); isText {
				stored = record.Text(written)
			}
			state.Fields[field] = record.Field{Values: []record.Held{{Value: stored}}}
		}
	}
	return state
}

// describe returns a line for each account and one for the groups, or the error if it can be translated after it is stored.
func describe(listing people.Listing, err error) string {
	if err != nil {
		stored := connection.StoredMessage(fault.SentenceOf(err), append(Messages(), remote.Messages()...)...)
		return stored.ID() + ": " + stored.String()
	}
	var lines []string
	for _, e := range listing.Entries {
		lines = append(lines, fmt.Sprintf(
			"%s|%s|%s|%v|%s|%s|%s|%v", e.Texts["title"], e.Texts["login"], e.Texts["email"], e.OtherEmails, e.Texts["phone"],
			e.Texts["department"], e.Superior, e.Disabled,
		))
	}
	return strings.Join(append(lines, fmt.Sprint(listing.Members, listing.MissingGroups, listing.Excluded)), "\n")
}

func assertLines(t *testing.T, got string, want ...string) {
	t.Helper()
	if got != strings.Join(want, "\n") {
		t.Errorf("got\n%s\nwant\n%s", got, strings.Join(want, "\n"))
	}
}

func assertError(t *testing.T, got, want string) {
	t.Helper()
	if strings.HasPrefix(got, ": ") || !strings.Contains(got, want) {
		t.Errorf("got %q, want a translatable error with %q", got, want)
	}
}

func TestAGroupIsNotFoundByAnAmbiguousOrMisleadingName(t *testing.T) {
	const deleted = "2e5807ce-58f3-4a94-9b37-ffff2e085957"
	groups := map[string]group{"a": {"IT", []string{"it@x.example"}}, "b": {name: "it"}, "c": {name: deleted}, "d": {name: "it@x.example"}}
	for name, want := range map[string]string{"IT": "", "IT@x.example": "a", "B": "b", deleted: ""} {
		if got := findGroup(groups, name); got != want {
			t.Errorf("%s finds %q, want %q", name, got, want)
		}
	}
}

func TestMalformedSettingsAreRefusedBeforeAnyRequest(t *testing.T) {
	for _, c := range [][3]string{
		{"tenant", "../common", "Tenant ID"}, {"client_id", "Holdfast", "Client ID"}, {"admin_email", "admin", "Administrator email"},
		{"admin_email", "a@b.iam.gserviceaccount.com", "service account"}, {"sign_in_url", "ftp://127.0.0.1", "https://"},
		{"graph_url", "http://127.0.0.1", "Enter both"},
	} {
		_, err := checkedTrust(directoryWith(values{c[0]: c[1]}), connection.FieldGraphURL)
		assertError(t, describe(people.Listing{}, err), c[2])
	}
}

func TestBothProvidersReportEmployment(t *testing.T) {
	entra, workspace := startTenant(t), googletest.Start(t)
	entra.Put(graphtest.Users, "ada", values{"jobTitle": "Buyer", "employeeId": "007", "companyName": "Northlake", "mobilePhone": "2"})
	workspace.Put(googletest.Users, "1", values{
		"organizations": []values{{"title": "Buyer", "name": "Northlake", "customType": "", "primary": true}},
		"phones":        []values{{"type": "work", "value": "1", "primary": true}, {"type": "mobile", "value": "2"}},
		"externalIds":   []values{{"type": "login_id", "value": "ada"}, {"type": "organization", "value": "007"}},
	})
	for _, from := range []provider{entra.open(t, nil), openWorkspace(t, workspace, nil)} {
		listing, err := readListing(t.Context(), from, directoryWith(), nil)
		if err != nil {
			t.Fatal(err)
		}
		texts := listing.Entries[0].Texts
		assertLines(t, texts["job_title"]+"|"+texts["employee_number"]+"|"+texts["company"], "Buyer|007|Northlake")
		assertLines(t, texts["mobile_phone"], "2")
	}
}

func FuzzResponses(f *testing.F) {
	f.Add(`{"id":"1","userPrincipalName":"a@b","mail":null,"proxyAddresses":["smtp:a b@c"],"manager@delta":[{"id":"1"}]}`)
	f.Add(`{"kind":"#users","users":[{"id":"1","name":{"fullName":"\u0000"},"lastSync":"0","macAddress":"00","systemRamTotal":"1"}]}`)
	f.Fuzz(func(t *testing.T, body string) {
		cached := collection[entraUser]{objects: map[string]*object[entraUser]{}}
		_ = cached.merge([]byte(body)) // whatever was decoded before an error must be harmless too
		accounts, _ := entraAccounts(cached.objects)
		users, _, _ := parsePage[googleUser]([]byte(body), "users")
		for _, a := range append(accounts, googleAccounts(users, "")...) {
			entry := normalised(a.Entry)
			if name := entry.Texts["title"]; entry.ID != "" && (name == "" || !utf8.ValidString(name) || entry.Superior == entry.ID) {
				t.Errorf("the entry cannot be stored: %+v", entry)
			}
		}
		computers, _, _ := parsePage[chromeDevice]([]byte(body), "users")
		for _, computer := range computers {
			if device := computer.device(); len(device.Rows) != 1 {
				t.Errorf("the device has %d rows", len(device.Rows))
			}
		}
	})
}
