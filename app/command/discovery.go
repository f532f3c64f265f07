package command

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/discovery"
	discoveryapi "holdfast/backend/itsm/discovery/httpapi"
	discoveryservice "holdfast/backend/itsm/discovery/service"
)

const (
	opDiscovery      = "command.discovery"
	scanPollInterval = 300 * time.Millisecond
)

// discoveryCommand builds "holdfast discovery", which lists the ranges, and its subcommands.
func discoveryCommand(e *environment) *cobra.Command {
	c := &cobra.Command{
		Use: "discovery", Args: noArgs,
		Short: e.text(i18n.T("netscan.commandShort", "List the network discovery ranges, scan them and review the findings")),
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			list, err := discoveryRanges(ctx, conn)
			if err != nil {
				return err
			}
			return e.print(list, func(w printer) { writeRanges(w, list.Ranges...) })
		}),
	}
	c.AddCommand(
		setRangeCommand(e), scanCommand(e), cancelScanCommand(e), findingsCommand(e),
		reviewFindingsCommand(e, discoveryservice.Accept, i18n.T(
			"netscan.acceptShort", "Apply findings to the CMDB; the asset of a device that is no longer seen is retired",
		)),
		reviewFindingsCommand(e, discoveryservice.Ignore, i18n.T("netscan.ignoreShort", "Ignore findings")),
		reviewFindingsCommand(e, discoveryservice.Restore, i18n.T("netscan.restoreShort", "Return ignored findings to the review")),
	)
	return c
}

// scanCommand builds "holdfast discovery scan", which follows a scan to its end.
func scanCommand(e *environment) *cobra.Command {
	var request discoveryapi.StartDiscoveryScan
	c := &cobra.Command{
		Use: "scan RANGE", Args: oneArg, Example: "  holdfast discovery scan Office --here",
		Short: e.text(i18n.T("netscan.scanShort", "Scan a range and show the progress; Ctrl+C cancels the scan")),
		RunE: e.connected(func(ctx context.Context, conn *client, args []string) error {
			scan, err := followScan(ctx, conn, args[0], request, e.stderr())
			if err != nil {
				return err
			}
			if scan.Status != discovery.Completed {
				return fault.New(fault.Unavailable, opDiscovery, withSubject(args[0], describeScan(scan)))
			}
			return e.print(scan, func(w printer) { w.println(describeScan(scan)) })
		}),
	}
	e.boolFlag(c, &request.Here, "here", i18n.T("netscan.hereFlag", "scan from this computer instead of the node"))
	return c
}

// followScan starts a scan and prints its progress until it ends. If ctx ends first, it cancels the scan.
func followScan(
	ctx context.Context, conn *client, name string, request discoveryapi.StartDiscoveryScan, progress printer,
) (scan discoveryservice.DiscoveryScan, err error) {
	r, err := discoveryRange(ctx, conn, name)
	if err == nil {
		err = conn.call(ctx, http.MethodPost, "/discovery/ranges/"+r.ID+"/scans", request, &scan)
	}
	for printed, lasting := "", context.WithoutCancel(ctx); err == nil && scan.IsActive(); {
		if line := progress.text(scanStatus(scan)); line != printed {
			fmt.Fprintln(progress, line)
			printed = line
		}
		select {
		case <-ctx.Done():
			err = conn.call(lasting, http.MethodPost, "/discovery/scans/"+scan.ID+"/cancel", nil, &scan)
		case <-time.After(scanPollInterval):
			r, err = discoveryRange(lasting, conn, r.ID)
			if at := slices.IndexFunc(r.Scans, func(s discoveryservice.DiscoveryScan) bool { return s.ID == scan.ID }); at >= 0 {
				scan = r.Scans[at]
			}
		}
	}
	return scan, err
}

// cancelScanCommand builds "holdfast discovery cancel".
func cancelScanCommand(e *environment) *cobra.Command {
	return &cobra.Command{
		Use: "cancel RANGE", Args: oneArg, Short: e.text(i18n.T("netscan.cancelShort", "Cancel the running scans of a range")),
		RunE: e.writing(func(ctx context.Context, conn *client, args []string) error {
			r, err := discoveryRange(ctx, conn, args[0])
			for i, scan := range r.Scans {
				if err == nil && scan.IsActive() {
					err = conn.call(ctx, http.MethodPost, "/discovery/scans/"+scan.ID+"/cancel", nil, &r.Scans[i])
				}
			}
			if err != nil {
				return err
			}
			return e.print(r, func(w printer) { writeRanges(w, r) })
		}),
	}
}

