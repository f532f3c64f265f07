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
)

// formatVersion is the newest folder layout and key layout that this program writes; it opens all up to it.
//
//	1: the first.
const formatVersion = 1

// The data folder. DESIGN.md says what each part is for.
const (
	formatName   = "FORMAT"   // formatVersion in decimal
	lockName     = "LOCK"     // locked while a program has the folder open
	currentName  = "CURRENT"  // name of the active folder below db
	keyCheckName = "KEYCHECK" // which key the folder is locked with, without saying the key; tells a wrong key from damage
	salvageName  = "SALVAGE"  // there only while a damaged database is replaced: the name under which it is set aside, below db
	cleanName    = "CLEAN"    // there only between a clean Close and the next Open: where this device's incarnations stand
	journalName  = "journal"  // segments 00000001.log, 00000002.log …
	databases    = "db"       // one Badger folder; others are leftovers (removed) or were set aside (kept)
	blobsName    = "blobs"    // ab/abcdef…: whole blobs; partial/abcdef…: downloads; held/abcdef…: who else keeps the blob
	sealedName   = "sealed"   // the same for a store with a key: encrypted, under names that only the key tells
	asideMark    = ".damaged-"
)

const (
	folderMode = 0o700
	fileMode   = 0o600
)

// formatUnspared is the layout of folders whose FORMAT has no spare: no program wrote a later one without.
const formatUnspared = 1

// checkFormat reads FORMAT, or writes it in an empty folder. A damaged one says again what it said, so that a newer program's data is never taken for older.
func checkFormat(dir string) error {
	path := filepath.Join(dir, formatName)
	_, err := diskfile.Load(path, fileMode, readFormat)
	if !fault.Is(err, fault.Corrupt) && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if _, spare := os.Stat(path + diskfile.SpareEnding); !errors.Is(spare, fs.ErrNotExist) {
		return fault.Newf(
			fault.Corrupt,
			"store.Open",
			"The files %s and %s are damaged: they should hold a number. Put one of them back from a copy of this folder; no other file was touched.",
			path,
			path+diskfile.SpareEnding,
		)
	}
	version := formatVersion
	if _, used := os.Stat(filepath.Join(dir, databases)); used == nil {
		version = formatUnspared
	}
	return folderFault(diskfile.Renew(path, []byte(strconv.Itoa(version)+"\n"), fileMode), "store.Open", dir)
}

func readFormat(path string) (int, error) {
	version, err := readNumber(path)
	if err == nil && version > formatVersion {
		return 0, fault.Newf(
			fault.NewerFormat,
			"store.Open",
			"The data in %s was written by a newer Holdfast (format %d; this one reads up to %d). Install the newer version; nothing was changed.",
			filepath.Dir(path),
			version,
			formatVersion,
		)
	}
	return version, err
}

// readNumber reads a file that holds a number above 0 in a line of its own. Without the line's end it was cut, and may have been a longer one.
func readNumber(path string) (int, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return 0, folderFault(err, "store.Open", filepath.Dir(path))
	}
	line, whole := strings.CutSuffix(string(raw), "\n")
	number, err := strconv.Atoi(strings.TrimSpace(line))
	if err != nil || number < 1 || !whole {
		return 0, fault.Newf(fault.Corrupt, "store.Open", "The file %s is damaged: it should hold a number.", path)
	}
	return number, nil
}

// currentDatabase gives the name of the active database folder, making the first one's name durable in a new data folder. Where CURRENT is damaged, its spare
// tells, or the folders that there are: the oldest is whole, as one that is to take its place may not be filled yet.
func currentDatabase(dir string) (string, error) {
	path := filepath.Join(dir, currentName)
	current, err := readNumber(path)
	if err == nil {
		diskfile.KeepSpare(path, fileMode)
		return strconv.Itoa(current), nil
	}
	if !fault.Is(err, fault.Corrupt) && !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	there, err := databaseNumbers(dir)
	if err != nil {
		return "", err
	}
	name := nextDatabase(dir)
	if spare, err := readNumber(path + diskfile.SpareEnding); err == nil && slices.Contains(there, spare) {
		name = strconv.Itoa(spare)
	} else if len(there) > 0 {
		name = strconv.Itoa(slices.Min(there))
	}
	return name, folderFault(diskfile.Renew(path, []byte(name+"\n"), fileMode), "store.Open", dir)
}

// switchDatabase makes name the active database folder.
func switchDatabase(dir, name string) error {
	return diskfile.ReplaceBoth(filepath.Join(dir, currentName), []byte(name+"\n"), fileMode)
}

// databaseNumbers gives the database folders that are neither set aside nor anything else.
func databaseNumbers(dir string) (numbers []int, err error) {
	entries, err := os.ReadDir(filepath.Join(dir, databases))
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

// nextDatabase gives a folder name that was never used: one more than the highest, those set aside included.
func nextDatabase(dir string) string {
	entries, err := os.ReadDir(filepath.Join(dir, databases))
	if err != nil {
		return "1"
	}
	highest := 0
	for _, e := range entries {
		name, _, _ := strings.Cut(e.Name(), asideMark)
		if n, err := strconv.Atoi(name); err == nil {
			highest = max(highest, n)
		}
	}
	return strconv.Itoa(highest + 1)
}

// dropLeftovers removes database folders that a restore left behind before or after it switched CURRENT. Damaged ones stay.
func dropLeftovers(dir, current string) error {
	entries, err := os.ReadDir(filepath.Join(dir, databases))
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
		if err := os.RemoveAll(filepath.Join(dir, databases, e.Name())); err != nil {
			return err
		}
	}
	return nil
}

// folderFault gives an error of the file system the code and the sentence that fit.
func folderFault(err error, op, path string) error {
	if err == nil {
		return nil
	}
	var known *fault.Fault
	if errors.As(err, &known) {
		return err
	}
	code := diskfile.Code(err)
	sentence := "The data folder " + path + " cannot be used right now. Check the disk, then try again; nothing was lost."
	switch code {
	case fault.DiskFull:
		sentence = "The disk that holds " + path + " is full. Free some space, then try again; nothing that was saved is lost."
	case fault.ReadOnly:
		sentence = "Holdfast may not write in " + path + ". Give this user the right to write there, or choose another folder."
	case fault.NotFound:
		sentence = "A file that should be in " + path + " is missing. Check that the disk is connected."
	}
	return fault.Wrap(err, code, op, sentence)
}
