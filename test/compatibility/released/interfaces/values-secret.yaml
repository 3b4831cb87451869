notifications: { type: alertmanager, existingSecret: given-sink-secret, labels: [given-team] }
heartbeat: { existingSecret: given-heartbeat-secret }
