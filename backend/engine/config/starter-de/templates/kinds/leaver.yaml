label: Austritt
kind: request
description: Was zu tun ist, wenn jemand geht. Entsteht von selbst, wenn eine Person inaktiv wird.
fields:
  title: "Austritt: "
  category: access
tags: [offboarding]
tasks:
  - title: Alle Konten schließen
  - title: Geräte, Schlüssel und Ausweis zurücknehmen
  - title: Postfach, Dateien und offene Arbeit übergeben
  - title: Lizenzen freigeben
