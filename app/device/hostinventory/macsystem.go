package hostinventory

import (
	"cmp"
	"encoding/json"
	"errors"
	"strings"
)

// macProfile is the output of system_profiler -json.
type macProfile struct {
	Hardware []struct {
		Name     string `json:"machine_name"`
		Model    string `json:"machine_model"`
		Serial   string `json:"serial_number"`
		UUID     string `json:"platform_UUID"`
		Chip     string `json:"chip_type"` // on Apple silicon
		CPU      string `json:"cpu_type"`  // on Intel
		Firmware string `json:"boot_rom_version"`
	} `json:"SPHardwareDataType"`
	Software []struct {
		System string `json:"os_version"`
		Kernel string `json:"kernel_version"`
	} `json:"SPSoftwareDataType"`
	Volumes []struct {
		Mount      string `json:"mount_point"`
		FileSystem string `json:"file_system"`
		Size       int64  `json:"size_in_bytes"`
		Free       int64  `json:"free_space_in_bytes"`
		Drive      struct {
			Name string `json:"device_name"`
		} `json:"physical_drive"`
	} `json:"SPStorageDataType"`
	Applications []struct {
		Name    string `json:"_name"`
		Version string `json:"version"`
		Path    string `json:"path"`
	} `json:"SPApplicationsDataType"`
}

// collectMacOS reads System Information. It leaves out the applications that are part of macOS.
func collectMacOS(h host, c *content) error {
	text, err := h.run(
		"/usr/sbin/system_profiler", "-json", "SPHardwareDataType", "SPSoftwareDataType", "SPStorageDataType", "SPApplicationsDataType",
	)
	if err != nil {
		return err
	}
	var profile macProfile
	if err := json.Unmarshal([]byte(text), &profile); len(profile.Hardware) == 0 { // a value of another type skips only that value
		return cmp.Or(err, errors.New("system_profiler reports no hardware"))
	}
	mac := profile.Hardware[0]
	c.BIOS = bios{Manufacturer: "Apple", Model: mac.Name + " (" + mac.Model + ")", Serial: mac.Serial, Version: mac.Firmware}
	c.Hardware.UUID, c.Hardware.Chassis, c.Hardware.Hypervisor = mac.UUID, "Desktop", c.BIOS.hypervisor()
	if strings.Contains(mac.Name, "Book") {
		c.Hardware.Chassis = "Laptop"
	}
	c.Hardware.MemoryMB = leadingNumber(h.output("/usr/sbin/sysctl", "-n", "hw.memsize")) >> 20
	c.Hardware.User = h.output("/usr/bin/stat", "-f", "%Su", "/dev/console")
	c.Processors = []processor{{cmp.Or(mac.Chip, mac.CPU), leadingNumber(h.output("/usr/sbin/sysctl", "-n", "hw.physicalcpu"))}}
	for _, software := range profile.Software {
		c.System.Name, c.System.Kernel = software.System, software.Kernel
	}
	for _, one := range profile.Volumes {
		mounted := volume{Mount: one.Mount, FileSystem: one.FileSystem, TotalMB: one.Size >> 20, FreeMB: one.Free >> 20}
		if one.Mount == "/" {
			c.Disks = []disk{{Model: one.Drive.Name, SizeMB: one.Size / 1e6}}
			if status := h.output("/usr/bin/fdesetup", "status"); status != "" {
				mounted.Encrypted = encryptionStatus[strings.HasPrefix(status, "FileVault is On")]
			}
		}
		c.Volumes = append(c.Volumes, mounted)
	}
	for _, application := range profile.Applications {
		if !strings.HasPrefix(application.Path, "/System/") {
			c.Programs = append(c.Programs, program{Name: application.Name, Version: application.Version})
		}
	}
	return nil
}
