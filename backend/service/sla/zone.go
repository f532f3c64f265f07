package sla

import (
	"sync"
	"time"
	_ "time/tzdata" // Windows has no time zone database

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// zones caches locations by name, because loading one parses a file and every list request needs one.
var zones sync.Map

// ZoneNamed returns the IANA time zone with that name, and caches it. It fails with fault.Invalid for an unknown name, and for "" and
// "Local", which would mean something different on each device.
func ZoneNamed(name string) (*time.Location, error) {
	if zone, cached := zones.Load(name); cached {
		return zone.(*time.Location), nil
	}
	zone, err := time.LoadLocation(name)
	if err != nil || name == "" || name == "Local" {
		return nil, fault.New(
			fault.Invalid, "sla.ZoneNamed",
			i18n.T("sla.unknownZone", "There is no time zone “{{.name}}”. Use an IANA name such as Europe/Berlin.", "name", name),
		)
	}
	zones.Store(name, zone)
	return zone, nil
}
