// The text of a report, in the console's colours.

export const STYLE = `
body { background: var(--ground); color: var(--text); font: 15px/1.5 system-ui, sans-serif; }
#console { margin: 24px 0; }
#console > div { margin-bottom: 24px; font: 15px/1.5 system-ui, sans-serif; }
header, main { max-width: 1400px; margin: 0 auto; padding: 0 20px; }
header { padding-top: 36px; }
.eyebrow { margin: 0; color: var(--muted); font-size: 13px; letter-spacing: .04em; }
h1 { margin: 0 0 4px; font-size: 30px; line-height: 1.2; font-weight: 650; }
h2 { margin: 36px 0 12px; font-size: 18px; font-weight: 600; }
.verdict { margin: 0 0 18px; font-size: 18px; font-weight: 600; }
.verdict.held { color: var(--good); } .verdict.failed { color: var(--bad); }
.verdict a { margin-left: 10px; font-size: 14px; font-weight: 400; white-space: nowrap; }
.verdict a, .tried .undecided { color: var(--warn); }
.verdict.undecided, .table .undecided { color: var(--undecided); }
dl { display: flex; flex-wrap: wrap; gap: 8px 32px; margin: 0; }
dt { color: var(--muted); font-size: 13px; } dd { margin: 0; font-variant-numeric: tabular-nums; }
.timeline { background: var(--panel); border: 1px solid var(--line); border-radius: 8px; padding: 10px;
  overflow-x: auto; }
.timeline svg { display: block; min-width: 1000px; width: 100%; font: 12px system-ui, sans-serif; }
:where(.timeline) text { fill: var(--text); }
svg .tick, svg .quiet { fill: var(--muted); } svg .tick { text-anchor: middle; }
svg .grid { stroke: var(--line); } svg .rail { stroke: var(--line); stroke-width: 2; }
svg .phase { stroke: var(--muted); stroke-dasharray: 3 3; } svg .phase-name { font-weight: 600; }
svg rect.held { fill: var(--accent); } svg rect.failed { fill: var(--bad); }
svg rect.undecided { fill: var(--undecided); } .key .undecided { background: var(--undecided); }
svg rect.fault { fill: var(--warn); fill-opacity: .45; stroke: var(--warn); }
svg a:hover rect, svg a:focus rect { stroke: var(--text); stroke-width: 1.5; }
.key { color: var(--muted); font-size: 13px; } .key span { display: inline-block; width: 12px; height: 12px;
  border-radius: 2px; margin: 0 5px 0 14px; vertical-align: -1px; } .key span:first-child { margin-left: 0; }
.key .held { background: var(--accent); } .key .failed { background: var(--bad); }
svg rect.needed { fill: var(--bad); stroke: var(--bad); stroke-width: 2; }
.cause { display: grid; grid-template-columns: max-content 1fr; gap: 2px 14px; margin: 10px 0; }
.cause dt { font-weight: 600; } .cause dd { margin: 0; overflow-wrap: anywhere; }
.waterfall { background: var(--panel); border: 1px solid var(--line); border-radius: 8px; padding: 10px 14px;
  margin-bottom: 10px; overflow-wrap: anywhere; }
.waterfall summary { cursor: pointer; font-weight: 600; } .waterfall[open] summary { margin-bottom: 8px; }
.waterfall div { display: grid; grid-template-columns: minmax(120px, 34%) 1fr 5.5em; gap: 10px; align-items: center;
  font-size: 13px; padding: 2px 0; }
.waterfall b { position: relative; height: 14px; } .waterfall em { font-style: normal; text-align: right; }
.waterfall b i { position: absolute; inset-block: 0; min-width: 1px; }
.waterfall p { margin: 10px 0 2px; color: var(--muted); font-size: 13px; }
.waterfall ul { list-style: none; margin: 0; padding: 0; columns: 320px; font-size: 13px; }
.waterfall li i { display: inline-block; width: 10px; height: 10px; margin-right: 6px; }
${['call', 'service', 'timer', 'wire', 'queue', 'pool', 'handshake', 'retransmission', 'name']
  .map((kind) => `.waterfall .${kind} { background: var(--wait-${kind}); }`)
  .join('\n')}
.key .fault { background: var(--warn); }
.failure { background: var(--panel); border: 1px solid var(--bad); border-radius: 8px; padding: 14px 18px;
  margin-bottom: 12px; overflow-wrap: anywhere; }
p.failure { margin: 24px 0 0; } .failure pre { margin-left: 0; }
.failure.undecided { border-color: var(--undecided); }
.failure h3 { margin: 0 0 4px; font-size: 16px; } .failure p { margin: 0; } .failure .under { color: var(--warn); }
.caveats { background: var(--panel); border: 1px solid var(--warn); border-radius: 8px; margin: 0;
  padding: 14px 18px 14px 36px; overflow-wrap: anywhere; }
.caveats + details > summary { margin: 8px 0; }
.tried p { margin: 2px 0; white-space: pre-wrap; overflow-wrap: anywhere; }
.because { margin: 10px 0 0; padding-left: 22px; color: var(--muted); font-size: 13.5px; }
.when { color: var(--muted); font-size: 13px; font-weight: 400; font-variant-numeric: tabular-nums; margin-left: 12px; }
.steps { list-style: none; margin: 0; padding: 0; }
.steps > li { border-top: 1px solid var(--line); padding: 5px 0; } .steps > li:target { background: var(--here); }
.steps .phase h3 { margin: 14px 0 6px; font-size: 16px; }
.steps .title { margin: 12px 0 2px; font-weight: 600; }
.line, summary { overflow-wrap: anywhere; } summary { cursor: pointer; } .line { padding-left: 16px; }
.number { display: inline-block; min-width: 30px; text-align: right; color: var(--muted); font-size: 13px; }
:is(.steps, .headings) .when { display: inline-block; min-width: 84px; text-align: right; margin: 0 14px 0 0; }
.headings { margin: 0 0 4px; color: var(--muted); font-size: 13px; }
code, pre { font: 13px/1.5 ui-monospace, SFMono-Regular, Menlo, Consolas, monospace; }
li.failed code { color: var(--bad); } li.fault code { color: var(--warn); }
li.undecided code { color: var(--undecided); }
pre { background: var(--here); border-radius: 6px; padding: 10px 14px; margin: 8px 0 8px 16px; overflow-x: auto;
  white-space: pre-wrap; overflow-wrap: anywhere; }
.complaint { margin: 8px 0 0 16px; color: var(--bad); overflow-wrap: anywhere; }
.checks { color: var(--muted); columns: 2 420px; padding-left: 20px; overflow-wrap: anywhere; }
.table { background: var(--panel); border: 1px solid var(--line); border-radius: 8px; margin-bottom: 16px;
  max-height: 640px; overflow: auto; }
.table table { width: 100%; border-collapse: collapse; font-size: 14px; font-variant-numeric: tabular-nums; }
.table th, .table td { padding: 6px 14px; text-align: left; vertical-align: baseline; white-space: nowrap; }
.table th { position: sticky; top: 0; background: var(--panel); color: var(--muted); font-weight: 600; }
.table td { border-top: 1px solid var(--line); }
.table small { display: block; min-width: 16ch; max-width: 70ch; color: var(--muted); white-space: normal;
  overflow-wrap: anywhere; }
.table .request { display: block; min-width: 16ch; white-space: normal; overflow-wrap: anywhere; }
.table .held { color: var(--good); } .table .failed { color: var(--bad); font-weight: 600; }
.story > .caveats { margin-top: 18px; }
.story .warning { border-color: var(--warn); } .story :target { background: var(--here); }
.story time { margin-right: 8px; color: var(--muted); } .story .failure p { margin-top: 6px; }
.story .failure :is(small, details) { display: block; margin-left: 16px; color: var(--muted); font-size: 13.5px; }
.story td + td { width: 100%; white-space: normal; overflow-wrap: anywhere; }
.story .unknown { fill: var(--muted); background: var(--muted); } .story .predicted { opacity: 0.35; }
.command { margin-left: 0; }
.hash { color: var(--muted); font-size: 13px; overflow-wrap: anywhere; margin-bottom: 48px; }
`;
