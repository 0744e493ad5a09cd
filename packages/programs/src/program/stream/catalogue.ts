// Programs over TCP.

import type { Program } from '@netreel/process';
import { curl } from '../http/curl/curl.js';
import { haproxy } from '../haproxy/haproxy.js';
import { httpd } from '../http/httpd.js';
import { nginx } from '../nginx/nginx.js';
import { wget } from '../http/wget.js';
import { iperf3 } from '../iperf/iperf3.js';
import { load } from '../load/load.js';
import { mosquitto } from '../mqtt/mosquitto.js';
import { mosquittoPasswd, mosquittoPub, mosquittoSub } from '../mqtt/mosquitto-clients.js';
import { natsServer } from '../nats/nats-server.js';
import { mysqladmin, mysqld } from '../service/mysql.js';
import { redisCli } from '../redis/redis-cli.js';
import { redisServer } from '../redis/redis-server.js';
import { pgIsReady, postgres, postgresClient } from '../service/postgres.js';
import { standIn } from '../stand-in/stand-in.js';
import { traefik } from '../traefik/traefik.js';
import { nc, ncFull } from './nc.js';
import { ncOpenbsd } from './nc-openbsd.js';
import { telnet } from './telnet.js';

export const streamPrograms: readonly (readonly [string, Program])[] = [
  ['curl', curl], ['httpd', httpd], ['iperf3', iperf3], ['load', load], ['mysqladmin', mysqladmin], ['mysqld', mysqld],
  ['mosquitto', mosquitto], ['mosquitto_passwd', mosquittoPasswd], ['mosquitto_pub', mosquittoPub],
  ['mosquitto_sub', mosquittoSub], ['nats-server', natsServer], ['nc', nc],
  ['nginx', nginx], ['pg_isready', pgIsReady],
  ['postgres', postgres],
  ...['psql', 'createdb', 'dropdb'].map((name) => [name, postgresClient(name)] as const),
  ['redis-cli', redisCli], ['redis-server', redisServer], ['telnet', telnet],
  ['haproxy', haproxy], ['stand-in', standIn], ['traefik', traefik], ['wget', wget],
];

export const streamPackages: ReadonlyMap<string, ReadonlyMap<string, Program>> = new Map([
  ['busybox-full', new Map([['nc', ncFull]])],
  ['netcat-openbsd', new Map([['nc', ncOpenbsd], ['netcat', ncOpenbsd]])],
]);
