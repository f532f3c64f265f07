//go:build specimen

package itsm

import (
	"holdfast/backend/itsm/area"
	"holdfast/backend/itsm/loan"
)

// trialAreas returns the example area, which only a program built with the tag specimen has.
func trialAreas() []area.Module { return []area.Module{loan.Module()} }
