package config

import (
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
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

// checkName returns the reason why a file or folder name is not portable to every operating system, or the zero Text if it is.
func checkName(name string) i18n.Text {
	stem, _, _ := strings.Cut(strings.ToLower(name), ".")
	switch {
	case name == "" || name == "." || name == "..":
		return i18n.T("config.nameInvalid", "“{{.name}}” is not a valid name.", "name", name)
	case len(name) > maxNameBytes:
		return i18n.T("config.nameTooLong", "The name “{{.name}}” is longer than {{.limit}} bytes.", "name", name, "limit", maxNameBytes)
	case !utf8.ValidString(name) || !norm.NFC.IsNormalString(name):
		return i18n.T("config.nameNotNormalised", "The name “{{.name}}” is not in normalised Unicode (NFC).", "name", name)
	case strings.HasPrefix(strings.ToLower(name), ".git") || strings.HasPrefix(strings.ToLower(name), "git~"):
		return i18n.T("config.nameReservedByGit", "The name “{{.name}}” is reserved by git.", "name", name)
	case slices.Contains(reservedNames, strings.TrimRight(stem, " ")):
		return i18n.T("config.nameReservedByWindows", "The name “{{.name}}” is reserved by Windows.", "name", name)
	case strings.HasSuffix(name, ".") || strings.HasSuffix(name, " ") || strings.HasPrefix(name, " "):
		return i18n.T(
			"config.nameTrimmedByWindows", "The name “{{.name}}” starts or ends with a character that Windows removes.", "name", name,
		)
	}
	for _, c := range name {
		if strings.ContainsRune(`<>:"/\|?*`, c) || unicode.IsControl(c) || unicode.Is(unicode.Cf, c) {
			return i18n.T(
				"config.nameHasCharacter", "The name “{{.name}}” contains the invalid character {{.character}}.", "name", name, "character",
				strconv.QuoteRune(c),
			)
		}
	}
	return i18n.Text{}
}

// CheckPath returns an Invalid fault unless a path is portable to every operating system.
func CheckPath(file string) error {
	names := strings.Split(file, "/")
	if len(names) > maxFolderDepth {
		return fault.New(
			fault.Invalid, "config.CheckPath",
			i18n.T("config.pathTooDeep", "The path “{{.file}}” has too many folder levels.", "file", file),
		)
	}
	for _, name := range names {
		if why := checkName(name); !why.IsZero() {
			return fault.New(
				fault.Invalid, "config.CheckPath",
				i18n.T("config.pathInvalid", "The file “{{.file}}” cannot be saved. {{.reason}}", "file", file, "reason", why),
			)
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
		return fault.New(
			fault.Invalid, op, i18n.T("config.tooManyFiles", "A configuration can have at most {{.limit}} files.", "limit", maxFiles),
		)
	}
	for _, file := range paths {
		if err := CheckPath(file); err != nil {
			return err
		}
	}
	if one, other, found := findCollision(paths); found {
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"config.pathsCollide", "The names “{{.one}}” and “{{.other}}” collide on some operating systems. Rename one of them.",
				"one", one, "other", other,
			),
		)
	}
	return nil
}
