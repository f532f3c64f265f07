// Package mailconfig loads the organisation's branding, which mails and the portal share.
package mailconfig

import (
	"encoding/base64"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/format/branding"
)

const (
	sectionName = "branding"
	// BrandingFile is the path of the branding in the configuration.
	BrandingFile = "branding/branding.yaml"
)

// WrittenBranding is the content of BrandingFile. Every value may be empty.
type WrittenBranding struct {
	Name   string `yaml:"name"`
	Colour string `yaml:"colour"`
	Logo   string `yaml:"logo"` // in Base64
}

// Settings is the part of a branding that the configuration sets.
type Settings struct {
	Name   string
	Colour *branding.Colour
	Logo   *branding.Logo
}

// Section describes the file with the branding.
func Section() config.Section {
	return config.Section{
		Name: sectionName,
		Files: []config.FileShape{{
			Pattern: BrandingFile,
			Means:   i18n.T("branding.about", "The name, colour and logo that emails and the portal show."),
			Shape: config.Object(
				"",
				config.Optional("name", config.Text("the organisation's name")),
				config.Optional("colour", config.Text("a colour such as #005a9c")),
				config.Optional("logo", config.Text("a PNG or JPEG picture in Base64")),
			),
			Order: 229,
		}},
		Load: func(l *config.Loader) any { return loadBranding(l) },
	}
}

// Branding returns the configured part of the branding.
func Branding(c *config.Configuration) Settings { return config.SectionValue[Settings](c, sectionName) }

// loadBranding loads and validates the branding, and prepares its logo.
func loadBranding(l *config.Loader) Settings {
	var written WrittenBranding
	d := l.Read(BrandingFile, &written)
	if d == nil {
		return Settings{}
	}
	defer l.Collect(d)
	settings, problems := written.Parse()
	for _, key := range []string{"colour", "logo"} {
		if problem, has := problems[key]; has {
			d.AddProblem(key, problem, nil)
		}
	}
	return settings
}

// EncodeLogo returns a picture as the value of WrittenBranding.Logo, in several lines, because a configuration file limits their length.
func EncodeLogo(picture []byte) string {
	const bytesPerLine = 750
	var lines strings.Builder
	for chunk := range slices.Chunk(picture, bytesPerLine) {
		lines.WriteString(base64.StdEncoding.EncodeToString(chunk) + "\n")
	}
	return lines.String()
}

// Parse returns the valid settings, and the problems of the others by their key.
func (w WrittenBranding) Parse() (Settings, map[string]i18n.Text) {
	settings, problems := Settings{Name: strings.Join(strings.Fields(w.Name), " ")}, map[string]i18n.Text{}
	colour, valid := branding.ParseColour(w.Colour)
	if valid {
		settings.Colour = &colour
	} else if colour = branding.DefaultColour; w.Colour != "" {
		problems["colour"] = i18n.T(
			"branding.invalidColour", "“{{.colour}}” is not a colour. Enter a value such as #005a9c or teal.", "colour", w.Colour,
		)
	}
	if w.Logo == "" {
		return settings, problems
	}
	stored, err := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(w.Logo), ""))
	if err != nil || len(stored) > branding.LogoBytesMax {
		problems["logo"] = i18n.T(
			"branding.invalidLogo", "The logo must be a picture of at most 40 KiB in Base64. Upload it on the Branding page, which converts it.",
		)
	} else if settings.Logo, err = branding.NewLogo(stored, colour); err != nil {
		problems["logo"] = fault.MessageOf(err)
	}
	return settings, problems
}
