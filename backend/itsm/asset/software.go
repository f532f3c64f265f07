package asset

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

// Program is software installed on a device, as reported by an inventory or entered manually.
type Program struct {
	Name      string
	Version   string // as the program reports it, such as 16.0.2; empty if unknown
	Edition   string
	Publisher string
}

// programSeparator separates the parts of a program in FieldSoftware. It survives spreadsheets, and no name needs it.
const programSeparator = "|"

// Text encodes the program as a member of FieldSoftware: its fields in declaration order, without trailing empty ones.
func (p Program) Text() string {
	parts := []string{p.Name, p.Version, p.Edition, p.Publisher}
	for i := range parts {
		parts[i] = strings.Join(strings.Fields(strings.ReplaceAll(parts[i], programSeparator, " ")), " ")
	}
	return strings.TrimRight(strings.Join(parts, programSeparator), programSeparator)
}

// ParseProgram decodes the result of Text. It ignores parts that a newer version may add.
func ParseProgram(text string) Program {
	parts := append(strings.Split(text, programSeparator), "", "", "")
	return Program{Name: parts[0], Version: parts[1], Edition: parts[2], Publisher: parts[3]}
}

// InstalledPrograms returns the software on a device, sorted by name and version.
func InstalledPrograms(device *record.State) []Program {
	elements := device.Fields[FieldSoftware].Elements
	programs := make([]Program, len(elements))
	for i := range elements {
		programs[i] = ParseProgram(elements[i].Value.AsText())
	}
	slices.SortFunc(programs, func(a, b Program) int { return strings.Compare(strings.ToLower(a.Text()), strings.ToLower(b.Text())) })
	return programs
}
