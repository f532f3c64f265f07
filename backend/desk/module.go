package desk

// Module is what an ITSM area adds to the desk.
type Module struct{}
