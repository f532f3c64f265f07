package service

import (
	"cmp"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/atom"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

// feedEntriesMax is the number of updates in a feed at most.
const feedEntriesMax = 100

// StatusFeed returns an Atom feed, without its links, of the newest feedEntriesMax updates of outages that have not ended or ended in the
// last statusDays days. If subscriber is not nil, it covers only that person's services.
func StatusFeed(r *site.ReadContext, localizer site.Localizer, subscriber *record.State) (*atom.Feed, error) {
	title := localizer.Text(i18n.T("continuity.itStatus", "IT status"))
	letter, err := print.For(r.Services).Letterhead(title, "", localizer)
	if err != nil {
		return nil, err
	}
	owner := cmp.Or(subscriber, cmp.Or(r.Cache.Find(identity.Site, nil)...), &record.State{})
	feed := &atom.Feed{
		ID: uuid.NewSHA1(owner.ID, []byte("status feed")), Title: site.JoinNonEmpty(" · ", title, letter.Organisation),
		Author: cmp.Or(letter.Organisation, title), Language: localizer.Locale.Tag(), Updated: r.AsOf,
	}
	var outages []*record.State
	for _, known := range reportedOutages(r, r.AsOf.AddDate(0, 0, -statusDays)) {
		outages = append(outages, known.records...)
	}
	for _, state := range outages {
		if subscriber != nil && !Follows(r.Cache, subscriber, state, AffectedServices(r, state)) {
			continue
		}
		for _, update := range slices.Backward(OutageUpdates(r.Cache, state)) {
			subject, text := DescribeUpdate(r, state, update, localizer)
			feed.Entries = append(feed.Entries, atom.Entry{
				ID: uuid.NewSHA1(state.ID, []byte("status update "+update.Edit.String())), Title: subject, HTML: r.Markdown.HTML(text),
				Published: update.At,
			})
		}
	}
	slices.SortStableFunc(feed.Entries, func(a, b atom.Entry) int { return b.Published.Compare(a.Published) })
	feed.Entries = feed.Entries[:min(len(feed.Entries), feedEntriesMax)]
	if len(feed.Entries) > 0 {
		feed.Updated = feed.Entries[0].Published
	}
	return feed, r.Cache.Err()
}
