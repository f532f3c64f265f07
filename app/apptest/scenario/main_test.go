//holdfast:slow

package scenario

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	// All of the program but main.go: the results of these tests are no longer good when any of it changes, and go test goes by what is
	// imported.
	_ "holdfast/app/command"
	"holdfast/backend/core/testtier"
)

// binaryVariable names the environment variable with the path of the program under test. TestMain sets it after building.
const binaryVariable = "HOLDFAST_BINARY"

// mainScenarios are those that a plain "go test" runs: offline edits, sync, an outage and kills. The others are extended tests.
const mainScenarios = "^Test(TwoDesktopsWithoutNodes|TheTeamWorksWithAllNodesDown|KilledWhileSaving|ImportCutOff)$"

func TestMain(m *testing.M) {
	os.Exit(runTests(m))
}

func runTests(m *testing.M) int {
	flag.Parse()
	if !testtier.IsExtended() {
		_ = flag.Set("test.run", mainScenarios) // any text is a valid value
	}
	outer := os.Environ() // The processes of -processes make their own temporary folders, whose paths must stay short.
	run := func() int {
		if *processCount <= 0 {
			return m.Run()
		}
		return runInOwnProcesses(*processCount, append(outer, binaryVariable+"="+os.Getenv(binaryVariable)))
	}
	folder, err := os.MkdirTemp("", "hf") // The name is short because socket paths are limited.
	if err == nil {
		// Servers that run as other users keep their folders in it.
		err = errors.Join(os.Setenv("TMPDIR", folder), os.Chmod(folder, 0o711))
	}
	if err == nil {
		// The programs must not depend on this computer's language or keyring.
		err = errors.Join(os.Setenv("HOLDFAST_LANGUAGE", "en"), os.Setenv("HOLDFAST_KEYRING", "off"))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(folder)
	if os.Getenv(binaryVariable) != "" {
		return run()
	}
	binary := filepath.Join(folder, "holdfast.exe")
	build := exec.Command("go", "build", "-ldflags", "-s -w -X main.version="+release, "-o", binary, ".")
	build.Dir = moduleRoot
	build.Stdout, build.Stderr = os.Stdout, os.Stderr
	if err := build.Run(); err != nil {
		fmt.Fprintln(os.Stderr, "the program does not build:", err)
		return 1
	}
	if err := os.Setenv(binaryVariable, binary); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return run()
}

// moduleRoot is the module's folder, relative to this package.
const moduleRoot = "../../.."
