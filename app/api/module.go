package api

// Module is what an ITSM area adds to the API.
type Module struct{}
