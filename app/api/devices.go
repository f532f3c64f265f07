package api

import (
	"context"
	"net/http"

	"holdfast/backend/engine/identity"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

// Devices lists all enrolled devices.
type Devices struct {
	Devices []operations.Device `json:"devices"`
}

// IssuedCredentials lists what got its access through a device.
type IssuedCredentials struct {
	Credentials []site.IssuedCredential `json:"credentials"`
}

// DeviceRevocation is the result of revoking a device.
type DeviceRevocation struct {
	Devices []operations.Device     `json:"devices"`
	Revoked []site.IssuedCredential `json:"revokedCredentials,omitempty" doc:"what is revoked together with a compromised device"`
	Kept    []site.IssuedCredential `json:"keptCredentials,omitempty" doc:"what a device that has left issued; it keeps working"`
}

// deviceInput is a request about the device that the path names.
type deviceInput[T any] struct {
	ID   string `path:"id"`
	Body T
}

// registerDevices adds the routes that list, revoke and reinstate devices.
func (s *routes) registerDevices(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/sync/devices", "sync-devices", "List the enrolled devices", web.WithoutInput(s.cluster, listDevices),
	)
	web.Handle(
		router, http.MethodGet, "/sync/devices/{id}/credentials", "list-device-credentials",
		"List what would be revoked together with a lost device", web.WithReadContext(s.Server, listIssuedCredentials),
	)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/shut-out", "shut-out-device", "Revoke a device",
		web.WithReadContext(s.WithParts(), revokeDevice),
	)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/let-in", "let-device-in", "Readmit a revoked device",
		web.WithReadContext(s.cluster, reinstateDevice),
	)
}

// listDevices responds with all enrolled devices, including revoked ones.
func listDevices(ctx context.Context, cluster operations.Cluster) (Devices, error) {
	devices, err := cluster.Devices(ctx)
	return Devices{devices}, err
}

// listIssuedCredentials responds with what got its access through a device. Like the lists of devices and phones, it holds no secrets.
func listIssuedCredentials(_ context.Context, r *site.ReadContext, in *idInput) (IssuedCredentials, error) {
	credentials, err := site.ListIssuedCredentials(r, in.ID)
	return IssuedCredentials{credentials}, err
}

// revokeDevice revokes a device, optionally ordering its data erased, and responds with the device list and with what the device issued.
// It takes effect when the edit is committed.
func revokeDevice(ctx context.Context, r *web.Request, in *deviceInput[operations.RevokeDeviceRequest]) (DeviceRevocation, error) {
	issued, err := site.ListIssuedCredentials(r.ReadContext, in.ID)
	if err == nil {
		err = r.Parts.Cluster.Revoke(ctx, in.ID, in.Body)
	}
	if err != nil {
		return DeviceRevocation{}, err
	}
	devices, err := r.Parts.Cluster.Devices(ctx)
	if in.Body.As == identity.Left {
		return DeviceRevocation{Devices: devices, Kept: issued}, err
	}
	return DeviceRevocation{Devices: devices, Revoked: issued}, err
}

// reinstateDevice undoes a device's revocation and responds with the device list.
func reinstateDevice(ctx context.Context, cluster operations.Cluster, in *idInput) (Devices, error) {
	if err := cluster.Reinstate(ctx, in.ID); err != nil {
		return Devices{}, err
	}
	return listDevices(ctx, cluster)
}
