package desktop

import (
	"os"
	"strings"
	"testing"
)

func checkDownloadMark(t *testing.T, path string) {
	if mark, err := os.ReadFile(path + ":Zone.Identifier"); !strings.HasPrefix(string(mark), "[ZoneTransfer]\r\nZoneId=3\r\n") {
		t.Errorf("the mark is %q: %v", mark, err)
	}
}
