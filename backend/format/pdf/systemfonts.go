package pdf

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"runtime"
	"slices"
)

// fontBytesMax bounds the size of a system font file.
const fontBytesMax = 64 << 20

// systemFontPaths returns where this operating system keeps fonts for the scripts that the built-in fonts lack. It lists only fonts
// whose outlines the PDF library can embed.
func systemFontPaths() []string {
	switch runtime.GOOS {
	case "windows":
		folder := filepath.Join(os.Getenv("WINDIR"), "Fonts")
		names := []string{"arialuni.ttf", "msyh.ttc", "simsun.ttc", "msjh.ttc", "YuGothR.ttc", "msgothic.ttc", "malgun.ttf", "seguisym.ttf"}
		for i := range names {
			names[i] = filepath.Join(folder, names[i])
		}
		return names
	case "darwin":
		return []string{"/System/Library/Fonts/Supplemental/Arial Unicode.ttf", "/Library/Fonts/Arial Unicode.ttf"}
	}
	paths := []string{
		"/usr/share/fonts/truetype/droid/DroidSansFallbackFull.ttf", "/usr/share/fonts/google-droid-sans-fonts/DroidSansFallbackFull.ttf",
		"/usr/share/fonts/truetype/wqy/wqy-zenhei.ttc", "/usr/share/fonts/wqy-zenhei-fonts/wqy-zenhei.ttc",
		"/usr/share/fonts/truetype/wqy/wqy-microhei.ttc",
		"/usr/share/fonts/truetype/arphic/uming.ttc", "/usr/share/fonts/opentype/ipafont-gothic/ipag.ttf",
		"/usr/share/fonts/truetype/nanum/NanumGothic.ttf",
	}
	if home, err := os.UserHomeDir(); err == nil {
		for _, path := range paths {
			paths = append(paths, filepath.Join(home, ".local/share/fonts", filepath.Base(path)))
		}
	}
	return paths
}

// readFont reads a system font file, or returns nil if it is missing or cannot be embedded.
func readFont(path string) []byte {
	about, err := os.Stat(path)
	if err != nil || about.Size() > fontBytesMax {
		return nil
	}
	content, err := os.ReadFile(path)
	if err != nil {
		return nil
	}
	return firstFace(content)
}

const (
	directoryBytes = 12 // the header before a font's table entries
	entryBytes     = 16
)

// firstFace returns a font, or the first font of a collection, as a standalone file. It returns nil unless the font has TrueType
// outlines.
func firstFace(file []byte) []byte {
	begin := 0
	if len(file) > 16 && string(file[:4]) == "ttcf" {
		begin = int(binary.BigEndian.Uint32(file[12:]))
	}
	if begin+directoryBytes > len(file) {
		return nil
	}
	count := int(binary.BigEndian.Uint16(file[begin+4:]))
	end := directoryBytes + count*entryBytes
	if begin+end > len(file) {
		return nil
	}
	face := slices.Clone(file[begin : begin+end])
	var outlines bool
	for i := range count {
		entry := face[directoryBytes+i*entryBytes:][:entryBytes]
		from, size := int(binary.BigEndian.Uint32(entry[8:])), int(binary.BigEndian.Uint32(entry[12:]))
		if from+size > len(file) {
			return nil
		}
		outlines = outlines || string(entry[:4]) == "glyf"
		binary.BigEndian.PutUint32(face[directoryBytes+i*entryBytes+8:], uint32(len(face)))
		face = append(face, file[from:from+size]...)
		face = append(face, make([]byte, -len(face)&3)...) // tables begin at multiples of four
	}
	if !outlines {
		return nil
	}
	return face
}
