package vocabulary

import (
	"regexp"
	"slices"
	"strings"
)

// Building is the name of that part of a place.
const Building = "building"

// PlacePart says which part of a location or a postal address a column holds.
type PlacePart struct {
	Name       string // "" if several columns may hold such a part
	Rank       int    // the lower, the earlier it is written
	IsKnown    bool
	IsStreet   bool
	IsNumber   bool // of the house, which is written beside the street
	NeedsLabel bool // its values may be bare numbers
}

// placeWords lists the parts of a location from the general to the specific, each with the words of its headings.
var placeWords = [][2]string{
	{"country", "country land"}, {"region", "region state province county bundesland"},
	{"postcode", "zip zipcode postcode postal plz postleitzahl"}, {"city", "city town stadt"},
	{"site", "site campus branch datacenter datacentre facility plant standort niederlassung werk filiale"},
	{"street", "address street addr adresse anschrift strasse"}, {"location", "location place ort"}, {"office", "office"},
	{Building, "building bldg block gebaude haus"}, {"floor", "floor level etage stockwerk geschoss"},
	{"area", "area zone wing flugel ward"}, {"room", "room suite raum zimmer buro"}, {"row", "row aisle"},
	{"rack", "rack cabinet schrank"}, {"position", "position desk seat shelf slot platz"},
}

// postalOrder lists the parts of an address as they are written.
var postalOrder = []string{Building, "floor", "room", "street", "city", "region", "postcode", "country"}

var (
	headingNumber = regexp.MustCompile(`\d+`)
	houseNumber   = regexp.MustCompile(`^(house|street|haus)(no|nr|number|nummer)$`)
	laterLine     = regexp.MustCompile(`[2-9]\D*$`) // as in "Address 2"
	// electronicAddress matches the joined headings of addresses that are not postal.
	electronicAddress = regexp.MustCompile(`mail(ad|$)|email|^ip|^mac|web|url|internet|^(status|state)of`)
	labelSuffix       = regexp.MustCompile(`(?i)[\s_.-]*(#|\b(no|nr|id)\.?|_(no|nr|id)|number|nummer|num|name|code|libell[eé])$`)
)

// PartOfPlace returns what a heading says about its column's part of a location or, if isPostal, of an address. The most specific word
// decides, as in "Office floor". An unknown part follows the room or the street.
func PartOfPlace(heading string, isPostal bool) PlacePart {
	if isPostal && houseNumber.MatchString(Joined(heading)) {
		return PlacePart{Rank: 2 * slices.Index(postalOrder, "street"), IsKnown: true, IsNumber: true}
	}
	words := Words(headingNumber.ReplaceAllString(heading, " "))
	if isPostal && slices.Equal(words, []string{"ort"}) {
		words[0] = "city"
	}
	if at := slices.Index(words, "code"); at > 0 && words[at-1] == "post" {
		words[at] = "postcode"
	}
	name, rank := "", 0
	for i, part := range placeWords {
		// "Address" and "Location" only qualify another word, as in "Address city".
		isQualifier := name != "" && (part[0] == "street" || part[0] == "location" || part[0] == "office")
		if !isQualifier && slices.ContainsFunc(strings.Fields(part[1]), func(word string) bool { return slices.Contains(words, word) }) {
			name, rank = part[0], 2*i
		}
	}
	part := PlacePart{
		Name: name, Rank: rank, IsKnown: name != "", IsStreet: name == "street",
	}
	if headingNumber.MatchString(heading) || name == "street" && numberWords[words[len(words)-1]] {
		part.Name = ""
	}
	if isPostal {
		at := slices.Index(postalOrder, name)
		if part.Rank, part.IsKnown = 2*at, at >= 0 && !electronicAddress.MatchString(compact(heading)); at < 0 {
			part.Rank = 2*slices.Index(postalOrder, "street") + 1
		}
		if part.IsStreet && laterLine.MatchString(heading) {
			part.Rank++
		}
		part.NeedsLabel = at >= 0 && at < slices.Index(postalOrder, "street")
		return part
	}
	rankOf := func(wanted string) int {
		return 2 * slices.IndexFunc(placeWords, func(part [2]string) bool { return part[0] == wanted })
	}
	if name == "" {
		part.Rank = rankOf("room") + 1
	}
	part.NeedsLabel = name != "" && rank >= rankOf(Building)
	return part
}

// PlaceLabel returns the word of a heading that goes before a number, such as "Room" for "Room No.".
func PlaceLabel(heading string) string {
	return strings.ReplaceAll(labelSuffix.ReplaceAllString(strings.TrimSpace(WithoutRemark(heading)), ""), "_", " ")
}
