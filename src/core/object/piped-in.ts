/** The end of a hint that suggests piping rendered manifests into a command. */
export const PIPE_HINT = '| minutehand COMMAND -f -';
