package hostinventory

import "strings"

// message is the subset of GLPI's inventory schema that Holdfast writes.
type message struct {
	DeviceID string   `json:"deviceid"`
	Action   string   `json:"action"`
	ItemType string   `json:"itemtype"`
	Partial  bool     `json:"partial"`
	Content  *content `json:"content"`
}

type content struct {
	Client    string `json:"versionclient"`
	AccessLog struct {
		Date string `json:"logdate"`
	} `json:"accesslog"`
	Hardware struct {
		Name       string `json:"name"`
		UUID       string `json:"uuid,omitempty"`
		Chassis    string `json:"chassis_type,omitempty"`
		Hypervisor string `json:"vmsystem,omitempty"`
		MemoryMB   int64  `json:"memory,omitempty"`
		User       string `json:"lastloggeduser,omitempty"`
	} `json:"hardware"`
	BIOS   bios `json:"bios,omitzero"`
	System struct {
		Name    string `json:"full_name,omitempty"`
		Version string `json:"version,omitempty"`
		Kernel  string `json:"kernel_version,omitempty"`
		Zone    struct {
			Name   string `json:"name"`
			Offset string `json:"offset"`
		} `json:"timezone"`
	} `json:"operatingsystem"`
	Processors []processor `json:"cpus,omitempty"`
	Disks      []disk      `json:"storages,omitempty"`
	Volumes    []volume    `json:"drives,omitempty"`
	Networks   []adapter   `json:"networks,omitempty"`
	Antivirus  []antivirus `json:"antivirus,omitempty"`
	Programs   []program   `json:"softwares,omitempty"`
}

type bios struct {
	Manufacturer string `json:"smanufacturer,omitempty"`
	Model        string `json:"smodel,omitempty"`
	Serial       string `json:"ssn,omitempty"`
	Tag          string `json:"assettag,omitempty"`
	Version      string `json:"bversion,omitempty"`
}

type processor struct {
	Name  string `json:"name"`
	Cores int64  `json:"core,omitempty"`
}

type disk struct {
	Model  string `json:"model"`
	Serial string `json:"serial,omitempty"`
	SizeMB int64  `json:"disksize"`
}

type volume struct {
	Mount      string `json:"type,omitempty"`
	Letter     string `json:"letter,omitempty"`
	FileSystem string `json:"filesystem,omitempty"`
	TotalMB    int64  `json:"total"`
	FreeMB     int64  `json:"free"`
	IsSystem   bool   `json:"systemdrive,omitempty"`
	Encrypted  string `json:"encrypt_status,omitempty"` // empty if unknown
}

type adapter struct {
	Name    string `json:"description"`
	MAC     string `json:"mac,omitempty"`
	IPv4    string `json:"ipaddress,omitempty"`
	IPv6    string `json:"ipaddress6,omitempty"`
	Status  string `json:"status"`
	Virtual bool   `json:"virtualdev"`
}

type antivirus struct {
	Name    string `json:"name"`
	Enabled bool   `json:"enabled"`
	Current bool   `json:"uptodate"`
}

type program struct {
	Name      string `json:"name"`
	Version   string `json:"version,omitempty"`
	Publisher string `json:"publisher,omitempty"`
}

// encryptionStatus holds the values of volume.Encrypted.
var encryptionStatus = map[bool]string{true: "Yes", false: "No"}

// chassisNames are the SMBIOS enclosure types that reveal an asset class.
var chassisNames = map[int64]string{
	3: "Desktop", 4: "Low Profile Desktop", 6: "Mini Tower", 7: "Tower", 8: "Portable", 9: "Laptop", 10: "Notebook", 13: "All in One",
	14: "Sub Notebook", 17: "Main Server Chassis", 23: "Rack Mount Chassis", 28: "Blade", 30: "Tablet", 31: "Convertible",
	32: "Detachable", 35: "Mini PC",
}

// hypervisor returns the virtualisation system that the firmware names, or "".
func (b bios) hypervisor() string {
	for _, known := range [][2]string{
		{"vmware", "VMware"}, {"virtualbox", "VirtualBox"}, {"qemu", "QEMU"}, {"kvm", "QEMU"}, {"hvm domu", "Xen"},
		{"parallels", "Parallels"}, {"apple virtual", "Apple"}, {"virtual machine", "Hyper-V"}, {"amazon ec2", "Amazon EC2"},
		{"compute engine", "Google Compute Engine"}, {"openstack", "OpenStack"},
	} {
		if strings.Contains(strings.ToLower(b.Manufacturer+" "+b.Model), known[0]) {
			return known[1]
		}
	}
	return ""
}
