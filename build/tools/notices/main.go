// Command notices writes one file with the licences of all third-party code in the given programs: the linked Go modules, the npm packages
// in the last frontend build, and the fonts and WebAssembly that they include. It fails if a library has no licence text.
//
//	go run ./notices -root ../.. -o third-party-licences.txt ../bin/holdfast
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
)

// main writes one file with the licences of all third-party code in the programs that the arguments name.
func main() {
	root := flag.String("root", "../..", "folder of the repository")
	output := flag.String("o", "third-party-licences.txt", "file to write")
	flag.Parse()
	if err := run(*root, *output, flag.Args()); err != nil {
		fmt.Fprintf(os.Stderr, "No licence notices, and so no package: %v.\n", err)
		os.Exit(1)
	}
}

// run writes the licence notices of the programs' Go modules and of the bundled npm packages to output.
func run(root, output string, programs []string) error {
	if len(programs) == 0 {
		return errors.New("name the programs that the package holds")
	}
	found := libraries{}
	for _, program := range programs {
		if err := found.addGoModules(root, program); err != nil {
			return err
		}
	}
	if err := found.addNPMPackages(root); err != nil {
		return err
	}
	text, err := found.renderNotices(root)
	if err != nil {
		return err
	}
	return os.WriteFile(output, []byte(text), 0o644)
}
