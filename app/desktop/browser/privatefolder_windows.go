package browser

import "io/fs"

// isPrivateFolder reports whether info describes a folder. On Windows each user has their own temporary folder.
func isPrivateFolder(info fs.FileInfo, _ string) bool { return info.IsDir() }
