// Package area defines Module, the one value through which an ITSM area plugs into the program.
package area

import (
	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
)

// Module is everything that one ITSM area adds to the program. Every part is optional.
type Module struct {
	// Desk holds the area's kinds, workflows, guards and effects.
	Desk desk.Module

	// API holds the area's routes and what it adds to the generic record routes.
	API api.Module

	// Config holds the area's configuration files.
	Config []config.Section
}
