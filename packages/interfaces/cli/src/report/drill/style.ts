// The look of a drill's page, on top of that of all reports.

export const DRILL_STYLE = `
header, main { max-width: 1240px; } main { padding-bottom: 48px; }
h1, .matrix th { overflow-wrap: anywhere; }
.verdict { margin-bottom: 4px; } .method { margin: 0 0 18px; max-width: 46em; color: var(--muted); }
.worst { margin: 10px 0 14px; padding: 10px 14px; border-left: 3px solid var(--tone); font-size: 18px; font-weight: 600;
  background: color-mix(in srgb, var(--tone) 8%, var(--panel)); overflow-wrap: anywhere; }
.imitations { margin: 10px 0; padding: 8px 12px; border-left: 3px solid var(--warn); overflow-wrap: anywhere;
  background: color-mix(in srgb, var(--warn) 10%, var(--panel)); }
.good { --tone: var(--good); } .hurt { --tone: var(--warn); } .bad { --tone: var(--bad); }
.accepted { --tone: var(--accent); }
.unknown, .none { --tone: var(--muted); }
.badge { display: inline-block; width: 1.35em; height: 1.35em; border-radius: 50%; background: var(--tone);
  color: var(--panel); font-size: .85em; font-weight: 700; line-height: 1.35; text-align: center; }
.matrix { width: calc(100% + 12px); height: 1px; margin: 0 -6px; border-spacing: 6px; table-layout: fixed; }
.matrix th { padding: 0; text-align: left; font-weight: 600; } .matrix td { height: 100%; padding: 0; }
.matrix thead th { padding-left: 13px; color: var(--muted); font-size: 13px; font-weight: 500; }
.matrix thead th:first-child { width: 11%; padding: 0; }
.tile { display: flex; flex-direction: column; height: 100%; min-height: 76px; padding: 9px 12px 11px;
  border: 1px solid var(--line); border-radius: 8px; background: var(--panel); color: var(--text);
  text-decoration: none; }
.tile strong { font-weight: 600; } .tile small { flex: 1; margin-bottom: 6px; color: var(--muted); font-size: 13px; }
a.tile:hover { border-color: var(--tone); }
.tile.bad { border-color: color-mix(in srgb, var(--bad) 45%, var(--panel));
  background: color-mix(in srgb, var(--bad) 7%, var(--panel)); }
.tile.unknown, span.tile { border-style: dashed; background: none; color: var(--muted); }
.tile.none { border-color: transparent; background: none; opacity: .4; }
.dense .tile { padding: 8px 7px; font-size: 13px; } .dense .tile small { font-size: 12px; }
.dense thead th { padding-left: 8px; } .matrix.dense thead th:first-child { width: 8%; }
.finding { margin-top: 14px; padding: 14px 20px; border: 1px solid var(--line); border-left: 3px solid var(--tone);
  border-radius: 8px; background: var(--panel); overflow-wrap: anywhere; }
.finding h2 { margin: 0 0 8px; font-size: 16px; } .finding a { color: var(--accent); }
.finding dl { display: grid; grid-template-columns: max-content 1fr; gap: 3px 16px; margin: 0; font-size: 14px; }
.finding dt { color: var(--muted); } .finding dd { margin: 0; min-width: 0; }
.finding pre { margin: 0; overflow-x: auto; }
.cluster ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(200px, 1fr)); gap: 12px; margin: 0;
  padding: 18px 0 6px; border-top: 3px solid var(--line); overflow-wrap: anywhere; }
.cluster li { position: relative; } .cluster li p { margin: 8px 0 4px; } .cluster small b { color: var(--bad); }
.cluster li::before { content: ''; position: absolute; bottom: 100%; left: 50%; height: 19px;
  border-left: 3px solid var(--line); z-index: -1; }
.role { color: var(--muted); font-size: 13px; }
.task { display: inline-block; margin-bottom: 3px; padding: 0 8px; border: 1px solid var(--tone); border-radius: 10px;
  background: color-mix(in srgb, var(--tone) 12%, var(--panel)); font-size: 13px; font-weight: 500; }
i.idle { background: var(--line); }
.tile.unknown .strip { filter: grayscale(1); }
mark { padding: 0 5px; border-radius: 4px; background: var(--text); color: var(--panel); }
.strip { display: flex; height: 5px; overflow: hidden; border-radius: 3px; }
i.ok { background: color-mix(in srgb, var(--good) 35%, var(--panel)); } i.slow { background: var(--accent); }
i.error { background: var(--bad); } i.hang { background: #d9930d; }
.legend, figcaption { display: flex; flex-wrap: wrap; gap: 4px 22px; color: var(--muted); font-size: 13px; }
.legend { margin: 6px 0 0; } .details { margin-top: 24px; }
.cell { display: none; padding: 20px 24px; border: 1px solid var(--line); border-radius: 10px; background: var(--panel);
  overflow-wrap: anywhere; scroll-margin-top: 45vh; }
.cell:target, .cell.first { display: block; } .details:has(:target) .first:not(:target) { display: none; }
.cell h2 { margin: 0 0 8px; } .cell h2 small { margin-left: 8px; color: var(--muted); font-weight: 400; }
.cell h3 { margin: 22px 0 6px; font-size: 14px; font-weight: 600; }
.story { margin: 0; padding-left: 28px; white-space: pre-wrap; } .story li::marker { color: var(--muted); }
.chart { display: grid; grid-template-columns: fit-content(25%) 1fr; gap: 4px 14px; align-items: center;
  margin: 18px 0 0; font-size: 13px; }
.chart b { font-weight: 400; color: var(--muted); } .chart .strip { height: 18px; border-radius: 4px; }
.chart .span, .chart .axis, .chart figcaption { grid-column: 2; }
.chart .span span { display: block; padding-left: 5px; border: solid var(--text); border-width: 0 0 2px 2px;
  white-space: nowrap; }
.axis { position: relative; height: 20px; color: var(--muted); }
.axis span { position: absolute; transform: translateX(-50%); white-space: nowrap; }
.legend i, figcaption i { display: inline-block; width: 10px; height: 10px; margin-right: 6px; border-radius: 2px; }
.evidence { display: grid; grid-template-columns: max-content fit-content(28%) 1fr; margin: 0; padding: 0;
  list-style: none; font-size: 13px; }
.evidence li { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; gap: 0 16px; padding: 4px 0;
  border-top: 1px solid var(--line); }
.evidence code { white-space: pre-wrap; }
.evidence li > span:not(:last-child), .times { color: var(--muted); font-variant-numeric: tabular-nums; }
.again { display: flex; flex-wrap: wrap; gap: 8px 14px; align-items: center; margin: 20px 0 0; }
.again code { padding: 6px 12px; border-radius: 6px; background: var(--here); user-select: all; }
.open { padding: 5px 14px; border-radius: 6px; background: var(--accent); color: var(--panel); font-weight: 600;
  text-decoration: none; }
.changes { margin: 0; padding-left: 20px; }
@media (max-width: 860px) {
  .matrix, .matrix tbody, .matrix td { display: block; width: auto; height: auto; margin: 0; }
  .matrix thead { display: none; }
  .matrix tr { display: grid; grid-template-columns: repeat(auto-fill, minmax(150px, 1fr)); gap: 6px 8px;
    margin-bottom: 20px; }
  .matrix tbody th { grid-column: 1 / -1; font-size: 17px; }
  .matrix td { display: flex; flex-direction: column; }
  .matrix td::before { content: attr(data-fault); color: var(--muted); font-size: 13px; }
  .finding dl { grid-template-columns: minmax(0, 1fr); }
  .cell { padding: 16px; scroll-margin-top: 12px; }
  .evidence { grid-template-columns: max-content 1fr; } .evidence li > span:last-child { grid-column: 1 / -1; }
}
@media print { .cell, .details:has(:target) .first:not(:target) { display: block; margin-bottom: 12px; }
  .open, #console { display: none; } * { print-color-adjust: exact; } }
`;
