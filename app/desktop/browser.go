package desktop

import (
	"fmt"
	"strings"
	"time"

	"github.com/pkg/browser"
)

// launchTimeout is how long to wait for the system's opener to fail. On Linux it may run for as long as the browser does.
const launchTimeout = 2 * time.Second

// openInBrowser opens an address in the default browser, without a shell, and assumes success if the opener still runs after launchTimeout.
// Wails' BrowserOpenURL is not used: it silently drops addresses that contain ( ) ~ ! ; * $ [ ] and the like, and percent-encoding those
// can change what an address means.
func openInBrowser(address string) error {
	ended := make(chan error, 1)
	go func() { ended <- browser.OpenURL(escapeLink(address)) }()
	select {
	case err := <-ended:
		return err
	case <-time.After(launchTimeout):
		return nil
	}
}

// escapeLink percent-encodes the characters that no URL may contain and that could end an argument on the command line of a Windows
// protocol handler.
func escapeLink(address string) string {
	var escaped strings.Builder
	for _, c := range []byte(address) {
		if c <= ' ' || strings.IndexByte("\"<>\\`", c) >= 0 {
			fmt.Fprintf(&escaped, "%%%02X", c)
		} else {
			escaped.WriteByte(c)
		}
	}
	return escaped.String()
}
