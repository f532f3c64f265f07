package scenario

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

var (
	processCount = flag.Int("processes", 0, "run each scenario in its own process, the longest first, and this many at a time")
	skipsMain    = flag.Bool("skip-main", false, "with -processes: leave out the scenarios that a plain go test runs")
	memoryFolder = flag.String("memory-folder", "", "with -processes: a folder in memory for the scenarios that are not in onRealDisk")
)

// onRealDisk matches the scenarios that kill programs at arbitrary moments. The latency of a real disk lets a kill hit a write.
var onRealDisk = regexp.MustCompile(`Kill|Storm|CutOff`)

// longScenarios start first, in this order, so that the run does not end with a few of them waiting on an idle machine. The list affects
// only the order. The log of the stage "scenarios" has the current durations.
var longScenarios = []string{
	"TestDivergedNodesAreReportedAndMerged",
	"TestTwoLaptopsOnACable",
	"TestRemoteWorkBehindSquidAndNginx",
	"TestThreeNodesAreUpgradedOneByOne",
	"TestStormOnHosts",
	"TestDesktopsThatMovedFindEachOther",
	"TestKilledWhileMailComesIn",
	"TestKilledWhileMailComesInThroughGraph",
	"TestStorm",
	"TestAMovedNodeReportsItsExpectedAddress",
	"TestThreeRestoredNodesRecoverLaterCommits",
	"TestAPastedPasswordIsErasedEverywhere",
	"TestKilledWhileSaving",
	"TestTheTeamWorksWithAllNodesDown",
	"TestTwoLaptopsAreUpgradedAndRolledBack",
	"TestImportIncidentLog",
	"TestLostKeyOfAnEncryptedFolder",
	"TestCluster",
	"TestRecoverIsKilled",
	"TestADamagedNodeWithATrimmedLogResyncsInFull",
	"TestTheMajorityIsLost",
	"TestAllNodesAreLost",
	"TestARemovedNodeRejoins",
	"TestARestoredNodeRecoversLaterCommitsWithTheirNumbers",
	"TestARestoredNodeStaysStoppedUntilTheWitnessIsRevoked",
	"TestATicketIsMovedToAnotherSite",
}

// soloScenario runs alone, before all others. It measures a disk's free space and then fills it, which fails if the program is still
// writing because the machine is busy.
const soloScenario = "TestFullDisk"

// runInOwnProcesses runs each scenario in a new process of this test binary, count at a time, and returns the exit code. Within one
// process, go test would start parallel tests in no fixed order, and would run each test that sets an environment variable alone.
func runInOwnProcesses(count int, environment []string) int {
	names, err := listScenarios(environment)
	if err != nil {
		fmt.Fprintln(os.Stderr, "the scenarios cannot be listed:", err)
		return 1
	}
	// The processes must not build the release at the same time. The scenarios that need it report any error.
	_, _ = buildReleaseOnce()
	var failed atomic.Bool
	if at := slices.Index(names, soloScenario); at >= 0 {
		failed.Store(!runScenario(soloScenario, environment))
		names = slices.Delete(names, at, at+1)
	}
	var running sync.WaitGroup
	slots := make(chan struct{}, count)
	for _, name := range longestFirst(names) {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			if !runScenario(name, environment) {
				failed.Store(true)
			}
		})
	}
	running.Wait()
	if failed.Load() {
		return 1
	}
	return 0
}

// listScenarios returns the names of the top-level tests that match -run and not -skip. It is an error if there is none.
func listScenarios(environment []string) ([]string, error) {
	pattern := "(?:" + flag.Lookup("test.run").Value.String() + ")"
	list := exec.Command(os.Args[0], "-test.list", pattern)
	list.Env, list.Stderr = environment, os.Stderr
	out, err := list.Output()
	names := slices.DeleteFunc(strings.Fields(string(out)), func(name string) bool { return strings.HasPrefix(name, "Benchmark") })
	if skipped := flag.Lookup("test.skip").Value.String(); skipped != "" {
		names = slices.DeleteFunc(names, regexp.MustCompile(skipped).MatchString)
	}
	if *skipsMain {
		names = slices.DeleteFunc(names, regexp.MustCompile(mainScenarios).MatchString)
	}
	if err == nil && len(names) == 0 {
		err = fmt.Errorf("no test matches %s", pattern)
	}
	return names, err
}

// longestFirst returns the names with those of longScenarios at the front. The others keep their order.
func longestFirst(names []string) []string {
	rank := func(name string) int {
		if at := slices.Index(longScenarios, name); at >= 0 {
			return at
		}
		return len(longScenarios)
	}
	return slices.SortedStableFunc(slices.Values(names), func(a, b string) int { return rank(a) - rank(b) })
}

// runScenario runs one test in a new process and reports whether it passed. It prints the duration, or the output of a failure.
// Subtests run one at a time, so that -processes limits the load.
func runScenario(name string, environment []string) bool {
	test := exec.Command(os.Args[0], slices.Concat(os.Args[1:], []string{
		"-processes=0", "-test.run=^" + name + "$", "-test.parallel=1", "-test.v=false",
	})...)
	test.Env = environment
	if *memoryFolder != "" && !onRealDisk.MatchString(name) {
		test.Env = append(slices.Clip(environment), "TMPDIR="+*memoryFolder)
	}
	began := time.Now()
	out, err := test.CombinedOutput()
	if err != nil {
		fmt.Printf("%sFAIL %s: %v\n", out, name, err)
		return false
	}
	processor := test.ProcessState.UserTime() + test.ProcessState.SystemTime()
	fmt.Printf("ok   %5.1f s, processor %5.1f s  %s\n", time.Since(began).Seconds(), processor.Seconds(), name)
	return true
}
