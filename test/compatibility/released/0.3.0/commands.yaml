diff:
  - --trailers-from
explain:
  - --history
run:
  - --parameter
  - --wait
status:
  - --history
verify:
  - --parameter
