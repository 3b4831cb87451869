config: { notifications: { sinks: [] } }
notifications:
  existingSecret: given-sinks-secret
  defaultSink: false
  sinks:
    - { name: given-pager, type: pagerduty, urlEnv: PAGER, selector: tier=given }
    - { name: given-chat, type: slack, urlEnv: CHAT }
