package probe

import (
	"context"
	"net"
	"runtime"
	"strings"

	probing "github.com/prometheus-community/pro-bing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/monitoring/check"
)

// probePing passes on the first ICMP echo reply before ctx ends. It tries an unprivileged ping first, which Windows does not offer, and
// then a raw socket. The result is unknown if neither is permitted.
func probePing(ctx context.Context, c check.Check) check.Result {
	if strings.ContainsAny(c.Target, ":/ ") && net.ParseIP(c.Target) == nil {
		return unknown(i18n.T("monitoring.invalidHost", "Enter only the host name, such as portal.example.org."))
	}
	addresses, err := net.DefaultResolver.LookupIPAddr(ctx, c.Target)
	if err != nil {
		return outcomeOf(err)
	}
	for _, privileged := range []bool{runtime.GOOS == "windows", true} {
		pinger := probing.New("")
		pinger.SetIPAddr(&addresses[0])
		pinger.SetPrivileged(privileged)
		pinger.SetLogger(probing.NoopLogger{})
		pinger.OnRecv = func(*probing.Packet) { pinger.Stop() }
		allowed := false
		pinger.OnSetup = func() { allowed = true }
		if err := pinger.RunWithContext(ctx); err == nil && pinger.Statistics().PacketsRecv > 0 {
			return outcomeOf(nil)
		}
		if allowed {
			return failed(timeoutMessage)
		}
	}
	return unknown(i18n.T("monitoring.pingNotAllowed", "This node is not allowed to ping. Use a TCP check instead."))
}
