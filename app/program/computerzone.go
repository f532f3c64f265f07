package program

import (
	"fmt"
	"os"
	"strings"
	"time"

	"holdfast/backend/service/sla"
)

// ComputerZone returns this computer's time zone under its IANA name, which it looks up once and caches. Go calls it "Local", which can be
// neither stored nor shown.
func (p *Program) ComputerZone() *time.Location {
	p.zoneOnce.Do(func() { p.zone = namedZone(p.config.Wall(), append([]string{os.Getenv("TZ")}, systemZoneNames()...)) })
	return p.zone
}

// zone returns the time zone of this device's site, or the computer's if the site has none.
func (s *activeSite) zone() *time.Location {
	if zone, set := s.desk.SiteZone(s.actor().Site); set {
		return zone
	}
	return s.program.ComputerZone()
}

// namedZone returns the first time zone whose UTC offsets match those of now's location, trying that location's own name and then the
// candidates, which are IANA names or paths of zoneinfo files. If none does, it returns the fixed zone with now's offset in whole hours.
func namedZone(now time.Time, candidates []string) *time.Location {
	for _, name := range append([]string{now.Location().String()}, candidates...) {
		if _, inFolder, isPath := strings.Cut(name, "zoneinfo/"); isPath {
			name = strings.TrimPrefix(inFolder, "posix/")
		}
		if name = strings.TrimPrefix(strings.TrimSpace(name), ":"); name == "Etc/UTC" {
			name = "UTC"
		}
		if zone, err := sla.ZoneNamed(name); err == nil && agreesWithClock(zone, now) {
			return zone
		}
	}
	_, offset := now.Zone()
	if zone, err := sla.ZoneNamed(fmt.Sprintf("Etc/GMT%+d", -offset/3600)); err == nil && offset != 0 { // these names invert the sign
		return zone
	}
	return time.UTC
}

// agreesWithClock reports whether zone has the same UTC offset as now's location, both now and six months ago. The check is needed
// because files such as /etc/timezone are often out of date.
func agreesWithClock(zone *time.Location, now time.Time) bool {
	for _, at := range []time.Time{now, now.AddDate(0, -6, 0)} {
		_, want := at.Zone()
		if _, got := at.In(zone).Zone(); got != want {
			return false
		}
	}
	return true
}
