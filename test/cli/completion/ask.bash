# The start-up file of an interactive bash. It prints the completions for the first tab, then exits.
PS1=
source <(minutehand completion bash)
probe() {
  _minutehand
  printf '\nOFFER:%s' "${COMPREPLY[@]}"
  echo
  exit
}
complete -F probe minutehand
