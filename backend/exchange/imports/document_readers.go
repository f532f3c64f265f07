package imports

import (
	"slices"

	"holdfast/backend/core/i18n"
)

// questionReaders asks who may read the new pages of a source whose permissions cannot be read. Articles and runbooks cannot be restricted
// to a team.
const questionReaders = "readers"

// The answers to questionReaders.
const (
	readersAgents = "agents"
	readersPortal = "portal"
)

// askAboutReaders decides, once the pages are planned, whether the import needs an answer. An existing page keeps its readers.
func (d *documentSource) askAboutReaders() {
	d.view.AsksForReaders = slices.ContainsFunc(d.pages, func(p *page) bool {
		return p.source.HasUnknownReaders && p.Outcome == outcomeCreate
	})
}

// isForPortal reports whether requesters are to read a new article once it is published.
func (d *documentSource) isForPortal(p *page) bool {
	return d.view.Readers == readersPortal && !p.Restricted
}

// requireReaders fails while the question about the readers is open. documents may be nil.
func requireReaders(documents *ImportDocuments) error {
	if !documents.LacksReaders() {
		return nil
	}
	return invalidDocuments(i18n.T(
		"imports.readersUnknown",
		"Confluence's permissions cannot be imported. Say who may read the pages: check them again with the answer readers=agents or, for articles, readers=portal.",
	))
}
