package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// StatusBoard is the status of all services, as far as this device knows.
type StatusBoard struct {
	At       time.Time       `json:"at"`
	Zone     string          `json:"zone" doc:"the time zone of the times in the text"`
	Days     int             `json:"days" doc:"the number of days of availability and past outages"`
	Services []ServiceStatus `json:"services" doc:"live services and all those affected by an outage, failing ones first"`
	Current  []OutageView    `json:"current" doc:"at one site, no service is in more than one"`
	Coming   []OutageView    `json:"coming"`
	Past     []OutageView    `json:"past" doc:"the newest first"`
	Text     string          `json:"text" doc:"a plain-text summary to read out or paste"`
}

// ServiceStatus is the status and availability of one service. Times are in minutes.
type ServiceStatus struct {
	Service      site.Ref `json:"service"`
	Extent       string   `json:"extent" enum:"works,impaired,maintenance,down"`
	Availability *float64 `json:"availability,omitempty" doc:"percent of its agreed hours"`
	Down         int      `json:"down"`
	Failures     int      `json:"failures"`
	MTTR         int      `json:"mttr" doc:"0 without a failure"`
	MTBF         int      `json:"mtbf" doc:"0 without a failure"`
}

// OutageView is one entry of the status page.
type OutageView struct {
	Outage     site.Ref   `json:"outage"`
	Extent     string     `json:"extent" enum:"impaired,maintenance,down"`
	Services   []site.Ref `json:"services" doc:"the affected services, including their dependants"`
	Message    string     `json:"message" doc:"in Markdown"`
	HTML       string     `json:"html" doc:"the text as sanitised HTML"`
	Start      time.Time  `json:"start"`
	End        time.Time  `json:"end,omitzero"`
	Expected   time.Time  `json:"expected,omitzero"`
	NextUpdate time.Time  `json:"nextUpdate,omitzero"`

	Sites   []site.Ref     `json:"sites,omitempty" doc:"absent if it affects all sites"`
	Updates []OutageUpdate `json:"updates,omitempty" doc:"the messages so far, newest first; omitted for past outages"`
	Merged  []site.Ref     `json:"merged,omitempty" doc:"further outage records that this entry covers"`
}

const extentOperational = "works"

type StatusInput struct {
	site.LocaleParams
	Days int    `query:"days" default:"30" minimum:"1" maximum:"366"`
	Site string `query:"site" doc:"a site's code: only what affects that site"`
}

// GetServiceStatus returns the status board for the requested number of days, with a localised plain-text summary.
func GetServiceStatus(_ context.Context, r *site.ReadContext, in *StatusInput) (StatusBoard, error) {
	localizer, err := in.Localizer(r.Services)
	if err != nil {
		return StatusBoard{}, err
	}
	board := BuildStatusBoard(r.At(in.Site), in.Days)
	board.Text, board.Zone = board.plainText(localizer), localizer.Location.String()
	return *board, nil
}

// BuildStatusBoard returns the current, planned and past outages, and each service's status and availability over the last days.
func BuildStatusBoard(r *site.ReadContext, days int) *StatusBoard {
	board := &StatusBoard{At: r.AsOf, Days: days, Current: []OutageView{}, Coming: []OutageView{}, Past: []OutageView{}}
	from := r.AsOf.AddDate(0, 0, -days)
	board.fill(r, consolidatedBySites(r, knownOutages(r, from)))
	board.Services = serviceStatuses(r, from)
	return board
}

// CurrentOutages returns the ongoing and the planned outages, without the figures of BuildStatusBoard.
func CurrentOutages(r *site.ReadContext) (current, coming []OutageView) {
	board := &StatusBoard{At: r.AsOf}
	board.fill(r, consolidatedBySites(r, knownOutages(r, r.AsOf)))
	return board.Current, board.Coming
}

// FillOutages adds to board the outages that had not ended by from, without merging them.
func FillOutages(r *site.ReadContext, board *StatusBoard, from time.Time) {
	board.fill(r, knownOutages(r, from))
}

