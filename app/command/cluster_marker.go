package command

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/i18n"
)

// markerExtension is added to the name of a data folder or a settings file to name the marker beside it.
const markerExtension = ".cluster"

// markerText explains a marker to whoever finds it.
const markerText = "A Holdfast node on this computer has created a cluster. While this file exists, \"bootstrap\" creates no second one.\n"

// clusterMarkers returns the files that show that "bootstrap" has done its work. They lie outside the data folder, because an empty
// folder looks the same on a new server and after a loss. There are several, because a service may write to few places, and a neighbour
// of the data folder can be lost with it.
func clusterMarkers(e *environment, o *nodeOptions) (files []string) {
	settings := cmp.Or(o.settings, os.Getenv(settingsVariable))
	for _, path := range []string{e.data, settings} {
		if absolute, err := filepath.Abs(path); path != "" && err == nil {
			files = append(files, absolute+markerExtension)
		}
	}
	isService := isSameFolder(e.data, e.Service.Data) || settings != "" && isSameFolder(settings, e.Service.Settings)
	if o.markerFile != "" {
		files = append(files, o.markerFile)
	} else if isService && e.Service.Marker != "" {
		files = append(files, e.Service.Marker)
	}
	return files
}

// checkNoEarlierCluster refuses to create a cluster if one of the files of an earlier membership exists. The node has then lost its
// data, and must return to its cluster instead of creating a second one.
func checkNoEarlierCluster(files ...string) error {
	existing := slices.DeleteFunc(slices.Clone(files), func(file string) bool {
		_, err := os.Lstat(file)
		return err != nil
	})
	if len(existing) == 0 {
		return nil
	}
	return usageError{i18n.T(
		"daemon.earlierCluster",
		"This node has been in a cluster before, but its data is missing, so “bootstrap” would create a second, empty cluster.\n"+
			"If the data is on a disk or volume that is not mounted, mount it.\n"+
			"To rejoin, run “holdfast invite --role node” on another node, and replace “bootstrap” with “join” and that invitation.\n"+
			"If no other node is left, restore a backup; “holdfast runbook restore” shows how.\n"+
			"To create a new cluster anyway, delete {{.paths}}.",
		"paths", i18n.And(i18n.Each(i18n.Verbatim, existing)...),
	)}
}

// checkMarkerWritable refuses to let a service create a cluster that it could not remember. It would create another after every loss.
func checkMarkerWritable(markers []string) error {
	for _, marker := range markers {
		if probe, err := os.CreateTemp(nearestFolder(marker), ".holdfast-*"); err == nil {
			return cmp.Or(probe.Close(), os.Remove(probe.Name()))
		}
	}
	return usageError{i18n.T(
		"daemon.markerUnwritable",
		"The service cannot record that it has created a cluster, so it would create a second one after losing its data. "+
			"Let it write {{.path}}, or set “marker-file” to a lasting file outside the data folder.",
		"path", markers[len(markers)-1],
	)}
}

// nearestFolder returns the closest existing folder above a file.
func nearestFolder(file string) string {
	folder := filepath.Dir(file)
	if _, err := os.Stat(folder); os.IsNotExist(err) && folder != file {
		return nearestFolder(folder)
	}
	return folder
}

// writeClusterMarkers writes the missing markers. It fails only if none exists afterwards.
func writeClusterMarkers(markers []string) (err error) {
	exists := false
	for _, marker := range markers {
		if _, err = os.Lstat(marker); err != nil {
			err = cmp.Or(os.MkdirAll(filepath.Dir(marker), 0o700), diskfile.Replace(marker, []byte(markerText), 0o600))
		}
		exists = exists || err == nil
	}
	if exists {
		return nil
	}
	return err
}
