// Command testplan tells build/test.sh which Go tests to run. It reads marks in the test files:
//
//	testtier.Slow(t)    as a test's first statement: it runs only in the stage "slow", without the race detector.
//	//holdfast:slow     above a package clause: the package has a stage of its own, without the race detector.
//	//holdfast:serial   above a package clause: its tests do one thing at a time, or start the whole program, so they run
//	                    with the race detector only in the stage "race".
//	//holdfast:exhaustive above a slow test or a scenario: CI leaves it to the stage "exhaustive".
//
// A package is serial without the mark if no package of the module that it or its tests depend on starts a goroutine.
// app/apptest runs all areas concurrently, with the race detector.
//
// The commands print one item a line:
//
//	testplan slow-tests          the -run pattern that matches the marked tests
//	testplan extended-tests      the -run pattern for those, and for the tests of serial packages that need ../shared or a server
//	testplan with-extended-tests the packages that have such tests
//	testplan exhaustive-tests    the -run pattern that matches the exhaustive tests
//	testplan with-exhaustive-tests the packages that have such tests
//	testplan without-race        the packages that are slow or serial as a whole
//	testplan affected            the packages that the files named on standard input affect, without the slow ones
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

// main prints the Go packages or the test name pattern that build/test.sh asks for, such as the slow or the affected ones.
func main() {
	root := flag.String("root", "../..", "folder of the repository")
	flag.Parse()
	lines, err := run(*root, flag.Arg(0), os.Stdin)
	if err != nil {
		fmt.Fprintln(os.Stderr, "testplan:", err)
		os.Exit(2)
	}
	for _, line := range lines {
		fmt.Println(line)
	}
}

// run returns the output lines of a command for the module in root: a pattern of test names, or package folders.
// Only "affected" reads input, which lists the changed files, one on each line.
func run(root, command string, input io.Reader) ([]string, error) {
	packages, err := listPackages(root)
	if err != nil {
		return nil, err
	}
	switch command {
	case "slow-tests":
		pattern, err := slowPattern(packages)
		return []string{pattern}, err
	case "extended-tests":
		tests, err := extendedTests(packages)
		return []string{patternOf(slices.Concat(slices.Collect(maps.Values(tests))...))}, err
	case "with-extended-tests":
		tests, err := extendedTests(packages)
		return matchingFolders(packages, func(p *goPackage) bool { return len(tests[p]) > 0 }), err
	case "exhaustive-tests":
		var tests []string
		for _, p := range packages {
			tests = append(tests, p.exhaustiveTests...)
		}
		return []string{patternOf(tests)}, nil
	case "with-exhaustive-tests":
		return matchingFolders(packages, func(p *goPackage) bool { return len(p.exhaustiveTests) > 0 }), nil
	case "without-race":
		return matchingFolders(packages, func(p *goPackage) bool { return p.slow || p.serial }), nil
	case "affected":
		changed, err := io.ReadAll(input)
		affected := affectedBy(packages, strings.Split(strings.TrimSpace(string(changed)), "\n"))
		return matchingFolders(packages, func(p *goPackage) bool { return affected[p.ImportPath] && !p.slow }), err
	}
	return nil, errors.New("name one of the commands that go doc lists for this package")
}

// matchingFolders returns the folders of the wanted packages as arguments for go test, such as ./app/api.
func matchingFolders(packages []*goPackage, wanted func(*goPackage) bool) (found []string) {
	for _, p := range packages {
		if wanted(p) {
			found = append(found, "./"+p.folder)
		}
	}
	return found
}
