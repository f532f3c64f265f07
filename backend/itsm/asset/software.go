package asset

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

// Program is software that is installed on a device. An inventory brings them, or somebody types them.
type Program struct {
	Name      string
	Version   string // as the program writes it, such as 16.0.2; "": nobody knows
	Edition   string
	Publisher string
}

// partsOfProgram stands between the parts of a program in FieldSoftware. Tables keep it, and no name needs it.
const partsOfProgram = "|"

// Text gives the program as a member of the set FieldSoftware: its parts in the order of Program, without those at the end that say nothing.
func (p Program) Text() string {
	parts := []string{p.Name, p.Version, p.Edition, p.Publisher}
	for i := range parts {
		parts[i] = strings.Join(strings.Fields(strings.ReplaceAll(parts[i], partsOfProgram, " ")), " ")
	}
	return strings.TrimRight(strings.Join(parts, partsOfProgram), partsOfProgram)
}

// ProgramIn reads what Text wrote. Parts that a newer version adds are passed over.
func ProgramIn(text string) Program {
	parts := append(strings.Split(text, partsOfProgram), "", "", "")
	return Program{Name: parts[0], Version: parts[1], Edition: parts[2], Publisher: parts[3]}
}

// Installed gives the software on a device, by name and version.
func Installed(device *record.State) []Program {
	elements := device.Fields[FieldSoftware].Elements
	programs := make([]Program, len(elements))
	for i := range elements {
		programs[i] = ProgramIn(elements[i].Value.AsText())
	}
	slices.SortFunc(programs, func(a, b Program) int { return strings.Compare(strings.ToLower(a.Text()), strings.ToLower(b.Text())) })
	return programs
}
