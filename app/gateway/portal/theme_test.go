package portal

import (
	"io/fs"
	"regexp"
	"strings"
	"testing"

	"holdfast/backend/format/branding"
	"holdfast/backend/itsm/catalog"
	"holdfast/frontend"
)

func readAsset(t *testing.T, name string) string {
	t.Helper()
	content, err := fs.ReadFile(frontend.Portal, "portal/"+name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// coloursIn returns the custom properties of a style sheet whose values are hex colours.
func coloursIn(rules string) map[string]branding.Colour {
	colours := map[string]branding.Colour{}
	for _, match := range regexp.MustCompile(`--([\w-]+): (#\w+)`).FindAllStringSubmatch(rules, -1) {
		colours[match[1]], _ = branding.ParseColour(match[2])
	}
	return colours
}

// tinted returns the token --tint: a tenth of a colour on a background.
func tinted(background, colour branding.Colour) branding.Colour {
	mix := func(a, b uint8) uint8 { return uint8((9*int(a) + int(b)) / 10) }
	return branding.Colour{R: mix(background.R, colour.R), G: mix(background.G, colour.G), B: mix(background.B, colour.B)}
}

func TestTextIsReadableWithAnyColour(t *testing.T) {
	lightRules, darkRules, _ := strings.Cut(readAsset(t, "styles/tokens.css"), "@media")
	light, dark := coloursIn(lightRules), coloursIn(darkRules)
	for i := range 6 * 6 * 6 {
		brand := branding.Colour{R: uint8(i % 6 * 51), G: uint8(i / 6 % 6 * 51), B: uint8(i / 36 * 51)}
		theme := coloursIn(themeRules(branding.Branding{Colour: brand}))
		pairs := [][2]branding.Colour{{theme["on-brand"], theme["brand"]}}
		for _, scheme := range []struct {
			tokens       map[string]branding.Colour
			accent, tint branding.Colour
		}{{light, theme["accent-light"], brand}, {dark, theme["accent-dark"], theme["accent-dark"]}} {
			for _, background := range []branding.Colour{
				scheme.tokens["ground"], scheme.tokens["card"], tinted(scheme.tokens["card"], scheme.tint),
			} {
				pairs = append(pairs, [2]branding.Colour{scheme.accent, background}, [2]branding.Colour{scheme.tokens["muted"], background})
			}
		}
		for _, pair := range pairs {
			if contrast := pair[0].Contrast(pair[1]); contrast < 4.5 {
				t.Errorf("with %s, %s on %s has a contrast of %.2f", brand.Hex(), pair[0].Hex(), pair[1].Hex(), contrast)
			}
		}
	}
}

func TestEveryServiceIconHasAPicture(t *testing.T) {
	pictures := readAsset(t, "icons.svg")
	for _, choice := range catalog.IconChoices() {
		if !strings.Contains(pictures, `<symbol id="`+choice.Key+`"`) {
			t.Errorf("icons.svg lacks %s", choice.Key)
		}
	}
}
