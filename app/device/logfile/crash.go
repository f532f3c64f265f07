package logfile

import (
	"os"
	"path/filepath"
	"regexp"
)

// CrashFileName is the file in a data folder that holds the Go runtime's output from the last crash.
const CrashFileName = "ended.txt"

// sourceLine matches a location in a stack trace, without the folders of the computer that built the program.
var sourceLine = regexp.MustCompile(`(?m)^\t.*/([^/]+/\w+\.go:\d+)(?: .*)?$`)

// LastCrashLocations returns the first count source locations in the stack trace of the last crash, which it reads from the data folder
// at the path data. It leaves out the panic message, which may quote user data.
func LastCrashLocations(data string, count int) (places []string) {
	raw, _ := os.ReadFile(filepath.Join(data, CrashFileName)) // most folders have none
	for _, found := range sourceLine.FindAllStringSubmatch(string(raw), count) {
		places = append(places, found[1])
	}
	return places
}
