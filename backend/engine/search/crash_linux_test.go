//go:build linux && amd64

package search_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"holdfast/backend/core/testtier"
)

// childFolder names the environment variable that turns this test binary into the traced child; its value is the index folder. If
// childEncrypts is set, the index is encrypted.
const (
	childFolder   = "HOLDFAST_SEARCH_TEST_FOLDER"
	childEncrypts = "HOLDFAST_SEARCH_TEST_ENCRYPTS"
)

func TestMain(m *testing.M) {
	if dir := os.Getenv(childFolder); dir != "" {
		var key []byte
		if os.Getenv(childEncrypts) != "" {
			key = folderKey
		}
		if err := fillIndex(dir, key); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	os.Exit(m.Run())
}

// The program is killed before each write to the search index, including while the index is built and rebuilt. After a restart, search
// results match the records.
func TestCrashAtAnyWriteLeavesConsistentIndex(t *testing.T) {
	testtier.Slow(t)
	whole := func(dir string) {
		if err := fillIndex(dir, nil); err != nil {
			t.Fatal(err)
		}
	}
	damaged := func(dir string) {
		whole(dir)
		damageManifest(t, dir)
	}
	for name, c := range map[string]struct {
		prepare func(dir string)
		steps   int
	}{"made": {func(string) {}, filledSteps}, "made anew": {damaged, filledSteps}, "gone on with": {whole, 2 * filledSteps}} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "search")
			c.prepare(dir)
			stops := 0
			runTracedChild(t, dir, func() {
				stops++
				recoverAndCheck(t, dir, nil, c.steps, fmt.Sprintf("stopped before write %d", stops))
			})
			if stops < 100 || !recoverAndCheck(t, dir, nil, c.steps, "at its end") {
				t.Errorf("it was stopped at %d writes, and not all is noted in the end", stops)
			}
			t.Logf("stopped at %d writes", stops)
		})
	}
}

// Wherever the program is killed, what is left of an encrypted index contains no plaintext.
func TestCrashAtAnyWriteLeavesNoPlaintext(t *testing.T) {
	testtier.Slow(t)
	t.Setenv(childEncrypts, "yes")
	signs := plaintextMarkers()
	dir, stops := filepath.Join(t.TempDir(), "search"), 0
	runTracedChild(t, dir, func() {
		stops++
		when := fmt.Sprintf("stopped before write %d", stops)
		if found := findPlaintext(t, dir, signs); len(found) > 0 {
			t.Errorf("%s: its files say %v", when, found)
		}
		recoverAndCheck(t, dir, folderKey, filledSteps, when)
	})
	if stops < 100 || !recoverAndCheck(t, dir, folderKey, filledSteps, "at its end") || len(findPlaintext(t, dir, signs)) > 0 {
		t.Errorf("it was stopped at %d writes, and not all is noted in the end, or it says %v", stops, findPlaintext(t, dir, signs))
	}
}

// tracer runs a program and pauses it before each system call that would modify a folder. It lets such calls through one at a time, so
// at each pause the folder is what a crash at that point would leave.
type tracer struct {
	t      *testing.T
	dir    string
	pid    int
	at     func()
	inside map[int]bool // threads within a system call
	known  map[int]bool
	busy   int   // the thread that is modifying the folder; 0 if none is
	held   []int // threads that are waiting to modify it
}

const (
	waitAll      = 0x40000000 // __WALL
	exitKill     = 0x00100000 // PTRACE_O_EXITKILL: the program does not outlive the test
	sysgood      = syscall.PTRACE_O_TRACESYSGOOD
	atSystemCall = syscall.SIGTRAP | 0x80
)

// runTracedChild fills an index in a child process, and calls at before each write.
func runTracedChild(t *testing.T, dir string, at func()) {
	t.Helper()
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	p, err := os.StartProcess(self, []string{self}, &os.ProcAttr{
		Env: append(
			os.Environ(),
			childFolder+"="+dir,
			"GODEBUG=asyncpreemptoff=1",
		), Files: []*os.File{nil, os.Stderr, os.Stderr}, Sys: &syscall.SysProcAttr{Ptrace: true},
	})
	if err != nil {
		t.Fatal("the program cannot be started so that it can be stopped:", err)
	}
	x := &tracer{t: t, dir: dir, pid: p.Pid, at: at, inside: map[int]bool{}, known: map[int]bool{p.Pid: true}}
	var status syscall.WaitStatus
	if _, err := syscall.Wait4(x.pid, &status, waitAll, nil); err != nil {
		t.Fatal(err)
	}
	if err := syscall.PtraceSetOptions(x.pid, syscall.PTRACE_O_TRACECLONE|sysgood|exitKill); err != nil {
		t.Fatal(err)
	}
	x.resume(x.pid, 0)
	for {
		tid, err := syscall.Wait4(-1, &status, waitAll, nil)
		if err != nil {
			t.Fatal(err)
		}
		if status.Stopped() {
			x.handleStop(tid, status)
			continue
		}
		if tid == x.pid {
			break
		}
	}
	if !status.Exited() || status.ExitStatus() != 0 {
		t.Fatalf("the program ended with %v", status)
	}
}

func (x *tracer) resume(tid int, signal syscall.Signal) {
	if err := syscall.PtraceSyscall(tid, int(signal)); err != nil && !errors.Is(err, syscall.ESRCH) {
		x.t.Fatal(err)
	}
}

func (x *tracer) handleStop(tid int, status syscall.WaitStatus) {
	signal, known := status.StopSignal(), x.known[tid]
	x.known[tid] = true
	switch {
	case signal == atSystemCall:
		x.handleSyscall(tid)
	case signal == syscall.SIGTRAP, signal == syscall.SIGSTOP && !known: // a thread begins
		x.resume(tid, 0)
	default:
		x.resume(tid, signal)
	}
}

// handleSyscall handles a thread's entry to or exit from a system call.
func (x *tracer) handleSyscall(tid int) {
	if x.inside[tid] = !x.inside[tid]; x.inside[tid] && x.isAboutToWrite(tid) {
		x.held = append(x.held, tid)
	} else {
		if tid == x.busy {
			x.busy = 0
		}
		x.resume(tid, 0)
	}
	if x.busy == 0 && len(x.held) > 0 {
		x.busy, x.held = x.held[0], x.held[1:]
		x.at()
		x.resume(x.busy, 0)
	}
}

// isAboutToWrite reports whether a thread is about to modify the folder.
func (x *tracer) isAboutToWrite(tid int) bool {
	var regs syscall.PtraceRegs
	if err := syscall.PtraceGetRegs(tid, &regs); errors.Is(err, syscall.ESRCH) {
		return false // it ends with its program
	} else if err != nil {
		x.t.Fatal(err)
	}
	switch regs.Orig_rax {
	case syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_WRITEV, syscall.SYS_FTRUNCATE, syscall.SYS_FALLOCATE:
		name, err := os.Readlink(fmt.Sprintf("/proc/%d/fd/%d", x.pid, regs.Rdi))
		return err == nil && strings.HasPrefix(name, x.dir)
	case syscall.SYS_OPENAT:
		return regs.Rdx&(syscall.O_CREAT|syscall.O_TRUNC) != 0
	case syscall.SYS_RENAME,
		syscall.SYS_RENAMEAT,
		316,
		syscall.SYS_UNLINK,
		syscall.SYS_UNLINKAT,
		syscall.SYS_RMDIR,
		syscall.SYS_MKDIR,
		syscall.SYS_MKDIRAT: // 316: renameat2
		return true
	}
	return false
}
