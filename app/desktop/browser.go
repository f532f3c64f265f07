package desktop

import (
	"fmt"
	"regexp"
	"slices"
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
// protocol handler. It also encodes a percent sign that begins no escape, because Windows would expand %USERNAME%.
func escapeLink(address string) string {
	var escaped strings.Builder
	for i, c := range []byte(address) {
		if c <= ' ' || strings.IndexByte("\"<>\\`", c) >= 0 || c == '%' && !percentEscape.MatchString(address[i:]) {
			fmt.Fprintf(&escaped, "%%%02X", c)
		} else {
			escaped.WriteByte(c)
		}
	}
	return escaped.String()
}

var (
	percentEscape = regexp.MustCompile(`^%[[:xdigit:]]{2}`)
	mailField     = regexp.MustCompile(`(?i)^(to|cc|bcc|subject|body)=`)
)

// withoutMailAttachments keeps only the recipients, subject and body of a mailto link, because some mail programs attach any local file
// that another field names. Other links are returned unchanged.
func withoutMailAttachments(address string) string {
	recipients, query, hasFields := strings.Cut(address, "?")
	if !hasFields || !strings.HasPrefix(strings.ToLower(address), "mailto:") {
		return address
	}
	fields := slices.DeleteFunc(strings.Split(query, "&"), func(field string) bool { return !mailField.MatchString(field) })
	return recipients + "?" + strings.ReplaceAll(strings.Join(fields, "&"), "?", "%3F")
}
