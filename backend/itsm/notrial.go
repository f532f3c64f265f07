//go:build !specimen

package itsm

import "holdfast/backend/itsm/area"

// trialAreas returns nothing, unless the program is built with the tag specimen.
func trialAreas() []area.Module { return nil }
