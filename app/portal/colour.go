package portal

import (
	"encoding/hex"
	"fmt"
	"math"
	"strings"

	"golang.org/x/image/colornames"

	"holdfast/backend/itsm/integration/connection"
)

// colour gives the house's as a style sheet, with black or white on it, whichever can be read.
func (v *visit) colour() error {
	v.w.Header().Set("Content-Type", "text/css")
	written := strings.ToLower(strings.TrimPrefix(v.house.Text(connection.FieldColour), "#"))
	if len(written) == 3 {
		written = string([]byte{written[0], written[0], written[1], written[1], written[2], written[2]})
	}
	rgb, _ := hex.DecodeString(written)
	if named, known := colornames.Map[written]; known {
		rgb = []byte{named.R, named.G, named.B}
	}
	if len(rgb) != 3 {
		return nil // the usual one stays
	}
	const even = 0.179 // the luminance at which black and white have the same contrast, by WCAG
	ink, luminance := "#fff", 0.0
	for i, weight := range []float64{0.2126, 0.7152, 0.0722} {
		luminance += weight * math.Pow((float64(rgb[i])/255+0.055)/1.055, 2.4)
	}
	if luminance > even {
		ink = "#000"
	}
	fmt.Fprintf(v.w, ":root { --house: #%x; --on-house: %s; }\n", rgb, ink)
	return nil
}
