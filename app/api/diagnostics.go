package api

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"runtime"
	"slices"
	"strings"

	"holdfast/app/device/logfile"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

// Diagnostics is a report for remote support.
type Diagnostics struct {
	Text string `json:"text" doc:"versions, counts, codes and the log; no names, addresses, paths or texts of records"`
}

const (
	maxLogLines    = 300
	maxCrashFrames = 40
)

// registerDiagnostics adds the route that returns this device's diagnostics, without personal data.
func (s *routes) registerDiagnostics(router *web.Router) {
	web.Handle(router, http.MethodGet, "/diagnostics", "diagnostics", "Get this device's diagnostics, without personal data", s.diagnostics)
}

// diagnostics responds with a support report without personal data: the version, status, last crash and end of the log. If the status
// cannot be read, the report says why and the request still succeeds.
func (s *routes) diagnostics(ctx context.Context, _ *web.None) (*web.Body[Diagnostics], error) {
	statusLines, err := s.anonymousStatus(ctx)
	return web.Respond(Diagnose(s.program.Version(), s.program.DataFolder(), statusLines, err), nil)
}

// Diagnose builds a support report from the program version, statusLines, and the last crash and end of the log in the data folder at
// the path data. failed is the error that prevented reading the device's status, or nil.
func Diagnose(version, data string, statusLines []string, failed error) Diagnostics {
	lines := slices.Concat([]string{
		"Holdfast diagnostics, version " + version,
		fmt.Sprintf("%s on %s, %d processors, %s", runtime.GOOS, runtime.GOARCH, runtime.NumCPU(), runtime.Version()),
	}, statusLines)
	if failed != nil {
		lines = append(lines, "", "The data cannot be read: "+logfile.Cause(failed))
	}
	if places := logfile.LastCrashLocations(data, maxCrashFrames); len(places) > 0 {
		lines = slices.Concat(lines, []string{"", "Location of the last crash"}, places)
	}
	lines = append(lines, "", "Log", strings.Join(logfile.Tail(data, maxLogLines), ""))
	return Diagnostics{strings.Join(lines, "\n")}
}

// anonymousStatus returns status lines without personal data. It selects each value explicitly, so that fields added to Status later
// cannot leak.
func (s *routes) anonymousStatus(ctx context.Context) (lines []string, err error) {
	r, err := s.Request(ctx, "api.diagnostics")
	if err != nil {
		return nil, err
	}
	status, err := getStatus(ctx, newMonitor(r))
	if err != nil {
		return nil, err
	}
	devices, err := r.Parts.Cluster.Devices(ctx)
	if err != nil {
		return nil, err
	}
	addLine := func(format string, values ...any) { lines = append(lines, fmt.Sprintf(format, values...)) }
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	addLine("%d MB of memory in use, %d goroutines", memory.HeapInuse>>20, runtime.NumGoroutine())
	addLine("\nSync: %s; edits not synced: %d; sync conflicts: %d", status.State, status.Waiting, status.Decisions)
	for i, space := range status.Spaces {
		addLine(
			"  space %d: generation %s, commit %s, %d waiting, digest %.16s", i+1, space.Generation, space.Commit, space.Pending,
			space.Digest,
		)
	}
	addLine("\nDevices")
	for i, device := range devices {
		addLine(
			"  %s %d: version %s, clock off by %d s, %s", device.Role, i+1, cmp.Or(device.Version, "unknown"), device.ClockOffset,
			status.describeConnection(&device),
		)
	}
	addLine("\nChecks")
	for _, check := range append(status.Checks, newJobs(r).Checks()...) {
		result := map[bool]string{true: "ok", false: "FAILED"}[check.OK]
		if check.Name == "backup" && !check.OK { // This check only fails while no backup has been made.
			result = "none made yet"
		}
		addLine("  %s: %s", check.Name, result)
	}
	addLine("\nRecords")
	for _, kind := range slices.Sorted(maps.Keys(status.Records)) {
		addLine("  %s: %d", kind, status.Records[kind])
	}
	return lines, nil
}

// describeConnection returns the state of the connection to a device, as text.
func (s *Status) describeConnection(device *operations.Device) string {
	at := slices.IndexFunc(s.Peers, func(p site.Peer) bool { return p.Device == device.ID })
	switch {
	case device.ID == s.Device.ID:
		return "this device"
	case !device.Revoked.IsZero():
		return "revoked"
	case at >= 0 && s.Peers[at].Connected:
		return "connected"
	case at >= 0 && s.Peers[at].Error != nil:
		return "not connected: " + s.Peers[at].Error.Code
	}
	return "not connected"
}
