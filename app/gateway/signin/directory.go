package signin

import (
	"context"
	"errors"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people"
	"holdfast/backend/remote"
)

// wrongPassword is the message for a refused user name and password. It does not reveal which of them was wrong.
var wrongPassword = i18n.T("portal.wrongPassword", "The user name or password is incorrect.")

var passwordExpired = i18n.T(
	"portal.passwordExpired",
	"Your password has expired or must be changed. Please change it on your work computer, or contact the service desk.",
)

// Unconfirmed is the message for a protected person who signs in through a server that no administrator has chosen or confirmed.
var Unconfirmed = i18n.T(
	"portal.signInUnconfirmed",
	"An administrator must confirm this sign-in method before you can use it. Please contact the service desk.",
)

// CheckPassword returns the directory's entry for a user name and password, or nil and the message for the visitor.
func CheckPassword(
	ctx context.Context, node *Node, directory *record.State, login, password string,
) (entry *people.Entry, reason i18n.Text, err error) {
	secret, err := node.Secret(directory)
	if err != nil {
		return nil, reason, err
	}
	server, err := remote.OpenDirectory(ctx, directory, secret)
	if err != nil {
		return nil, reason, err
	}
	defer server.Close()
	entry, err = server.SignIn(login, password, node.Services.Now())
	if errors.Is(err, remote.ErrPasswordExpired) {
		return nil, passwordExpired, nil
	}
	return entry, wrongPassword, err
}
