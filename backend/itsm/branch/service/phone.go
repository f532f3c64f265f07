package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// phonePeopleMax limits the people to whom a phone can check assets out.
const phonePeopleMax = 5000

// PhoneSiteChoice lists the sites that a phone can carry.
type PhoneSiteChoice struct {
	Home  string          `json:"home" doc:"the code of the person's site"`
	Sites []site.SiteName `json:"sites" doc:"empty for somebody who does not work on tickets"`
}

// PhoneSite is what a phone carries of one site.
type PhoneSite struct {
	ticketservice.PhoneQueue
	Code        string                  `json:"code" doc:"empty if there is no such site, or the person may not carry it"`
	Name        string                  `json:"name"`
	Address     string                  `json:"address"`
	AccessNotes string                  `json:"accessNotesHtml"`
	Contacts    []ticketservice.Contact `json:"contacts"`
	People      []site.NamedID          `json:"people" doc:"the active people of the site and of none, if the person may check assets out"`
}

func mayCarrySites(v *site.Services) (bool, error) {
	rights, err := v.Desk.RightsIn(v.Actor.Person, ticket.Incident)
	return rights.Edit, err
}

// ListPhoneSites builds the dataset "sites".
func ListPhoneSites(_ context.Context, v *site.Services) (PhoneSiteChoice, error) {
	choice, records := PhoneSiteChoice{Home: v.Actor.Site, Sites: []site.SiteName{}}, v.Desk.Records()
	if may, err := mayCarrySites(v); !may {
		return choice, err
	}
	for _, state := range records.Find(identity.Site, nil) {
		if !identity.IsClosedSite(state) {
			choice.Sites = append(choice.Sites, site.SiteName{Code: state.Text(identity.FieldCode), Name: state.Text(identity.FieldTitle)})
		}
	}
	slices.SortStableFunc(choice.Sites, func(a, b site.SiteName) int { return v.CompareNames(a.Name, b.Name) })
	return choice, records.Err()
}

// BuildPhoneSite builds the dataset "site" for the site with a code.
func BuildPhoneSite(v *site.Services, code string, replyTo ticketservice.ReplyAddresser) (PhoneSite, error) {
	r := v.NewReadContext()
	state := r.Cache.Site(code)
	if may, err := mayCarrySites(v); !may || state == nil {
		return PhoneSite{PhoneQueue: ticketservice.EmptyPhoneQueue(), Contacts: []ticketservice.Contact{}, People: []site.NamedID{}}, err
	}
	queue, err := ticketservice.BuildPhoneQueue(r, code, replyTo)
	rights, rightsErr := v.Desk.RightsIn(v.Actor.Person, asset.Asset)
	data := PhoneSite{
		PhoneQueue: queue, Code: code, Name: state.Text(identity.FieldTitle),
		Address:     markdown.PlainText(state.Text(identity.FieldAddress)),
		AccessNotes: v.RenderMarkdown(state.Text(identity.FieldAccessNotes)), Contacts: contactsOf(r, state), People: []site.NamedID{},
	}
	if rights.Edit {
		data.People = peopleAt(r, code)
	}
	return data, cmp.Or(err, rightsErr, r.Cache.Err())
}

// peopleAt returns the active people of a site by name, followed by those who have no site.
func peopleAt(r *site.ReadContext, code string) []site.NamedID {
	table, people := r.Tables.For(identity.Person), []site.NamedID{}
	for _, wanted := range []string{code, ""} {
		written := slices.DeleteFunc(table.Keys(query.FacetSite), func(name string) bool { return r.Cache.SiteNamed(name) != wanted })
		if len(written) == 0 {
			continue
		}
		first := len(people)
		for _, id := range table.Matching(map[string][]string{query.FacetSite: written, identity.FieldActive: {query.Yes}}) {
			if row, listed := table.Row(id); listed {
				people = append(people, site.NamedID{ID: id.String(), Name: row.Title})
			}
		}
		slices.SortFunc(
			people[first:], func(a, b site.NamedID) int { return cmp.Or(r.CompareNames(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) },
		)
	}
	return people[:min(len(people), phonePeopleMax)]
}
