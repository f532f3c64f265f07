package command

import (
	"context"
	"encoding/json"
	"net/http"
	"os"
	"slices"
	"strings"

	"github.com/google/uuid"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/discovery"
	discoveryservice "holdfast/backend/itsm/discovery/service"
)

// setRangeCommand builds "holdfast discovery set". Credentials come from a file, because other users can see a command's arguments.
func setRangeCommand(e *environment) *cobra.Command {
	var in discoveryservice.DiscoverySettings
	var file string
	c := &cobra.Command{
		Use: "set RANGE", Args: oneArg,
		Short:   e.text(i18n.T("netscan.setShort", "Create a discovery range, or change the given settings")),
		Example: "  holdfast discovery set Office --addresses 192.0.2.0/24 --exclude 192.0.2.9 --credentials snmp.json --enabled",
		RunE: func(c *cobra.Command, args []string) error {
			credentials, err := readSNMPCredentials(file)
			if err != nil {
				return err
			}
			return e.withWritingClient(c.Context(), func(conn *client) error {
				r, err := editedRange(c.Context(), conn, args[0], in, c.Flags())
				if err != nil {
					return err
				}
				var saved discoveryservice.DiscoveryRange
				request := discoveryservice.SaveDiscoveryRange{Settings: r.Settings, Credentials: credentials}
				if err := conn.call(c.Context(), http.MethodPut, "/discovery/ranges/"+r.ID, request, &saved); err != nil {
					return err
				}
				return e.print(saved, func(w printer) { writeRanges(w, saved) })
			})
		},
	}
	f := c.Flags()
	e.stringFlag(c, &in.Addresses, "addresses", i18n.T("netscan.addressesFlag", "IP addresses, networks and spans to scan"))
	e.stringFlag(c, &in.Exclusions, "exclude", i18n.T("netscan.excludeFlag", "IP addresses, networks and spans to leave out"))
	e.boolFlag(c, &in.Enabled, "enabled", i18n.T("netscan.enabledFlag", "allow scans; --enabled=false turns them off"))
	e.stringFlag(c, &in.Site, "site", i18n.T("netscan.siteFlag", "site of the findings and new assets"))
	f.Int64Var(&in.Rate, "rate", discovery.DefaultRate, e.text(i18n.T("netscan.rateFlag", "maximum requests per second")))
	f.Int64Var(&in.IntervalHours, "every", 0, e.text(i18n.T("netscan.everyFlag", "hours between scans; 0 scans only on request")))
	f.BoolVar(&in.Ping, "ping", true, e.text(i18n.T("netscan.pingFlag", "ping each address")))
	f.BoolVar(&in.ReverseDNS, "reverse-dns", true, e.text(i18n.T("netscan.reverseDNSFlag", "look up host names")))
	e.stringFlag(c, &in.DNSServer, "dns-server", i18n.T("netscan.dnsServerFlag", "IP address of the DNS server for host names"))
	f.Int64Var(&in.Port, "port", discovery.DefaultPort, e.text(i18n.T("netscan.portFlag", "UDP port of the SNMP agents")))
	e.stringFlag(c, &in.Node, "node", i18n.T("netscan.nodeFlag", "name of the node that scans"))
	e.listFlag(c, &in.Laptops, "laptops", i18n.T("netscan.laptopsFlag", "laptops that may scan, by name or by user"))
	e.stringFlag(c, &file, "credentials", i18n.T("netscan.credentialsFlag", "JSON file with the list of SNMP credentials"))
	return c
}

// editedRange returns the named range, or a new one, with those settings of in whose flags were given.
func editedRange(
	ctx context.Context, conn *client, name string, in discoveryservice.DiscoverySettings, flags *pflag.FlagSet,
) (r discoveryservice.DiscoveryRange, err error) {
	list, err := discoveryRanges(ctx, conn)
	if err != nil {
		return r, err
	}
	if r, err = discoveryRange(ctx, conn, name); fault.Is(err, fault.NotFound) {
		list.Defaults.Name = name
		r.ID, r.Settings, err = uuid.Must(uuid.NewV7()).String(), list.Defaults, nil
	}
	deviceID := func(devices []discoveryservice.DiscoveryChoice, word string) string {
		matching := slices.DeleteFunc(slices.Clone(devices), func(d discoveryservice.DiscoveryChoice) bool {
			return word == "" || !strings.EqualFold(d.Label, word) && !strings.EqualFold(d.Person, word)
		})
		if len(matching) == 0 {
			return word // the API accepts an id, and names anything else in its error
		}
		if len(matching) > 1 {
			err = ambiguousDiscoveryName(word)
		}
		return matching[0].Value
	}
	for i, word := range in.Laptops {
		in.Laptops[i] = deviceID(list.Laptops, word)
	}
	s := &r.Settings
	for flag, apply := range map[string]func(){
		"addresses":   func() { s.Addresses = in.Addresses },
		"exclude":     func() { s.Exclusions = in.Exclusions },
		"enabled":     func() { s.Enabled = in.Enabled },
		"site":        func() { s.Site = in.Site },
		"rate":        func() { s.Rate = in.Rate },
		"every":       func() { s.IntervalHours = in.IntervalHours },
		"ping":        func() { s.Ping = in.Ping },
		"reverse-dns": func() { s.ReverseDNS = in.ReverseDNS },
		"dns-server":  func() { s.DNSServer = in.DNSServer },
		"port":        func() { s.Port = in.Port },
		"node":        func() { s.Node = deviceID(list.Nodes, in.Node) },
		"laptops":     func() { s.Laptops = in.Laptops },
	} {
		if flags.Changed(flag) {
			apply()
		}
	}
	return r, err
}

// readSNMPCredentials reads a list of credentials, or returns nil without a path. Its error quotes nothing from the file.
func readSNMPCredentials(path string) (credentials []discovery.SNMPCredential, err error) {
	if path == "" {
		return nil, nil
	}
	file, err := os.Open(path)
	if err == nil {
		defer file.Close()
		decoder := json.NewDecoder(file)
		decoder.DisallowUnknownFields()
		err = decoder.Decode(&credentials)
	}
	if err != nil {
		return nil, fault.New(fault.Invalid, opDiscovery, i18n.T(
			"netscan.invalidCredentialsFile", "The file {{.file}} cannot be read as SNMP credentials. It must hold a list such as {{.example}}.",
			"file", path, "example", `[{"version": "v2c", "community": "…"}]`,
		))
	}
	return credentials, nil
}
