// Counts requests in Redis, one at a time.
use std::io::{BufRead, BufReader, Result, Write};
use std::net::{TcpListener, TcpStream};
use std::time::Duration;

fn count() -> Result<String> {
    let mut redis = TcpStream::connect("redis:6379")?;
    redis.set_read_timeout(Some(Duration::from_secs(1)))?;
    redis.write_all(b"INCR hits\r\n")?;
    let mut reply = String::new();
    BufReader::new(redis).read_line(&mut reply)?;
    Ok(reply)
}

fn main() -> Result<()> {
    for client in TcpListener::bind("0.0.0.0:7878")?.incoming() {
        let mut client = client?;
        BufReader::new(&client).lines().map_while(Result::ok).find(String::is_empty);
        let answer = match count() {
            Ok(reply) if reply.starts_with(':') => format!("HTTP/1.0 200 OK\r\n\r\n{}", &reply[1..]),
            failure => format!("HTTP/1.0 503 Service Unavailable\r\n\r\n{failure:?}"),
        };
        client.write_all(answer.as_bytes()).ok();
    }
    Ok(())
}
