//go:build linux

package main

import (
	"crypto/sha256"
	"debug/elf"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/diskfs/go-diskfs/backend/file"
	"github.com/diskfs/go-diskfs/filesystem/squashfs"
)

var errDamaged = errors.New("the file is damaged or incomplete; copy or download it again")

// image is the squashfs part of an AppImage.
type image struct {
	file         *os.File
	offset, size int64
}

// openImage opens an AppImage and locates the file system that follows its ELF runtime.
func openImage(path string) (*image, error) {
	executable, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("it cannot read itself (%w); allow reading the file, and see that /proc is mounted", err)
	}
	info, err := executable.Stat()
	if err != nil {
		return nil, err
	}
	offset, err := endOfELF(executable)
	if err != nil {
		return nil, errDamaged
	}
	return &image{file: executable, offset: offset, size: info.Size() - offset}, nil
}

// endOfELF returns the offset at which the ELF sections or the section table end, whichever is later. Other AppImage tools expect the image
// at the same offset.
func endOfELF(executable io.ReaderAt) (int64, error) {
	program, err := elf.NewFile(executable)
	if err != nil {
		return 0, err
	}
	var header elf.Header64
	if err := binary.Read(io.NewSectionReader(executable, 0, int64(binary.Size(header))), program.ByteOrder, &header); err != nil {
		return 0, err
	}
	end := header.Shoff + uint64(header.Shentsize)*uint64(header.Shnum)
	for _, section := range program.Sections {
		if section.Type != elf.SHT_NOBITS {
			end = max(end, section.Offset+section.FileSize)
		}
	}
	return int64(end), nil
}

// verify compares the image with its SHA-256 digest. Call it before unpacking, because squashfs has no checksums.
func (i *image) verify() error {
	sum := sha256.New()
	if _, err := io.Copy(sum, io.NewSectionReader(i.file, i.offset, i.size)); err != nil || hex.EncodeToString(sum.Sum(nil)) != digest {
		return errDamaged
	}
	return nil
}

// files opens the image as a read-only squashfs file system.
func (i *image) files() (*squashfs.FileSystem, error) {
	return squashfs.Read(file.New(i.file, true), i.size, i.offset, 0)
}
