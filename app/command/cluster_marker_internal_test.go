package command

import (
	"os"
	"path/filepath"
	"testing"
)

func TestAServiceNeedsOneWritableMarker(t *testing.T) {
	folder := t.TempDir()
	file := filepath.Join(folder, "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	markers := []string{filepath.Join(file, "data.cluster"), filepath.Join(folder, "new", "node.cluster")}
	if checkMarkerWritable(markers[:1]) == nil || writeClusterMarkers(markers[:1]) == nil {
		t.Error("a marker below a file counts as writable")
	}
	if checkMarkerWritable(markers) != nil || writeClusterMarkers(markers) != nil || checkNoEarlierCluster(markers...) == nil {
		t.Error("one writable marker is not enough")
	}
}
