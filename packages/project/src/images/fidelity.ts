// What runs for a service: its real image, or something in its place.

import { type ImageKind, STAND_INS, catalogueImage, imageKindOf, parseReference } from '@netreel/engine';
import type { ContainerState } from '@netreel/explore';
import { type CaveatGroup, standInsOf } from '@netreel/views';

export type Fidelity = ImageKind | 'stand-in';

export interface ServiceImage {
  readonly service: string;
  readonly image: string;
  readonly id: string;
  readonly kind: Fidelity;
}

/** The images of these servers have no entry among the stand-ins, but their imitations speak no SQL. */
const WITHOUT_PROTOCOL = ['mysql', 'mariadb'];
const SHORT_ID = 'sha256:'.length + 12;

/** What a run got for each service, by the services' names. */
export function serviceImagesOf(containers: readonly ContainerState[], caveats: readonly CaveatGroup[]):
  ServiceImage[] {
  return [...new Set(containers.map(({ service }) => service))].sort().map((service) => {
    const own = containers.filter((each) => each.service === service);
    const { name, id, kind } = own.at(-1)!.image;
    return { service, image: name, id, kind: standInsOf(caveats, own).length > 0 ? 'stand-in' : kind };
  });
}

/** What a lab with `images: any` would get for a name. */
export function simulatedFidelity(image: string): Fidelity {
  const { repository } = parseReference(image);
  const row = catalogueImage(image, true)?.row;
  const isStandIn = row === undefined || WITHOUT_PROTOCOL.includes(repository)
    || STAND_INS.some(({ names, programs }) => names.includes(repository) && programs === undefined);
  return isStandIn ? 'stand-in' : imageKindOf(row);
}

export function describeImage({ image, id, kind }: ServiceImage): string {
  switch (kind) {
    case 'real': return `${image} (${id.slice(0, SHORT_ID)})`;
    case 'runtime': return 'your code on Netreel\'s own runtime';
    case 'imitation': return `an imitation of ${image}`;
    case 'stand-in': return `a stand-in for ${image}`;
  }
}
