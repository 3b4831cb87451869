next:
  - --output=wide
simulate:
  - --output=wide
get:
  - --output=wide
adopt:
  - --output=wide
status:
  - --output=wide
coverage:
  - --output=wide
import:
  - --output=wide
restore:
  - --backup-first
  - --lost
download:
  - --as
  - --before
  - --cluster
  - --config
  - --context
  - --help
  - --kubeconfig
  - --namespace
  - --no-color
  - --now
  - --output
  - --output=json
  - --output=text
  - --output=yaml
  - --source
  - --to
  - --user
  - --writer
  - -h, --help
  - -n, --namespace
  - -o, --output
  - exit 0
  - exit 1
  - exit 64
delete:
  - --as
  - --cluster
  - --config
  - --context
  - --dry-run
  - --dry-run=client
  - --dry-run=server
  - --help
  - --kubeconfig
  - --namespace
  - --no-color
  - --now
  - --output
  - --output=json
  - --output=text
  - --output=wide
  - --output=yaml
  - --plan
  - --source
  - --user
  - --yes
  - -h, --help
  - -n, --namespace
  - -o, --output
  - -y, --yes
  - exit 0
  - exit 1
  - exit 3
  - exit 64
