package config

import (
	"embed"
	"errors"

	"github.com/goccy/go-yaml"

	"holdfast/backend/itsm/governance"
)

//go:embed frameworks
var library embed.FS

func frameworkShape() Shape {
	return group("",
		must("label", text("what people look for")),
		must("entries", list("in their order", group("",
			must("number", text("what controls name it by")),
			must("title", text("what it demands")),
			may("title_de", text("the same in German")),
			may("tier", choice("how far Holdfast serves it", governance.Tiers()...)),
			may("indicator", choice("its live evidence", governance.IndicatorKeys()...)),
			may("kinds", list("the records that serve it", text("such as change"))),
		))),
	)
}

func (l *loader) framework(file string) {
	one := governance.Framework{Key: keyOf(file)}
	if d := l.read(file, &one); d != nil {
		l.keep(d)
		l.made.OwnFrameworks = append(l.made.OwnFrameworks, one)
	}
}

// Frameworks gives those that Holdfast brings, with the organisation's own laid over them.
func (c *Configuration) Frameworks() (all []governance.Framework, err error) {
	for _, key := range []string{"cobit", "iso27001", "itil"} {
		one := governance.Framework{Key: key}
		text, err := library.ReadFile("frameworks/" + key + ".yaml")
		if err := errors.Join(err, yaml.Unmarshal(text, &one)); err != nil {
			return nil, err
		}
		all = append(all, one)
	}
	for _, own := range c.OwnFrameworks {
		all = governance.Laid(all, own)
	}
	return all, nil
}
