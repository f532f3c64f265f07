package vocabulary

// linkHeadings maps the headings of columns with record numbers to a link type, or to the default type between the two kinds.
var linkHeadings = indexSynonyms(map[string]string{
	defaultLinkType: `links, linked, linked issues, linked tickets, linked incidents, linked problems, related, related to, related tickets, related incidents, related issues,
		related records, related problem, related change, problem, problem id, problem number, incidents, affected incidents, change request, rfc, verknüpft, verknüpfungen,
		verknüpfte tickets, verknüpfte störungen, verwandte tickets, zugehörige störungen, zugehöriges problem, störungen, liens, tickets liés, incidents liés,
		inward issue link relates, outward issue link relates`,
	"causes":    `causes, cause of, verursacht, ursache von, provoque, outward issue link problem incident, outward issue link causes`,
	"caused_by": `caused by, is caused by, caused by change, caused by problem, verursacht durch, causé par, inward issue link problem incident, inward issue link causes`,
	"part_of": `parent, parent id, parent incident, parent ticket, parent issue, parent key, part of, teil von, übergeordnet,
		übergeordnetes ticket`,
	"has_part":       `children, child incidents, child tickets, sub tasks, subtasks, has part, untergeordnete tickets`,
	"duplicate_of":   `duplicate of, is duplicate of, duplicates, duplikat von, doublon de, outward issue link duplicate`,
	"duplicated_by":  `duplicated by, is duplicated by, inward issue link duplicate`,
	"blocked_by":     `blocked by, is blocked by, waits for, inward issue link blocks, blockiert durch`,
	"blocks":         `blocks, holds up, outward issue link blocks, blockiert`,
	"follows_up":     `follows up, follow up of, outward issue link cloners`,
	"followed_up_by": `followed up by, inward issue link cloners`,
	"explained_in":   `explained in, knowledge article, kb article, wissensartikel`,
})

const defaultLinkType = "usual"

// LinkOf reports whether a column holds links, and returns their type, or "" for the default type.
func LinkOf(heading string) (linkType string, isLink bool) {
	linkType = linkHeadings[Normalise(heading)]
	if linkType == defaultLinkType {
		return "", true
	}
	return linkType, linkType != ""
}

// countHeadings are link headings under which some tools write the number of links instead of the records.
var countHeadings = indexSynonyms(
	map[string]string{"counted": `incidents, affected incidents, linked incidents, linked issues, linked tickets, related incidents, related tickets, störungen,
	verknüpfte tickets, verknüpfte störungen, links, verknüpfungen, child incidents`},
)

// MayCount reports whether a plain number under this column heading may say how many records are linked, instead of identifying one.
func MayCount(heading string) bool { return countHeadings[Normalise(heading)] != "" }
