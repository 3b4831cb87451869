/** Must equal `version` in package.json, which is not part of the bundle. */
export const VERSION = '0.13.0';
