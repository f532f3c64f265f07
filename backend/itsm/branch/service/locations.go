package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/reference"
	"holdfast/backend/itsm/asset"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/site"
)

// placesInUse counts the unrestricted records of a kind by their site and location, as far as they match wanted.
func placesInUse(table *query.Table, wanted map[string][]string) map[[2]string]int {
	counts := map[[2]string]int{}
	for _, id := range table.Matching(wanted) {
		if row, listed := table.Row(id); listed && !row.Space.IsRestricted() {
			if place := cmp.Or(table.Values(&row, asset.FieldLocation)...); place != "" && place != query.None && place != record.Removed {
				counts[[2]string{row.Space.Site(), place}]++
			}
		}
	}
	return counts
}

// locationDrafts returns the system edits that create a location for each place of an asset or consumable that names none at its site.
// The location is the text up to its first comma. Its id follows from its name, so one that somebody has archived does not return.
func locationDrafts(records *desk.RecordCache) (drafts []record.Draft, err error) {
	d, created := records.Desk(), map[record.ID]bool{}
	used := placesInUse(d.Tables().For(asset.Asset), nil)
	maps.Copy(used, placesInUse(d.Tables().For(supply.Supply), nil))
	for _, place := range slices.SortedFunc(maps.Keys(used), func(a, b [2]string) int { return slices.Compare(a[:], b[:]) }) {
		code, text := place[0], place[1]
		name, _, _ := strings.Cut(text, ",")
		name = strings.TrimSpace(name)
		id := uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:location:"+code+":"+reference.Key(name)))
		if name == "" || created[id] || records.Get(id) != nil || desk.HasNamed(d, identity.Location, code, text) ||
			records.ClosedSite(code) != nil {
			continue
		}
		draft, _, err := d.CreationDraft(desk.Actor{Site: code}, desk.Creation{
			ID: id, Kind: identity.Location, Action: actionCreateLocation,
			Fields: map[string]record.Value{identity.FieldTitle: record.Text(name)},
		})
		if err != nil {
			return nil, err
		}
		drafts, created[id] = append(drafts, draft), true
	}
	return drafts, nil
}

// validateLocation refuses a name that the site has already, and a parent that lies below the location itself or at another site.
func validateLocation(_ context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	const op = "branch.validateLocation"
	own, code, name := edit.Result, edit.Result.Space.Site(), edit.Added.Text(identity.FieldTitle)
	for _, other := range r.Cache.OfKind(identity.Location, r.Tables.For(identity.Location).FindByTitle(name)) {
		if name != "" && other.ID != own.ID && other.Space.Site() == code {
			return fault.New(fault.Invalid, op, i18n.T(
				"branch.nameInUse", "This site already has the location “{{.name}}”. Choose another name, such as one with its building.",
				"name", other.Text(identity.FieldTitle),
			))
		}
	}
	parent := r.Cache.Get(edit.Added.Ref(identity.FieldParentLocation))
	if parent == nil {
		return nil
	}
	if parent.Space.Site() != code {
		return fault.New(fault.Invalid, op, i18n.T("branch.parentElsewhere", "Choose a parent location at the same site."))
	}
	above := append(assetservice.LocationsAt(r.Cache, code).Ancestors(parent), parent)
	if slices.ContainsFunc(above, func(other *record.State) bool { return other.ID == own.ID }) {
		return fault.New(fault.Invalid, op, i18n.T("branch.parentBelow", "A location cannot lie within itself. Choose another parent."))
	}
	return nil
}

// SiteLocation is a line in the tree of a site's locations.
type SiteLocation struct {
	ID     string `json:"id,omitempty" doc:"absent for a place that only assets name"`
	Name   string `json:"name"`
	Type   string `json:"type,omitempty" doc:"the label of its location type"`
	Depth  int    `json:"depth"`
	Assets int    `json:"assets" doc:"including those of the locations below it"`
}

// locationTree returns a site's locations, each followed by those within it.
func locationTree(r *site.ReadContext, code string) []SiteLocation {
	type node struct {
		SiteLocation
		path []string
	}
	tree, nodes := assetservice.LocationsAt(r.Cache, code), map[string]*node{}
	// visit returns the nodes from the top down to a location and a place in it. Either may be empty.
	visit := func(location *record.State, detail string) (line []*node) {
		var path []string
		step := func(key string, view SiteLocation) {
			path = append(slices.Clip(path), view.Name, key)
			if view.Depth = len(line); nodes[key] == nil {
				nodes[key] = &node{view, path}
			}
			line = append(line, nodes[key])
		}
		key := ""
		if location != nil {
			for _, state := range slices.Backward(slices.Insert(tree.Ancestors(location), 0, location)) {
				key = state.ID.String()
				kind := r.Label(state.Kind, identity.FieldLocationType, state.Text(identity.FieldLocationType))
				step(key, SiteLocation{ID: key, Name: state.Text(identity.FieldTitle), Type: kind})
			}
		}
		for part := range strings.SplitSeq(detail, ",") {
			if part = strings.TrimSpace(part); part != "" {
				key += "," + reference.Key(part)
				step(key, SiteLocation{Name: part})
			}
		}
		return line
	}
	for _, state := range r.Cache.Find(identity.Location, at(code)) {
		visit(state, "")
	}
	used := placesInUse(r.Tables.For(asset.Asset), unfinishedAt(code))
	for _, place := range slices.SortedFunc(maps.Keys(used), func(a, b [2]string) int { return strings.Compare(a[1], b[1]) }) {
		location, detail := tree.Named(place[1])
		if location == nil {
			detail = place[1]
		}
		for _, above := range visit(location, detail) {
			above.Assets += used[place]
		}
	}
	lines := []SiteLocation{}
	for _, n := range slices.SortedFunc(
		maps.Values(nodes), func(a, b *node) int { return slices.CompareFunc(a.path, b.path, r.CompareNames) },
	) {
		lines = append(lines, n.SiteLocation)
	}
	return lines
}
