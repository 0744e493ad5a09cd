// The colours of the console and of HTML reports.

export const THEME = `
:root {
  color-scheme: light;
  --ground: #f3f5f8; --panel: #fff; --line: #d5dbe3; --text: #18212c; --muted: #566272;
  --accent: #175bc9; --warn: #8a5600; --bad: #b62a25; --good: #126b41; --here: #1a63d81a; --undecided: #8233b8;
  --wait-call: var(--line); --wait-service: #0072b2; --wait-timer: #56b4e9; --wait-wire: #009e73; --wait-name: #888;
  --wait-queue: #e69f00; --wait-pool: #f0e442; --wait-handshake: #cc79a7; --wait-retransmission: #d55e00;
  --numbers: ui-monospace, "DejaVu Sans Mono", NanumGothicCoding, monospace;
}
:root[data-theme=dark] {
  color-scheme: dark;
  --ground: #0e1216; --panel: #171c22; --line: #2d353f; --text: #e8ecf1; --muted: #9aa6b4;
  --accent: #6cabff; --warn: #f2b544; --bad: #ff7a6e; --good: #55c98f; --here: #6cabff26; --undecided: #d3a0ff;
}
`;
