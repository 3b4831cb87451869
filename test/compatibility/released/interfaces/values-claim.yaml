backups: { bucket: "", claim: given-claim, classes: { sqlite: null } }
