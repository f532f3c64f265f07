package access

import (
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// pushContactPattern matches an email or HTTPS address, and captures the last label of its domain.
var pushContactPattern = regexp.MustCompile(`^(?:(?:mailto:)?[\w.+'-]+@|https://)(?:[\w-]+\.)+([A-Za-z][\w-]+)(?:/[!-~]*)?$`)

// isPushContact reports whether an address can be the subject of a VAPID token. Apple refuses domains that are not public.
func isPushContact(written string) bool {
	match := pushContactPattern.FindStringSubmatch(strings.TrimSpace(written))
	return match != nil && !slices.Contains([]string{"local", "localhost", "internal", "invalid", "lan"}, strings.ToLower(match[1]))
}

// PushContact returns the subject of VAPID tokens (RFC 8292), as an HTTPS address or a bare email address. The default is the gateway.
func PushContact(access *record.State) string {
	if contact := strings.TrimSpace(access.Text(FieldPushContact)); isPushContact(contact) {
		return strings.TrimPrefix(contact, "mailto:")
	}
	return "https://" + BrowserOrigin(access.Text(connection.FieldURL)).Hostname()
}
