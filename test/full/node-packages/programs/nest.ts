// NestJS in TypeScript, run by ts-node: one service that answers over HTTP, TCP, Redis, NATS and MQTT.
import 'reflect-metadata';
import assert from 'node:assert/strict';
import { Controller, Get, Inject, Injectable, Module, Param, ParseIntPipe } from '@nestjs/common';
import { ModuleRef, NestFactory } from '@nestjs/core';
import { type ClientProxy, ClientsModule, MessagePattern, Payload, Transport } from '@nestjs/microservices';
import check from './check.cjs';

const TRANSPORTS: Record<string, object> = {
  tcp: { transport: Transport.TCP, options: { port: 5001 } },
  redis: { transport: Transport.REDIS, options: { host: 'redis' } },
  nats: { transport: Transport.NATS, options: { servers: ['nats://nats:4222'] } },
  mqtt: { transport: Transport.MQTT, options: { url: 'mqtt://mqtt' } },
};

@Injectable()
class Sums {
  of(numbers: number[]): number {
    return numbers.reduce((sum, number) => sum + number);
  }
}

@Controller('sums')
class SumsController {
  constructor(
    private readonly sums: Sums,
    @Inject(ModuleRef) private readonly modules: ModuleRef,
  ) {}

  @Get(':first/:transport')
  ask(@Param('first', ParseIntPipe) first: number, @Param('transport') transport: string): unknown {
    return this.modules.get<ClientProxy>(transport, { strict: false }).send('sum', [first, 2, 3]);
  }

  @MessagePattern('sum')
  sum(@Payload() numbers: number[]): object {
    return { sum: this.sums.of(numbers) };
  }
}

@Module({
  imports: [ClientsModule.register(Object.entries(TRANSPORTS).map(([name, each]) => ({ name, ...each })))],
  controllers: [SumsController],
  providers: [Sums],
})
class App {}

check({
  'the application starts': async () => {
    const app = await NestFactory.create(App, { logger: ['warn', 'error'] });
    for (const transport of Object.values(TRANSPORTS)) app.connectMicroservice(transport);
    await app.startAllMicroservices();
    await app.listen(3000);
  },
  ...Object.fromEntries(
    Object.keys(TRANSPORTS).map((name) => [
      `a microservice over ${name}`,
      async () => assert.deepEqual(await (await fetch(`http://localhost:3000/sums/1/${name}`)).json(), { sum: 6 }),
    ]),
  ),
  'a pipe that refuses': async () => assert.equal((await fetch('http://localhost:3000/sums/one/tcp')).status, 400),
});
