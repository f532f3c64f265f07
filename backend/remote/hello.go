package remote

import (
	"fmt"
	"net"
	"regexp"
	"strings"
)

var hostName = regexp.MustCompile(`^[a-z0-9][a-z0-9-]*(\.[a-z0-9][a-z0-9-]*)*$`)

// helloName returns this computer's name for EHLO: host, with the mail domain appended if it has no dot. An invalid host or "localhost"
// becomes "holdfast", because relays refuse "localhost", and some refuse any name without a domain.
func helloName(host, domain string) string {
	host = strings.ToLower(host)
	if !hostName.MatchString(host) || strings.HasPrefix(host, "localhost") {
		host = "holdfast"
	}
	if strings.Contains(host, ".") || !hostName.MatchString(domain) {
		return host
	}
	return host + "." + domain
}

// helloConn puts a name into the greeting before STARTTLS. go-smtp sends that one as "localhost" and has no option to change it.
type helloConn struct {
	net.Conn
	name string
}

// Write sends p unchanged, except that it replaces "localhost" in an EHLO or HELO command with the connection's name.
func (c helloConn) Write(p []byte) (int, error) {
	if string(p) != "EHLO localhost\r\n" && string(p) != "HELO localhost\r\n" {
		return c.Conn.Write(p)
	}
	if _, err := fmt.Fprintf(c.Conn, "%s %s\r\n", p[:len("EHLO")], c.name); err != nil {
		return 0, err
	}
	return len(p), nil
}
