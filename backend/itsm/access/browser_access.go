package access

import (
	"cmp"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// Fields of browser access, besides FieldURL, FieldDirectory, FieldIssuer, FieldClient and FieldCertificate.
const (
	FieldIdleMinutes  = "idle_minutes"
	FieldSessionHours = "session_hours"
	FieldProxies      = "tls_proxies" // the IP addresses or CIDR ranges of the reverse proxies that terminate TLS

	FieldPhones          = "allow_phones"
	FieldPhoneDays       = "phone_session_days"
	FieldPhoneRestricted = "phone_restricted"
	FieldPhonePush       = "phone_push"
)

// SignInPath is the URL path below which a gateway serves the sign-in pages for agents.
const SignInPath = "/sign-in/"

// The defaults and limits of a session's timeouts.
const (
	defaultIdleMinutes  = 30
	idleMinutesMin      = 5
	idleMinutesMax      = 24 * 60
	defaultSessionHours = 10
	sessionHoursMax     = 7 * 24
)

// browserAccessFields defines the settings of browser access.
func browserAccessFields() []record.Definition {
	return []record.Definition{
		{Name: connection.FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
		{
			Name: FieldDirectory, Label: "Directory for sign-in", Rule: record.RuleRegister, Type: record.TypeRef,
			Target: connection.KindDirectory,
		},
		{Name: connection.FieldIssuer, Label: "OIDC issuer", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: connection.FieldClient, Label: "Client ID", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldIdleMinutes, Label: "Idle timeout (minutes)", Rule: record.RuleRegister, Type: record.TypeInteger},
		{Name: FieldSessionHours, Label: "Maximum session length (hours)", Rule: record.RuleRegister, Type: record.TypeInteger},
		{Name: FieldProxies, Label: "TLS proxy addresses", Rule: record.RuleSet, Type: record.TypeText},
		{Name: FieldPhones, Label: "Allow phones", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldPhoneDays, Label: "Phone session length (days)", Rule: record.RuleRegister, Type: record.TypeInteger},
		{Name: FieldPhoneRestricted, Label: "Allow restricted records on phones", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldPhonePush, Label: "Allow Web Push", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldPushContact, Label: "Contact for push services", Rule: record.RuleRegister, Type: record.TypeText, Appended: true},
		{Name: FieldPushHosts, Label: "Additional push services", Rule: record.RuleSet, Type: record.TypeText},
	}
}

// SessionTimeouts returns how long a browser session may be idle, and how long it may last at most.
func SessionTimeouts(access *record.State) (idle, absolute time.Duration) {
	minutes := cmp.Or(access.Shown(FieldIdleMinutes).AsInteger(), defaultIdleMinutes)
	hours := cmp.Or(access.Shown(FieldSessionHours).AsInteger(), defaultSessionHours)
	return time.Duration(minutes) * time.Minute, time.Duration(hours) * time.Hour
}

// BrowserOrigin returns the origin of an address as browsers write it. An address without a scheme uses HTTPS. It returns nil if the
// address has a path or a user name, or neither uses HTTPS nor is on loopback.
func BrowserOrigin(written string) *url.URL {
	if written = strings.ToLower(strings.TrimSpace(written)); !strings.Contains(written, "://") {
		written = "https://" + written
	}
	address, err := url.Parse(written)
	if err != nil || !isSecure(address) || address.User != nil || strings.Trim(address.Path, "/") != "" {
		return nil
	}
	defaultPort := map[string]string{"https": ":443", "http": ":80"}[address.Scheme]
	return &url.URL{Scheme: address.Scheme, Host: strings.TrimSuffix(address.Host, defaultPort)}
}

// isSecure reports whether traffic to a URL is encrypted or stays on one computer.
func isSecure(address *url.URL) bool {
	ip, _ := netip.ParseAddr(address.Hostname()) // a host name is no loopback address
	isLoopback := ip.IsLoopback() || address.Hostname() == "localhost"
	return address.Hostname() != "" && (address.Scheme == "https" || address.Scheme == "http" && isLoopback)
}

// parseProxy reads an IP address or a CIDR range. The result is not valid for anything else.
func parseProxy(written string) netip.Prefix {
	if ip, err := netip.ParseAddr(written); err == nil {
		return netip.PrefixFrom(ip, ip.BitLen())
	}
	network, _ := netip.ParsePrefix(written)
	return network
}

// IsDeclaredProxy reports whether an IP address belongs to one of the TLS proxies that the settings of browser access name.
func IsDeclaredProxy(access *record.State, ip netip.Addr) bool {
	return slices.ContainsFunc(access.Texts(FieldProxies), func(written string) bool { return parseProxy(written).Contains(ip.Unmap()) })
}

// ValidateBrowserSetting returns what is wrong with a value for a field of browser access, or the empty text.
func ValidateBrowserSetting(field string, value record.Value) i18n.Text {
	if len(value) == 0 {
		return i18n.Text{}
	}
	switch number := value.AsInteger(); field {
	case connection.FieldURL:
		if BrowserOrigin(value.AsText()) == nil {
			return i18n.T("integration.browserAddress", "Enter an HTTPS address without a path, such as https://holdfast.example.org.")
		}
	case connection.FieldIssuer:
		if issuer, err := url.Parse(value.AsText()); value.AsText() != "" && (err != nil || !isSecure(issuer)) {
			return i18n.T("integration.browserIssuer", "The OIDC issuer must be an HTTPS address.")
		}
	case FieldProxies:
		if network := parseProxy(value.AsText()); !network.IsValid() || network.Bits() == 0 {
			return i18n.T("integration.browserProxy", "Enter the proxy's IP address or network, such as 10.0.0.5 or 10.0.0.0/28.")
		}
	case FieldPushHosts:
		if !pushHostPattern.MatchString(value.AsText()) {
			return i18n.T("webPush.invalidHost", "Enter the push service's host name, such as push.example.org or *.push.example.org.")
		}
	case FieldPushContact:
		if value.AsText() != "" && !isPushContact(value.AsText()) {
			return i18n.T("webPush.invalidContact", "Enter an email or HTTPS address in a public domain, such as it@example.org.")
		}
	case FieldIdleMinutes:
		if number < idleMinutesMin || number > idleMinutesMax {
			return i18n.T("integration.browserIdle", "The idle timeout must be between 5 and 1,440 minutes.")
		}
	case FieldPhoneDays:
		if number < 1 || number > phoneDaysMax {
			return i18n.T("integration.phoneSession", "The phone session length must be between 1 and 365 days.")
		}
	case FieldSessionHours:
		if number < 1 || number > sessionHoursMax {
			return i18n.T("integration.browserSession", "The maximum session length must be between 1 and 168 hours.")
		}
	}
	return i18n.Text{}
}
