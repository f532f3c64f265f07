package command

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/formerlabel"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// linkEdit is a link to add or remove, from an argument such as links+=INC-LYO-00042, links+=explained_in:KB-00003 or links-=42.
type linkEdit struct {
	linkType string // the link type, seen from the record that is edited
	to       string // the id of the other record
	remove   bool
}

// extractLinkEdits separates the link arguments from the others, which it returns unchanged. id is the edited record's, or "" for a new
// one. Invalid links are reported before anything is changed.
func extractLinkEdits(
	ctx context.Context, conn *client, kind *site.KindDetail, id string, typed []string,
) (links []linkEdit, rest []string, err error) {
	for _, argument := range typed {
		a, err := parseAssignment(kind, argument)
		if err != nil {
			return nil, nil, err
		}
		if a.field.Type != string(record.TypeLink) {
			rest = append(rest, argument)
			continue
		}
		edits, err := resolveLinkEdits(ctx, conn, kind, id, &a)
		if err != nil {
			return nil, nil, err
		}
		links = append(links, edits...)
	}
	return links, rest, nil
}

// resolveLinkEdits looks up the record that one link argument names, and returns the links to add to or remove from record id without
// saving them. A removal without a link type covers all links between the two records.
func resolveLinkEdits(ctx context.Context, conn *client, kind *site.KindDetail, id string, a *assignment) ([]linkEdit, error) {
	linkType, word := splitLinkType(a.value)
	other, err := resolveRecordID(ctx, conn, word, "")
	if err != nil {
		return nil, err
	}
	var otherLinks site.LinkList
	if err := conn.call(ctx, http.MethodGet, "/records/"+other+"/links", nil, &otherLinks); fault.Is(err, desk.Restricted) {
		otherLinks.Links, err = linksSeenFrom(ctx, conn, other, id)
		if err != nil {
			return nil, err
		}
	} else if err != nil {
		return nil, err
	}
	if a.sign != '-' {
		return []linkEdit{{linkType: cmp.Or(linkType, defaultLinkType(kind, otherLinks.Meanings)), to: other}}, nil
	}
	var removals []linkEdit
	for _, l := range otherLinks.Links {
		if seen := inverseLinkType(l.As); l.Record.ID == id && (linkType == "" || linkType == seen) {
			removals = append(removals, linkEdit{linkType: seen, to: other, remove: true})
		}
	}
	if len(removals) == 0 {
		return nil, fault.New(
			fault.NotFound, "command.link", i18n.T("command.linkNotFound", "The record has no such link to {{.other}}.", "other", word),
		)
	}
	return removals, nil
}

// linksSeenFrom returns the links between record id and a restricted record, from the latter's point of view. It reads them from record
// id, because the restricted one cannot be opened. A new record, whose id is "", has none.
func linksSeenFrom(ctx context.Context, conn *client, restricted, id string) (links []site.LinkView, err error) {
	if id == "" {
		return nil, nil
	}
	own, err := fetchLinks(ctx, conn, id)
	for _, l := range own {
		if l.Record.ID == restricted {
			links = append(links, site.LinkView{As: inverseLinkType(l.As), Record: site.RecordSummary{ID: id}})
		}
	}
	return links, err
}

// splitLinkType splits a link argument into the key of the link type, which is "" if it has none, and the other record's name.
func splitLinkType(typed string) (linkType, word string) {
	before, after, separated := strings.Cut(typed, ":")
	for _, meaning := range link.Types() {
		if separated && (strings.EqualFold(before, meaning.Key) || strings.EqualFold(before, meaning.Label) ||
			formerlabel.Contains(formerlabel.OfLink(meaning.Key), before)) {
			return meaning.Key, strings.TrimSpace(after)
		}
	}
	for _, meaning := range link.Types() {
		if separated && isTranslationOf(meaning.Label, before) {
			return meaning.Key, strings.TrimSpace(after)
		}
	}
	return "", typed
}

// defaultLinkType returns the link type to use when the user names none: the usual one from a record of kind to the target record, or
// else "relates to". targetTypes are the link types that the target offers, from its own point of view.
func defaultLinkType(kind *site.KindDetail, targetTypes []site.LinkType) string {
	for _, meaning := range targetTypes {
		if slices.Contains(meaning.UsualWith, kind.Name) {
			return inverseLinkType(meaning.As)
		}
	}
	return link.RelatesTo
}

// inverseLinkType returns the key of a link type as seen from the other record. An unknown key is returned unchanged.
func inverseLinkType(linkType string) string {
	meaning, _ := link.Of(linkType)
	return meaning.Inverse
}

// applyLinkEdits adds or removes each link with a request of its own, and stops at the first error. If the command has just restricted the
// record to a team that the user is not in, it warns instead of failing, because the record itself was saved.
func applyLinkEdits(ctx context.Context, e *environment, conn *client, id string, links []linkEdit) error {
	for _, l := range links {
		path := "/records/" + id + "/links"
		if l.remove {
			path += "/remove"
		}
		err := conn.call(ctx, http.MethodPost, path, map[string]string{"as": l.linkType, "to": l.to}, nil)
		if restricted, is := errors.AsType[*restrictedRecord](err); is && restricted.placeholder.ID == id {
			e.stderr().println(i18n.T("command.linksOfRestricted", "The links were not saved. Only the record's team can edit them."))
			return nil
		}
		if err != nil {
			return err
		}
	}
	return nil
}
