# What the three years before the last days are made of. All of it is invented.
given: [Amira, Bruno, Clara, Daniel, Elif, Felix, Greta, Hugo, Ines, Jakob, Keiko, Lukas, Marta, Nils, Olga, Pavel, Rosa, Samir, Tessa, Victor]
family: [Arslan, Becker, Costa, Dubois, Eriksen, Fischer, Garcia, Horvat, Ito, Jansen, Kowalski, Laurent, Moreau, Nguyen, Okafor, Petrov, Richter, Silva]
# The first two whose code is free are taken.
branches:
  - {code: BER, title: Berlin, zone: Europe/Berlin}
  - {code: TOR, title: Torino, zone: Europe/Rome}
  - {code: GNT, title: Gent, zone: Europe/Brussels}
departments:
  - {en: "Sales", de: "Vertrieb"}
  - {en: "Billing", de: "Abrechnung"}
  - {en: "Production", de: "Fertigung"}
  - {en: "Purchasing", de: "Einkauf"}
  - {en: "Dispatch", de: "Versand"}
  - {en: "Personnel", de: "Personal"}
  - {en: "Engineering", de: "Konstruktion"}
remarks:
  - {en: "I am in room {room} until four.", de: "Ich bin bis vier in Raum {room}."}
  - {en: "My computer is {computer}.", de: "Mein Rechner ist {computer}."}
  - {en: "Please call before you come.", de: "Bitte vorher anrufen."}
  - {en: "We need it for the end of the month in {department}.", de: "Wir brauchen es in der Abteilung {department} zum Monatsende."}
  - {en: "Tomorrow I work from home.", de: "Morgen arbeite ich von zu Hause."}
replies:
  - {en: "Thank you, I am looking into it.", de: "Danke, ich sehe es mir an."}
  - {en: "I have taken this over and will let you know.", de: "Ich habe das übernommen und melde mich."}
  - {en: "May I connect to your screen later today?", de: "Darf ich mich später auf Ihren Bildschirm schalten?"}
notes:
  - {en: "Called, nobody in room {room}. Will try again.", de: "Angerufen, niemand in Raum {room}. Versuche es wieder."}
  - {en: "Looked at it together on {computer}.", de: "Gemeinsam an {computer} angesehen."}
  - {en: "Agreed on a time with {department}.", de: "Termin mit der Abteilung {department} vereinbart."}
  - {en: "We had the same last quarter.", de: "Dasselbe hatten wir im letzten Quartal."}
budgets:
  - {service: computers, amount: "48000.00", title: {en: Workplaces, de: Arbeitsplätze}}
  - {service: site-network, amount: "22000.00", title: {en: Lines and switches, de: Leitungen und Switches}}
