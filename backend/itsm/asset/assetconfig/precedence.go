package assetconfig

import (
	"fmt"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/asset"
)

const (
	precedenceSection = "source precedence"
	precedenceFile    = "inventory/precedence.yaml"
	staleDaysMax      = 3650
)

// PrecedenceSection describes the file that ranks the sources of asset data.
func PrecedenceSection() config.Section {
	order := config.List(
		"sources, the most trusted first", config.OneOf("a source", append(asset.DefaultPrecedence().Order, asset.SourceImport)...),
	)
	return config.Section{
		Name: precedenceSection,
		Files: []config.FileShape{{
			Pattern: precedenceFile,
			Means:   i18n.T("assetconfig.aboutPrecedence", "Which source wins when inventories disagree about an asset."),
			Shape: config.Object("",
				config.Optional("order", order),
				config.Optional("stale_days", config.Integer("the age at which a value loses its rank; 0: never; default: 30")),
				config.Optional("attributes", config.List("attributes with an order of their own", config.Object("",
					config.Required("field", config.Text("an asset field, such as location or own_ip_address")),
					config.Required("order", order),
				))),
			),
			Order: 111,
		}},
		Load: func(l *config.Loader) any { return loadPrecedence(l) },
	}
}

// SourceRules returns the precedence of sources together with the asset classes.
func SourceRules(c *config.Configuration) asset.SourceRules {
	return asset.SourceRules{Precedence: config.SectionValue[asset.Precedence](c, precedenceSection), Classes: Classes(c)}
}

// loadPrecedence reads the file, and returns the default precedence if there is none.
func loadPrecedence(l *config.Loader) asset.Precedence {
	var content struct {
		Order      []string `yaml:"order"`
		StaleDays  *int     `yaml:"stale_days"`
		Attributes []struct {
			Field string   `yaml:"field"`
			Order []string `yaml:"order"`
		} `yaml:"attributes"`
	}
	precedence := asset.DefaultPrecedence()
	d := l.Read(precedenceFile, &content)
	if d == nil {
		return precedence
	}
	defer l.Collect(d)
	precedence.Order, precedence.Attributes = content.Order, map[string][]string{}
	d.CheckUniqueKeys("order", content.Order)
	if content.StaleDays != nil {
		precedence.StaleDays = *content.StaleDays
	}
	if precedence.StaleDays < 0 || precedence.StaleDays > staleDaysMax {
		d.AddProblem("stale_days", i18n.T("assetconfig.staleDays", "Enter a number of days from 0 to {{.max}}.", "max", staleDaysMax), nil)
	}
	var known, listed []string
	for _, field := range slices.Concat(asset.Kinds()[0].Fields, l.Configuration().Fields[asset.Asset]) {
		if !field.Hidden {
			known = append(known, field.Name)
		}
	}
	for i, attribute := range content.Attributes {
		path := fmt.Sprintf("attributes[%d]", i)
		d.CheckAllowed(path+".field", attribute.Field, known, unknownField)
		d.CheckUniqueKeys(path+".order", attribute.Order)
		precedence.Attributes[attribute.Field] = attribute.Order
		listed = append(listed, attribute.Field)
	}
	d.CheckUniqueKeys("attributes", listed)
	return precedence
}

// unknownField is the config.UnknownMessage for a field of assets.
func unknownField(key string) i18n.Text {
	return i18n.T("assetconfig.unknownField", "Assets have no field “{{.key}}”.", "key", key)
}
