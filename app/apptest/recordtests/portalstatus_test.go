package recordtests_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"holdfast/app/apptest"
)

func TestThePortalIsNotReachableWhereSomethingElseOrNothingAnswers(t *testing.T) {
	p := apptest.New(t)
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer other.Close()
	portal := p.Create(t, "portal", apptest.Fields{"title": "Help"})
	p.WaitForText(t, "/portal-status", "Enter the address")
	p.Set(t, portal, "url", other.URL)
	p.WaitForText(t, "/portal-status", "not with the portal")
	other.Close()
	apptest.AssertContains(t, p.Body(t, "/portal-status"), `"reachable":false`, "--gateway")
}
