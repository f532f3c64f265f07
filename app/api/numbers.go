package api

import (
	"context"
	"net/http"
	"strings"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// NumberLookup is the result of looking up a record by its number.
type NumberLookup struct {
	Record *site.Ref `json:"record,omitempty" doc:"absent if this device has no such record"`
}

type numberInput struct {
	Number string `path:"name" doc:"such as INC-LYO-00042"`
}

// registerNumbers adds the route that finds a record by its number, such as a ticket number.
func (s *routes) registerNumbers(router *web.Router) {
	web.Handle(router, http.MethodGet, "/numbers/{name}", "numbered", "Find a record by its number", s.lookUpNumber)
}

// lookUpNumber responds with a reference to the record with a number, ignoring case. An unknown number gives an empty response, not an
// error.
func (s *routes) lookUpNumber(ctx context.Context, in *numberInput) (*web.Body[NumberLookup], error) {
	v, err := s.Services(ctx, "api.numbered")
	if err != nil {
		return nil, err
	}
	row, _ := site.RowOrPlaceholder(v, strings.ToUpper(in.Number))
	return web.Respond(NumberLookup{v.Ref(row.ID)}, nil)
}
