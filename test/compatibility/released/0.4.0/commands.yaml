notify:
  - exit 0
  - exit 1
  - exit 3
  - exit 64
