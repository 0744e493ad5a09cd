"""One frame in a few words, with numbers that do not differ from one time to the next. exchange.ts has the same words."""
import struct

FLAGS = ((0x02, 'S'), (0x01, 'F'), (0x04, 'R'), (0x08, 'P'), (0x10, '.'))
HALF, WHOLE = 1 << 31, 1 << 32


def relative(number, start):
    """A sequence number as the distance from the SYN's."""
    distance = (number - start) % WHOLE
    return distance - WHOLE if distance >= HALF else distance


class Reader:
    """Remembers the first numbers of connections."""

    def __init__(self, names):
        self.names = names
        self.first = {}
        self.next = {}

    def anew(self):
        """Numbers count from what was sent last."""
        self.first = {own: number - 1 for own, number in self.next.items()}

    def name(self, address):
        text = '.'.join(map(str, address))
        return self.names.get(text, text)

    def read(self, frame):
        """What it says, and of which kinds it is."""
        kind = struct.unpack('!H', frame[12:14])[0]
        if kind == 0x0806:
            operation = struct.unpack('!H', frame[20:22])[0]
            return (f'arp {"asks for" if operation == 1 else "answers"} {self.name(frame[38:42])}', {'arp', 'any'})
        if kind != 0x0800:
            return f'type {kind:04x}', {'any'}
        return self.packet(frame[14:])

    def packet(self, packet):
        length, _, place = struct.unpack('!HHH', packet[2:8])
        head = (packet[0] & 15) * 4
        body = packet[head:length]
        marks = []
        if packet[1] != 0:
            marks.append(f'tos {packet[1]:x}')
        if packet[8] != 64:
            marks.append(f'ttl {packet[8]}')
        if place & 0x4000:
            marks.append('DF')
        if place & 0x3fff:
            marks.append(f'fragment {(place & 0x1fff) * 8}+{len(body)}{" more" if place & 0x2000 else ""}')
            return ' '.join(['ip', *marks]), {'fragment', 'any'}
        protocol = packet[9]
        if protocol == 6:
            text, kinds = self.tcp(packet[12:16], packet[16:20], body)
        elif protocol == 17:
            text, kinds = self.udp(body)
        elif protocol == 1:
            text, kinds = self.icmp(body)
        else:
            text, kinds = f'protocol {protocol}', set()
        return ' '.join([text, *marks]), kinds | {'any'}

    def tcp(self, source, target, body):
        from_port, to_port, sequence, acknowledgment = struct.unpack('!HHII', body[:12])
        flags, window = body[13], struct.unpack('!H', body[14:16])[0]
        head = (body[12] >> 4) * 4
        size = len(body) - head
        own, other = (source, from_port, target, to_port), (target, to_port, source, from_port)
        if flags & 2:
            self.first[own] = sequence
        end = sequence + size + (1 if flags & 3 else 0)
        if own not in self.next or relative(end, self.next[own]) > 0:
            self.next[own] = end % WHOLE
        words = [''.join(letter for bit, letter in FLAGS if flags & bit) or 'none']
        words.append(f'seq {relative(sequence, self.first.get(own, sequence))}')
        if size > 0:
            words.append(f'len {size}')
        if flags & 16:
            words.append(f'ack {relative(acknowledgment, self.first.get(other, acknowledgment))}')
        words.append(f'win {window}')
        options = self.options(body[20:head], self.first.get(other, 0))
        if options:
            words.append(f'<{",".join(options)}>')
        kinds = {'tcp'}
        kinds |= {'syn'} if flags & 2 else {'fin'} if flags & 1 else {'data'} if size > 0 else {'ack'}
        return ' '.join(words), kinds

    def options(self, body, first):
        at, words = 0, []
        while at < len(body) and body[at] != 0:
            if body[at] == 1:
                words.append('nop')
                at += 1
                continue
            kind, length = body[at], body[at + 1]
            value = body[at + 2:at + length]
            if kind == 2:
                words.append(f'mss {struct.unpack("!H", value)[0]}')
            elif kind == 3:
                words.append(f'wscale {value[0]}')
            elif kind == 4:
                words.append('sackOK')
            elif kind == 5:
                edges = [relative(edge, first) for edge in struct.unpack(f'!{len(value) // 4}I', value)]
                words.append('sack ' + ' '.join(f'{a}:{b}' for a, b in zip(edges[::2], edges[1::2])))
            elif kind == 8:
                words.append('TS')
            at += length
        return words

    def udp(self, body):
        target = struct.unpack('!H', body[2:4])[0]
        if target == 4789:
            inner, kinds = self.read(body[16:])
            return f'vxlan {struct.unpack("!I", body[12:16])[0] >> 8} [{inner}]', kinds | {'udp'}
        return f'udp {len(body) - 8}{"" if body[6:8] != bytes(2) else " unsummed"}', {'udp'}

    def icmp(self, body):
        kind, code = body[0], body[1]
        if kind in (0, 8):
            return f'echo {"reply" if kind == 0 else "request"} {len(body) - 8}', {'icmp'}
        mtu = struct.unpack('!H', body[6:8])[0]
        return (f'icmp {kind}/{code}{f" mtu {mtu}" if mtu else ""} quotes {len(body) - 8}', {'icmp'})
