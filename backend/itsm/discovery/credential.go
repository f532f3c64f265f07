package discovery

import (
	"encoding/json"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// The SNMP versions.
const (
	V2c = "v2c"
	V3  = "v3"
)

const (
	passwordBytesMin  = 8   // RFC 3414, section 11.2
	communityBytesMax = 127 // gosnmp writes the length in one byte
)

// SNMPCredential is a community, or an SNMPv3 user. The user's security level follows from the protocols that are set.
type SNMPCredential struct {
	Version      string `json:"version" enum:"v2c,v3"`
	Community    string `json:"community,omitempty"`
	User         string `json:"user,omitempty" maxLength:"32"`
	Context      string `json:"context,omitempty" maxLength:"32"`
	AuthProtocol string `json:"authProtocol,omitempty" enum:"MD5,SHA,SHA-224,SHA-256,SHA-384,SHA-512"`
	AuthPassword string `json:"authPassword,omitempty"`
	PrivProtocol string `json:"privProtocol,omitempty" enum:"DES,AES,AES-192,AES-256,AES-192-C,AES-256-C"`
	PrivPassword string `json:"privPassword,omitempty"`
}

// Validate returns a fault.Invalid if the credential is incomplete.
func (c SNMPCredential) Validate() error {
	isIncomplete := func(protocol, password string) bool {
		return protocol+password != "" && (protocol == "" || len(password) < passwordBytesMin)
	}
	switch {
	case c.Version == V2c && (c.Community == "" || len(c.Community) > communityBytesMax):
		return invalid(i18n.T("netscan.communityRequired", "Enter the SNMP v2c community, with at most 127 characters."))
	case c.Version == V2c:
		return nil
	case c.User == "":
		return invalid(i18n.T("netscan.userRequired", "Enter the SNMP v3 user name."))
	case c.PrivProtocol != "" && c.AuthProtocol == "":
		return invalid(i18n.T("netscan.authRequired", "SNMP v3 privacy needs authentication. Select an authentication protocol."))
	case isIncomplete(c.AuthProtocol, c.AuthPassword) || isIncomplete(c.PrivProtocol, c.PrivPassword):
		return invalid(i18n.T("netscan.passwordRequired", "Enter each SNMP v3 protocol together with a password of at least 8 characters."))
	}
	return nil
}

// Secret is what is stored, encrypted, for a range. It includes the scope for which the credentials were entered, so that editing the
// range cannot send them to other hosts.
type Secret struct {
	Scope       Scope            `json:"scope"`
	Credentials []SNMPCredential `json:"credentials"`
}

// ScopeWidened asks for the credentials of a range that has gained addresses.
var ScopeWidened = i18n.T("netscan.scopeWidened", "The range has new addresses or another SNMP port. Enter its SNMP credentials again.")

// Encode returns the secret in plain text, which the caller encrypts.
func (s Secret) Encode() string {
	raw, _ := json.Marshal(s) // texts and numbers always encode
	return string(raw)
}

// Summary names the versions and users, without any secret.
func (s Secret) Summary() string {
	var names []string
	for _, c := range s.Credentials {
		if c.Version == V3 {
			names = append(names, V3+" ("+c.User+")")
		} else {
			names = append(names, V2c)
		}
	}
	return strings.Join(names, ", ")
}

// CredentialsFor returns the credentials in a decrypted secret. It fails with fault.Forbidden unless they were entered for all of scope.
func CredentialsFor(plain string, scope Scope) ([]SNMPCredential, error) {
	var s Secret
	if json.Unmarshal([]byte(plain), &s) != nil || !s.Scope.Covers(scope) {
		return nil, fault.New(fault.Forbidden, "discovery.CredentialsFor", ScopeWidened)
	}
	return s.Credentials, nil
}
