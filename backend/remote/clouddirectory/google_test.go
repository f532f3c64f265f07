package clouddirectory

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"holdfast/backend/remote/clouddirectory/googletest"
)

func openWorkspace(t *testing.T, s *googletest.Server, settings values) *Google {
	t.Helper()
	base := values{"admin_email": googletest.Administrator, "sign_in_url": s.URL, "admin_api_url": s.URL}
	workspace, err := OpenGoogle(directoryWith(base, settings), s.Key())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { workspace.Close() })
	return workspace
}

func TestGoogleListsPeopleAndNestedGroupsDespiteThrottling(t *testing.T) {
	s, requests := googletest.Start(t), 0
	s.Configure(func(c *googletest.Settings) {
		c.PageSizeMax, c.Intercept = 2, func(w http.ResponseWriter, r *http.Request) bool {
			requests++
			const quota = `{"error":{"code":403,"errors":[{"reason":"userRateLimitExceeded"}]}}`
			return requests%3 == 0 && answering(http.StatusForbidden, quota, "Retry-After", "0.001")(w, r)
		}
	})
	s.Put(googletest.Users, "1", values{
		"primaryEmail": "liz@x", "name": values{"fullName": "Liz Smith"}, "orgUnitPath": "/Staff/Berlin",
		"nonEditableAliases": []string{"liz@x.test-google-a.com"}, "relations": []values{{"type": "manager", "value": "Old@x"}},
		"phones":        []values{{"type": "home", "value": "1", "primary": true}, {"type": "work", "value": "2"}},
		"organizations": []values{{"type": "work", "department": "Former"}, {"department": "Sales", "primary": true}},
	})
	s.Put(googletest.Users, "2", values{"primaryEmail": "bo@x", "aliases": []string{"old@x"}, "suspended": true, "orgUnitPath": "/Staff2"})
	s.Put(googletest.Users, "3", values{"primaryEmail": "cy@x", "archived": true, "orgUnitPath": "/"})
	s.Put(googletest.Users, "4", values{"primaryEmail": "g@x", "isGuestUser": true})
	s.Put(googletest.Groups, "g1", values{"email": "it@x", "members": []string{"1", "external", "g2", "g4"}})
	s.Put(googletest.Groups, "g2", values{"members": []string{"2"}})
	s.Put(googletest.Groups, "g3", values{"name": "All", "members": []string{googletest.CustomerID}})
	s.Put(googletest.Groups, "g4", values{"name": "Empty"})
	const liz = "Liz Smith|liz@x|liz@x|[]|2|Sales|2|false"
	workspace := openWorkspace(t, s, nil)
	for range 2 {
		assertLines(t, describe(workspace.Read(t.Context(), []string{"it@x", "all", "empty", "gone"})),
			liz, "bo@x|bo@x|bo@x|[old@x]||||true", "cy@x|cy@x|cy@x|[]||||true", "map[all:[1 2 3] it@x:[1 2]] [gone] 1")
		s.ExpireTokens()
	}
	assertLines(t, describe(openWorkspace(t, s, values{"org_unit": "staff/"}).Read(t.Context(), nil)), liz, "map[] [] 3")
}

func TestGoogleErrorsNameTheirCause(t *testing.T) {
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("another server was called") }))
	defer other.Close()
	s := googletest.Start(t)
	s.Put(googletest.Users, "1", values{"primaryEmail": "liz@x"})
	s.Configure(func(c *googletest.Settings) { c.Scopes = []string{"user"} })
	read := func(settings values) string { return describe(openWorkspace(t, s, settings).Read(t.Context(), nil)) }
	assertError(t, read(values{"org_unit": "/Nobody"}), "Limit to organisational unit")
	assertError(t, read(values{"scope_group": "it"}), "admin.directory.group.readonly")
	assertError(t, read(values{"admin_email": "liz@northlake.example"}), "Users > Read")
	assertError(t, read(values{"admin_email": "liz@other.example"}), "names an active user")
	assertError(t, describeDevices(openWorkspace(t, s, values{"mobile_devices": true}).Devices(t.Context())), "device.mobile.readonly")
	for _, c := range []struct {
		answer func(http.ResponseWriter, *http.Request) bool
		want   string
	}{
		{answering(http.StatusForbidden, `{"error":{"errors":[{"reason":"accessNotConfigured"}]}}`), "Admin SDK API is not enabled"},
		{answering(http.StatusTooManyRequests, "", "Retry-After", "120"), "Google Workspace is throttling"},
		{answering(http.StatusInternalServerError, ""), "temporarily unavailable"},
		{answering(http.StatusFound, "", "Location", other.URL), "response is invalid"},
		{answering(http.StatusOK, `{}`), "response is invalid"},
		{answering(http.StatusOK, `{"kind":"admin#directory#users","nextPageToken":"again"}`), "response is invalid"},
	} {
		s.Configure(func(settings *googletest.Settings) { settings.Intercept = c.answer })
		assertError(t, read(nil), c.want)
	}
}

func TestGoogleListsManagedDevices(t *testing.T) {
	s := googletest.Start(t)
	s.Put(googletest.ChromeDevices, "def456", values{
		"serialNumber": "5CD17", "model": "Chromebook", "status": "ACTIVE", "lastSync": "2013-03-05T17:30:04.325Z", "osVersion": "126.0",
		"annotatedUser": "help desk", "recentUsers": []values{{"type": "USER_TYPE_MANAGED", "email": "liz@x"}},
		"diskSpaceUsage": values{"capacityBytes": "64000000000"},
	})
	s.Put(googletest.ChromeDevices, "gone", values{"status": "DEPROVISIONED"})
	for _, enrolment := range []string{"a", "b"} {
		s.Put(googletest.MobileDevices, enrolment, values{
			"deviceId": "33ab", "model": "SM-G960F", "os": "Android 9", "encryptionStatus": "Encrypted", "email": []string{"bo@x"},
		})
	}
	s.Put(googletest.MobileDevices, "c", values{"status": "ACCOUNT_WIPED"})
	assertLines(t, describeDevices(openWorkspace(t, s, values{"chromeos_devices": true, "mobile_devices": true}).Devices(t.Context())),
		"Chromebook 5CD17|laptop|ChromeOS 126.0||64||liz@x", "SM-G960F 33ab|phone|Android 9|||true|bo@x")
}
