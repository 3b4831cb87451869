/** Path segments that describe the layout of a repository, and not one of its clusters. */
const LAYOUT =
  /^(?:kubernetes|k8s|gitops|clusters?|flux(?:-system)?|argo-?cd|apps?|config|overlays|envs|environments)$/;

/** Shortens a target's name: `kubernetes/main/flux/cluster` gives `main`, and `argocd@east` gives `east`. */
export function shortTargetName(name: string): string {
  const [path = '', destination] = name.split('@');
  const segments = path.replace(/(?:values-)?([^/]+)\.ya?ml$/, '$1').split('/');
  return destination ?? (segments.filter((segment) => !LAYOUT.test(segment)).join('/') || name);
}

/** Returns a function that gives an item the short name of its target, unless two targets would then look alike. */
export function targetShortener(
  items: readonly { readonly target?: string | undefined }[],
): <T extends { readonly target?: string | undefined }>(item: T) => T {
  const names = Map.groupBy(new Set(items.flatMap(({ target }) => target ?? [])), shortTargetName);
  return (item) => {
    const target = item.target && shortTargetName(item.target);
    return target && names.get(target)?.length === 1 ? { ...item, target } : item;
  };
}
