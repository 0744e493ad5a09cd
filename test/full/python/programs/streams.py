import asyncio


async def serve(reader, writer):
    writer.write(b'heard ' + await reader.readline())
    writer.close()


async def main():
    await asyncio.start_server(serve, '127.0.0.1', 9000)
    reader, writer = await asyncio.open_connection('127.0.0.1', 9000)
    writer.write(b'tea\n')
    print((await reader.read()).decode().strip())
    try:
        await asyncio.wait_for(asyncio.sleep(3600), 60)
    except TimeoutError:
        print('too late')


asyncio.run(main())
while True:
    pass
