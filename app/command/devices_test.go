package command_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
)

func TestRevokingADeviceTreatsItAsLostUnlessToldOtherwise(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	laptop := node.AddDesktop(t, "Ben")
	node.Create(t, "browser_access", apptest.Fields{"title": "Holdfast", "url": "https://holdfast.example.org"})
	node.WaitCommitted(t)
	laptop.CatchUpWith(t, node)
	laptop.AwaitLists(t.Context())
	apptest.Post[struct{}](t, laptop, "/people/"+laptop.Actor().Person.String()+"/setup-link", nil)
	laptop.WaitCommitted(t)
	node.CatchUpWith(t, laptop)
	node.AwaitLists(t.Context())
	serveControl(t, node.DataFolder(), node.Handler())
	revoke := func(code int, want string, flags ...string) string {
		t.Helper()
		args := []string{"devices", "--data", node.DataFolder(), "--shut-out", laptop.Services().Device.String()}
		return expectOutput(t, code, want, append(args, flags...)...)
	}

	revoke(command.ExitUsage, "without --as left", "--dry-run", "--as", "left")
	revoke(command.ExitDone, "Would be revoked together with the device:\n  Unused setup link · Ben", "--dry-run")
	apptest.AssertOmits(t, node.Body(t, "/sync/devices"), "shutOut")
	revoke(command.ExitDone, "without --as left:\n  Unused setup link · Ben", "--why", "Replaced", "--as", "left")
	output := revoke(command.ExitDone, "Revoked together with the device:\n  Unused setup link · Ben", "--why", "Stolen")
	apptest.AssertContains(t, output, "compromised: Stolen")
}

func TestARevocationSaysThatItWaitsForANode(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	stolen, own := node.AddDesktop(t, "Ben"), node.AddDesktop(t, "Cem")
	node.Promote(t, own)
	own.CatchUpWith(t, node)
	own.AwaitLists(t.Context())
	own.GoOffline(t)
	serveControl(t, own.DataFolder(), own.Handler())
	expectOutput(t, command.ExitDone, "not in effect until it has synced",
		"devices", "--data", own.DataFolder(), "--shut-out", stolen.Services().Device.String(), "--why", "Stolen")
	own.GoOnline(t)
	own.Settle(t)
	apptest.AssertOmits(t, own.Body(t, "/sync/devices"), "revocationPending")
}
