package module_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestACheckDoesNotSpreadAPassword(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	const address, refusal = " https://probe:hunter2@portal.invalid/health", "Remove the user name and password"
	p.AssertRefused(t, "/records/check", apptest.CreateBody("title", "Portal", "check_method", "http", "check_target", address), refusal)
	id := p.Create(t, "check", apptest.Fields{"title": "Portal", "check_method": "dns", "check_target": "portal.invalid @127.0.0.1:9"})
	edit := apptest.EditBody(apptest.Fields{"op": "set", "field": "check_target", "value": address})
	p.AssertRefused(t, "/records/"+id+"/changes", edit, refusal)
	apptest.AssertOmits(t, p.Body(t, "/records/"+id+"/history"), "hunter2")
}
