// Loads a Compose project as `docker compose` does.

export { commandWords } from './command-words.js';
export { ComposeError } from './error.js';
export type { ProjectFiles } from './file-reader.js';
export { goDuration } from './go-duration.js';
export { GO_YAML, VALUES_MAX } from './go-yaml.js';
export { COMPOSE_FILES, type LoadedProject, loadProject, withOverride } from './load.js';
export { containerNameOf, imageOf, isJob, mapNamed, NAMESPACE_KEYS, replicasOf, serviceIn } from './model.js';
export type { Attachment, Condition, FileSource, FileUse, Hook, Mount, Named, Network, Port, Project,
  Project as ComposeProject, Service, Service as ComposeService } from './model.js';
export { readMount } from './mount.js';
export { baseOf, folderOf, resolved } from './path.js';
export { isRemote } from './short-forms.js';
export { startOrder, withDependencies } from './start-order.js';
export { decodeText, flawAt } from './text/decode.js';
export { readYaml } from './text/yaml-documents.js';
export { nanosecondsOf } from './units.js';
export { writtenProject } from './written.js';
