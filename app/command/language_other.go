//go:build !windows

package command

import (
	"cmp"
	"os"
)

// systemLocale returns the user's locale for messages.
func systemLocale() string {
	return cmp.Or(os.Getenv("LC_ALL"), os.Getenv("LC_MESSAGES"), os.Getenv("LANG"))
}
