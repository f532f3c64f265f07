// Package continuityconfig loads the rules for major incidents.
package continuityconfig

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/continuity/major"
)

const (
	sectionName        = "major incidents"
	majorIncidentsFile = "continuity/major-incidents.yaml"
)

// Section returns the configuration section that describes and loads the file with the rules for major incidents.
func Section() config.Section {
	return config.Section{
		Name: sectionName,
		Files: []config.FileShape{{
			Pattern: majorIncidentsFile,
			Means: i18n.T(
				"continuityconfig.about", "Which incidents are proposed as major incidents, and how often status updates are due.",
			),
			Shape: rulesShape(),
			Order: 240,
		}},
		Load: func(l *config.Loader) any { return loadRules(l) },
	}
}

// MajorIncidentRules returns which incidents are proposed as major ones and how often updates are due. Callers must not modify the rules.
func MajorIncidentRules(c *config.Configuration) *major.Rules {
	return config.SectionValue[*major.Rules](c, sectionName)
}

// rulesShape describes the structure of the configuration file with the major incident rules.
func rulesShape() config.Shape {
	return config.Object("",
		config.Optional(
			"priorities", config.List("incidents of these priorities are proposed; default: 1", config.Text("a priority's key")),
		),
		config.Optional(
			"continuity_classes",
			config.List("and those whose service has one of these classes; default: none", config.Text("such as critical")),
		),
		config.Optional("parts", config.Integer("and those with at least this many child incidents; 0: never; default: 5")),
		config.Optional("update_minutes", config.Integer("the minutes between status updates; default: 30")),
	)
}

// loadRules loads the rules for major incidents and reports the file's problems to l. Whatever the file leaves out keeps its default.
func loadRules(l *config.Loader) *major.Rules {
	rules := major.DefaultRules()
	d := l.Read(majorIncidentsFile, &rules)
	if d == nil {
		return &rules
	}
	defer l.Collect(d)
	if rules.UpdateMinutes < 1 || rules.UpdateMinutes > major.MaxUpdateMinutes {
		d.AddProblem(
			"update_minutes",
			i18n.T(
				"continuityconfig.updateInterval", "The update interval must be between 1 and {{.max}} minutes.", "max",
				major.MaxUpdateMinutes,
			),
			nil,
		)
	}
	return &rules
}
