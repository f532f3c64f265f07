package hostinventory

import (
	"cmp"
	"encoding/json"
	"os"
	"strings"
)

// windowsQuery prints a windowsFacts. It reads programs from the registry, because querying Win32_Product makes Windows Installer repair
// them. It has no double quotes, which the command line would remove.
const windowsQuery = `$ErrorActionPreference = 'SilentlyContinue'; try { [Console]::OutputEncoding = [Text.Encoding]::UTF8 } catch {};
$uninstall = 'Microsoft\Windows\CurrentVersion\Uninstall\*';
@{
Computer = (Get-CimInstance Win32_ComputerSystem | Select-Object Manufacturer, Model, TotalPhysicalMemory, UserName);
Product = (Get-CimInstance Win32_ComputerSystemProduct | Select-Object -First 1 UUID);
BIOS = (Get-CimInstance Win32_BIOS | Select-Object -First 1 SerialNumber, SMBIOSBIOSVersion);
Enclosure = (Get-CimInstance Win32_SystemEnclosure | Select-Object -First 1 SMBIOSAssetTag, @{n='Type'; e={$_.ChassisTypes[0]}});
System = (Get-CimInstance Win32_OperatingSystem | Select-Object Caption, Version, SystemDrive);
Release = (Get-ItemProperty 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion' | Select-Object DisplayVersion);
Processors = @(Get-CimInstance Win32_Processor | Select-Object Name, NumberOfCores);
Disks = @(Get-CimInstance Win32_DiskDrive | Where-Object InterfaceType -ne USB | Select-Object Model, SerialNumber, Size);
Volumes = @(Get-CimInstance Win32_LogicalDisk -Filter 'DriveType=3' | Select-Object DeviceID, FileSystem, Size, FreeSpace);
BitLocker = @(Get-CimInstance Win32_EncryptableVolume -Namespace root/cimv2/Security/MicrosoftVolumeEncryption |
Select-Object DriveLetter, ProtectionStatus);
Antivirus = @(Get-CimInstance AntiVirusProduct -Namespace root/SecurityCenter2 | Select-Object displayName, productState);
Programs = @(Get-ItemProperty ('HKLM:\SOFTWARE\' + $uninstall), ('HKLM:\SOFTWARE\WOW6432Node\' + $uninstall) |
Where-Object { $_.DisplayName -and -not $_.SystemComponent } | ForEach-Object {
@{name = [string]$_.DisplayName; version = [string]$_.DisplayVersion; publisher = [string]$_.Publisher} })
} | ConvertTo-Json -Depth 4 -Compress; exit 0`

// windowsFacts holds properties of WMI classes, under their own names.
type windowsFacts struct {
	Computer struct {
		Manufacturer, Model, UserName string
		TotalPhysicalMemory           int64
	}
	Product   struct{ UUID string }
	BIOS      struct{ SerialNumber, SMBIOSBIOSVersion string }
	Enclosure struct {
		SMBIOSAssetTag string
		Type           int64
	}
	System     struct{ Caption, Version, SystemDrive string }
	Release    struct{ DisplayVersion string }
	Processors []struct {
		Name          string
		NumberOfCores int64
	}
	Disks []struct {
		Model, SerialNumber string
		Size                int64
	}
	Volumes []struct {
		DeviceID, FileSystem string
		Size, FreeSpace      int64
	}
	BitLocker []struct {
		DriveLetter      string
		ProtectionStatus int
	}
	Antivirus []struct {
		DisplayName  string
		ProductState int
	}
	Programs []program
}

// Bits of an antivirus product's state.
const (
	antivirusEnabled  = 0x1000
	antivirusOutdated = 0x10
)

// collectWindows queries WMI and the registry through Windows PowerShell. Only an administrator may read the state of BitLocker.
func collectWindows(h host, c *content) error {
	shell := cmp.Or(os.Getenv("SystemRoot"), `C:\Windows`) + `\System32\WindowsPowerShell\v1.0\powershell.exe`
	text, err := h.run(shell, "-NoProfile", "-NonInteractive", "-Command", strings.ReplaceAll(windowsQuery, "\n", " "))
	if err != nil {
		return err
	}
	var f windowsFacts
	if err := json.Unmarshal([]byte(strings.TrimPrefix(text, "\ufeff")), &f); err != nil {
		return err
	}
	c.BIOS = bios{f.Computer.Manufacturer, f.Computer.Model, f.BIOS.SerialNumber, f.Enclosure.SMBIOSAssetTag, f.BIOS.SMBIOSBIOSVersion}
	c.Hardware.UUID, c.Hardware.Chassis, c.Hardware.Hypervisor = f.Product.UUID, chassisNames[f.Enclosure.Type], c.BIOS.hypervisor()
	c.Hardware.MemoryMB, c.Hardware.User = f.Computer.TotalPhysicalMemory>>20, f.Computer.UserName
	c.System.Name, c.System.Version, c.System.Kernel = f.System.Caption, f.Release.DisplayVersion, f.System.Version
	c.Programs = f.Programs
	for _, one := range f.Processors {
		c.Processors = append(c.Processors, processor{one.Name, one.NumberOfCores})
	}
	for _, one := range f.Disks {
		c.Disks = append(c.Disks, disk{one.Model, one.SerialNumber, one.Size / 1e6})
	}
	encrypted := map[string]string{}
	for _, one := range f.BitLocker {
		encrypted[one.DriveLetter] = encryptionStatus[one.ProtectionStatus != 0]
	}
	for _, one := range f.Volumes {
		c.Volumes = append(c.Volumes, volume{
			Letter: one.DeviceID, FileSystem: one.FileSystem, TotalMB: one.Size >> 20, FreeMB: one.FreeSpace >> 20,
			IsSystem: one.DeviceID == f.System.SystemDrive, Encrypted: encrypted[one.DeviceID],
		})
	}
	for _, one := range f.Antivirus {
		state := one.ProductState
		c.Antivirus = append(c.Antivirus, antivirus{one.DisplayName, state&antivirusEnabled != 0, state&antivirusOutdated == 0})
	}
	return nil
}