// fill adds each outage to the status board's current, planned or past list, and sorts the past ones newest first and the others oldest
// first.
func (b *StatusBoard) fill(r *site.ReadContext, all []knownOutage) {
	for _, known := range all {
		view := known.view
		view.Extent, view.Services, view.Start, view.End = known.Extent, r.Refs(known.Services), known.From, known.To
		view.Expected, view.Sites = known.Expected, siteRefs(r, known.sites)
		if view.Message != "" {
			view.HTML = r.Markdown.HTML(view.Message)
		}
		b.add(known.Outage, view)
	}
	for _, list := range [][]OutageView{b.Current, b.Coming, b.Past} {
		slices.SortStableFunc(list, func(a, b OutageView) int {
			return cmp.Or(a.Start.Compare(b.Start), cmp.Compare(a.Outage.ID, b.Outage.ID))
		})
	}
	slices.Reverse(b.Past)
}

// add appends an outage to the current, past or coming ones, as of the board's time.
func (b *StatusBoard) add(period outage.Outage, view OutageView) {
	switch {
	case period.IsOngoing(b.At):
		b.Current = append(b.Current, view)
	case period.HasEnded(b.At):
		b.Past = append(b.Past, view)
	default:
		b.Coming = append(b.Coming, view)
	}
}

// dependantsFunc is dependentServices with its results cached for one ReadContext.
type dependantsFunc func(service record.ID) []record.ID

// withDependants returns the services and all live services that fail without them, each once.
func withDependants(r *site.ReadContext, services []record.ID) (affected []record.ID) {
	dependants := site.Memo(r, func() dependantsFunc {
		return impact.MemoizeByID(func(service record.ID) []record.ID { return dependentServices(r, service) })
	})
	for _, named := range services {
		for _, service := range dependants(named) {
			if !slices.Contains(affected, service) {
				affected = append(affected, service)
			}
		}
	}
	return affected
}

// dependentServices returns a service and all live services that fail without it.
func dependentServices(r *site.ReadContext, service record.ID) (affected []record.ID) {
	for _, id := range impact.Reach([]record.ID{service}, impact.Breaks, r.Tables.Relations) {
		if row, _ := r.Tables.Row(id); row.Kind == catalog.Service && (id == service || IsLive(r, id)) {
			affected = append(affected, id)
		}
	}
	return affected
}

// IsLive reports whether a service exists and is in the live stage.
func IsLive(r *site.ReadContext, service record.ID) bool {
	state := r.Cache.Get(service)
	return state != nil && state.Shown(catalog.FieldStage).AsText() == catalog.StageLive
}

// serviceStatuses returns the current status and the availability since from of each service that is live or has outages, except
// retired ones. Degraded services come first, then the order is by name.
func serviceStatuses(r *site.ReadContext, from time.Time) []ServiceStatus {
	services := ServicesInUse(r)
	histories := HistoriesOf(r, services, from, r.Zone())
	slices.SortStableFunc(services, func(a, b *record.State) int {
		return r.CompareNames(a.Shown(trait.FieldTitle).AsText(), b.Shown(trait.FieldTitle).AsText())
	})
	degraded, healthy := []ServiceStatus{}, []ServiceStatus{}
	for _, service := range services {
		history, isMeasured := histories[service.ID]
		if !isMeasured {
			continue
		}
		a := history.Availability(from, r.AsOf)
		mttr, mtbf := a.MeanTimes()
		status := ServiceStatus{
			Service: *r.Ref(service.ID), Extent: cmp.Or(outage.ExtentAt(history.outages, r.AsOf), extentOperational),
			Down: plan.Minutes(a.Down), Failures: a.Failures, MTTR: plan.Minutes(mttr), MTBF: plan.Minutes(mtbf),
		}
		if share, agreed := a.MilliPercent(); agreed {
			status.Availability = new(float64(share) / 1000)
		}
		if status.Extent == extentOperational {
			healthy = append(healthy, status)
		} else {
			degraded = append(degraded, status)
		}
	}
	return append(degraded, healthy...)
}
