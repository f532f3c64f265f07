package clouddirectory

import (
	"cmp"
	"context"
	"strconv"
	"strings"

	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/remote/graph"
)

// devicesQuery leaves out the memory and the Ethernet address, which Intune returns only in a request for a single device.
const devicesQuery = "/deviceManagement/managedDevices?$select=id,deviceName,serialNumber,manufacturer,model,operatingSystem,osVersion," +
	"userId,emailAddress,userPrincipalName,managedDeviceOwnerType,complianceState,lastSyncDateTime,isEncrypted,imei,phoneNumber," +
	"wiFiMacAddress,totalStorageSpaceInBytes,managementAgent"

type intuneDevice struct {
	ID, DeviceName, SerialNumber, Manufacturer, Model, OperatingSystem, OSVersion    string
	UserID, EmailAddress, UserPrincipalName, ManagedDeviceOwnerType, ManagementAgent string
	ComplianceState, LastSyncDateTime, IMEI, PhoneNumber, WiFiMACAddress             string
	IsEncrypted                                                                      *bool
	TotalStorageSpaceInBytes                                                         int64
}

// Devices returns the devices that Intune manages. It lists them all, because this resource has no delta query.
func (e *Entra) Devices(ctx context.Context) (devices []Device, err error) {
	if err := graph.List(ctx, e.client, devicesQuery, func(d intuneDevice) {
		if d.ManagedDeviceOwnerType != "personal" || e.directory.Shown(directory.FieldPersonalDevices).AsFlag() {
			devices = append(devices, d.device())
		}
	}); err != nil {
		return nil, microsoftFault(err, devicePermission)
	}
	return latestEnrolments(devices), nil
}

func (d *intuneDevice) device() Device {
	row := inventory.Row{
		asset.FieldName: d.DeviceName, asset.FieldSerial: d.SerialNumber, asset.FieldManufacturer: d.Manufacturer,
		asset.FieldModel: d.Model, asset.FieldOperatingSystem: d.operatingSystem(),
		asset.FieldDisk: gigabytes(d.TotalStorageSpaceInBytes, 1e9), asset.FieldMACAddress: macAddress(d.WiFiMACAddress),
	}
	if d.IsEncrypted != nil {
		row[asset.FieldDiskEncrypted] = strconv.FormatBool(*d.IsEncrypted)
	}
	if !strings.Contains(d.PhoneNumber, "*") { // the number of a personal phone is masked
		row[asset.FieldPhoneNumber] = d.PhoneNumber
	}
	class := "computer"
	if system := strings.ToLower(d.OperatingSystem); system == "ios" || system == "ipados" || strings.HasPrefix(system, "android") {
		class = mobileClass(d.Model)
		delete(row, asset.FieldName) // a name such as "iPhone" must not identify an asset
	}
	report := newInventory(asset.SourceIntune, d.ID, d.LastSyncDateTime, row, map[string]string{
		asset.PropertyIMEI: d.IMEI, asset.PropertyCompliance: d.ComplianceState, asset.PropertyOwnership: d.ManagedDeviceOwnerType,
	})
	report.DefaultClass = class
	return Device{report, d.UserID, cmp.Or(d.EmailAddress, d.UserPrincipalName)}
}

// operatingSystem names the system with its version. Windows 11 reports the version 10.0, and only its build number tells it apart. Windows
// Server shares these numbers, but is listed only through Defender or Configuration Manager, because it cannot enrol in MDM.
func (d *intuneDevice) operatingSystem() string {
	const firstWindows11Build = 22000
	build, isVersion10 := strings.CutPrefix(d.OSVersion, "10.0.")
	major, _, _ := strings.Cut(build, ".")
	number, _ := strconv.Atoi(major) // zero if it is no number
	isEnrolled := strings.Contains(strings.ToLower(d.ManagementAgent), "mdm")
	if d.OperatingSystem == "Windows" && isVersion10 && isEnrolled && number >= firstWindows11Build {
		return "Windows 11 (" + build + ")"
	}
	return d.OperatingSystem + " " + d.OSVersion
}
