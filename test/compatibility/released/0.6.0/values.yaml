# Sets the values that this release added. Strings contain "given", so that they can be found in the output.
global: { imageRegistry: given-mirror.example/hub }
notifications: { type: alertmanager, body: null, alertAfter: 7m, labels: [given-team] }
config:
  budgets: { maxRunningBackups: 3 }
deadlines: { podSeconds: 170, jobSeconds: 270, startingSeconds: 370 }
caBundle: { configMap: given-ca, key: given-ca.crt }
rbac: { aggregateToView: true }
backups:
  pods: { workStorageClass: given-work-class }
