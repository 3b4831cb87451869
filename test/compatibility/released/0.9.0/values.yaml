# Sets the values that this release added. Strings contain "given", so that they can be found in the output.
notifications: { summary: "0 8 * * 1" }
