package main

import (
	"math"
	"os/exec"
	"strconv"
	"strings"
)

// diskMB returns the space that a file or folder takes on disk, or the largest number if du does not report it. The lengths of the files
// would overstate it, because Badger's logs are sparse.
func diskMB(path string) float64 {
	output, _ := exec.Command("du", "-sk", path).Output() // du also fails, and still prints the total, if a compaction removes a file
	total, _, _ := strings.Cut(string(output), "\t")
	kilobytes, err := strconv.ParseFloat(total, 64)
	if err != nil {
		return math.MaxFloat64
	}
	return kilobytes / 1024
}
