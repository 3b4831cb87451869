# A trial rejects several earlier values, so this file is applied alone.
suspend: true
config: { namespaces: [given-trial] }
backups: { bucket: given-bucket }
