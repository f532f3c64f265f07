package systemproxy

import (
	"strings"

	"github.com/mattn/go-ieproxy"
)

// readSettings returns the Internet settings of the account that runs the program, or else WinHTTP's. The library's own proxy function is
// not used, because it ignores exceptions such as <local> and 10.*.
func readSettings() (found settings) {
	config := ieproxy.ReloadConf()
	if config.Static.Active {
		found.proxies, found.exceptions = config.Static.Protocols, strings.Split(config.Static.NoProxy, ",")
	}
	if config.Automatic.Active {
		found.script = config.Automatic.FindProxyForURL
	}
	return found
}
