//go:build linux

// Command appimage is the runtime at the start of Holdfast's AppImage. It unpacks the squashfs image that follows it into the person's cache folder, once, and
// becomes its AppRun. It needs neither FUSE nor a C library. build/linux/packages.sh puts the file together.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// digest is the SHA-256 of the squashfs image in hexadecimal, set with -ldflags "-X main.digest=…", so that a start need not read the image to know its folder.
var digest string

const extractedFolder = "squashfs-root"

const help = `Holdfast's AppImage unpacks itself once into the folder holdfast-appimage in your cache folder, and runs from there.

  --appimage-extract   unpack into ./squashfs-root instead, and start nothing
  --appimage-offset    print where the squashfs image begins in this file
  --help               Holdfast's own commands
`

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintf(os.Stderr, "Holdfast's AppImage cannot go on: %v.\n", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	own, err := openImage("/proc/self/exe")
	if err != nil {
		return err
	}
	if len(args) == 0 || !strings.HasPrefix(args[0], "--appimage-") {
		return start(own, args)
	}
	switch {
	case args[0] == "--appimage-extract-and-run":
		return start(own, args[1:])
	case len(args) > 1:
		return fmt.Errorf("nothing can follow %s; see --appimage-help", args[0])
	case args[0] == "--appimage-offset":
		fmt.Println(own.offset)
	case args[0] == "--appimage-help":
		fmt.Print(help)
	case args[0] == "--appimage-extract":
		return extract(own)
	default:
		return fmt.Errorf("it does not know %s; see --appimage-help", args[0])
	}
	return nil
}

func extract(own *image) error {
	if _, err := os.Lstat(extractedFolder); err == nil {
		return fmt.Errorf("%s is here already; delete it, or go to another folder", extractedFolder)
	}
	if err := own.verify(); err != nil {
		return err
	}
	if err := own.unpack(extractedFolder); err != nil {
		return err
	}
	fmt.Println(extractedFolder)
	return nil
}

// start returns only where it fails. The variables are those that the AppImage specification promises to the program.
func start(own *image, args []string) error {
	folder, err := cached(own)
	if err != nil {
		return err
	}
	file, err := os.Executable()
	if err != nil {
		return err
	}
	working, _ := os.Getwd() // a folder that was deleted meanwhile has no name, and Holdfast needs none
	for name, value := range map[string]string{"APPIMAGE": file, "APPDIR": folder, "ARGV0": os.Args[0], "OWD": working} {
		if err := os.Setenv(name, value); err != nil {
			return err
		}
	}
	appRun := filepath.Join(folder, "AppRun")
	err = syscall.Exec(appRun, append([]string{appRun}, args...), os.Environ())
	return fmt.Errorf("%s does not start (%w); set XDG_CACHE_HOME to a folder from which programs may run", appRun, err)
}
