package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// NodeAddressRequest sets the address of a node.
type NodeAddressRequest struct {
	Address string `json:"address" minLength:"3" maxLength:"255" doc:"host:port"`
}

// RenameDeviceRequest sets the name of a device.
type RenameDeviceRequest struct {
	Name string `json:"name" minLength:"1" maxLength:"64"`
}

// MayAdmitRequest authorises a laptop to admit spare laptops without a node, or withdraws that.
type MayAdmitRequest struct {
	Allowed bool `json:"allowed"`
}

// registerDeviceSettings adds the routes that set a device's sites, name and right to admit spare laptops, and a node's address.
func (s *routes) registerDeviceSettings(router *web.Router) {
	web.Handle(
		router,
		http.MethodPut,
		"/sync/devices/{id}/sites",
		"set-device-sites",
		"Set the sites that a device syncs; this takes effect without a restart",
		web.WithReadContext(s.Server, setDeviceSites),
	)
	web.Handle(
		router, http.MethodPut, "/sync/devices/{id}/name", "rename-device", "Rename a device", web.WithReadContext(s.Server, renameDevice),
	)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/may-admit", "set-device-may-admit",
		"Authorise a laptop to admit spare laptops without a node, or withdraw that", web.WithReadContext(s.Server, setMayAdmit),
	)
	web.Handle(
		router, http.MethodPut, "/sync/members/{id}/address", "set-member-address", "Change the address of a node",
		web.WithReadContext(s.Server, setNodeAddress),
	)
}

// setDeviceSites assigns a device to a home site and further sites, and responds with the device list.
func setDeviceSites(ctx context.Context, r *site.ReadContext, in *deviceInput[site.DeviceSitesRequest]) (Devices, error) {
	if err := r.Sync.SetSites(ctx, in.ID, in.Body); err != nil {
		return Devices{}, err
	}
	return listDevices(ctx, r)
}

// setMayAdmit gives or withdraws a laptop's authorisation to admit spare laptops, and responds with the device list.
func setMayAdmit(ctx context.Context, r *site.ReadContext, in *deviceInput[MayAdmitRequest]) (Devices, error) {
	if err := r.Sync.SetMayAdmit(ctx, in.ID, in.Body.Allowed); err != nil {
		return Devices{}, err
	}
	return listDevices(ctx, r)
}

// renameDevice changes the name under which a device is shown, and responds with the device list.
func renameDevice(ctx context.Context, r *site.ReadContext, in *deviceInput[RenameDeviceRequest]) (Devices, error) {
	if err := r.Sync.Rename(ctx, in.ID, in.Body.Name); err != nil {
		return Devices{}, err
	}
	return listDevices(ctx, r)
}

// setNodeAddress changes the address at which a node of the Raft cluster is reached, and responds with the members.
func setNodeAddress(ctx context.Context, r *site.ReadContext, in *deviceInput[NodeAddressRequest]) (site.Members, error) {
	if err := r.Sync.SetAddress(ctx, in.ID, in.Body.Address); err != nil {
		return site.Members{}, err
	}
	return r.Sync.Members(ctx)
}
