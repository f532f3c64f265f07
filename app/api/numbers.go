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
	web.Handle(
		router, http.MethodGet, "/numbers/{name}", "numbered", "Find a record by its number", web.WithReadContext(s.Server, lookUpNumber),
	)
}

// lookUpNumber responds with a reference to the record with a number, ignoring case. An unknown number gives an empty response, not an
// error.
func lookUpNumber(_ context.Context, r *site.ReadContext, in *numberInput) (NumberLookup, error) {
	row, _ := site.RowOrPlaceholder(r.Services, strings.ToUpper(in.Number))
	return NumberLookup{r.Ref(row.ID)}, nil
}
