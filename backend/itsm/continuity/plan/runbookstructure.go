package plan

import (
	"regexp"
	"slices"
)

var (
	// background matches the titles of sections that inform the reader, and procedure those that hold the steps.
	background = regexp.MustCompile(`(?i)^[\d. ]*(summary|overview|introduction|purpose|scope|background|references|see also|related|notes?|` +
		`contacts?|glossary|revision|pre-?requisites|before you|when to|if|symptoms|roll ?back|troubleshooting|(additional|further) reading|` +
		`zusammenfassung|überblick|einleitung|zweck|geltungsbereich|hintergrund|siehe auch|hinweise?|kontakte?|voraussetzungen|wenn|falls)\b`)
	procedure = regexp.MustCompile(`(?i)\b(steps|phases|procedures?|instructions|schritte|phasen|vorgehen(sweise)?|ablauf)\W*$|` +
		`^(to|how to|so) \pL.*:$`)
	subsection = regexp.MustCompile(`^\d+\.\d`)
)

// stepPredicate returns a test for which boundaries begin a step. It picks the first of these that occurs at least twice and covers the
// runbook: numbered headings, numbered list items, second-level headings. Failing those, it takes the main sections.
func stepPredicate(boundaries []boundary) func(boundary) bool {
	body := boundaries[1:]
	if len(body) > 0 && body[0].level == 1 && !numbering.MatchString(body[0].title) {
		body = body[1:]
	}
	sections, total := map[boundary]bool{}, sizeOf(body)
	addMainSections(sections, body, total)
	second := map[boundary]bool{}
	for i, m := range body {
		if m.level == 2 {
			addMainSections(second, sectionAt(body[i:]), 2*total) // No size divides it.
		}
	}
	for _, structure := range []struct {
		isStep           func(boundary) bool
		missedPercentMax int
	}{
		{func(m boundary) bool { return m.level < itemLevel && numbering.MatchString(m.title) }, 66},
		{func(m boundary) bool { return m.level == itemLevel }, 25},
		{func(m boundary) bool { return second[m] }, 10},
	} {
		first := slices.IndexFunc(body, structure.isStep)
		if first < 0 || !slices.ContainsFunc(body[first+1:], structure.isStep) {
			continue
		}
		missed := missedSections(body, structure.isStep)
		if len(sections) < 2 || len(missed) < 2 || sizeOf(missed)*100 <= total*structure.missedPercentMax {
			return structure.isStep
		}
	}
	return func(m boundary) bool { return len(sections) > 1 && sections[m] }
}

func sizeOf(boundaries []boundary) (bytes int) {
	for _, m := range boundaries {
		bytes += m.end - m.at
	}
	return bytes
}

// sectionAt returns the first boundary and those below it.
func sectionAt(boundaries []boundary) []boundary {
	end := 1
	for end < len(boundaries) && boundaries[end].level > boundaries[0].level {
		end++
	}
	return boundaries[:end]
}

// missedSections returns the headings that neither belong to a step nor are background. None is missed if the author has put all steps
// directly under one heading such as "Procedure", or one sentence such as "To restart the server:".
func missedSections(body []boundary, isStep func(boundary) bool) (missed []boundary) {
	var leads []boundary
	isAnnounced := false
	for len(body) > 0 {
		section := sectionAt(body)
		switch hasSteps := slices.ContainsFunc(section, isStep); {
		case isStep(body[0]), !hasSteps && background.MatchString(body[0].title):
			body = body[len(section):]
			continue
		case hasSteps && isStep(body[1]):
			leads, isAnnounced = append(leads, body[0]), body[1].isAnnounced || procedure.MatchString(body[0].title)
		case !hasSteps:
			missed = append(missed, body[0])
		}
		body = body[1:]
	}
	if len(leads) == 1 && isAnnounced {
		return nil
	}
	return missed
}

// addMainSections adds the outermost sections. One that holds the procedure or most of the total bytes gives way to its subsections.
func addMainSections(sections map[boundary]bool, body []boundary, total int) {
	for len(body) > 0 {
		section, inner := sectionAt(body), 0
		for rest := section[1:]; len(rest) > 0; rest = rest[len(sectionAt(rest)):] {
			if rest[0].level < itemLevel {
				inner++
			}
		}
		if inner > 1 && (procedure.MatchString(body[0].title) || sizeOf(section)*3 > total*2) {
			addMainSections(sections, section[1:], total)
		} else {
			sections[body[0]] = true
		}
		body = body[len(section):]
	}
}
