// Command icons draws Holdfast's logo, a rope around a bollard, and writes it in every format that the packages need: SVG, PNG in several
// sizes, ICO for Windows and ICNS for macOS.
//
//	go run ./icons -root ../..
package main

import (
	"bytes"
	"encoding/binary"
	"flag"
	"fmt"
	"image"
	"image/png"
	"os"
	"path/filepath"
)

// main draws Holdfast's logo and writes it into the repository as SVG, PNG, ICO and ICNS files.
func main() {
	root := flag.String("root", "../..", "folder of the repository")
	flag.Parse()
	if err := writeIcons(*root); err != nil {
		fmt.Fprintln(os.Stderr, "icons:", err)
		os.Exit(1)
	}
}

// icoSizes are the sizes that Windows shows, in pixels.
var icoSizes = []int{16, 24, 32, 48, 64, 128, 256}

// writeIcons renders the logo in every platform's icon format, and writes the files below root.
func writeIcons(root string) error {
	app, err := encodePNG(512)
	if err != nil {
		return err
	}
	window, err := encodePNG(128)
	if err != nil {
		return err
	}
	ico, err := encodeICO(icoSizes)
	if err != nil {
		return err
	}
	for path, content := range map[string][]byte{
		"build/appicon.svg":          encodeSVG(),
		"build/appicon.png":          app,
		"build/windows/icon.ico":     ico,
		"build/darwin/iconfile.icns": encodeICNS(app),
		"app/desktop/icon.png":       window,
		"build/linux/holdfast.svg":   encodeSVG(),
	} {
		if err := writeFile(filepath.Join(root, path), content); err != nil {
			return err
		}
	}
	return nil
}

// writeFile writes a file, and creates its folder if necessary.
func writeFile(path string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, content, 0o644)
}

// encodePNG returns the logo as a square PNG with that many pixels a side.
func encodePNG(size int) ([]byte, error) {
	var out bytes.Buffer
	encoder := png.Encoder{CompressionLevel: png.BestCompression}
	err := encoder.Encode(&out, renderLogo(size))
	return out.Bytes(), err
}

// encodeICO returns an ICO file with one PNG image per size. Windows has supported PNG entries since Vista.
func encodeICO(sizes []int) ([]byte, error) {
	var head, body bytes.Buffer
	put16 := func(v int) { head.Write(binary.LittleEndian.AppendUint16(nil, uint16(v))) }
	put32 := func(v int) { head.Write(binary.LittleEndian.AppendUint32(nil, uint32(v))) }
	put16(0)
	put16(1) // an icon, not a cursor
	put16(len(sizes))
	start := 6 + 16*len(sizes)
	for _, size := range sizes {
		raw, err := encodePNG(size)
		if err != nil {
			return nil, err
		}
		head.Write([]byte{byte(size % 256), byte(size % 256), 0, 0}) // 0 stands for 256
		put16(1)
		put16(32)
		put32(len(raw))
		put32(start + body.Len())
		body.Write(raw)
	}
	return append(head.Bytes(), body.Bytes()...), nil
}

func renderLogo(size int) image.Image {
	img := image.NewNRGBA(image.Rect(0, 0, size, size))
	scale := canvasSize / float64(size)
	for y := range size {
		for x := range size {
			img.SetNRGBA(x, y, pixelColour(float64(x)*scale, float64(y)*scale, scale))
		}
	}
	return img
}

// encodeICNS returns a macOS icon whose only entry is the given 512-pixel PNG. Each length field includes its own 8-byte header.
func encodeICNS(picture []byte) []byte {
	icon := binary.BigEndian.AppendUint32([]byte("icns"), uint32(16+len(picture)))
	icon = binary.BigEndian.AppendUint32(append(icon, "ic09"...), uint32(8+len(picture)))
	return append(icon, picture...)
}
