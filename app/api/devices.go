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

// deviceInput is a request about the device that the path names.
type deviceInput[T any] struct {
	ID   string `path:"id"`
	Body T
}

// registerDevices adds the routes that list, revoke and reinstate devices.
func (s *routes) registerDevices(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/sync/devices", "sync-devices", "List the enrolled devices", web.WithoutInput(s.Server, listDevices),
	)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/shut-out", "shut-out-device", "Revoke a device",
		web.WithReadContext(s.Server, revokeDevice),
	)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/let-in", "let-device-in", "Readmit a revoked device",
		web.WithReadContext(s.Server, reinstateDevice),
	)
}

// listDevices responds with all enrolled devices, including revoked ones.
func listDevices(ctx context.Context, r *site.ReadContext) (Devices, error) {
	devices, err := r.Sync.Devices(ctx)
	return Devices{devices}, err
}

// revokeDevice revokes a device, optionally ordering its data erased, and responds with the device list. It takes effect when the edit
// is committed.
func revokeDevice(ctx context.Context, r *site.ReadContext, in *deviceInput[site.RevokeDeviceRequest]) (Devices, error) {
	if err := r.Sync.Revoke(ctx, in.ID, in.Body); err != nil {
		return Devices{}, err
	}
	return listDevices(ctx, r)
}

// reinstateDevice undoes a device's revocation and responds with the device list.
func reinstateDevice(ctx context.Context, r *site.ReadContext, in *idInput) (Devices, error) {
	if err := r.Sync.Reinstate(ctx, in.ID); err != nil {
		return Devices{}, err
	}
	return listDevices(ctx, r)
}
