package api

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
)

// Device is an enrolled device.
type Device struct {
	NamedID
	Role     string     `json:"role"`
	Person   *Ref       `json:"person,omitempty"`
	Site     string     `json:"site,omitempty"`
	Sites    []string   `json:"sites" doc:"further sites whose data it receives"`
	Enrolled time.Time  `json:"enrolled"`
	LastSeen *time.Time `json:"lastSeen"`
	Revoked  string     `json:"revoked,omitempty" doc:"why it is shut out"`
	ShutOut  string     `json:"shutOut,omitempty" doc:"left or compromised"`
	Wipe     bool       `json:"wipe,omitempty" doc:"its data is removed at the next contact"`
	ClockOff int        `json:"clockOff,omitempty" doc:"by how many seconds its clock is ahead of the sync nodes; below zero: behind"`
	Version  string     `json:"version,omitempty" doc:"of its program, as a node last met it; 0.1 tells none"`
	Copied   bool       `json:"copied,omitempty" doc:"two copies of it wrote under one name, and nobody has said since that this is settled"`
	// LeftBehind is on nodes that still are what they were when the cluster was begun anew without them.
	LeftBehind string `json:"leftBehind,omitempty" doc:"the generation in which the cluster was begun anew without this node; it decides nothing any more"`
}

// Devices are all enrolled devices.
type Devices struct {
	Devices []Device `json:"devices"`
}

// ShutOutWish says how a device is shut out of the cluster.
type ShutOutWish struct {
	As   string `json:"as" enum:"left,compromised" doc:"left: its changes that are not agreed yet go to review; compromised: they are kept apart"`
	Why  string `json:"why" minLength:"1" maxLength:"500"`
	Wipe bool   `json:"wipe,omitempty" doc:"remove its data the next time it reaches a node"`
}

func (s syncRoutes) registerDevices(router huma.API) {
	Handle(router, http.MethodGet, "/sync/devices", "sync-devices", "Enrolled devices", s.devices)
	Handle(router, http.MethodPost, "/sync/devices/{id}/shut-out", "shut-out-device", "Shut a device out of the cluster", s.shutOut)
	Handle(router, http.MethodPost, "/sync/devices/{id}/let-in", "let-device-in", "Let a device that was shut out take part again", s.letIn)
}

func (s syncRoutes) devices(ctx context.Context, _ *None) (*Body[Devices], error) {
	v, err := s.Services("api.devices")
	if err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return Respond(Devices{devices}, err)
}

type shutOutInput struct {
	ID   string `path:"id"`
	Body ShutOutWish
}

func (s syncRoutes) shutOut(ctx context.Context, in *shutOutInput) (*Body[Devices], error) {
	v, err := s.Services("api.shutOut")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.ShutOut(ctx, in.ID, in.Body); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return Respond(Devices{devices}, err)
}

func (s syncRoutes) letIn(ctx context.Context, in *struct {
	ID string `path:"id"`
}) (*Body[Devices], error) {
	v, err := s.Services("api.letIn")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.LetIn(ctx, in.ID); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return Respond(Devices{devices}, err)
}
