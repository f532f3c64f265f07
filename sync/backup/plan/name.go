// Package plan holds the rules of scheduled backups: what one is called, and which ones are kept.
package plan

import (
	"regexp"
	"strings"
	"time"
)

// Name identifies a scheduled backup. Its file name contains all parts, so a target needs no index and several devices can share it.
type Name struct {
	Site   string // the site's code
	Device string // 16 hexadecimal digits of the device's id
	At     time.Time
}

const timeLayout = "20060102T150405Z"

var namePattern = regexp.MustCompile(`^holdfast-([A-Z0-9]*)-([0-9a-f]{16})-(\d{8}T\d{6}Z)\.age$`)

// notInSite matches what the code of an older site may contain, but a name may not.
var notInSite = regexp.MustCompile(`[^A-Z0-9]`)

// String returns the file name.
func (n Name) String() string {
	site := notInSite.ReplaceAllString(strings.ToUpper(n.Site), "")
	return "holdfast-" + site + "-" + n.Device + "-" + n.At.UTC().Format(timeLayout) + ".age"
}

// ParseName reports whether a file name is exactly that of a scheduled backup, and returns its parts.
func ParseName(file string) (Name, bool) {
	parts := namePattern.FindStringSubmatch(file)
	if parts == nil {
		return Name{}, false
	}
	at, err := time.Parse(timeLayout, parts[3])
	return Name{Site: parts[1], Device: parts[2], At: at}, err == nil
}
