/** German translations of the server's messages about inactive people, reassigned approvals and attested records. */
export const accessSentences: Record<string, string> = {
  'Your account is inactive, so you cannot change anything. Ask an administrator to reactivate it.':
    'Ihr Konto ist inaktiv, daher können Sie nichts ändern. Bitten Sie die Administration, es wieder zu aktivieren.',
  'Your account is inactive, so this device no longer syncs. Unsynced work goes to review. Ask an administrator.':
    'Ihr Konto ist inaktiv, daher synchronisiert dieses Gerät nicht mehr. Noch nicht synchronisierte Arbeit geht in die Prüfung. Wenden Sie sich an die Administration.',
  'The person of this device is inactive and cannot change records. The device continues to serve the site as a sync node.':
    'Die Person dieses Geräts ist inaktiv und kann keine Datensätze ändern. Das Gerät dient dem Standort weiterhin als Knoten.',
  'The author of this edit is inactive. Review the edit and apply it in your own name if it is correct.':
    'Diese Änderung stammt von einer inaktiven Person. Prüfen Sie die Änderung und übernehmen Sie sie in Ihrem Namen, wenn sie richtig ist.',
  'No device can be enrolled for an inactive person. Reactivate the person first.':
    'Für eine inaktive Person kann kein Gerät aufgenommen werden. Aktivieren Sie die Person zuerst wieder.',
  'The assignee is inactive. Choose an active person.':
    'Die zugewiesene Person ist inaktiv. Wählen Sie eine aktive Person.',
  'This approval is no longer pending. Check who the record is waiting for now.':
    'Diese Genehmigung steht nicht mehr aus. Prüfen Sie, auf wen der Datensatz jetzt wartet.',
  'The approval was reassigned before this answer arrived.':
    'Die Genehmigung wurde neu zugewiesen, bevor diese Antwort eintraf.',
  'This risk was accepted with its current owner, review date and reason. Reopen it before you change them.':
    'Dieses Risiko wurde mit der aktuellen verantwortlichen Person, dem Prüfdatum und der Begründung akzeptiert. Öffnen Sie es wieder, bevor Sie diese ändern.',
  'The new approver must be an active person.': 'Die neue genehmigende Person muss aktiv sein.',
  'Nobody can approve their own request. Choose another person.':
    'Niemand kann die eigene Anfrage genehmigen. Wählen Sie eine andere Person.',
  'This person is already an approver in the same group. Choose another person.':
    'Diese Person genehmigt bereits in derselben Gruppe. Wählen Sie eine andere Person.',
  'This answer cannot be given in the name of another person.':
    'Diese Antwort kann nicht im Namen einer anderen Person gegeben werden.',
  'This ticket already has a rating. Only the requester can change it.':
    'Dieses Ticket hat bereits eine Bewertung. Nur die anfragende Person kann sie ändern.',
  'Only the person who recorded this control test can change it. Record a new test instead.':
    'Nur die Person, die diesen Kontrolltest erfasst hat, kann ihn ändern. Erfassen Sie stattdessen einen neuen Test.',
  'Only the author of this finding or the owner of its audit can regrade, move or archive it.':
    'Nur wer diese Feststellung erfasst hat oder das Audit verantwortet, kann sie neu einstufen, verschieben oder archivieren.',
  'This risk was decided with its current score. Reopen it before you change the score.':
    'Über dieses Risiko wurde mit seiner jetzigen Bewertung entschieden. Öffnen Sie es wieder, bevor Sie die Bewertung ändern.',
  'Only the person who recorded this proof can change it. Add a note instead.':
    'Nur die Person, die diesen Nachweis erfasst hat, kann ihn ändern. Schreiben Sie stattdessen eine Notiz.',
};
