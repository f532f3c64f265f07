package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/site/operations"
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
		router, http.MethodPut, "/sync/devices/{id}/sites", "set-device-sites",
		"Set the sites that a device syncs; this takes effect without a restart", web.WithReadContext(s.cluster, setDeviceSites),
	)
	web.Handle(
		router, http.MethodPut, "/sync/devices/{id}/name", "rename-device", "Rename a device", web.WithReadContext(s.cluster, renameDevice),
	)
	web.Handle(
		router, http.MethodPost, "/sync/devices/{id}/may-admit", "set-device-may-admit",
		"Authorise a laptop to admit spare laptops without a node, or withdraw that", web.WithReadContext(s.cluster, setMayAdmit),
	)
	web.Handle(
		router, http.MethodPut, "/sync/members/{id}/address", "set-member-address", "Change the address of a node",
		web.WithReadContext(s.cluster, setNodeAddress),
	)
}

// setDeviceSites assigns a device to a home site and further sites, and responds with the device list.
func setDeviceSites(ctx context.Context, cluster operations.Cluster, in *deviceInput[operations.DeviceSitesRequest]) (Devices, error) {
	if err := cluster.SetSites(ctx, in.ID, in.Body); err != nil {
		return Devices{}, err
	}
	return listDevices(ctx, cluster)
}

// setMayAdmit gives or withdraws a laptop's authorisation to admit spare laptops, and responds with the device list.
func setMayAdmit(ctx context.Context, cluster operations.Cluster, in *deviceInput[MayAdmitRequest]) (Devices, error) {
	if err := cluster.SetMayAdmit(ctx, in.ID, in.Body.Allowed); err != nil {
		return Devices{}, err
	}
	return listDevices(ctx, cluster)
}

// renameDevice changes the name under which a device is shown, and responds with the device list.
func renameDevice(ctx context.Context, cluster operations.Cluster, in *deviceInput[RenameDeviceRequest]) (Devices, error) {
	if err := cluster.Rename(ctx, in.ID, in.Body.Name); err != nil {
		return Devices{}, err
	}
	return listDevices(ctx, cluster)
}

// setNodeAddress changes the address at which a node of the Raft cluster is reached, and responds with the members.
func setNodeAddress(ctx context.Context, cluster operations.Cluster, in *deviceInput[NodeAddressRequest]) (site.Members, error) {
	if err := cluster.SetAddress(ctx, in.ID, in.Body.Address); err != nil {
		return site.Members{}, err
	}
	return cluster.Members(ctx)
}
