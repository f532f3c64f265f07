# Exporte, die Suche nach personenbezogenen Daten und Auditpakete erfordern die Berechtigungen aus den Rollen.
require_permission: true
