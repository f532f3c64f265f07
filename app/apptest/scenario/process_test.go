package scenario

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"holdfast/backend/core/porttest"
)

// The timeouts allow for the slowest supported test machine. Conditions usually hold long before.
const (
	startTimeout    = 30 * time.Second
	commandTimeout  = time.Minute
	syncTimeout     = 40 * time.Second
	minPollInterval = 5 * time.Millisecond
	maxPollInterval = 100 * time.Millisecond
)

// await polls until ready returns true, and returns how long that took. After the deadline it fails the test, naming the condition and
// the last values observed.
func await(t *testing.T, condition string, deadline time.Duration, ready func() bool) time.Duration {
	t.Helper()
	began := time.Now()
	for polled := began; !ready(); polled = time.Now() {
		if time.Since(began) > deadline {
			t.Fatalf("timed out after %v waiting until %s; last values:\n%s", deadline, condition, observationsOf(t).since(polled))
		}
		time.Sleep(min(minPollInterval+time.Since(began)/10, maxPollInterval)) // Back off, because polling competes for the processors.
	}
	return time.Since(began)
}

// dumpBytes limits how much of a hanging command's stack dump is shown.
const dumpBytes = 30 << 10

// commandResult is the output and exit code of a finished command.
type commandResult struct {
	stdout, stderr string
	code           int
}

// programUnderTest returns the command line of the program under test, after an optional prefix that runs it on another host.
func programUnderTest(hostPrefix []string) []string {
	return append(slices.Clip(hostPrefix), os.Getenv(binaryVariable))
}

// hostsByTest holds, for each test that has chosen another host, the command prefix that runs a program there.
var hostsByTest sync.Map

// currentHost returns the prefix of the host that the test has chosen, or nil for this one.
func currentHost(t *testing.T) []string {
	stored, _ := hostsByTest.Load(t)
	prefix, _ := stored.([]string)
	return prefix
}

// runHoldfast runs a command to completion.
func runHoldfast(t *testing.T, args ...string) commandResult {
	t.Helper()
	return runHoldfastWith(t, programUnderTest(currentHost(t)), args...)
}

// runHoldfastWith runs a command to completion. prefix is the program, perhaps preceded by a command that runs it on another host.
func runHoldfastWith(t *testing.T, prefix []string, args ...string) commandResult {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), commandTimeout)
	defer cancel()
	words := slices.Concat(prefix, args)
	c := exec.CommandContext(ctx, words[0], words[1:]...)
	c.SysProcAttr = ownProcessGroup()
	c.Env = append(os.Environ(), "GOGC=400") // A short command would spend a third of its time collecting a tiny heap.
	var stdout, stderr bytes.Buffer
	c.Stdout, c.Stderr = &stdout, &stderr
	c.Cancel = func() error { return c.Process.Signal(syscall.SIGQUIT) } // This makes it dump its stacks.
	c.WaitDelay = startTimeout
	err := c.Run()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Fatalf("holdfast %q: %v", args, err)
	}
	if ctx.Err() != nil {
		t.Fatalf("holdfast %q did not end: %.*s", args, dumpBytes, stderr.String())
	}
	observe(t, fmt.Sprintf("holdfast %q", args), stdout.String()+stderr.String())
	return commandResult{stdout: stdout.String(), stderr: stderr.String(), code: c.ProcessState.ExitCode()}
}

// mustRun runs a command, fails the test unless it succeeds, and returns its standard output.
func mustRun(t *testing.T, args ...string) string {
	t.Helper()
	end := runHoldfast(t, args...)
	if end.code != 0 {
		t.Fatalf("holdfast %q ended with %d: %s", args, end.code, end.stderr)
	}
	return end.stdout
}

// mustRunJSON runs a command with --json, fails the test unless it succeeds, and decodes its output.
func mustRunJSON[T any](t *testing.T, args ...string) T {
	t.Helper()
	var value T
	out := mustRun(t, append(args, "--json")...)
	if err := json.Unmarshal([]byte(out), &value); err != nil {
		t.Fatalf("holdfast %q printed no JSON (%v): %.300s", args, err, out)
	}
	return value
}

// process is a long-running Holdfast process.
type process struct {
	command *exec.Cmd
	stderr  *tailBuffer
	done    chan struct{} // closed once it has ended
	address string        // where other devices reach it, once it is ready
}

// launch starts a process that is killed when the test ends.
func launch(t *testing.T, args ...string) *process {
	t.Helper()
	return launchWith(t, programUnderTest(currentHost(t)), args...)
}

func launchWith(t *testing.T, prefix []string, args ...string) *process {
	t.Helper()
	words := slices.Concat(prefix, args)
	p := &process{command: exec.Command(words[0], words[1:]...), stderr: &tailBuffer{}, done: make(chan struct{})}
	p.command.SysProcAttr = ownProcessGroup()
	p.command.Stderr = p.stderr
	if err := p.command.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		defer close(p.done)
		// Callers read the result from ProcessState.
		_ = p.command.Wait()
	}()
	t.Cleanup(func() {
		p.kill(t)
		if t.Failed() {
			t.Logf("holdfast %q said:\n%s", args, p.stderr)
		}
	})
	return p
}

// kill ends the process without any warning, as a power cut does.
func (p *process) kill(t *testing.T) {
	t.Helper()
	select {
	case <-p.done:
		return
	default:
	}
	if err := killGroup(p.command.Process); err != nil {
		t.Errorf("a process cannot be killed: %v", err)
		return
	}
	<-p.done
	porttest.Keep(t, p.address)
}

// stop sends SIGTERM, waits for the process to end, and returns its exit code.
func (p *process) stop(t *testing.T) int {
	t.Helper()
	if err := p.command.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	p.awaitEnd(t)
	return p.command.ProcessState.ExitCode()
}

func (p *process) awaitEnd(t *testing.T) {
	t.Helper()
	select {
	case <-p.done:
		porttest.Keep(t, p.address)
	case <-time.After(startTimeout):
		t.Fatalf("timed out after %v waiting until the process ends; last output: %s", startTimeout, p.stderr)
	}
}

func (p *process) hasEnded() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}

// readiness is the content of the --ready file.
type readiness struct {
	URL     string            `json:"url"`
	Token   string            `json:"token"`
	PID     int               `json:"pid"`
	Address string            `json:"address"`
	Gateway map[string]string `json:"gateway"`
}

// awaitReady waits for the --ready file and returns its content.
func (p *process) awaitReady(t *testing.T, file string) readiness {
	t.Helper()
	var ready readiness
	await(t, "the program is ready", startTimeout, func() bool {
		raw, err := os.ReadFile(file)
		if err == nil {
			err = json.Unmarshal(raw, &ready)
		}
		if err != nil && p.hasEnded() {
			t.Fatalf("the program ended with %d instead of getting ready: %s", p.command.ProcessState.ExitCode(), p.stderr)
		}
		return observe(t, "reading the --ready file", err) == nil
	})
	p.address = ready.Address
	return ready
}

// readyFile returns an unused path for --ready.
func readyFile(t *testing.T) string { return filepath.Join(t.TempDir(), "ready.json") }

// tailBuffer keeps the last tailBytes of a process's output.
type tailBuffer struct {
	mu   sync.Mutex
	text []byte
}

const tailBytes = 2 << 10

func (b *tailBuffer) Write(part []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.text = append(b.text, part...)
	b.text = b.text[max(0, len(b.text)-tailBytes):]
	return len(part), nil
}

func (b *tailBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return string(b.text)
}
