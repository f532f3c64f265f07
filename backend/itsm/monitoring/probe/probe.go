// Package probe looks at the targets of checks over the network.
package probe

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/itsm/monitoring/check"
)

const patience = 10 * time.Second

// Prober looks. Its zero value trusts the certificates that this computer trusts.
type Prober struct{ Roots *x509.CertPool }

// Look looks once, for ten seconds at most. It leaves At to the caller.
func (p Prober) Look(ctx context.Context, c check.Check) check.Result {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	look := map[string]func(context.Context, check.Check) check.Result{check.HTTP: p.fetch, check.TCP: connect, check.DNS: resolve, check.Ping: ping}[c.Method]
	if look == nil {
		return unknown("This node does not know the method. Update it.")
	}
	began := time.Now()
	result := look(ctx, c)
	result.Took = time.Since(began)
	return result
}

func unknown(why string) check.Result { return check.Result{Outcome: check.Unknown, Why: why} }

func failed(why string) check.Result { return check.Result{Outcome: check.Failed, Why: why} }

const (
	silence = "Nothing answers in time."
	lacking = "The answer lacks what it has to contain."
)

// outcomeOf says an error in words of its own: those of the network differ from look to look and from system to system.
func outcomeOf(err error) check.Result {
	name, unresolved := errors.AsType[*net.DNSError](err)
	_, distrusted := errors.AsType[*tls.CertificateVerificationError](err)
	network, ofNetwork := errors.AsType[net.Error](err)
	operation, ofOperation := errors.AsType[*net.OpError](err)
	switch {
	case err == nil:
		return check.Result{Outcome: check.Passed}
	case unresolved && name.IsNotFound:
		return failed("The name is not known.")
	case unresolved:
		return failed("The name server does not answer.")
	case distrusted:
		return failed("The certificate has run out, is for another name, or is not trusted by the node.")
	case ofNetwork && network.Timeout():
		return failed(silence)
	case ofOperation && operation.Op == "dial":
		return failed("The connection is refused, or nothing leads there.")
	}
	return failed("The answer breaks off, or cannot be understood.")
}

func connect(ctx context.Context, c check.Check) check.Result {
	host, port, _ := net.SplitHostPort(c.Target) // neither is there otherwise
	if _, err := strconv.ParseUint(port, 10, 16); err != nil || host == "" {
		return unknown("Write the address as host and port, such as db1:5432.")
	}
	connection, err := new(net.Dialer).DialContext(ctx, "tcp", c.Target)
	if err == nil {
		defer connection.Close()
	}
	return outcomeOf(err)
}

// resolve takes a name, and behind an @ the server to ask.
func resolve(ctx context.Context, c check.Check) check.Result {
	name, server, chosen := strings.Cut(strings.ReplaceAll(c.Target, " ", ""), "@")
	if name == "" || strings.ContainsAny(name, ":/") || net.ParseIP(name) != nil {
		return unknown("Write the name alone, such as portal.example.org.")
	}
	resolver := net.DefaultResolver
	if chosen {
		if _, _, err := net.SplitHostPort(server); err != nil {
			server = net.JoinHostPort(server, "53")
		}
		resolver = &net.Resolver{PreferGo: true, Dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, network, server)
		}}
	}
	addresses, err := resolver.LookupHost(ctx, name)
	if err == nil && c.Expected != "" && !slices.Contains(addresses, c.Expected) {
		return failed(lacking)
	}
	return outcomeOf(err)
}
