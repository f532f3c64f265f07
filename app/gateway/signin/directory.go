package signin

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connector"
	"holdfast/backend/itsm/people"
)

// WrongPassword is the message for a refused user name and password. It does not reveal which of them was wrong.
var WrongPassword = i18n.T("portal.wrongPassword", "The user name or password is incorrect.")

// Unconfirmed is the message for a protected person who signs in through a server that no administrator has chosen or confirmed.
var Unconfirmed = i18n.T(
	"portal.signInUnconfirmed",
	"An administrator must confirm this sign-in method before you can use it. Please contact the service desk.",
)

// CheckPassword returns the directory's entry for a user name and password, or nil if the directory refuses them.
func CheckPassword(ctx context.Context, node *connector.Connector, directory *record.State, login, password string) (*people.Entry, error) {
	server, err := node.OpenDirectory(ctx, directory)
	if err != nil {
		return nil, err
	}
	defer server.Close()
	return server.SignIn(login, password, node.Services.Now())
}
