package config

// FileDuties holds the rules for the separation of duties.
const FileDuties = "access/duties.yaml"

// dutiesShape describes FileDuties.
func dutiesShape() Shape {
	return Object("",
		Optional("change_approval", Flag("the implementer of a change is not its only approver")),
		Optional("access_grants", Flag("nobody approves or records their own access grant")),
		Optional("shared_approver", Flag("one person may approve for several approver groups")),
	)
}

// loadDuties loads the rules for the separation of duties.
func (l *Loader) loadDuties(file string) {
	if d := l.Read(file, &l.config.Duties); d != nil {
		l.Collect(d)
	}
}
