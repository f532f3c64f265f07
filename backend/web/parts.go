package web

import (
	"context"
	"time"

	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/emergencypack"
	"holdfast/backend/site/operations"
	"holdfast/backend/site/presence"
)

// Parts holds the parts of an open site that only a few routes need. They are not filtered for a reader: those that depend on the person
// take them from the request's context.
type Parts struct {
	Config        configedit.Repository
	Cluster       operations.Cluster
	Backups       operations.ScheduledBackups
	Bundles       operations.Bundles
	Audit         operations.Audit
	Scheduler     *scheduler.Scheduler
	OtherNodes    operations.OtherNodes
	Presence      presence.Announcer
	EmergencyPack *emergencypack.Writer
	// ReportedBackup returns the time of the newest backup that any node has reported, or nil.
	ReportedBackup func() *time.Time
}

// Source gives a handler what it works with. A [Server] gives it a ReadContext, and [Using] anything else.
type Source[P any] interface {
	open(ctx context.Context, op string) (*site.ReadContext, P, error)
}

func (s *Server) open(ctx context.Context, op string) (_, _ *site.ReadContext, _ error) {
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, nil, err
	}
	r := v.NewReadContext()
	return r, r, nil
}

// Using returns a source that gives handlers what choose picks or builds for each request.
func Using[P any](s *Server, choose func(*Request) P) Source[P] { return chosenPart[P]{s, choose} }

// Request is what a handler gets from [Server.WithParts].
type Request struct {
	*site.ReadContext
	Parts *Parts
}

// WithParts returns the source for a handler that passes both the reader's records and a part on.
func (s *Server) WithParts() Source[*Request] {
	return Using(s, func(r *Request) *Request { return r })
}

// Request returns the reader's records and the site's parts. It fails as [Server.Services] does.
func (s *Server) Request(ctx context.Context, op string) (*Request, error) {
	r, _, err := s.open(ctx, op)
	if err != nil {
		return nil, err
	}
	if parts := s.host.Parts(); parts != nil {
		return &Request{r, parts}, nil
	}
	return nil, s.NoSiteError(op) // the site was closed in between
}

type chosenPart[P any] struct {
	server *Server
	choose func(*Request) P
}

func (c chosenPart[P]) open(ctx context.Context, op string) (_ *site.ReadContext, part P, _ error) {
	r, err := c.server.Request(ctx, op)
	if err != nil {
		return nil, part, err
	}
	return r.ReadContext, c.choose(r), nil
}
