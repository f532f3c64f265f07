# The staff, in addition to the site's founder. Their email addresses use a reserved domain, so they cannot receive email.
- key: mara
  kind: person
  fields: {title: Mara Lindqvist, login: mara, email: mara.lindqvist@example.org,
    emergency_phone: "+49 30 5550 141", contact_confirmed_at: -20, team: "@network", roles: [technician]}
- key: tomas
  kind: person
  fields: {title: Tomás Ferreira, login: tomas, email: tomas.ferreira@example.org,
    emergency_phone: "+49 30 5550 142", contact_confirmed_at: -45, team: "@service-desk", roles: [technician]}
- key: jonas
  kind: person
  fields: {title: Jonas Weber, login: jonas, email: jonas.weber@example.org,
    emergency_phone: "+49 30 5550 143", contact_confirmed_at: -200, team: "@network", roles: [service-owner]}
- key: nadia
  kind: person
  fields: {title: Nadia Haddad, login: nadia, email: nadia.haddad@example.org, phone: "+49 30 5550 112", roles: [requester]}
- key: emil
  kind: person
  fields: {title: Emil Novák, login: emil, email: emil.novak@example.org, phone: "+49 30 5550 127", roles: [requester]}
- key: sofia
  kind: person
  fields: {title: Sofia Rossi, login: sofia, email: sofia.rossi@example.org, phone: "+49 30 5550 101", roles: [requester]}
