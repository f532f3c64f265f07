package config

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"holdfast/backend/core/fault"
)

// Limits of one version of the configuration.
const (
	maxFileBytes   = 1 << 20
	maxFiles       = 5000
	maxFolderDepth = 8
	maxNameBytes   = 120
)

// reservedNames are the device names that Windows reserves, with any extension.
var reservedNames = []string{
	"con", "prn", "aux", "nul",
	"com1", "com2", "com3", "com4", "com5", "com6", "com7", "com8", "com9",
	"lpt1", "lpt2", "lpt3", "lpt4", "lpt5", "lpt6", "lpt7", "lpt8", "lpt9",
}

// checkName returns the reason why a file or folder name is not portable to every operating system, or "" if it is.
func checkName(name string) string {
	stem, _, _ := strings.Cut(strings.ToLower(name), ".")
	switch {
	case name == "" || name == "." || name == "..":
		return "is not a name"
	case len(name) > maxNameBytes:
		return fmt.Sprintf("is longer than %d bytes", maxNameBytes)
	case !utf8.ValidString(name) || !norm.NFC.IsNormalString(name):
		return "is not written in normal Unicode"
	case strings.HasPrefix(strings.ToLower(name), ".git") || strings.HasPrefix(strings.ToLower(name), "git~"):
		return "is kept for git"
	case slices.Contains(reservedNames, strings.TrimRight(stem, " ")):
		return "is kept for a device by Windows"
	case strings.HasSuffix(name, ".") || strings.HasSuffix(name, " ") || strings.HasPrefix(name, " "):
		return "begins or ends with a character that Windows drops"
	}
	for _, c := range name {
		if strings.ContainsRune(`<>:"/\|?*`, c) || unicode.IsControl(c) || unicode.Is(unicode.Cf, c) {
			return fmt.Sprintf("contains %q", c)
		}
	}
	return ""
}

// CheckPath returns an Invalid fault unless a path is portable to every operating system.
func CheckPath(file string) error {
	names := strings.Split(file, "/")
	if len(names) > maxFolderDepth {
		return fault.Newf(fault.Invalid, "config.CheckPath", "The file %q lies in too many folders.", file)
	}
	for _, name := range names {
		if why := checkName(name); why != "" {
			return fault.Newf(fault.Invalid, "config.CheckPath", "The file %q cannot be kept: %q %s.", file, name, why)
		}
	}
	return nil
}

// foldName returns a key that is equal for names that some file system cannot tell apart.
func foldName(name string) string { return strings.ToLower(norm.NFKC.String(name)) }

// findCollision returns two paths that cannot coexist on every file system, because they differ only in case or Unicode form, or
// because one is a folder of the other.
func findCollision(paths []string) (one, other string, found bool) {
	files, folders := map[string]string{}, map[string]string{}
	for _, file := range paths {
		key := foldName(file)
		if twin, taken := files[key]; taken {
			return twin, file, true
		}
		files[key] = file
	}
	for _, file := range paths {
		for folder := path.Dir(file); folder != "."; folder = path.Dir(folder) {
			if twin, taken := files[foldName(folder)]; taken {
				return twin, file, true
			}
			if twin, taken := folders[foldName(folder)]; taken && twin != folder {
				return twin + "/", file, true
			}
			folders[foldName(folder)] = folder
		}
	}
	return "", "", false
}

// checkPaths returns an Invalid fault if there are too many paths, or if they are not portable or collide.
func checkPaths(paths []string) error {
	const op = "config.checkPaths"
	if len(paths) > maxFiles {
		return fault.Newf(fault.Invalid, op, "A configuration has %d files at most.", maxFiles)
	}
	for _, file := range paths {
		if err := CheckPath(file); err != nil {
			return err
		}
	}
	if one, other, found := findCollision(paths); found {
		return fault.Newf(fault.Invalid, op, "%q and %q cannot be kept beside each other on every computer. Rename one.", one, other)
	}
	return nil
}
