package systemproxy

import (
	"net"
	"strings"
)

// parseScutil reads the output of macOS's "scutil --proxy". It skips nested dictionaries, which hold the settings of single interfaces.
func parseScutil(output string) settings {
	found, values := settings{proxies: map[string]string{}}, map[string]string{}
	var nesting []string
	for line := range strings.Lines(output) {
		key, value, _ := strings.Cut(strings.TrimSpace(line), " : ")
		switch {
		case strings.HasSuffix(key+value, "{"):
			nesting = append(nesting, key)
		case key == "}" && len(nesting) > 0:
			nesting = nesting[:len(nesting)-1]
		case len(nesting) == 1:
			values[key] = value
		case len(nesting) == 2 && nesting[1] == "ExceptionsList":
			found.exceptions = append(found.exceptions, value)
		}
	}
	for _, scheme := range []string{"HTTP", "HTTPS"} {
		if host, port := values[scheme+"Proxy"], values[scheme+"Port"]; values[scheme+"Enable"] == "1" && host != "" && port != "" {
			found.proxies[strings.ToLower(scheme)] = net.JoinHostPort(host, port)
		}
	}
	if values["ExcludeSimpleHostnames"] == "1" {
		found.exceptions = append(found.exceptions, simpleHostnames)
	}
	return found
}
