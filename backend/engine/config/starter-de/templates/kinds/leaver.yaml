label: Austritt
kind: request
description: Checkliste für den Austritt. Sie wird automatisch erstellt, wenn eine Person deaktiviert wird.
fields:
  title: "Austritt: "
  category: access
tags: [offboarding]
tasks:
  - title: Alle Konten schließen
  - title: Geräte, Schlüssel und Ausweis zurücknehmen
  - title: Postfach, Dateien und offene Vorgänge übergeben
  - title: Lizenzen freigeben
