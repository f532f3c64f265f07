package config

import (
	"fmt"
	"slices"

	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/automation"
)

func macroShape() Shape {
	return group("",
		must("label", text("what people look for")),
		may("kinds", list("left out: incidents and requests", text("a kind of record"))),
		may("digit", integer("the key from 1 to 9 that does it once the list is open; left out: the next free one")),
		must("then", actionShape("what whoever asked is told. {caller}, {number}, {title}, {service} and {me} are filled in")),
	)
}

// macroFile is a macro as people write it.
type macroFile struct {
	Label string     `yaml:"label"`
	Kinds []string   `yaml:"kinds"`
	Digit int        `yaml:"digit"`
	Then  actionFile `yaml:"then"`
}

func (l *loader) macro(file string) {
	var content macroFile
	d := l.read(file, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	macro := automation.Macro{Key: keyOf(file), Label: content.Label, Kinds: content.Kinds, Digit: content.Digit}
	if len(macro.Kinds) == 0 {
		macro.Kinds = []string{ticket.Incident, ticket.Request}
	}
	if !d.known("kinds", macro.Kinds, l.stagedKinds(), "kind with a life cycle") {
		return
	}
	if macro.Digit < 0 || macro.Digit > automation.DigitMax {
		d.wrong("digit", fmt.Sprintf("The digit is a key from 1 to %d.", automation.DigitMax), nil)
	}
	for i := range l.made.Macros {
		other := &l.made.Macros[i]
		shared := slices.ContainsFunc(other.Kinds, func(kind string) bool { return slices.Contains(macro.Kinds, kind) })
		if macro.Digit != 0 && macro.Digit == other.Digit && shared {
			d.wrong("digit", fmt.Sprintf("%q has this digit already. Choose another one, or leave it out.", other.Label), nil)
		}
	}
	macro.Do = l.action(d, macro.Kinds[0], &content.Then)
	l.made.Macros = append(l.made.Macros, macro)
}
