// Which certificates a program trusts if it says nothing: those of its container, and what `NODE_EXTRA_CA_CERTS` adds.
// Node's own list and that of the machine are of no use here: no program of the simulation has their keys.

import type { Binding } from '../internals/foreign.js';
import type { NodeProcess } from '../process/node-process.js';

/** Where images keep them. */
const TRUSTED = '/etc/ssl/certs/ca-certificates.crt';
const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^]*?-----END CERTIFICATE-----/g;

export class Trust {
  /** `tls.setDefaultCACertificates()`. */
  private chosen: readonly string[] | undefined;
  private hasWarned = false;

  constructor(private readonly node: NodeProcess) {}

  /** Each ends with a line's end, as OpenSSL wants it. */
  get roots(): readonly string[] {
    return this.chosen ?? [...this.system, ...this.extra];
  }

  private get system(): readonly string[] {
    return this.read(TRUSTED) ?? [];
  }

  private get extra(): readonly string[] {
    const path = this.node.sys.env.get('NODE_EXTRA_CA_CERTS');
    if (path === undefined || path === '') return [];
    const found = this.read(path);
    if (found === undefined && !this.hasWarned) {
      this.hasWarned = true;
      this.node.write(2, `Warning: Ignoring extra certs from \`${path}\`, load failed: No such file or directory\n`);
    }
    return found ?? [];
  }

  private read(path: string): readonly string[] | undefined {
    const text = this.node.sys.files.read(path);
    return text === undefined ? undefined : certificatesOf(text);
  }

  /** What the binding says about them. */
  binding(): Binding {
    const { realm } = this.node;
    return {
      getSystemCACertificates: () => realm.array(this.system),
      getExtraCACertificates: () => realm.array(this.extra),
      getUserRootCertificates: () => realm.array(this.chosen ?? []),
      resetRootCertStore: (chosen: readonly (string | Uint8Array)[]) => {
        this.chosen = chosen.flatMap((each) =>
          certificatesOf(typeof each === 'string' ? each : Buffer.from(each).toString('latin1')),
        );
      },
      startLoadingCertificatesOffThread: () => undefined,
    };
  }
}

const certificatesOf = (text: string): string[] => (text.match(CERTIFICATE) ?? []).map((each) => `${each}\n`);
