package portal

import (
	"encoding/hex"
	"fmt"
	"math"
	"strings"

	"golang.org/x/image/colornames"

	"holdfast/backend/itsm/integration/connection"
)

// colourStylesheet serves the organisation's colour as a style sheet, with black or white text, whichever has more contrast.
func (v *visit) colourStylesheet() error {
	v.w.Header().Set("Content-Type", "text/css")
	written := strings.ToLower(strings.TrimPrefix(v.settings.Text(connection.FieldColour), "#"))
	if len(written) == 3 {
		written = string([]byte{written[0], written[0], written[1], written[1], written[2], written[2]})
	}
	rgb, _ := hex.DecodeString(written)
	if named, known := colornames.Map[written]; known {
		rgb = []byte{named.R, named.G, named.B}
	}
	if len(rgb) != 3 {
		return nil // the default colour stays
	}
	const threshold = 0.179 // the luminance at which black and white have the same contrast, by WCAG
	textColour, luminance := "#fff", 0.0
	for i, weight := range []float64{0.2126, 0.7152, 0.0722} {
		luminance += weight * math.Pow((float64(rgb[i])/255+0.055)/1.055, 2.4)
	}
	if luminance > threshold {
		textColour = "#000"
	}
	fmt.Fprintf(v.w, ":root { --house: #%x; --on-house: %s; }\n", rgb, textColour)
	return nil
}
