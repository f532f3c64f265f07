package api

import (
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// Numbered answers which record has a number.
type Numbered struct {
	Record *Ref `json:"record,omitempty" doc:"left out where this device holds none"`
}

type numberInput struct {
	Number string `path:"name" doc:"such as INC-LYO-00042"`
}

func (s *Server) registerNumbers(router huma.API) {
	Handle(router, http.MethodGet, "/numbers/{name}", "numbered", "The record with a number", s.numbered)
}

func (s *Server) numbered(_ context.Context, in *numberInput) (*Body[Numbered], error) {
	v, err := s.Services("api.numbered")
	if err != nil {
		return nil, err
	}
	row, _ := v.RowByNumber(strings.ToUpper(in.Number))
	return Respond(Numbered{v.Ref(row.ID)}, nil)
}
