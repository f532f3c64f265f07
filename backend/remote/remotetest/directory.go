package remotetest

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"holdfast/backend/core/testinput"
)

// The base DN of the people, and the service account that reads them.
const (
	Base   = "o=northlake"
	Reader = "uid=user0," + Base
)

const slapdSettings = `
include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/inetorgperson.schema
include /etc/ldap/schema/nis.schema
attributetype ( 1.2.840.113556.1.4.159 NAME 'accountExpires' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 SINGLE-VALUE )
attributetype ( 1.2.840.113556.1.2.102 NAME 'memberOf' EQUALITY distinguishedNameMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.12 )
objectclass ( 1.2.840.113556.1.5.8 NAME 'group' SUP top STRUCTURAL MUST cn MAY ( member $ memberOf ) )
modulepath /usr/lib/ldap
moduleload back_mdb
allow bind_anon_dn
sizelimit size=500 size.prtotal=unlimited
TLSCertificateFile $folder/certificate
TLSCertificateKeyFile $folder/key
database mdb
suffix ` + Base + `
directory $folder
`

const personEntry = `
dn: uid=user%[1]d,` + Base + `
objectClass: inetOrgPerson
cn: User %[1]d
sn: User
mail: user%[1]d@northlake.example
l: LYO
manager: ` + Reader + `
userPassword: $password
`

// StartLDAP starts OpenLDAP with the accounts user0, user1 and so on. Like Active Directory, it returns large results only in pages and
// accepts an empty password. more holds further entries, as Account formats them.
func StartLDAP(t testing.TB, people int, more ...string) *Server {
	testinput.RequirePrograms(t, "/usr/sbin/slapd")
	s := newServer(t)
	s.writeCertificate(t)
	settings, entries := s.write(t, "settings", slapdSettings), []string{"dn: " + Base + "\nobjectClass: organization\n"}
	for i := range people {
		entries = append(entries, fmt.Sprintf(personEntry, i))
	}
	entries = append(entries, more...)
	if output, err := exec.Command(
		"/usr/sbin/slapadd", "-q", "-f", settings, "-l", s.write(t, "people", strings.Join(entries, "")),
	).CombinedOutput(); err != nil {
		t.Fatalf("%v %s", err, output)
	}
	s.command = []string{"/usr/sbin/slapd", "-d", "0", "-f", settings, "-h", "ldap://" + s.Address}
	s.Start(t)
	return s
}

// Account returns the LDIF text of a test user for StartLDAP, with a login, a name, an e-mail address and any further attributes, such
// as "accountExpires: 0".
func Account(login, name, address string, attributes ...string) string {
	return strings.Join(append([]string{
		"\ndn: uid=" + login + "," + Base, "objectClass: inetOrgPerson", "objectClass: extensibleObject",
		"cn: " + name, "sn: " + name, "mail: " + address, "userPassword: $password",
	}, attributes...), "\n") + "\n"
}

// Group returns the LDIF text of a group for StartLDAP. class is groupOfNames, groupOfUniqueNames, posixGroup or, as in Active Directory,
// group. attributes name its members, such as "memberUid: eva".
func Group(class, name string, attributes ...string) string {
	head := []string{"\ndn: cn=" + name + "," + Base, "objectClass: " + class, "cn: " + name}
	return strings.Join(append(head, attributes...), "\n") + "\n"
}
