package program

import (
	ics "github.com/arran4/golang-ical"
	"golang.org/x/sys/windows/registry"
)

// systemZoneNames returns the IANA name for the Windows time zone, such as Pacific/Auckland for "New Zealand Standard Time".
func systemZoneNames() []string {
	key, err := registry.OpenKey(registry.LOCAL_MACHINE, `SYSTEM\CurrentControlSet\Control\TimeZoneInformation`, registry.QUERY_VALUE)
	if err != nil {
		return nil
	}
	defer key.Close()
	name, _, err := key.GetStringValue("TimeZoneKeyName")
	if zone := ics.WindowsTimezoneToIANA(name); err == nil && zone != nil {
		return []string{zone.String()}
	}
	return nil
}
