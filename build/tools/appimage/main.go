//go:build linux

// Command appimage is the runtime at the start of Holdfast's AppImage. It unpacks the appended squashfs image into the user's cache folder,
// once, and executes the image's AppRun. It needs neither FUSE nor a C library. The AppImage is assembled by build/package.sh.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// digest is the hexadecimal SHA-256 of the squashfs image. It is set with -ldflags "-X main.digest=…", so that the runtime can find its
// cache folder without reading the whole image.
var digest string

const extractedFolder = "squashfs-root"

const help = `Holdfast's AppImage unpacks itself once into the folder holdfast-appimage in your cache folder, and runs from there.

  --appimage-extract   unpack into ./squashfs-root instead, and start nothing
  --appimage-offset    print where the squashfs image begins in this file
  --help               Holdfast's own commands
`

// main unpacks the AppImage into the user's cache folder if necessary and starts Holdfast, or handles an --appimage- option.
func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintf(os.Stderr, "Holdfast's AppImage cannot start: %v.\n", err)
		os.Exit(1)
	}
}

// run handles the --appimage- options, or else starts the packaged program with the arguments.
func run(args []string) error {
	img, err := openImage("/proc/self/exe")
	if err != nil {
		return err
	}
	if len(args) == 0 || !strings.HasPrefix(args[0], "--appimage-") {
		return execAppRun(img, args)
	}
	switch {
	case args[0] == "--appimage-extract-and-run":
		return execAppRun(img, args[1:])
	case len(args) > 1:
		return fmt.Errorf("nothing can follow %s; see --appimage-help", args[0])
	case args[0] == "--appimage-offset":
		fmt.Println(img.offset)
	case args[0] == "--appimage-help":
		fmt.Print(help)
	case args[0] == "--appimage-extract":
		return extract(img)
	default:
		return fmt.Errorf("it does not know %s; see --appimage-help", args[0])
	}
	return nil
}

// extract verifies the image, unpacks it into extractedFolder, which must not exist yet, and prints that folder's name.
func extract(img *image) error {
	if _, err := os.Lstat(extractedFolder); err == nil {
		return fmt.Errorf("%s is here already; delete it, or go to another folder", extractedFolder)
	}
	if err := img.verify(); err != nil {
		return err
	}
	if err := img.unpack(extractedFolder); err != nil {
		return err
	}
	fmt.Println(extractedFolder)
	return nil
}

// execAppRun replaces this process with the image's AppRun, and returns only on failure. It sets the environment variables that the
// AppImage specification defines.
func execAppRun(img *image, args []string) error {
	folder, err := ensureUnpacked(img)
	if err != nil {
		return err
	}
	file, err := os.Executable()
	if err != nil {
		return err
	}
	working, _ := os.Getwd() // fails if the directory was deleted; Holdfast does not need it
	for name, value := range map[string]string{"APPIMAGE": file, "APPDIR": folder, "ARGV0": os.Args[0], "OWD": working} {
		if err := os.Setenv(name, value); err != nil {
			return err
		}
	}
	appRun := filepath.Join(folder, "AppRun")
	err = syscall.Exec(appRun, append([]string{appRun}, args...), os.Environ())
	return fmt.Errorf("%s does not start (%w); set XDG_CACHE_HOME to a folder from which programs may run", appRun, err)
}
