// Package service turns incoming mail into tickets, replies and notes, and lists the connections that nodes serve.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/itsm/integration/connection"
)

// Module returns what the integration area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds: connection.Kinds(),
	}
}
