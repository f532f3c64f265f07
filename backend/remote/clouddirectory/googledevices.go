package clouddirectory

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/directory"
)

var (
	chromeDevices = googleList{
		chromeScope, "/customer/my_customer/devices/chromeos?projection=FULL&maxResults=200", "chromeosdevices",
		"deviceId,status,lastSync,serialNumber,model,osVersion,firmwareVersion,macAddress,annotatedAssetId,annotatedUser," +
			"systemRamTotal,diskSpaceUsage,cpuInfo/model,recentUsers",
	}
	mobileDevices = googleList{
		mobileScope, "/customer/my_customer/devices/mobile?projection=FULL&maxResults=100", "mobiledevices",
		"resourceId,deviceId,status,lastSync,serialNumber,manufacturer,model,os,imei,wifiMacAddress,encryptionStatus,email",
	}
)

type chromeDevice struct {
	DeviceID, Status, LastSync, SerialNumber, Model, OSVersion   string
	FirmwareVersion, MACAddress, AnnotatedAssetID, AnnotatedUser string
	SystemRAMTotal                                               json.Number
	DiskSpaceUsage                                               struct{ CapacityBytes json.Number }
	CPUInfo                                                      []struct{ Model string }
	RecentUsers                                                  []struct{ Email string }
}

type mobileDevice struct {
	ResourceID, DeviceID, Status, LastSync, SerialNumber, Manufacturer string
	Model, OS, IMEI, WiFiMACAddress, EncryptionStatus                  string
	Email                                                              []string
}

// Devices returns the ChromeOS devices and mobile devices that the settings ask for, except for those that are no longer managed.
func (g *Google) Devices(ctx context.Context) (devices []Device, err error) {
	var computers []chromeDevice
	var phones []mobileDevice
	if g.directory.Shown(directory.FieldChromeDevices).AsFlag() {
		computers, err = listAll[chromeDevice](ctx, g.client, chromeDevices)
	}
	if err == nil && g.directory.Shown(directory.FieldMobileDevices).AsFlag() {
		phones, err = listAll[mobileDevice](ctx, g.client, mobileDevices)
	}
	if err != nil {
		return nil, err
	}
	for _, computer := range computers {
		if computer.Status != "DEPROVISIONED" {
			devices = append(devices, computer.device())
		}
	}
	for _, phone := range phones {
		if !slices.Contains([]string{"BLOCKED", "UNPROVISIONED"}, phone.Status) && !strings.HasSuffix(phone.Status, "WIPED") {
			devices = append(devices, phone.device())
		}
	}
	return latestEnrolments(devices), nil
}

func (d *chromeDevice) device() Device {
	memory, _ := d.SystemRAMTotal.Int64() // a size that is not reported is zero
	disk, _ := d.DiskSpaceUsage.CapacityBytes.Int64()
	report := newInventory(asset.SourceGoogle, d.DeviceID, d.LastSync, inventory.Row{
		asset.FieldSerial: d.SerialNumber, asset.FieldModel: d.Model, asset.FieldTag: d.AnnotatedAssetID,
		asset.FieldOperatingSystem: "ChromeOS " + d.OSVersion, asset.FieldFirmware: d.FirmwareVersion,
		asset.FieldMACAddress: macAddress(d.MACAddress), asset.FieldProcessor: cmp.Or(d.CPUInfo...).Model,
		asset.FieldMemory: gigabytes(memory, 1<<30), asset.FieldDisk: gigabytes(disk, 1e9),
	}, nil)
	report.DefaultClass = "computer"
	if strings.Contains(strings.ToLower(d.Model), "book") {
		report.DefaultClass = "laptop"
	}
	if strings.Contains(d.AnnotatedUser, "@") { // the field is free text
		return Device{Inventory: report, UserAddress: d.AnnotatedUser}
	}
	return Device{Inventory: report, UserAddress: cmp.Or(d.RecentUsers...).Email}
}

func (d *mobileDevice) device() Device {
	report := newInventory(asset.SourceGoogle, cmp.Or(d.DeviceID, d.ResourceID), d.LastSync, inventory.Row{
		asset.FieldSerial: d.SerialNumber, asset.FieldManufacturer: d.Manufacturer, asset.FieldModel: d.Model,
		asset.FieldOperatingSystem: d.OS, asset.FieldMACAddress: macAddress(d.WiFiMACAddress),
		asset.FieldDiskEncrypted: map[string]string{"encrypted": "true", "not encrypted": "false"}[strings.ToLower(d.EncryptionStatus)],
	}, map[string]string{asset.PropertyIMEI: d.IMEI})
	report.DefaultClass = mobileClass(d.Model)
	return Device{Inventory: report, UserAddress: cmp.Or(d.Email...)}
}
