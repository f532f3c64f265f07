package web

import (
	"cmp"
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// Base is the path that every operation begins with.
const Base = "/api/v1"

// Handle registers a JSON operation. path is relative to Base, and id is the OpenAPI operation id.
func Handle[I, O any](router *Router, method, path, id, summary string, handle func(context.Context, *I) (*O, error)) {
	register(router, huma.Operation{OperationID: id, Method: method, Path: Base + path, Summary: summary}, handle)
}

// HandleChunk is like Handle for uploads of file chunks. It skips body validation, which would parse the content twice, so handle must
// check the size.
func HandleChunk[I, O any](router *Router, method, path, id, summary string, handle func(context.Context, *I) (*O, error)) {
	register(router, huma.Operation{OperationID: id, Method: method, Path: Base + path, Summary: summary, SkipValidateBody: true}, handle)
}

// register adds a JSON operation that responds with status 200 and limits its body to maxBodyBytes.
func register[I, O any](router *Router, o huma.Operation, handle func(context.Context, *I) (*O, error)) {
	o.DefaultStatus, o.MaxBodyBytes = http.StatusOK, maxBodyBytes
	addRoute(router, func() huma.Operation { return o }, handle)
}

// maxBodyBytes limits a request body. It fits an edit of limit.EditBytesMax as escaped JSON.
const maxBodyBytes = 4 << 20

// Body is a response with a JSON body.
type Body[T any] struct{ Body T }

// None is the input of an operation without parameters.
type None struct{}

// Respond wraps value in a response body, or returns err if it is not nil.
func Respond[T any](value T, err error) (*Body[T], error) {
	if err != nil {
		return nil, err
	}
	return &Body[T]{value}, nil
}

// WithReadContext adapts a function that takes what s gives, usually a ReadContext, to a JSON handler. An error from the record cache
// fails the request.
func WithReadContext[P, I, O any](
	s Source[P], handle func(context.Context, P, *I) (O, error),
) func(context.Context, *I) (*Body[O], error) {
	return func(ctx context.Context, in *I) (*Body[O], error) {
		r, part, err := s.open(ctx, "api.read")
		if err != nil {
			return nil, err
		}
		out, err := handle(ctx, part, in)
		return Respond(out, cmp.Or(r.Cache.Err(), err))
	}
}

// WithoutInput is like [WithReadContext] for an operation without parameters.
func WithoutInput[P, O any](
	s Source[P], run func(context.Context, P) (O, error),
) func(context.Context, *None) (*Body[O], error) {
	return WithReadContext(s, func(ctx context.Context, part P, _ *None) (O, error) { return run(ctx, part) })
}

// WithID is like [WithReadContext] for an operation whose only parameter is a record's id.
func WithID[P, O any](
	s Source[P], run func(context.Context, P, string) (O, error),
) func(context.Context, *ByID) (*Body[O], error) {
	return WithReadContext(s, func(ctx context.Context, part P, in *ByID) (O, error) { return run(ctx, part, in.ID) })
}

// RecordInput is an operation input that embeds ByID.
type RecordInput interface{ recordID() string }

func (in ByID) recordID() string { return in.ID }

// WithRecord is like [WithReadContext] for an operation on the record in the path, which must be of the kind unless that is
// [site.AnyKind].
func WithRecord[I RecordInput, O any](
	s *Server, kind string, run func(context.Context, *site.ReadContext, *record.State, *I) (O, error),
) func(context.Context, *I) (*Body[O], error) {
	return WithReadContext(s, func(ctx context.Context, r *site.ReadContext, in *I) (out O, err error) {
		state, err := r.Find(ctx, kind, (*in).recordID())
		if err != nil {
			return out, err
		}
		return run(ctx, r, state, in)
	})
}

// OfRecord is like [WithRecord] for an operation without further parameters.
func OfRecord[O any](
	s *Server, kind string, run func(context.Context, *site.ReadContext, *record.State) (O, error),
) func(context.Context, *ByID) (*Body[O], error) {
	return WithRecord(s, kind, func(ctx context.Context, r *site.ReadContext, state *record.State, _ *ByID) (O, error) {
		return run(ctx, r, state)
	})
}

// WithBody is like [WithReadContext] for an operation whose only input is its JSON body.
func WithBody[P, B, O any](
	s Source[P], run func(context.Context, P, *B) (O, error),
) func(context.Context, *Body[B]) (*Body[O], error) {
	return WithReadContext(s, func(ctx context.Context, part P, in *Body[B]) (O, error) { return run(ctx, part, &in.Body) })
}

// RecordBody is the input of an operation that takes a record's id and a JSON body.
type RecordBody[B any] struct {
	ByID
	Body B
}

// WithIDAndBody is like [WithID] for an operation that also has a JSON body.
func WithIDAndBody[P, B, O any](
	s Source[P], run func(context.Context, P, string, *B) (O, error),
) func(context.Context, *RecordBody[B]) (*Body[O], error) {
	return WithReadContext(s, func(ctx context.Context, part P, in *RecordBody[B]) (O, error) {
		return run(ctx, part, in.ID, &in.Body)
	})
}

// WithRecordAndBody is like [OfRecord] for an operation that also has a JSON body.
func WithRecordAndBody[B, O any](
	s *Server, kind string, run func(context.Context, *site.ReadContext, *record.State, *B) (O, error),
) func(context.Context, *RecordBody[B]) (*Body[O], error) {
	return WithRecord(s, kind, func(ctx context.Context, r *site.ReadContext, state *record.State, in *RecordBody[B]) (O, error) {
		return run(ctx, r, state, &in.Body)
	})
}
