package clouddirectory

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/people"
	"holdfast/backend/remote"
	"holdfast/backend/remote/graph/graphtest"
)

type tenant struct {
	*graphtest.Server
	cache EntraCache
	now   time.Time
}

func startTenant(t *testing.T) *tenant {
	s := &tenant{Server: graphtest.Start(t)}
	s.Configure(func(c *graphtest.Settings) {
		c.Permissions, c.PageSizeMax = []string{graphtest.UserRead, graphtest.GroupRead, graphtest.DeviceRead}, 2
	})
	for _, name := range []string{"ada", "bo", "cy"} {
		s.Put(graphtest.Users, name, values{"displayName": name, "userPrincipalName": name + "@x.example", "accountEnabled": true})
	}
	return s
}

func (s *tenant) open(t *testing.T, settings values) *Entra {
	t.Helper()
	base := values{"tenant": graphtest.Tenant, "client_id": graphtest.ClientID, "sign_in_url": s.URL, "graph_url": s.URL}
	entra, err := OpenEntra(directoryWith(base, settings), graphtest.Secret, &s.cache, s.now)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { entra.Close() })
	return entra
}

func (s *tenant) intercept(answer func(http.ResponseWriter, *http.Request) bool) {
	s.Configure(func(c *graphtest.Settings) { c.Intercept = answer })
}

// answering returns an interceptor that answers every request in the same way.
func answering(status int, body string, header ...string) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, _ *http.Request) bool {
		if len(header) == 2 {
			w.Header().Set(header[0], header[1])
		}
		w.WriteHeader(status)
		fmt.Fprint(w, body)
		return true
	}
}

func TestEntraFollowsChangesThroughDeltaQueries(t *testing.T) {
	s := startTenant(t)
	s.Put(graphtest.Users, "ada", values{"department": "Sales", "businessPhones": []string{"+1 425"}, "manager": []string{"bo"}})
	s.Put(graphtest.Users, "bo", values{"onPremisesSamAccountName": "BO1"})
	s.Put(graphtest.Users, "gus", values{"userPrincipalName": "gus_y#EXT#@x.onmicrosoft.com", "mail": "gus@y.example", "userType": "Guest"})
	s.Put(graphtest.Groups, "g1", values{"displayName": "IT", "members": []string{"ada", "g2", "gus", "a-device"}})
	s.Put(graphtest.Groups, "g2", values{"displayName": "Desk", "members": []string{"bo", "cy", "g1"}})
	fullReads := 0
	s.intercept(func(_ http.ResponseWriter, r *http.Request) bool {
		if r.URL.Query().Has("$select") {
			fullReads++
		}
		return false
	})
	assertRead := func(settings values, wantFullReads int, want ...string) {
		t.Helper()
		assertLines(t, describe(s.open(t, settings).Read(t.Context(), []string{"it", "Desk"})), want...)
		s.Configure(func(*graphtest.Settings) {
			if fullReads != wantFullReads {
				t.Errorf("%d full reads, want %d", fullReads, wantFullReads)
			}
		})
	}
	assertRead(nil, 2, "ada|ada@x.example|ada@x.example|[]|+1 425|Sales|bo|false", "bo|BO1|bo@x.example|[]||||false",
		"cy|cy@x.example|cy@x.example|[]||||false", "map[Desk:[ada bo cy] it:[ada bo cy]] [] 1")

	s.Put(graphtest.Users, "ada", values{
		"displayName": "Ada King", "mail": "king@x.example", "department": nil, "manager": []string{"cy"},
		"proxyAddresses": []string{"SMTP:King@x.example", "smtp:ada@x.example", "SIP:sip@x.example"},
	})
	s.Put(graphtest.Users, "cy", values{"accountEnabled": false})
	s.Delete(graphtest.Users, "bo")
	s.Put(graphtest.Groups, "g2", values{"members": []string{"bo", "cy"}})
	const ada, cy = "Ada King|ada@x.example|king@x.example|[ada@x.example]|+1 425||", "cy|cy@x.example|cy@x.example|[]||||true"
	assertRead(nil, 2, ada+"cy|false", cy, "map[Desk:[cy] it:[ada cy]] [] 1")
	assertRead(values{"scope_group": "g2"}, 2, cy, "map[Desk:[cy] it:[cy]] [] 2")
	s.Delete(graphtest.Groups, "g2")
	assertRead(nil, 2, ada+"cy|false", cy, "map[it:[ada]] [Desk] 1")

	s.Delete(graphtest.Users, "cy")
	s.ExpireDirectoryLinks()
	assertRead(nil, 4, ada+"|false", "map[it:[ada]] [Desk] 1")
	s.now = s.now.Add(cacheLifetime)
	const gus = "gus@y.example|gus@y.example|gus@y.example|[]||||false"
	assertRead(values{"include_guests": true}, 6, ada+"|false", gus, "map[it:[ada gus]] [Desk] 0")
}

