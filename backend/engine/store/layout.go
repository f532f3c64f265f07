package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// formatVersion is the version of the folder and key layout that this release writes. It opens every version up to this one. Version 1
// is the first.
const formatVersion = 1

// The data folder. DESIGN.md says what each part is for.
const (
	formatName    = "FORMAT"   // formatVersion in decimal
	lockName      = "LOCK"     // locked while a program has the folder open
	currentName   = "CURRENT"  // name of the active folder below db
	keyCheckName  = "KEYCHECK" // identifies the folder's key without revealing it; distinguishes a wrong key from damage
	salvageName   = "SALVAGE"  // exists only while a damaged database is being replaced; holds its new name below db
	cleanName     = "CLEAN"    // exists only between a clean Close and the next Open; holds the ends of this device's incarnations
	journalName   = "journal"  // segments 00000001.log, 00000002.log …
	databasesName = "db"       // the active Badger folder, leftovers (deleted) and damaged ones (kept)
	// ab/abcdef…: complete blobs; partial/abcdef…: downloads; held/abcdef…: another device that holds the blob
	blobsName   = "blobs"
	sealedName  = "sealed" // the same for an encrypted store, with file names derived from the key
	damagedMark = ".damaged-"
)

const (
	folderMode = 0o700
	fileMode   = 0o600
)

// formatWithoutBackup is the version of folders whose FORMAT has no backup copy; every release that writes a later version also writes
// the copy.
const formatWithoutBackup = 1

// checkFormat checks FORMAT, or creates it in a new folder. A damaged file is restored to its original version, so that a newer
// release's data is never mistaken for older data.
func checkFormat(dir string) error {
	path := filepath.Join(dir, formatName)
	_, err := diskfile.Load(path, fileMode, readFormat)
	if !fault.Is(err, fault.Corrupt) && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if _, backupErr := os.Stat(path + diskfile.BackupSuffix); !errors.Is(backupErr, fs.ErrNotExist) {
		return fault.New(
			fault.Corrupt,
			"store.Open",
			i18n.T(
				"store.formatFilesDamaged",
				"The files {{.path}} and {{.spare}} are damaged: they should contain a number. Restore one of them from a copy of this folder. No other file was changed.",
				"path", path, "spare", path+diskfile.BackupSuffix,
			),
		)
	}
	version := formatVersion
	if _, statErr := os.Stat(filepath.Join(dir, databasesName)); statErr == nil {
		version = formatWithoutBackup
	}
	return folderFault(diskfile.ReplaceDamaged(path, []byte(strconv.Itoa(version)+"\n"), fileMode), "store.Open", dir)
}

// readFormat reads the version in a FORMAT file. It fails with fault.NewerFormat if this release cannot open that version.
func readFormat(path string) (int, error) {
	version, err := readNumber(path)
	if err == nil && version > formatVersion {
		return 0, fault.New(
			fault.NewerFormat,
			"store.Open",
			i18n.T(
				"store.newerFormat",
				"The data in {{.folder}} was written by a newer version of Holdfast (format {{.format}}; this version reads up to {{.supported}}). Install the newer version. Nothing was changed.",
				"folder", filepath.Dir(path), "format", version, "supported", formatVersion,
			),
		)
	}
	return version, err
}

// readNumber reads a file that holds one line with a positive number. A missing newline means that the file was truncated and the
// number may have been longer.
func readNumber(path string) (int, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return 0, folderFault(err, "store.Open", filepath.Dir(path))
	}
	line, complete := strings.CutSuffix(string(raw), "\n")
	number, err := strconv.Atoi(strings.TrimSpace(line))
	if err != nil || number < 1 || !complete {
		return 0, fault.New(
			fault.Corrupt, "store.Open",
			i18n.T("store.numberFileDamaged", "The file {{.path}} is damaged: it should contain a number.", "path", path),
		)
	}
	return number, nil
}

// currentDatabase returns the name of the active database folder, and creates CURRENT in a new data folder. If CURRENT is damaged it
// uses the backup copy, or else the oldest existing folder, because a newer one may be a replacement that is only partly filled.
func currentDatabase(dir string) (string, error) {
	path := filepath.Join(dir, currentName)
	current, err := readNumber(path)
	if err == nil {
		diskfile.UpdateBackup(path, fileMode)
		return strconv.Itoa(current), nil
	}
	if !fault.Is(err, fault.Corrupt) && !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	existing, err := databaseNumbers(dir)
	if err != nil {
		return "", err
	}
	name := nextDatabase(dir)
	if spare, err := readNumber(path + diskfile.BackupSuffix); err == nil && slices.Contains(existing, spare) {
		name = strconv.Itoa(spare)
	} else if len(existing) > 0 {
		name = strconv.Itoa(slices.Min(existing))
	}
	return name, folderFault(diskfile.ReplaceDamaged(path, []byte(name+"\n"), fileMode), "store.Open", dir)
}

// switchDatabase makes name the active database folder.
func switchDatabase(dir, name string) error {
	return diskfile.ReplaceWithBackup(filepath.Join(dir, currentName), []byte(name+"\n"), fileMode)
}

// databaseNumbers returns the numbers of the database folders, excluding damaged ones that were moved aside.
func databaseNumbers(dir string) (numbers []int, err error) {
	entries, err := os.ReadDir(filepath.Join(dir, databasesName))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, folderFault(err, "store.Open", dir)
	}
	for _, e := range entries {
		if n, err := strconv.Atoi(e.Name()); err == nil && e.IsDir() {
			numbers = append(numbers, n)
		}
	}
	return numbers, nil
}

// nextDatabase returns an unused folder name: the highest number plus one, counting damaged folders too.
func nextDatabase(dir string) string {
	entries, err := os.ReadDir(filepath.Join(dir, databasesName))
	if err != nil {
		return "1"
	}
	highest := 0
	for _, e := range entries {
		name, _, _ := strings.Cut(e.Name(), damagedMark)
		if n, err := strconv.Atoi(name); err == nil {
			highest = max(highest, n)
		}
	}
	return strconv.Itoa(highest + 1)
}

// removeStaleDatabases deletes the database folders that a restore left behind before or after switching CURRENT. Damaged ones are
// kept.
func removeStaleDatabases(dir, current string) error {
	entries, err := os.ReadDir(filepath.Join(dir, databasesName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, e := range entries {
		if _, err := strconv.Atoi(e.Name()); err != nil || e.Name() == current {
			continue
		}
		if err := os.RemoveAll(filepath.Join(dir, databasesName, e.Name())); err != nil {
			return err
		}
	}
	return nil
}

// folderFault wraps a file system error in a fault with a matching code and message. Nil and existing faults pass through.
func folderFault(err error, op, path string) error {
	if err == nil {
		return nil
	}
	var known *fault.Fault
	if errors.As(err, &known) {
		return err
	}
	code := diskfile.Code(err)
	message := i18n.T(
		"store.folderFailed", "The data folder {{.path}} cannot be used right now. Check the disk, then try again. No data was lost.",
		"path", path,
	)
	switch code {
	case fault.DiskFull:
		message = i18n.T(
			"store.diskFull", "The disk that holds {{.path}} is full. Free some space, then try again. No saved data was lost.", "path",
			path,
		)
	case fault.ReadOnly:
		message = i18n.T(
			"store.readOnly", "Holdfast cannot write to {{.path}}. Give this user write permission, or choose another folder.", "path",
			path,
		)
	case fault.NotFound:
		message = i18n.T(
			"store.fileMissing", "A file that should be in {{.path}} is missing. Check that the disk is connected.", "path", path,
		)
	}
	return fault.Wrap(err, code, op, message)
}
