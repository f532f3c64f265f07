package command

import (
	"context"
	"errors"
	"net/http"
	"os"
	"slices"
	"strings"

	"holdfast/app/api"
	"holdfast/app/device/pinlock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// The variables with which a command signs in by itself on a computer with PINs.
const (
	userVariable = "HOLDFAST_USER"
	pinVariable  = "HOLDFAST_PIN"
)

// signedIn returns conn, signed in with HOLDFAST_USER and HOLDFAST_PIN if either is set. It closes conn if that fails, or if the policy
// requires a PIN that has not been chosen yet.
func signedIn(ctx context.Context, conn *client) (*client, error) {
	user, pin := os.Getenv(userVariable), os.Getenv(pinVariable)
	var status api.LocalSignIn
	err := conn.call(ctx, http.MethodGet, "/sign-in", nil, &status)
	switch {
	case status.BlocksCommands:
		err = fault.New(pinlock.Locked, "command.signIn", i18n.T(
			"command.pinNotChosen",
			"Your organisation requires a sign-in, and this computer has no PIN yet. Choose one in the Holdfast window, or in a browser with holdfast serve. Then run the command again while you are signed in, or set HOLDFAST_PIN.",
		))
	case err == nil && (user != "" || pin != ""):
		err = conn.signIn(ctx, &status, user, pin)
	}
	if err != nil {
		return nil, errors.Join(err, conn.close())
	}
	return conn, nil
}

// signIn makes the client's further requests act as a person of this computer, given by name or id. user may be empty only if the computer
// is not shared. The owner of a computer without PINs needs no PIN.
func (c *client) signIn(ctx context.Context, status *api.LocalSignIn, user, pin string) error {
	people := slices.DeleteFunc(status.People, func(person api.LocalAccount) bool {
		return user != "" && person.ID != user && !strings.EqualFold(person.Name, user)
	})
	if len(people) != 1 {
		return fault.New(fault.Invalid, "command.signIn", i18n.T(
			"command.userUnknown", "Set HOLDFAST_USER to the name or id of exactly one person who works on this computer.",
		))
	}
	if !status.Enabled && people[0].ID == status.User {
		return nil
	}
	attempt := *c // signing in is not a write, for which the command would have to wait
	attempt.wrote = true
	var issued api.CommandToken
	err := attempt.call(ctx, http.MethodPost, "/sign-in/command", api.PINCredentials{Person: people[0].ID, PIN: pin}, &issued)
	c.signInToken = issued.Token
	return err
}
