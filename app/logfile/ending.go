package logfile

import (
	"os"
	"path/filepath"
	"regexp"
)

// EndedName is the file of a data folder with what the Go runtime said when it last ended the program.
const EndedName = "ended.txt"

// sourceLine is a place in a stack trace, without the folders of the computer that built the program.
var sourceLine = regexp.MustCompile(`(?m)^\t.*/([^/]+/\w+\.go:\d+)(?: .*)?$`)

// LastEnding gives the first places in the source at which the program stood when it last ended by a fault. The runtime's message may quote data.
func LastEnding(data string, count int) (places []string) {
	raw, _ := os.ReadFile(filepath.Join(data, EndedName)) // most folders have none
	for _, found := range sourceLine.FindAllStringSubmatch(string(raw), count) {
		places = append(places, found[1])
	}
	return places
}
