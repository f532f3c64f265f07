# Standardwerte für Auswirkung und Dringlichkeit, damit jedes neue Ticket eine Priorität und eine Fälligkeit hat. Die Schlüssel stehen in priorities.yaml.
impact: "3"
urgency: "2"
