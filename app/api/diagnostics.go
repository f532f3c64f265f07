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

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/logfile"
)

// Diagnostics is a text for whoever helps from afar.
type Diagnostics struct {
	Text string `json:"text" doc:"versions, counts, codes and the log; no names, addresses, paths or texts of records"`
}

const (
	diagnosedLines  = 300
	diagnosedPlaces = 40
)

func (s deviceRoutes) registerDiagnostics(router huma.API) {
	Handle(router, http.MethodGet, "/diagnostics", "diagnostics", "How this device is doing, without personal data", s.diagnostics)
}

func (s deviceRoutes) diagnostics(ctx context.Context, _ *None) (*Body[Diagnostics], error) {
	standing, err := s.impersonalStatus(ctx)
	return Respond(Diagnose(s.program.Version(), s.program.DataFolder(), standing, err), nil)
}

// Diagnose puts what the files of a data folder tell round its standing. failed is why the standing is missing or not whole, or nil.
func Diagnose(version, data string, standing []string, failed error) Diagnostics {
	lines := slices.Concat([]string{
		"Diagnostics of Holdfast " + version,
		fmt.Sprintf("%s on %s, %d processors, %s", runtime.GOOS, runtime.GOARCH, runtime.NumCPU(), runtime.Version()),
	}, standing)
	if failed != nil {
		lines = append(lines, "", "The data cannot be read: "+logfile.Cause(failed))
	}
	if places := logfile.LastEnding(data, diagnosedPlaces); len(places) > 0 {
		lines = slices.Concat(lines, []string{"", "Where it last ended by a fault"}, places)
	}
	lines = append(lines, "", "Log", strings.Join(logfile.Last(data, diagnosedLines), ""))
	return Diagnostics{strings.Join(lines, "\n")}
}

// impersonalStatus names each value that it takes, so that nothing that the status learns later gets in unseen.
func (s deviceRoutes) impersonalStatus(ctx context.Context) (lines []string, err error) {
	answered, err := s.status(ctx, nil)
	if err != nil {
		return nil, err
	}
	devices, err := syncRoutes(s).devices(ctx, nil)
	if err != nil {
		return nil, err
	}
	status := &answered.Body
	say := func(format string, values ...any) { lines = append(lines, fmt.Sprintf(format, values...)) }
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	say("%d MB of memory in use, %d goroutines", memory.HeapInuse>>20, runtime.NumGoroutine())
	say("\nSync: %s; changes waiting: %d; decisions needed: %d", status.State, status.Waiting, status.Decisions)
	for i, space := range status.Spaces {
		say("  space %d: generation %s, commit %s, %d waiting, digest %.16s", i+1, space.Generation, space.Commit, space.Pending, space.Digest)
	}
	say("\nDevices")
	for i, device := range devices.Body.Devices {
		say("  %s %d: version %s, clock off by %d s, %s", device.Role, i+1, cmp.Or(device.Version, "not told"), device.ClockOff, status.reaches(&device))
	}
	say("\nChecks")
	for _, check := range status.Checks {
		say("  %s: %s", check.Name, map[bool]string{true: "fine", false: "NOT FINE"}[check.OK])
	}
	say("\nRecords")
	for _, kind := range slices.Sorted(maps.Keys(status.Records)) {
		say("  %s: %d", kind, status.Records[kind])
	}
	return lines, nil
}

func (s *Status) reaches(device *Device) string {
	at := slices.IndexFunc(s.Peers, func(p Peer) bool { return p.Device == device.ID })
	switch {
	case device.ID == s.Device.ID:
		return "this device"
	case device.Revoked != "":
		return "shut out"
	case at >= 0 && s.Peers[at].Connected:
		return "connected"
	case at >= 0 && s.Peers[at].Error != nil:
		return "not connected: " + s.Peers[at].Error.Code
	}
	return "not connected"
}
