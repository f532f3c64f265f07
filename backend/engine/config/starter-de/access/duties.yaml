# Funktionstrennung. Wenn Sie allein arbeiten, schalten Sie diese Regeln aus, denn jede erfordert eine zweite Person.
change_approval: true # Wer einen Change umsetzt, genehmigt ihn nicht allein.
access_grants: true # Niemand genehmigt oder erfasst die eigene Zugriffsberechtigung.
