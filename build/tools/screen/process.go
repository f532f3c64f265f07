//go:build linux

package main

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	displayTimeout = 15 * time.Second
	exitTimeout    = 15 * time.Second
	pollInterval   = 10 * time.Millisecond
)

// display is a private Xvfb server.
type display struct {
	name string // ":7"
	cmd  *exec.Cmd
}

// startDisplay starts a private Xvfb server on a free display number and waits until it is ready.
func startDisplay() (*display, error) {
	read, write, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer read.Close()
	cmd := exec.Command("Xvfb", "-displayfd", "3", "-screen", "0", "1440x900x24", "-nolisten", "tcp", "-noreset")
	cmd.ExtraFiles = []*os.File{write}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	err = cmd.Start()
	if closeErr := write.Close(); err == nil {
		err = closeErr
	}
	if err != nil {
		return nil, fmt.Errorf("starting the virtual display (Debian package xvfb): %w", err)
	}
	d := &display{cmd: cmd}
	if err := read.SetReadDeadline(time.Now().Add(displayTimeout)); err != nil {
		return nil, errors.Join(err, d.stop())
	}
	number, err := bufio.NewReader(read).ReadString('\n')
	if err != nil {
		return nil, errors.Join(fmt.Errorf("the virtual display did not come up: %w", err), d.stop())
	}
	d.name = ":" + strings.TrimSpace(number)
	return d, nil
}

// stop terminates the X server and waits for it to exit.
func (d *display) stop() error {
	if err := d.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	err := d.cmd.Wait()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return nil // expected after SIGTERM
	}
	return err
}

// program is the desktop under test, with every process that it starts.
type program struct {
	cmd       *exec.Cmd
	envMarker string        // an environment entry that all its processes inherit
	grace     time.Duration // how long it and its child processes may take to exit
	exited    chan struct{}
	err       error // the result of Wait; valid once exited is closed

	mu  sync.Mutex
	log bytes.Buffer
}

// Write appends to the program's captured output.
func (p *program) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.log.Write(b)
}

// output returns what the desktop program under test has printed so far.
func (p *program) output() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.log.String()
}

// startProgram starts the desktop program on a display, with dir as its home folder and its output captured.
func startProgram(p options, dir, displayName string) (*program, error) {
	run := &program{envMarker: "HOLDFAST_SCREEN=" + dir, grace: exitTimeout, exited: make(chan struct{})}
	args := make([]string, len(p.args))
	for i, arg := range p.args {
		args[i] = strings.ReplaceAll(arg, "{dir}", dir)
	}
	run.cmd = exec.Command(p.program, args...)
	// Without a message bus GTK would start one, and the accessibility services with it, which all outlive the program.
	run.cmd.Env = append(cleanEnv(os.Environ()), run.envMarker, "DISPLAY="+displayName, "GDK_BACKEND=x11",
		"DBUS_SESSION_BUS_ADDRESS=disabled:", "NO_AT_BRIDGE=1",
		"GIO_USE_VFS=local", "GSETTINGS_BACKEND=memory", "LIBGL_ALWAYS_SOFTWARE=1",
		"HOME="+dir, "XDG_CONFIG_HOME="+dir+"/config", "XDG_CACHE_HOME="+dir+"/cache", "XDG_DATA_HOME="+dir+"/share")
	run.cmd.Stdout, run.cmd.Stderr = run, run
	run.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	run.cmd.WaitDelay = exitTimeout
	if err := run.cmd.Start(); err != nil {
		return nil, fmt.Errorf("starting the desktop: %w", err)
	}
	go func() {
		run.err = run.cmd.Wait()
		close(run.exited)
	}()
	return run, nil
}

// cleanEnv removes the variables that would tie the program to the current session's display, message bus or settings.
func cleanEnv(env []string) (clean []string) {
	for _, entry := range env {
		name, _, _ := strings.Cut(entry, "=")
		if strings.HasPrefix(name, "XDG_") || name == "HOME" ||
			name == "WAYLAND_DISPLAY" || name == "DISPLAY" || name == "DBUS_SESSION_BUS_ADDRESS" {
			continue
		}
		clean = append(clean, entry)
	}
	return clean
}

// stop sends SIGTERM, as a logout does, and checks that the program exits successfully and leaves no process behind. Remaining processes
// are killed and reported as errors.
func (p *program) stop() (err error) {
	select {
	case <-p.exited:
		err = fmt.Errorf("the program ended by itself: %v", p.err)
	default:
		err = p.cmd.Process.Signal(syscall.SIGTERM)
	}
	select {
	case <-p.exited:
		if err == nil && p.err != nil {
			err = fmt.Errorf("the program did not end well: %w", p.err)
		}
	case <-time.After(p.grace):
		err = errors.Join(err, errors.New("the program did not end when asked to"))
	}
	pids := p.runningPIDs()
	for end := time.Now().Add(p.grace); len(pids) > 0 && time.Now().Before(end); pids = p.runningPIDs() {
		time.Sleep(pollInterval)
	}
	for _, pid := range pids {
		err = errors.Join(err, fmt.Errorf("process %d was left running: %s", pid, commandLine(pid)), syscall.Kill(pid, syscall.SIGKILL))
	}
	return err
}

// commandLine returns a process's command and arguments from /proc, or "(gone)" if they cannot be read.
func commandLine(pid int) string {
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	if err != nil {
		return "(gone)"
	}
	return string(bytes.ReplaceAll(bytes.TrimSuffix(raw, []byte{0}), []byte{0}, []byte{' '}))
}

// runningPIDs returns the ids of the program under test and its descendants that still run. It finds them by the HOLDFAST_SCREEN
// environment entry that they all inherit.
func (p *program) runningPIDs() (pids []int) {
	files, err := filepath.Glob("/proc/[0-9]*/environ")
	if err != nil {
		return nil
	}
	for _, file := range files {
		env, err := os.ReadFile(file)
		if err != nil {
			continue // the process has exited, or belongs to another user
		}
		if bytes.Contains(env, []byte(p.envMarker+"\x00")) {
			if pid, err := strconv.Atoi(filepath.Base(filepath.Dir(file))); err == nil {
				pids = append(pids, pid)
			}
		}
	}
	return pids
}
