package daemon

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/windows/svc"
	"golang.org/x/sys/windows/svc/eventlog"
)

// serviceName names the service and its source in the event log.
const serviceName = "Holdfast"

// stopMilliseconds is how long Windows is asked to wait for the node to close its data.
const stopMilliseconds = 90_000

func serviceFolder() string {
	return filepath.Join(cmp.Or(os.Getenv("ProgramData"), `C:\ProgramData`), "Holdfast")
}

func settingsFile() string { return filepath.Join(serviceFolder(), "node.yaml") }

// nodeFolder holds all that the service may write. The data folder is inside it, so that it inherits the permissions if it is recreated.
func nodeFolder() string { return filepath.Join(serviceFolder(), "node") }

// SystemPaths returns where the service keeps its files. It returns none if an ordinary user has created their folder.
func SystemPaths() Paths {
	if isForeign(serviceFolder()) {
		return Paths{}
	}
	return Paths{
		Settings: settingsFile(), Data: filepath.Join(nodeFolder(), "data"), Marker: filepath.Join(nodeFolder(), "backups", "node.cluster"),
	}
}

// Run runs the program. If Windows has started it as a service, its output goes to the event log, and a stop request ends its context.
func Run(ctx context.Context, main Main) int {
	if !isService() {
		return main(ctx, os.Stdout, os.Stderr)
	}
	// Go turns a user's logoff into a signal, which must not stop a service.
	h := &handler{ctx: context.WithoutCancel(ctx), main: main, stdout: io.Discard, stderr: io.Discard}
	if log, err := eventlog.Open(serviceName); err == nil { // otherwise the data folder still has a log
		defer log.Close()
		h.stdout, h.stderr = eventWriter(log.Info), eventWriter(log.Warning)
	}
	if err := svc.Run(serviceName, h); err != nil {
		fmt.Fprintln(h.stderr, err)
		return 1
	}
	return 0
}

// isService looks at the arguments first, because asking Windows lists all processes.
func isService() bool {
	if !slices.Contains(os.Args, "--"+UnattendedFlag) {
		return false
	}
	is, err := svc.IsWindowsService()
	return err == nil && is
}

// eventWriter makes one event of each write.
type eventWriter func(id uint32, message string) error

func (report eventWriter) Write(text []byte) (int, error) {
	return len(text), report(1, strings.TrimSpace(string(text)))
}

// handler answers the service control manager while the program runs.
type handler struct {
	ctx            context.Context
	main           Main
	stdout, stderr io.Writer
}

// Execute reports the service as running at once, because a service that is still starting can be neither stopped nor restarted.
func (h *handler) Execute(_ []string, requests <-chan svc.ChangeRequest, status chan<- svc.Status) (ownCode bool, code uint32) {
	ctx, stop := context.WithCancel(h.ctx)
	defer stop()
	ended := make(chan int, 1)
	go func() { ended <- h.main(ctx, h.stdout, h.stderr) }()
	status <- svc.Status{State: svc.Running, Accepts: svc.AcceptStop | svc.AcceptPreShutdown}
	for {
		select {
		case exit := <-ended:
			if ctx.Err() != nil {
				return false, 0 // a failure would restart the service that was asked to stop
			}
			return exit != 0, uint32(exit)
		case request := <-requests:
			switch request.Cmd {
			case svc.Interrogate:
				status <- request.CurrentStatus
			case svc.Stop, svc.PreShutdown:
				status <- svc.Status{State: svc.StopPending, WaitHint: stopMilliseconds}
				stop()
			}
		}
	}
}
