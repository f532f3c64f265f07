// Package access defines the ways into a node from outside: the portal, browser access with its sign-in methods, paired phones and API
// tokens.
package access

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// Kinds returns the record kinds of the portal, API tokens, browser access and sign-in methods.
func Kinds() []record.Kind {
	browser := connection.Define(connection.KindBrowserAccess, "Browser access", connection.ServerFields(), browserAccessFields())
	browser.Plural = browser.Label
	return []record.Kind{portalKind(), tokenKind(), browser, signInMethodKind()}
}
