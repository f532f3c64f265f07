package clouddirectory

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/people"
)

// account is a user of either provider.
type account struct {
	people.Entry
	isGuest, isOutsideUnit bool
}

// group is a group of either provider.
type group struct {
	name      string
	addresses []string
}

// everybody stands for all users of the organisation among a group's members.
const everybody = "*"

// provider is what readListing needs from Microsoft or Google.
type provider interface {
	accounts(ctx context.Context) ([]account, error)
	groups(ctx context.Context) (byID map[string]group, err error)
	// members returns the ids of a group's direct members, which may be users, groups, other objects or everybody.
	members(ctx context.Context, group string) ([]string, error)
}

// readListing returns the accounts that a directory's settings include, and the members of the named groups among them.
func readListing(ctx context.Context, from provider, conn *record.State, names []string) (people.Listing, error) {
	scope, wanted := setting(conn, directory.FieldScopeGroup), slices.Clone(names)
	if scope != "" {
		wanted = append(wanted, scope)
	}
	members, err := resolveGroups(ctx, from, wanted)
	if err != nil {
		return people.Listing{}, err
	}
	if scope != "" && members[scope] == nil {
		return people.Listing{}, fault.New(fault.NotFound, op, scopeGroupMissing)
	}
	accounts, err := from.accounts(ctx)
	if err != nil {
		return people.Listing{}, err
	}
	slices.SortFunc(accounts, func(a, b account) int { return strings.Compare(a.ID, b.ID) })
	listing := people.Listing{Members: map[string][]string{}}
	listing.MissingGroups = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return members[name] != nil })
	for _, a := range accounts {
		isIn := func(name string) bool { return members[name][a.ID] || members[name][everybody] && !a.isGuest }
		if a.isOutsideUnit || a.isGuest && !conn.Shown(directory.FieldGuests).AsFlag() || scope != "" && !isIn(scope) {
			listing.Excluded++
			continue
		}
		listing.Entries = append(listing.Entries, normalised(a.Entry))
		for _, name := range names {
			if isIn(name) {
				listing.Members[name] = append(listing.Members[name], a.ID)
			}
		}
	}
	return listing, nil
}

// resolveGroups returns the ids in each named group and in the groups nested in it. A name that identifies no group has no key. Without
// names it makes no request, so that the permission to read groups is optional.
func resolveGroups(ctx context.Context, from provider, names []string) (map[string]map[string]bool, error) {
	if len(names) == 0 {
		return nil, nil
	}
	groups, err := from.groups(ctx)
	if err != nil {
		return nil, err
	}
	resolved, direct := map[string]map[string]bool{}, map[string][]string{}
	for _, name := range names {
		root := findGroup(groups, name)
		if root == "" {
			continue
		}
		found := map[string]bool{root: true}
		for queue := []string{root}; len(queue) > 0; queue = queue[1:] {
			if _, isRead := direct[queue[0]]; !isRead {
				if direct[queue[0]], err = from.members(ctx, queue[0]); err != nil {
					return nil, err
				}
			}
			for _, member := range direct[queue[0]] {
				if _, isGroup := groups[member]; isGroup && !found[member] {
					queue = append(queue, member)
				}
				found[member] = true
			}
		}
		resolved[name] = found
	}
	return resolved, nil
}

// findGroup returns the id of the group with an id, an email address or a unique name, or "". Users can often name groups as they like, so
// a text that looks like an address or a GUID is never compared with names.
func findGroup(groups map[string]group, wanted string) string {
	matches := func(text string) bool { return strings.EqualFold(text, wanted) }
	isName := !strings.Contains(wanted, "@") && uuid.Validate(wanted) != nil
	var named []string
	for id, group := range groups {
		if matches(id) {
			return id
		}
		if slices.ContainsFunc(group.addresses, matches) || isName && matches(group.name) {
			named = append(named, id)
		}
	}
	if len(named) != 1 {
		return ""
	}
	return named[0]
}

// normalised returns an entry with single-line texts, a name, and other addresses that are distinct and can be stored in one text.
func normalised(entry people.Entry) people.Entry {
	for field, text := range entry.Texts {
		entry.Texts[field] = strings.Join(strings.FieldsFunc(text, isSeparator), " ")
	}
	entry.Texts[identity.FieldTitle] = cmp.Or(entry.Texts[identity.FieldTitle], entry.Texts[identity.FieldLogin], entry.ID)
	others := map[string]bool{}
	for _, address := range entry.OtherEmails {
		if strings.Contains(address, "@") && !strings.ContainsAny(address, ",;") && !strings.ContainsFunc(address, isSeparator) {
			others[strings.ToLower(address)] = true
		}
	}
	delete(others, strings.ToLower(entry.Texts[identity.FieldEmail]))
	entry.OtherEmails, entry.ClearsEmpty = slices.Sorted(maps.Keys(others)), true
	if entry.Superior == entry.ID { // the head of an organisation is often entered as their own manager
		entry.Superior = ""
	}
	return entry
}

func isSeparator(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }
