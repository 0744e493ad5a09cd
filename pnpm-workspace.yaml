packages:
  - packages/*/*
  - services/*
  - test/lint
  - test/full/*
  # Packages of users, fetched when somebody runs that test.
  - '!test/full/node-packages'
# No package runs an install script: each brings its binaries along, or works without them.
allowBuilds:
  '@parcel/watcher': false
  '@swc/core': false
  cpu-features: false
  esbuild: false
  koffi: false
  protobufjs: false
  ssh2: false
saveExact: true
engineStrict: true
# Where a package comes from is the registry's business of whoever installs it.
lockfileIncludeTarballUrl: false
updateNotifier: false
overrides:
  # It needs the compiler's JavaScript interface, which the native compiler does not have.
  'dts-bundle-generator>typescript': 'npm:typescript@6.0.3'
  # BullMQ only encodes with msgpackr, and this addon speeds up decoding.
  'msgpackr>msgpackr-extract': '-'
