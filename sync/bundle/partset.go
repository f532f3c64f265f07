package bundle

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

// PartName returns a part's file name: the bundle's name if it is the only part, and otherwise that name followed by .001, .002, and so
// on.
func PartName(name string, number, parts int) string {
	if parts == 1 {
		return name
	}
	return fmt.Sprintf("%s.%03d", name, number)
}

// partMode makes parts readable only by this user, until they are copied elsewhere.
const partMode = 0o600

// partSet writes a bundle's parts into a folder. The tails are added at the end, when the number of parts is known.
type partSet struct {
	folder   string
	head     head
	parts    []writtenPart
	file     *os.File
	current  *partWriter
	complete bool
}

type writtenPart struct {
	path string
	size int64
	sum  []byte
}

// number returns the number of the current or next part, counted from 1.
func (v *partSet) number() int { return len(v.parts) + 1 }

// hasSingleSection reports whether the current part has only one section, in which case a new part would offer no more room.
func (v *partSet) hasSingleSection() bool { return v.current != nil && v.current.sections == 1 }

// size returns the bytes written so far to all parts.
func (v *partSet) size() int64 {
	size := int64(0)
	for _, part := range v.parts {
		size += part.size
	}
	if v.current != nil {
		size += v.current.size
	}
	return size
}

// partForNewSection returns the current part, creating one if needed, and counts a new section in it.
func (v *partSet) partForNewSection() (*partWriter, error) {
	if v.current != nil {
		v.current.sections++
		return v.current, nil
	}
	if v.number() > PartsMax {
		return nil, fault.Newf(fault.Invalid, "bundle.Export", "The bundle would have more than %d parts. Choose larger parts.", PartsMax)
	}
	file, err := os.OpenFile(filepath.Join(v.folder, PartName("part", v.number(), 0)), os.O_CREATE|os.O_EXCL|os.O_RDWR, partMode)
	if err != nil {
		return nil, v.wrapError(err)
	}
	h := v.head
	h.Number = uint64(v.number())
	v.file = file
	if v.current, err = newPartWriter(file, &h); err != nil {
		return nil, v.wrapError(err)
	}
	v.current.sections = 1
	return v.current, nil
}

// closePart closes the current part, without its tail.
func (v *partSet) closePart() error {
	if v.current == nil {
		return nil
	}
	if err := v.current.out.Flush(); err != nil {
		return v.wrapError(err)
	}
	v.parts = append(v.parts, writtenPart{v.file.Name(), v.current.size, v.current.sum.Sum(nil)})
	err := v.file.Close()
	v.file, v.current = nil, nil
	return v.wrapError(err)
}

// finish closes the current part, appends a signed tail to every part, syncs them and returns their sizes.
func (v *partSet) finish(sign func([]byte) []byte) ([]int64, error) {
	if err := v.closePart(); err != nil {
		return nil, err
	}
	sizes := make([]int64, 0, len(v.parts))
	for _, part := range v.parts {
		end, err := encodeTail(uint64(len(v.parts)), part.sum, sign)
		if err != nil {
			return nil, err
		}
		file, err := os.OpenFile(part.path, os.O_APPEND|os.O_WRONLY, partMode)
		if err != nil {
			return nil, v.wrapError(err)
		}
		_, err = file.Write(end)
		if err == nil {
			err = file.Sync()
		}
		if err = errors.Join(err, file.Close()); err != nil {
			return nil, v.wrapError(err)
		}
		sizes = append(sizes, part.size+int64(len(end)))
	}
	v.complete = true
	return sizes, nil
}

// removeIfIncomplete removes the files of a bundle that was not finished.
func (v *partSet) removeIfIncomplete() {
	if v.complete {
		return
	}
	if v.file != nil {
		// The file is discarded, so errors do not matter.
		_ = v.file.Close()
		_ = os.Remove(v.file.Name())
	}
	for _, part := range v.parts {
		_ = os.Remove(part.path)
	}
}

// wrapError gives a disk error a code and a user-facing message. Nil and errors that already have a code are returned unchanged.
func (v *partSet) wrapError(err error) error {
	if err == nil || fault.CodeOf(err) != fault.Internal {
		return err
	}
	return fault.Wrap(
		err, diskfile.Code(err), "bundle.Export", "The bundle could not be written. Free some space and try again; nothing was lost.",
	)
}
