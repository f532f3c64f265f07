package operations

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/site"
)

// Renumbering is a record whose number changed when the cluster was recovered.
type Renumbering struct {
	Record site.Ref `json:"record"`
	Former []string `json:"former" doc:"its former numbers, which searches still find"`
}

// RenumberedRecords lists the renumbered records, ordered by their current number.
type RenumberedRecords struct {
	Records []Renumbering `json:"records"`
}

// ListRenumbered returns the records whose number changed in a disaster recovery, and their former numbers. It leaves out numbers
// without the code of the record's site, such as those from before a move. An organisation-wide record is listed with any former number.
func ListRenumbered(_ context.Context, r *Monitor) (RenumberedRecords, error) {
	list := RenumberedRecords{Records: []Renumbering{}}
	for _, item := range r.Tables.Renumbered() {
		if former := numbersOfSite(item.Row.Space.Site(), item.Former); len(former) > 0 {
			list.Records = append(list.Records, Renumbering{*r.Ref(item.Row.ID), former})
		}
	}
	return list, nil
}

// numbersOfSite keeps the numbers that contain a site's code, or all of them if site is "". That drops the numbers that a ticket had at
// another site before it was moved, since a move is not a renumbering.
func numbersOfSite(site string, numbers []string) []string {
	if site == "" {
		return numbers // organisation-wide records have no site code in their numbers
	}
	return slices.DeleteFunc(slices.Clone(numbers), func(number string) bool { return !strings.Contains(number, "-"+site+"-") })
}
