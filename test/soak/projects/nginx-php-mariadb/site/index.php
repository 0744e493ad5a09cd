<?php
// Asks MariaDB for its version, as root without a password. The test image of PHP has no mysqli.
function send($db, $number, $data) { fwrite($db, pack('V', strlen($data) | $number << 24) . $data); }
function receive($db) { return fread($db, unpack('V', fread($db, 4))[1] & 0xffffff); }

http_response_code(503);
$db = @fsockopen('db', 3306, $code, $message, 2) or exit("$message\n");
receive($db);
send($db, 1, pack('VVCx23', 0x8200, 1 << 24, 33) . "root\0\0");
receive($db)[0] === "\0" or exit("the login failed\n");
send($db, 0, "\x03SELECT VERSION()");
for ($packet = 0; $packet < 4; $packet++) $row = receive($db);
send($db, 0, "\x01");
http_response_code(200);
echo substr($row, 1), "\n";
