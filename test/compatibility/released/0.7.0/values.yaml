# Sets the values that this release added. Strings contain "given", so that they can be found in the output.
backups:
  classes:
    mongodb: { image: "given-mongo:{version}" }
