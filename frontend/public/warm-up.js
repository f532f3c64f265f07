// This runs while the interface's script is still being transferred. A browser loads its locale and time zone data at their first use,
// which would otherwise delay that script.
new Intl.DateTimeFormat(undefined, { timeZone: 'UTC' }).format();
new Intl.DateTimeFormat().resolvedOptions();