func TestEntraContinuesAfterThrottlingAndExpiredTokens(t *testing.T) {
	s := startTenant(t)
	pauses := []time.Duration{time.Millisecond, 0, 2 * time.Minute}
	s.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		var pause time.Duration
		if len(pauses) > 0 {
			pause, pauses = pauses[0], pauses[1:]
		} else if r.URL.Query().Has("$select") {
			t.Error("the first page was read again")
		}
		if pause > 0 {
			graphtest.Throttle(w, http.StatusTooManyRequests, pause)
		}
		return pause > 0
	})
	if listing, err := s.open(t, nil).Read(t.Context(), nil); remote.Backoff(err) != 2*time.Minute || listing.Entries != nil {
		t.Fatalf("got %v and %v, want only a pause", listing, err)
	}
	entra := s.open(t, nil)
	for range 2 {
		if listing, err := entra.Read(t.Context(), nil); len(listing.Entries) != 3 {
			t.Errorf("got %v and %v", listing, err)
		}
		s.ExpireTokens()
	}
}

func TestEntraErrorsNameTheirCause(t *testing.T) {
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("another server was called") }))
	defer other.Close()
	s := startTenant(t)
	read := func(settings values) string { return describe(s.open(t, settings).Read(t.Context(), nil)) }
	devices := func() string {
		_, err := s.open(t, nil).Devices(t.Context())
		return describe(people.Listing{}, err)
	}
	assertError(t, read(values{"tenant": "other.example"}), "does not know this tenant")
	assertError(t, read(values{"client_id": graphtest.Tenant}), "no application with this client ID")
	assertError(t, read(values{"scope_group": "nobody"}), "Limit to group")
	for _, body := range []string{
		`{}`, `<html>`, `{"@odata.nextLink":"` + other.URL + `"}`, `{"@odata.nextLink":"/x"}`, `{"value":[{}],"@odata.deltaLink":"/x"}`,
	} {
		s.intercept(answering(http.StatusOK, body))
		assertError(t, read(nil), "response is invalid")
	}
	s.intercept(answering(http.StatusOK, `{"value":[{"id":"1","userPrincipalName":"a@x.example"}],"@odata.deltaLink":"/x"}`))
	assertError(t, read(nil), "User.Read.All")
	s.intercept(answering(http.StatusBadRequest, `{"error":{"code":"BadRequest","message":"Request not applicable to target tenant."}}`))
	assertError(t, devices(), "Intune licence")
	s.Configure(func(c *graphtest.Settings) { c.Intercept, c.Permissions = nil, nil })
	assertError(t, read(nil), "User.Read.All")
	assertError(t, read(values{"scope_group": "IT"}), "GroupMember.Read.All")
	assertError(t, devices(), "DeviceManagementManagedDevices.Read.All")
	s.Configure(func(c *graphtest.Settings) { c.SecretExpired = true })
	assertError(t, read(nil), "secret has expired")
}

// describeDevices returns a line for each device, or the error.
func describeDevices(devices []Device, err error) string {
	if err != nil {
		return describe(people.Listing{}, err)
	}
	var lines []string
	for _, d := range devices {
		row := d.Rows[0]
		lines = append(lines, strings.Join([]string{
			d.DefaultName, d.DefaultClass, row[asset.FieldOperatingSystem], row[asset.FieldMACAddress], row[asset.FieldDisk],
			row[asset.FieldDiskEncrypted], d.UserAddress,
		}, "|"))
	}
	return strings.Join(lines, "\n")
}

func TestIntuneListsEachCompanyDeviceOnce(t *testing.T) {
	s := startTenant(t)
	s.Put(graphtest.Devices, "1", values{"deviceName": "OLD", "serialNumber": "5CG41", "lastSyncDateTime": "0001-01-01T00:00:00Z"})
	s.Put(graphtest.Devices, "2", values{
		"deviceName": "NB-1", "serialNumber": "5CG41", "lastSyncDateTime": "2017-01-01T00:02:49.3205976-08:00", "isEncrypted": false,
		"operatingSystem": "Windows", "osVersion": "10.0", "wiFiMacAddress": "A4C3F0112233", "totalStorageSpaceInBytes": 255e9,
	})
	s.Put(graphtest.Devices, "3", values{"deviceName": "PC", "serialNumber": "Default string"})
	s.Put(graphtest.Devices, "4", values{
		"deviceName": "iPad", "serialNumber": "Default string", "model": "iPad Air", "operatingSystem": "iOS",
		"managedDeviceOwnerType": "personal", "wiFiMacAddress": "020000000000",
	})
	const company = "NB-1|computer|Windows 10.0|a4:c3:f0:11:22:33|255|false|\nPC|computer|||||"
	assertLines(t, describeDevices(s.open(t, nil).Devices(t.Context())), company)
	assertLines(t, describeDevices(s.open(t, values{"personal_devices": true}).Devices(t.Context())),
		company, "iPad Air 4|tablet|iOS||||")
}

func TestWindows11IsRecognisedByItsBuild(t *testing.T) {
	s := startTenant(t)
	for _, c := range [][3]string{
		{"10.0.22000.194", "mdm", "Windows 11 (22000.194)"}, {"10.0.26100", "configurationManagerClientMdm", "Windows 11 (26100)"},
		{"10.0.19045.4291", "mdm", "Windows 10.0.19045.4291"}, {"10.0.26100.1", "msSense", "Windows 10.0.26100.1"},
	} {
		s.Put(graphtest.Devices, "1", values{"operatingSystem": "Windows", "osVersion": c[0], "managementAgent": c[1]})
		assertLines(t, describeDevices(s.open(t, nil).Devices(t.Context())), "1|computer|"+c[2]+"||||")
	}
}
