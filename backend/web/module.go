package web

// Module is what an ITSM area adds to the API: its routes, and who may call them. Every part is optional.
type Module struct {
	// Routes registers the area's operations, using Handle, HandleDownload and their like.
	Routes func(router *Router, s *Server)

	// Classes says which of the operations may be called from a browser or with an API token. The others are local only.
	Classes RouteClasses

	// Exports maps the operations that take data out in bulk to the permission that they need if the configuration enforces it.
	Exports map[string]string

	// DraftEdits lists the operations that change the configuration's draft. A remote request needs the permission to publish for them.
	DraftEdits []string
}
