/** A placeholder that another tool, such as Flux or Helm, substitutes. */
export interface Placeholder {
  readonly what: string;
  readonly why: string;
  readonly fix: string;
}

const TEMPLATE = /\{\{.*?(?:\}\}|$)|\{%.*?(?:%\}|$)/s;
/** Flux's postBuild and envsubst; `$(NAME)` is Kubernetes' own and `$${NAME}` is escaped. */
const VARIABLE = /(?<!\$)\$\{[A-Za-z_][^}]*\}?/s;
const SHOWN_LENGTH = 60;

const NOT_YET = 'manifests must have all values substituted, as when they are applied';

function cut(text: string): string {
  return text.length > SHOWN_LENGTH ? `${text.slice(0, SHOWN_LENGTH - 1)}…` : text;
}

export function placeholderIn(text: string): Placeholder | undefined {
  const template = TEMPLATE.exec(text)?.[0];
  if (template !== undefined) {
    return {
      what: `the template ${cut(template)}`,
      why: NOT_YET,
      fix: `render first, for example \`helm template CHART ${PIPE_HINT}\``,
    };
  }
  const variable = VARIABLE.exec(text)?.[0];
  if (variable === undefined) return undefined;
  return {
    what: `the variable ${cut(variable)}`,
    why: NOT_YET,
    fix: `substitute it first, for example \`flux build kustomization NAME --path DIR ${PIPE_HINT}\`, or with \`flux envsubst\``,
  };
}

/** The end of a hint that suggests piping rendered manifests into a command. */
export const PIPE_HINT = '| minutehand COMMAND -f -';
