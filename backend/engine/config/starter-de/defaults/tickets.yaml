# Was ein neues Ticket hat, wenn niemand etwas anderes sagt: So hat jedes eine Priorität und eine Frist. Die Schlüssel stehen in priorities.yaml.
impact: "3"
urgency: "2"
