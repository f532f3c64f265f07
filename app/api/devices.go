package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Devices lists all enrolled devices.
type Devices struct {
	Devices []site.Device `json:"devices"`
}

// registerDevices adds the routes that list, revoke and reinstate devices.
func (s *routes) registerDevices(router *web.Router) {
	web.Handle(router, http.MethodGet, "/sync/devices", "sync-devices", "List the enrolled devices", s.listDevices)
	web.Handle(router, http.MethodPost, "/sync/devices/{id}/shut-out", "shut-out-device", "Revoke a device", s.revokeDevice)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/let-in", "let-device-in", "Readmit a revoked device",
		s.reinstateDevice,
	)
}

// listDevices responds with all enrolled devices, including revoked ones.
func (s *routes) listDevices(ctx context.Context, _ *web.None) (*web.Body[Devices], error) {
	v, err := s.Services(ctx, "api.devices")
	if err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return web.Respond(Devices{devices}, err)
}

type revokeDeviceInput struct {
	ID   string `path:"id"`
	Body site.RevokeDeviceRequest
}

// revokeDevice revokes a device, optionally ordering its data erased, and responds with the device list. It takes effect when the edit
// is committed.
func (s *routes) revokeDevice(ctx context.Context, in *revokeDeviceInput) (*web.Body[Devices], error) {
	v, err := s.Services(ctx, "api.shutOut")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.Revoke(ctx, in.ID, in.Body); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return web.Respond(Devices{devices}, err)
}

// reinstateDevice undoes a device's revocation and responds with the device list.
func (s *routes) reinstateDevice(ctx context.Context, in *struct {
	ID string `path:"id"`
}) (*web.Body[Devices], error) {
	v, err := s.Services(ctx, "api.letIn")
	if err != nil {
		return nil, err
	}
	if err := v.Sync.Reinstate(ctx, in.ID); err != nil {
		return nil, err
	}
	devices, err := v.Sync.Devices(ctx)
	return web.Respond(Devices{devices}, err)
}
