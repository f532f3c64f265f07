package program

import (
	"testing"
	"time"
)

func TestTheComputersZoneGetsItsIANAName(t *testing.T) {
	t.Parallel()
	const tokyo = 9 * 3600
	for _, one := range []struct {
		name       string
		offset     int
		candidates []string
		want       string
	}{
		{"TZ with a colon", tokyo, []string{":Asia/Tokyo"}, "Asia/Tokyo"},
		{"the link on Linux", tokyo, []string{"", "../usr/share/zoneinfo/posix/Asia/Tokyo"}, "Asia/Tokyo"},
		{"the link on macOS", tokyo, []string{"", "/var/db/timezone/zoneinfo/Asia/Tokyo"}, "Asia/Tokyo"},
		{"an outdated name is skipped", tokyo, []string{"Europe/Lisbon", "Asia/Seoul\n"}, "Asia/Seoul"},
		{"a server in UTC", 0, []string{"/usr/share/zoneinfo/Etc/UTC"}, "UTC"},
		{"only the offset is known", tokyo, []string{"Local"}, "Etc/GMT-9"},
		{"the same offset in winter only", 0, []string{"Europe/Lisbon"}, "UTC"},
	} {
		now := time.Date(2026, 1, 15, 12, 0, 0, 0, time.FixedZone("Local", one.offset))
		if got := namedZone(now, one.candidates).String(); got != one.want {
			t.Errorf("%s: got %s, want %s", one.name, got, one.want)
		}
	}
}