func discoveryRanges(ctx context.Context, conn *client) (list discoveryservice.DiscoveryRanges, err error) {
	err = conn.call(ctx, http.MethodGet, "/discovery/ranges", nil, &list)
	return list, err
}

// discoveryRange returns the range with a name or id. It fails with fault.NotFound if there is none.
func discoveryRange(ctx context.Context, conn *client, name string) (none discoveryservice.DiscoveryRange, err error) {
	list, err := discoveryRanges(ctx, conn)
	matching := slices.DeleteFunc(list.Ranges, func(r discoveryservice.DiscoveryRange) bool {
		return r.ID != name && !strings.EqualFold(r.Settings.Name, name)
	})
	switch {
	case err != nil:
		return none, err
	case len(matching) == 0:
		return none, fault.New(fault.NotFound, opDiscovery, i18n.T(
			"netscan.unknownRange", "There is no discovery range “{{.name}}”. List the ranges with holdfast discovery.", "name", name,
		))
	case len(matching) > 1:
		return none, ambiguousDiscoveryName(name)
	}
	return matching[0], nil
}

func ambiguousDiscoveryName(name string) error {
	return fault.New(fault.Invalid, opDiscovery, i18n.T(
		"netscan.ambiguous", "“{{.name}}” matches more than one entry. Use the ID that --json prints.", "name", name,
	))
}

// writeRanges prints ranges with their last scan.
func writeRanges(w printer, ranges ...discoveryservice.DiscoveryRange) {
	if len(ranges) == 0 {
		w.println(i18n.T("netscan.noRanges", "There are no discovery ranges. An administrator can add one with holdfast discovery set."))
	}
	for _, r := range ranges {
		size := i18n.N("netscan.addressCount", r.Size, "{{.count}} address", "{{.count}} addresses")
		fmt.Fprintf(w, "%s: %s (%s)\n", r.Settings.Name, r.Settings.Addresses, w.text(size))
		w.printIndented(describeRangeSettings(r))
		if !r.Settings.Enabled {
			w.printIndented(i18n.T("netscan.turnedOff", "Scans are turned off. Allow them with --enabled."))
		}
		if !r.Warning.IsZero() {
			w.printIndented(r.Warning)
		}
		if len(r.Scans) > 0 {
			w.printIndented(i18n.T(
				"netscan.lastScan", "Last scan from {{.scanner}} ({{.at}}): {{.result}}", "scanner", r.Scans[0].Scanner,
				"at", formatLocalTime(r.Scans[0].Updated), "result", describeScan(r.Scans[0]),
			))
		}
	}
}

func describeRangeSettings(r discoveryservice.DiscoveryRange) i18n.Text {
	var settings []i18n.Text
	add := func(label i18n.Text, value string) {
		if value != "" && value != "0" {
			settings = append(settings, i18n.Join(": ", label, i18n.Verbatim(value)))
		}
	}
	add(i18n.Term("Excluded addresses"), r.Settings.Exclusions)
	add(i18n.Term("SNMP credentials"), r.Credentials)
	add(i18n.Term("Requests per second"), fmt.Sprint(r.Settings.Rate))
	add(i18n.Term("Scan interval (hours)"), fmt.Sprint(r.Settings.IntervalHours))
	return i18n.Join("; ", settings...)
}

// describeScan returns a scan's status, followed by its warnings.
func describeScan(scan discoveryservice.DiscoveryScan) i18n.Text {
	return i18n.Join(" ", append([]i18n.Text{scanStatus(scan)}, scan.Warnings...)...)
}

func scanStatus(scan discoveryservice.DiscoveryScan) i18n.Text {
	switch scan.Status {
	case discovery.Queued:
		return i18n.T("netscan.queued", "Waiting for {{.scanner}} to start the scan.", "scanner", scan.Scanner)
	case discovery.Cancelled:
		return i18n.T("netscan.cancelled", "The scan was cancelled.")
	case discovery.Failed:
		return i18n.T("netscan.failed", "The scan failed.")
	}
	return i18n.T(
		"netscan.progress", "Addresses scanned: {{.done}} of {{.total}}. Answered: {{.found}}. With SNMP: {{.snmp}}.",
		"done", scan.Done, "total", scan.Total, "found", scan.Found, "snmp", scan.WithSNMP,
	)
}
