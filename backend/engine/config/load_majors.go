package config

import (
	"strconv"

	"holdfast/backend/itsm/continuity/major"
)

func majorsShape() Shape {
	return group("",
		may("priorities", list("incidents of these priorities are proposed; left out: 1", text("a priority's key"))),
		may("continuity_classes", list("and those whose service has one of these classes; left out: none", text("such as critical"))),
		may("parts", integer("and those with so many parts or more; 0: never; left out: 5")),
		may("update_minutes", integer("how often people are told how it stands; left out: 30")),
	)
}

// majors loads which incidents are proposed as major ones.
func (l *loader) majors() {
	l.made.Majors = major.UsualRules()
	if _, given := l.tree[fileMajors]; !given {
		return
	}
	d := l.read(fileMajors, &l.made.Majors)
	if d == nil {
		return
	}
	defer l.keep(d)
	if minutes := l.made.Majors.UpdateMinutes; minutes < 1 || minutes > major.UpdateMinutesMax {
		d.wrong("update_minutes", "People are told every 1 to "+strconv.Itoa(major.UpdateMinutesMax)+" minutes.", nil)
	}
}
