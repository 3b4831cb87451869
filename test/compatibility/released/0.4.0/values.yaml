# Sets the values that this release added. Strings contain "given", so that they can be found in the output.
tenants: { enabled: true }
config:
  repository:
    charts:
      - path: given-chart
        values: [given-values.yaml]
        set: [tag=given-tag]
        releaseName: given-release
        namespace: given-namespace
  forecastKinds:
    - group: given.example
      version: v1
      kind: Forgiven
      plural: forgivens
      expressions: [{ cron: spec.given.schedule }]
      backups:
        references: [{ role: source, path: spec.given.claim }]
        retention:
          latest: spec.given.latest
          hourly: spec.given.hourly
          daily: spec.given.daily
          weekly: spec.given.weekly
          monthly: spec.given.monthly
          yearly: spec.given.yearly
          age: spec.given.age
backups:
  classes:
    given-mysql: { type: mysql, image: registry.example/given-mysql }