matters:
  - service: accounts
    team: service-desk
    category: access
    title: {en: "Account locked on {computer}", de: "Konto an {computer} gesperrt"}
    description:
      en: "Since I changed my password I am locked out every few minutes."
      de: "Seit dem Passwortwechsel werde ich alle paar Minuten gesperrt."
    resolution:
      en: "The phone still tried the old password. Entered the new one and unlocked the account."
      de: "Das Telefon probierte noch das alte Passwort. Neues eingetragen, Konto entsperrt."
  - service: printing
    team: workplace
    category: hardware
    title: {en: "Paper jam in the printer near room {room}", de: "Papierstau im Drucker bei Raum {room}"}
    description: {en: "The display says tray 2, but no sheet is to be seen.", de: "Die Anzeige nennt Fach 2, aber es ist kein Blatt zu sehen."}
    resolution: {en: "Removed a label from the roller and cleaned it.", de: "Ein Etikett von der Walze entfernt und sie gereinigt."}
  - service: file-storage
    team: platform
    category: access
    kind: request
    title: {en: "Access to the folder of {department}", de: "Zugriff auf den Ordner {department}"}
    description:
      en: "I stand in for a colleague and have to read and write there."
      de: "Ich vertrete eine Kollegin und muss dort lesen und schreiben."
    resolution: {en: "The folder's owner agreed. Added to the group.", de: "Mit Zustimmung der Verantwortlichen in die Gruppe aufgenommen."}
  - service: computers
    team: workplace
    category: hardware
    title: {en: "Second screen stays dark on {computer}", de: "Zweiter Bildschirm an {computer} bleibt dunkel"}
    description: {en: "On the docking station only one screen wakes up.", de: "An der Dockingstation wacht nur ein Bildschirm auf."}
    resolution: {en: "Updated the firmware of the docking station.", de: "Firmware der Dockingstation aktualisiert."}
  - service: site-network
    team: network
    category: network
    title: {en: "Wireless network is slow in room {room}", de: "WLAN in Raum {room} ist langsam"}
    description:
      en: "Video calls freeze, mostly in the morning. By cable all is well."
      de: "Videoanrufe stocken, vor allem vormittags. Am Kabel geht alles."
    resolution: {en: "Moved the access point to a free channel.", de: "Den Zugangspunkt auf einen freien Kanal gelegt."}
  - service: exchange
    team: workplace
    category: mail
    title: {en: "Calendar of {department} shows old entries", de: "Kalender {department} zeigt alte Einträge"}
    description: {en: "Meetings that were moved still stand at their old time.", de: "Verschobene Termine stehen noch zur alten Zeit."}
    resolution: {en: "Removed the shared calendar and added it again.", de: "Den geteilten Kalender entfernt und neu eingebunden."}
  - service: computers
    team: service-desk
    category: software
    kind: request
    title: {en: "Drawing program for {computer}", de: "Zeichenprogramm für {computer}"}
    description: {en: "A supplier sends plans that I cannot open.", de: "Ein Lieferant schickt Pläne, die ich nicht öffnen kann."}
    resolution: {en: "Installed the viewer, which needs no licence.", de: "Den Betrachter eingerichtet, der keine Lizenz braucht."}
  - service: vpn
    team: network
    category: network
    title: {en: "No VPN from the hotel with {computer}", de: "Kein VPN aus dem Hotel mit {computer}"}
    description:
      en: "The client waits for a minute and reports a timeout."
      de: "Das Programm wartet eine Minute und meldet eine Zeitüberschreitung."
    resolution: {en: "The hotel blocks UDP. Switched the profile to TCP.", de: "Das Hotel sperrt UDP. Das Profil auf TCP umgestellt."}
  - service: file-storage
    team: platform
    category: storage
    kind: request
    title: {en: "Restore a workbook of {department}", de: "Arbeitsmappe der Abteilung {department} wiederherstellen"}
    description: {en: "It was overwritten yesterday afternoon.", de: "Sie wurde gestern Nachmittag überschrieben."}
    resolution: {en: "Put the version of the night before beside it.", de: "Den Stand der Nacht davor daneben abgelegt."}
  - service: phones
    team: workplace
    category: hardware
    title: {en: "Phone in room {room} does not ring", de: "Telefon in Raum {room} klingelt nicht"}
    description: {en: "Callers reach the voicemail at once.", de: "Anrufer landen sofort auf dem Anrufbeantworter."}
    resolution: {en: "A diversion from the holidays was still on.", de: "Eine Umleitung aus dem Urlaub war noch aktiv."}
  - service: exchange
    team: service-desk
    category: security
    title: {en: "Suspicious invoice sent to {department}", de: "Verdächtige Rechnung an {department}"}
    description:
      en: "The sender looks like our carrier, but the bank account is new."
      de: "Der Absender sieht aus wie unsere Spedition, aber das Konto ist neu."
    resolution:
      en: "It was forged. Removed it from all mailboxes and blocked the domain."
      de: "Sie war gefälscht. Aus allen Postfächern entfernt und die Domain gesperrt."
  - service: computers
    team: workplace
    category: hardware
    title: {en: "Battery of {computer} lasts an hour", de: "Akku von {computer} hält eine Stunde"}
    description: {en: "It switches off at thirty percent without a warning.", de: "Er schaltet bei dreißig Prozent ohne Warnung ab."}
    resolution: {en: "Brightline replaced the battery under warranty.", de: "Brightline hat den Akku auf Garantie getauscht."}
  - service: accounts
    team: service-desk
    category: access
    kind: request
    title: {en: "Account for a trainee in {department}", de: "Konto für ein Praktikum in der Abteilung {department}"}
    description: {en: "For three months, with mail and the department's folder.", de: "Für drei Monate, mit Mail und dem Ordner der Abteilung."}
    resolution: {en: "Made the account with an end date.", de: "Das Konto mit Ablaufdatum angelegt."}
  - service: file-storage
    team: platform
    category: storage
    title: {en: "Drive of {department} is full", de: "Laufwerk {department} ist voll"}
    description: {en: "Nobody can save anything.", de: "Niemand kann mehr speichern."}
    resolution: {en: "Moved old scans to the archive and raised the quota.", de: "Alte Scans ins Archiv verschoben und das Kontingent erhöht."}
changes:
  - service: file-storage
    team: platform
    title: {en: "Update the file servers", de: "Dateiserver aktualisieren"}
    description: {en: "Security updates are due.", de: "Sicherheitsupdates stehen an."}
    resolution: {en: "All shares were back after the restart.", de: "Alle Freigaben waren nach dem Neustart wieder da."}
  - service: site-network
    team: network
    title: {en: "Replace an access point", de: "Einen Zugangspunkt tauschen"}
    description: {en: "The old model gets no more updates.", de: "Das alte Modell bekommt keine Updates mehr."}
    resolution: {en: "Reception was measured in all rooms.", de: "Der Empfang wurde in allen Räumen gemessen."}
  - service: printing
    team: workplace
    title: {en: "Roll out printer drivers", de: "Druckertreiber verteilen"}
    description: {en: "The maker has mended faults.", de: "Der Hersteller hat Fehler behoben."}
    resolution: {en: "Test pages came out on every floor.", de: "Testseiten kamen auf jeder Etage."}
backed_out: {en: "The test failed, so we went back.", de: "Der Test schlug fehl, daher zurückgenommen."}
praise:
  - {en: "Quick, thank you.", de: "Schnell, danke."}
  - {en: "", de: ""}
complaint: {en: It took too long., de: Das hat zu lange gedauert.}
