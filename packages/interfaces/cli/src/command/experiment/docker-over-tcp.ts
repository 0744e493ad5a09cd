// Most labs have local sockets, so `netreel docker` loads the code for TCP and TLS on demand.

export { engineOf } from '@netreel/lab';
