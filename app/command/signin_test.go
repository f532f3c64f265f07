package command_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
	"holdfast/app/device/pinlock"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

func TestCommandOnALockedComputerNeedsAPIN(t *testing.T) {
	folder := t.TempDir()
	p := createSite(t, folder)
	owner := p.Services().Actor.Person
	name := p.Services().Desk.NameOf(owner)
	computer := pinlock.Computer{Owner: owner, People: []record.ID{owner}, Policy: config.DefaultSignInPolicy()}
	must(t, p.PINLock().ChoosePIN(computer, owner, "ana 4711", pinlock.Proof{}))
	p.PINLock().SignOut(false)
	t.Cleanup(func() { must(t, p.Close()) })
	serveControl(t, folder, p.Handler())

	expectOutput(t, command.ExitFailed, "This computer is locked", "devices", "--data", folder)
	t.Setenv("HOLDFAST_USER", "Nobody")
	expectOutput(t, command.ExitFailed, "exactly one person", "devices", "--data", folder)
	t.Setenv("HOLDFAST_USER", name)
	t.Setenv("HOLDFAST_PIN", "a guess")
	expectOutput(t, command.ExitFailed, "The PIN is wrong", "devices", "--data", folder)
	t.Setenv("HOLDFAST_PIN", "ana 4711")
	expectOutput(t, command.ExitDone, name, "devices", "--data", folder)
	if _, signedIn := p.PINLock().Current(computer); signedIn {
		t.Error("the command has unlocked the window")
	}
}

func TestRequiredSignInBlocksADesktopsCommandsUntilItHasAPIN(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	desktop := node.AddDesktop(t, "Ben")
	serveControl(t, node.DataFolder(), node.Handler())
	serveControl(t, desktop.DataFolder(), desktop.Handler())
	list := []string{"list", "person", "--data", desktop.DataFolder()}
	expectOutput(t, command.ExitDone, "Ben", list...)

	node.PublishFile(t, "computers/sign-in.yaml", "required: true\n")
	node.WaitForText(t, "/sign-in", `"required":true`)
	desktop.WaitForText(t, "/sign-in", `"required":true`)
	expectOutput(t, command.ExitDone, "Ben", "list", "person", "--data", node.DataFolder())
	expectOutput(t, command.ExitFailed, "has no PIN yet", list...)

	apptest.Post[struct{}](t, desktop, "/sign-in/pin", apptest.Fields{"person": desktop.Actor().Person.String(), "pin": "ben 0815"})
	expectOutput(t, command.ExitDone, "Ben", list...)
}
