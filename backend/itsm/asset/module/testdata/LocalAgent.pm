# Loaded before Debian's inventory agents, this limits them to modules that only read the local computer, and keeps their state in the
# working directory. Their other modules query DNS, SSH, CUPS and hypervisors.
package LocalAgent;

use strict;
use warnings;
no warnings qw(once redefine);

if ($0 =~ /fusioninventory/) {
    unshift @INC, '/usr/share/fusioninventory/lib';
    require setup;
    $setup::setup{vardir} = '.';
    require Net::Domain;
    *Net::Domain::hostfqdn = sub { 'localhost' };
    *Net::Domain::hostdomain = sub { '' };
    require FusionInventory::Agent::Task;
    *FusionInventory::Agent::Task::getModules = sub {
        map { "FusionInventory::Agent::Task::Inventory::$_" } qw(
            AccessLog Generic Generic::Hostname Generic::Softwares Generic::Softwares::Deb
            Linux Linux::Memory Linux::Distro Linux::Distro::OSRelease
        );
    };
} else {
    $INC{"Ocsinventory/Agent/$_.pm"} = __FILE__ for qw(Modules/Download Modules/SnmpScan Backend/ModuleToLoad);
    @Ocsinventory::Agent::Backend::ModuleToLoad::list = map { "Ocsinventory::Agent::Backend::$_" } qw(
        AccessLog DeviceID OS::Generic OS::Generic::Hostname OS::Generic::Packaging OS::Generic::Packaging::Deb
        OS::Linux OS::Linux::Mem OS::Linux::Distro::OSRelease
    );
}

1;
