package config

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/service/automation"
)

// macroShape describes a macro file.
func macroShape() Shape {
	return Object("",
		Required("label", Text("the display name")),
		Optional("kinds", List("default: incidents and requests", Text("a record type"))),
		Optional("digit", Integer("the shortcut from 1 to 9 in the macro list; default: the next free digit")),
		Required("then", actionShape("the reply to the requester; placeholders: {caller}, {number}, {title}, {service}, {me}")),
	)
}

// macroFile is the YAML form of a macro.
type macroFile struct {
	Label string     `yaml:"label"`
	Kinds []string   `yaml:"kinds"`
	Digit int        `yaml:"digit"`
	Then  actionFile `yaml:"then"`
}

// loadMacro validates one macro and adds it to the configuration. A macro that names no kinds applies to tickets. Its shortcut digit
// must differ from those of other macros for the same kinds.
func (l *Loader) loadMacro(file string) {
	var content macroFile
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	content.Then.Chat = nil // Only rules post.
	macro := automation.Macro{Key: KeyOf(file), Label: content.Label, Kinds: content.Kinds, Digit: content.Digit}
	if len(macro.Kinds) == 0 {
		macro.Kinds = l.schema.ticketKinds()
	}
	if !d.CheckAllAllowed("kinds", macro.Kinds, l.kindsWithWorkflow(), UnknownWorkflowKind) {
		return
	}
	if macro.Digit < 0 || macro.Digit > automation.MaxDigit {
		d.AddProblem(
			"digit", i18n.T("config.digitOutOfRange", "The shortcut digit must be between 1 and {{.max}}.", "max", automation.MaxDigit),
			nil,
		)
	}
	for i := range l.config.Macros {
		other := &l.config.Macros[i]
		shared := slices.ContainsFunc(other.Kinds, func(kind string) bool { return slices.Contains(macro.Kinds, kind) })
		if macro.Digit != 0 && macro.Digit == other.Digit && shared {
			d.AddProblem(
				"digit",
				i18n.T(
					"config.digitInUse", "The macro “{{.macro}}” already uses this digit. Choose another digit or leave it out.", "macro",
					other.Label,
				),
				nil,
			)
		}
	}
	macro.Do = l.parseAction(d, macro.Kinds[0], &content.Then)
	l.config.Macros = append(l.config.Macros, macro)
}
