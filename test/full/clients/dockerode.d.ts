// The client has no types of its own; what tests use of it is checked by running it.
declare module 'dockerode' {
  export default class Docker {
    constructor(options?: object);
    [name: string]: any;
  }
}
