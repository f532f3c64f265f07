package service

import (
	"context"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// maxPhoneStocktakes limits the open stock-takes that a phone stores.
const maxPhoneStocktakes = 20

// PhoneStocktakes holds the open stock-takes of a person and of their site, newest first.
type PhoneStocktakes struct {
	Stocktakes []PhoneStocktake `json:"stocktakes"`
	HasMore    bool             `json:"hasMore" doc:"older open stocktakes are left out"`
	MayCount   bool             `json:"mayCount" doc:"the person may start a stocktake and record scans"`
}

// PhoneStocktake is what everybody has scanned at a location. The phone compares it with its list of assets.
type PhoneStocktake struct {
	Site    string        `json:"site,omitempty" doc:"the code of its site"`
	Place   string        `json:"place"`
	Rounds  []PhoneRound  `json:"rounds" doc:"earliest first"`
	Seen    []string      `json:"seen" doc:"the ids of the scanned assets"`
	Unknown []UnknownCode `json:"unknown"`
}

// PhoneRound is one person's part of a stock-take.
type PhoneRound struct {
	ID        string            `json:"id"`
	Begun     time.Time         `json:"begun"`
	Open      bool              `json:"open"`
	Mine      bool              `json:"mine"`
	Seen      []string          `json:"seen,omitempty" doc:"the ids of the assets that were recorded in this round"`
	MovedFrom map[string]string `json:"movedFrom,omitempty" doc:"by asset id: the location that undoing your scan restores"`
}

// PhoneRoundStart creates the person's round at a location.
type PhoneRoundStart struct {
	Place string `json:"place" minLength:"1" maxLength:"200"`
	Site  string `json:"site,omitempty" doc:"a site's code; defaults to the person's"`
}

// PhoneSighting records that the action's record, an asset, was seen in a round.
type PhoneSighting struct {
	Round string `json:"round" format:"uuid"`
	Undo  bool   `json:"undo,omitempty" doc:"removes the asset from the round instead, and reverses your move of it to there"`
}

// PhoneUnknownCode adds a code that the phone could not match to the action's record, a round.
type PhoneUnknownCode struct {
	Code    string `json:"code"`
	Misread bool   `json:"misread,omitempty" doc:"removes the code instead"`
}

// PhoneLocationUpdate moves the action's record, an asset, to where it was scanned.
type PhoneLocationUpdate struct {
	From string `json:"from" doc:"the location that the phone showed"`
	To   string `json:"to" minLength:"1"`
	Site string `json:"site,omitempty" doc:"the code of the site at which it was scanned"`
}

// isOwnOrLocal reports whether a round is the person's own, or at their site.
func isOwnOrLocal(r *site.ReadContext, round *record.State) bool {
	return round.Created.Author == r.Actor.Person || round.Space.Site() == r.Actor.Site
}

// openTallies returns the newest open stock-takes of the person and of their site, and whether there are more. A node also holds the
// rounds of other sites, which are left out even if their location has the same name.
func openTallies(r *site.ReadContext) (tallies []*stocktakeTally, hasMore bool) {
	included := map[record.ID]bool{}
	for _, round := range slices.Backward(r.Cache.Find(stocktake.Round, map[string][]string{query.FacetPhase: {string(workflow.Open)}})) {
		if included[round.ID] || !isOwnOrLocal(r, round) {
			continue
		}
		if len(tallies) == maxPhoneStocktakes {
			return tallies, true
		}
		tally := newTally(r.Services, round, r.Cache.Find(stocktake.Round, map[string][]string{query.FacetSite: {round.Space.Site()}}))
		for _, related := range tally.rounds {
			included[related.ID] = true
		}
		if !tally.isComplete {
			tallies = append(tallies, tally)
		}
	}
	return tallies, false
}

// BuildPhoneStocktakes returns the scans of the open stock-takes.
func BuildPhoneStocktakes(_ context.Context, v *site.Services) (PhoneStocktakes, error) {
	rights, err := v.Desk.RightsIn(v.Actor.Person, asset.Asset)
	if err != nil {
		return PhoneStocktakes{}, err
	}
	r := v.NewReadContext()
	tallies, hasMore := openTallies(r)
	data := PhoneStocktakes{Stocktakes: []PhoneStocktake{}, HasMore: hasMore, MayCount: rights.Edit}
	for _, tally := range tallies {
		view := PhoneStocktake{
			Site: tally.site, Place: tally.place, Seen: sortedIDTexts(maps.Keys(tally.seenAssets())),
			Unknown: append([]UnknownCode{}, tally.unknown...),
		}
		for _, round := range tally.rounds {
			scanned := tally.assetsSeenIn(round.ID)
			roundView := PhoneRound{
				ID: round.ID.String(), Begun: round.Created.When().Time(), Open: isRoundOpen(round),
				Mine: round.Created.Author == v.Actor.Person, Seen: sortedIDTexts(slices.Values(scanned)),
			}
			if roundView.Mine && roundView.Open {
				roundView.MovedFrom = locationsAfterUndo(r, round, scanned)
			}
			view.Rounds = append(view.Rounds, roundView)
		}
		data.Stocktakes = append(data.Stocktakes, view)
	}
	return data, r.Cache.Err()
}

// sortedIDTexts returns ids in a fixed order, on which a dataset's version depends.
func sortedIDTexts(ids iter.Seq[record.ID]) []string {
	texts := []string{}
	for id := range ids {
		texts = append(texts, id.String())
	}
	slices.Sort(texts)
	return texts
}

// StartRound creates a round. It joins other people's rounds at the same location by the usual rule.
func StartRound(ctx context.Context, v *site.Services, action phone.Action, in *PhoneRoundStart) error {
	_, err := v.Desk.Create(ctx, v.Actor, desk.Creation{
		ID: action.Record, Kind: stocktake.Round, Site: v.Desk.Records().SiteNamed(in.Site),
		Fields: map[string]record.Value{stocktake.FieldLocation: record.Text(strings.TrimSpace(in.Place))},
	})
	return err
}

// RecordSighting saves or undoes a scan. Like a laptop's offline scan, it is kept even if the stock-take has been completed since.
func RecordSighting(ctx context.Context, v *site.Services, action phone.Action, in *PhoneSighting) error {
	r := v.NewReadContext()
	round, err := r.Find(ctx, stocktake.Round, in.Round)
	if err != nil {
		return err
	}
	// The phone's list may be older than a merge.
	if kept, err := lineage.Kept(r.Cache.Reader(), r.Cache.Get(action.Record)); err != nil {
		return err
	} else if kept != nil {
		action.Record = kept.ID
	}
	state, err := r.Find(ctx, asset.Asset, action.Record.String())
	if err != nil {
		return err
	}
	intent := sightingIntent(action.Record, round.ID)
	if in.Undo {
		if intent, err = undoScanIntent(v, action, state, round); err != nil {
			return err
		}
	}
	_, err = v.Desk.Edit(ctx, v.Actor, intent)
	return err
}

// RecordUnknownCode adds or removes a code. If it belongs to an asset that the phone does not hold, reading the stock-take resolves it.
func RecordUnknownCode(ctx context.Context, v *site.Services, action phone.Action, in *PhoneUnknownCode) error {
	code := stocktake.CleanCode(in.Code)
	if code == "" || len([]rune(code)) > stocktake.MaxCodeLength {
		return fault.New(fault.Invalid, "api.recordUnknownCode", InvalidScanMessage)
	}
	if _, err := v.NewReadContext().Find(ctx, stocktake.Round, action.Record.String()); err != nil {
		return err
	}
	mutation := record.Mutation{Op: record.OpAdd, Field: stocktake.FieldUnknownCodes, Value: record.Text(code)}
	if in.Misread {
		mutation.Op = record.OpRemove
	}
	_, err := v.Desk.Edit(ctx, v.Actor, desk.Intent{Record: action.Record, Mutations: []record.Mutation{mutation}})
	return err
}

// CorrectLocation sets an asset's location. The phone's list has no edit ids, so the value that it showed decides whether a colleague has
// moved the asset meanwhile, which is a sync conflict.
func CorrectLocation(ctx context.Context, v *site.Services, action phone.Action, in *PhoneLocationUpdate) error {
	state, err := v.NewReadContext().Find(ctx, asset.Asset, action.Record.String())
	if err == nil && in.Site != "" && in.Site != state.Space.Site() {
		err = fault.New(fault.Conflict, "api.correctLocation", i18n.T(
			"asset.atOtherSite", "This asset belongs to the site {{.site}}. Update its location in the stocktake on a desktop, which moves it.",
			"site", state.Space.Site(),
		))
	}
	if err != nil || state.Text(asset.FieldLocation) == in.To {
		return err
	}
	saw := phone.SeenValue{Value: in.From, Seen: []string{state.Created.Edit.String()}}
	for _, current := range state.Fields[asset.FieldLocation].Values {
		if current.Value.AsText() == in.From {
			saw.Seen = append(saw.Seen, current.Edit.String())
		}
	}
	mutation, err := phone.SetMutation(v, action, state, asset.FieldLocation, in.To, saw)
	if err == nil {
		_, err = v.Desk.Edit(ctx, v.Actor, desk.Intent{Record: state.ID, Mutations: []record.Mutation{mutation}})
	}
	return err
}
