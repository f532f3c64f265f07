package command

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"holdfast/app/node/daemon"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// commandsWithoutFolder use no data folder, or choose it themselves.
var commandsWithoutFolder = []string{
	"help", "completion", cobra.ShellCompRequestCmd, "version", "openapi", "runbook", "node", "service check", "service install",
	"service uninstall", "firewall",
}

// personalCommands use the service's data folder only if --data names it. The empty name is the window.
var personalCommands = []string{"", "serve", "init", "join", "inventory", "remove-data"}

// commandsReadingRecoveryKey take the key from --recovery-key. The others write to that file.
var commandsReadingRecoveryKey = []string{"invite", "recover", "restore"}

// isOneOf reports whether a command, or one that it is a subcommand of, has one of the names.
func isOneOf(c *cobra.Command, names ...string) bool {
	path := strings.TrimSpace(strings.TrimPrefix(c.CommandPath(), c.Root().Name()))
	return slices.ContainsFunc(names, func(name string) bool { return path == name || strings.HasPrefix(path, name+" ") })
}

// serviceSettingsFile returns the path at which this computer's service has its settings, if there is a service.
func serviceSettingsFile(e *environment) string {
	return cmp.Or(os.Getenv(settingsVariable), e.Service.Settings)
}

// prepareDataFolder runs before every command. If the command works on the service's data folder, it continues as the folder's owner,
// after reading the secrets that may be in root's own files.
func prepareDataFolder(e *environment, c *cobra.Command) error {
	if isSelfTest, _ := c.Flags().GetBool(selfTestFlag); isSelfTest || isOneOf(c, commandsWithoutFolder...) {
		return nil
	}
	isService, err := selectServiceFolder(e, c)
	if err != nil {
		return err
	}
	e.isService = isService
	if err := readPassphraseFile(e); err != nil || !isService {
		return err
	}
	if flag := c.Flags().Lookup("recovery-key"); flag != nil && flag.Changed && isOneOf(c, commandsReadingRecoveryKey...) {
		key, err := readRecoveryKey(flag.Value.String())
		if err != nil {
			return err
		}
		if err := flag.Value.Set(key); err != nil {
			return err
		}
	}
	e.asServiceUser, err = daemon.BecomeOwner(e.data)
	return err
}

// selectServiceFolder reports whether a command works on the service's data folder, and then applies the settings that it shares with
// the node. That folder is the default for a user who has no site of their own.
func selectServiceFolder(e *environment, c *cobra.Command) (bool, error) {
	settings, err := loadSettings(serviceSettingsFile(e))
	folder := settingValue(settings, "data")
	if errors.Is(err, fs.ErrNotExist) && os.Getenv(settingsVariable) == "" {
		err = nil // no service is installed, but the environment may name a node's folder
	} else {
		folder = cmp.Or(folder, e.Service.Data)
	}
	isDefault := !c.Flags().Changed("data") && (isOneOf(c, "service") || !isOneOf(c, personalCommands...) && !hasSite(e.data))
	switch {
	case isDefault && errors.Is(err, fs.ErrPermission):
		return false, fault.Wrap(err, fault.Forbidden, "command.service", i18n.T(
			"daemon.needsSudo",
			"Holdfast is installed as a service on this computer. Run the command with sudo or as an administrator, or specify another folder with --data.",
		))
	case isDefault && err != nil:
		return false, err
	case folder == "" || !isDefault && !isSameFolder(e.data, folder):
		return false, nil
	}
	e.data = folder
	for _, setting := range settings {
		if setting.Name == "passphrase-file" || isOneOf(c, "rejoin") && (setting.Name == "listen" || setting.Name == "advertise") {
			if err := applySetting(c.Flags(), setting); err != nil {
				return false, err
			}
		}
	}
	return true, applyNetworkSettings(e, settings)
}

// applyNetworkSettings makes a command that opens a stopped node's folder announce it to other devices as the service does.
func applyNetworkSettings(e *environment, settings []daemon.Setting) error {
	flags := pflag.NewFlagSet("network", pflag.ContinueOnError)
	flags.StringSliceVar(&e.advertise, "advertise", nil, "")
	flags.BoolVar(&e.noMDNS, "no-mdns", false, "")
	for _, setting := range settings {
		if flags.Lookup(setting.Name) == nil {
			continue
		}
		if err := applySetting(flags, setting); err != nil {
			return err
		}
	}
	return checkAddresses(e.advertise)
}

// isSameFolder reports whether two paths lead to one folder, which need not exist yet.
func isSameFolder(a, b string) bool {
	first, firstErr := os.Stat(a)
	second, secondErr := os.Stat(b)
	return filepath.Clean(a) == filepath.Clean(b) || firstErr == nil && secondErr == nil && os.SameFile(first, second)
}

// serviceUserNotice explains why root was refused access to a file.
var serviceUserNotice = i18n.T(
	"daemon.serviceUser", "The command ran with the permissions of the service. Use /var/backups/holdfast to exchange files with it.",
)
