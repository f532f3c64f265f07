# What a new ticket has where nobody says otherwise, so that each has a priority and a due time. The keys are those of priorities.yaml.
impact: "3"
urgency: "2"
