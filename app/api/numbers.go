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

func (s *server) registerNumbers(api huma.API) {
	operation(api, http.MethodGet, "/numbers/{name}", "numbered", "The record with a number", s.numbered)
}

func (s *server) numbered(_ context.Context, in *numberInput) (*body[Numbered], error) {
	v, err := s.services("api.numbered")
	if err != nil {
		return nil, err
	}
	row, _ := v.numbered(strings.ToUpper(in.Number))
	return answer(Numbered{v.ref(row.ID)}, nil)
}
