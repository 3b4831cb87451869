backups: { claim: given-claim, classes: { sqlite: null } }
