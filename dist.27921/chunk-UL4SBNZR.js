
const{Roots}=require("./chunk-NBKGAMJO.js");const{recordsInOrder}=require("./chunk-NRABGWYL.js");const{htmlPage}=require("./chunk-CAODSBUI.js");const{escaped}=require("./chunk-7C37XRYD.js");const{mustHaveReached}=require("./chunk-AO2LZHOR.js");const{ReportRedaction}=require("./chunk-QYSVQSLG.js");require("./chunk-3EVMEK7E.js");require("./chunk-BLBDOQEE.js");require("./chunk-EHGWAP4X.js");const{momentOf}=require("./chunk-Q3IHEVGH.js");const{withRun}=require("./chunk-DNGYMJRB.js");const{isLive}=require("./chunk-S4L6ZQNX.js");require("./chunk-ZYHJOADL.js");require("./chunk-3M4SCVSM.js");require("./chunk-ZNMFYKNN.js");require("./chunk-YDBHN7H5.js");require("./chunk-CBUSVUJ7.js");require("./chunk-M6MQC7CQ.js");require("./chunk-Y3OJTWTD.js");const{openRun}=require("./chunk-M5TAIB7Y.js");require("./chunk-6H7GFMRJ.js");require("./chunk-GTGGINCH.js");require("./chunk-T46YNGDL.js");require("./chunk-OXTYLNSI.js");require("./chunk-Q4Q4SNU7.js");require("./chunk-AZ76BZBA.js");const{MapWatch}=require("./chunk-B5PBJENA.js");require("./chunk-YKMYCQRO.js");require("./chunk-AE2JNJ7Y.js");require("./chunk-7UDR6GCF.js");require("./chunk-CUEB7ZGC.js");require("./chunk-R3J3T54P.js");const{hostMap}=require("./chunk-UR6XGGD2.js");require("./chunk-NDIGND6B.js");require("./chunk-UB63WRO6.js");require("./chunk-JS64SF72.js");require("./chunk-REH4MSCG.js");require("./chunk-SCBKPWQJ.js");require("./chunk-23MOLTNY.js");require("./chunk-3QFNUH2D.js");require("./chunk-IEFG4446.js");require("./chunk-GSWRE5AE.js");require("./chunk-ZG43N3A6.js");require("./chunk-ARYZEFVJ.js");require("./chunk-IMTCSGUV.js");require("./chunk-4LI5UYOT.js");require("./chunk-TIPHLELN.js");require("./chunk-7Y5MWBY2.js");require("./chunk-ASAVH7IZ.js");require("./chunk-KBWUUVHR.js");require("./chunk-27RFHDX3.js");require("./chunk-K2RGENJ5.js");require("./chunk-ND7RJAKP.js");require("./chunk-3L3ZOWK4.js");require("./chunk-EHH4KLDW.js");require("./chunk-4M3NREV6.js");require("./chunk-3V6G7GBS.js");require("./chunk-LGBQ4CMM.js");require("./chunk-YMGYSKNW.js");require("./chunk-KGV6WWXJ.js");require("./chunk-5T2O6NMF.js");require("./chunk-5F76KYKK.js");require("./chunk-A67DKWX6.js");require("./chunk-Z5YS57FO.js");require("./chunk-UVPURJSM.js");require("./chunk-KYWR44PY.js");require("./chunk-K7SFZVFZ.js");require("./chunk-BUAPXJTY.js");require("./chunk-IAVGF4NI.js");require("./chunk-XONA5NJV.js");require("./chunk-23UU3QDT.js");require("./chunk-E5YFTBP5.js");require("./chunk-6KBS7TSV.js");require("./chunk-BD3ZUGTA.js");require("./chunk-LZZQEYHO.js");require("./chunk-VVKM4C2W.js");require("./chunk-YY6DTERH.js");require("./chunk-LNCLWRLF.js");require("./chunk-5UK5AVIJ.js");require("./chunk-3DRLOYHH.js");require("./chunk-HYFJUOYP.js");const{NEVER,formatTime}=require("./chunk-CUYMXA77.js");require("./chunk-ZBVPY4BZ.js");require("./chunk-2NQ4JDDY.js");require("./chunk-ZK6T46IV.js");require("./chunk-4S4LKYAI.js");require("./chunk-I4C2V6JR.js");require("./chunk-P6T5QC4K.js");require("./chunk-5Y3HFLZ5.js");require("./chunk-ZOQV3PVN.js");const{mustBeWritable,writeUserFile}=require("./chunk-GC7PM2FO.js");require("./chunk-X7MJJBPW.js");require("./chunk-7KUKE7TK.js");require("./chunk-J4EJG2ER.js");require("./chunk-23KHH4M3.js");require("./chunk-NSAHPW2N.js");require("./chunk-EGGQGCXJ.js");require("./chunk-4ONIYRZR.js");require("./chunk-J5V57HLQ.js");require("./chunk-VH2TKNJZ.js");var FILM_SCRIPT=`
const { hosts, before, scenes } = JSON.parse(document.getElementById('data').textContent);
const film = new Film({ before, scenes });
const find = (id) => document.getElementById(id);
const nameOf = (node) => hosts.find((host) => host.node === node).name;
const known = new Set();
let brought = new Set();
const asked = Number(location.hash.slice(1));
let place = Math.min(asked || scenes.length, scenes.length) - 1;
let playing;

function make(tag, className, ...inside) {
  const element = document.createElement(tag);
  if (className) element.className = className;
  element.append(...inside);
  return element;
}

/** What somebody would see of a chip: two of the same look are the same. */
const lookOf = (host, item) => [host + '/' + item.container, item.address, item.where, item.status, item.ports].join();

function chip(host, item) {
  const element = make('div', 'chip', make('b', '', item.container),
    make('span', 'address', item.address || item.where || ''));
  if (item.ports?.length) element.append(make('span', 'ports', item.ports.join(', ')));
  element.title = [item.image, item.interface, item.status].filter(Boolean).join(', ');
  if (item.status !== 'running') element.classList.add('still');
  const who = host + '/' + item.container;
  element.dataset.who = who;
  if (brought.has(item) && !known.has(lookOf(host, item))) element.classList.add('new');
  element.onmouseenter = () => same(who, true);
  element.onmouseleave = () => same(who, false);
  return element;
}

function same(who, on) {
  for (const element of document.querySelectorAll('.chip')) {
    element.classList.toggle('same', on && element.dataset.who === who);
  }
}

const title = ({ name, driver, subnet, carrier }) => make('h3', '', name,
  make('span', 'quiet', [driver === 'bridge' ? '' : driver, subnet, carrier].filter(Boolean).join(' \xB7 ')));

function hostHead(state, name) {
  const head = make('div', 'host', make('h2', '', name), make('span', 'quiet', state ? state.address : ''));
  for (const fault of state?.faults ?? []) head.append(make('div', 'trouble', fault));
  return head;
}

const light = (state) => (state && !state.hasPower ? 'off' : '');

/** One band for each network that spans hosts, with a cell for each host. */
function overlays(states) {
  const names = new Map();
  for (const { networks } of states.values()) {
    for (const network of networks) if (network.driver === 'overlay') names.set(network.id, network);
  }
  return [...names.values()].sort((a, b) => (a.carrier < b.carrier ? -1 : 1)).map((network, index) => {
    const band = make('section', 'overlay', title(network));
    band.style.setProperty('--hue', (205 + index * 67) % 360);
    for (const { node, name } of hosts) {
      const here = states.get(node)?.networks.find(({ id }) => id === network.id);
      band.append(make('div', light(states.get(node)), ...(here?.endpoints ?? []).map((item) => chip(name, item))));
    }
    return band;
  });
}

function locals(state, name) {
  const cards = (state?.networks ?? []).filter(({ driver }) => driver !== 'overlay')
    .map((network) => make('section', 'local', title(network), ...network.endpoints.map((item) => chip(name, item))));
  if (state?.apart.length) {
    cards.push(make('section', 'local', make('h3', '', 'no network of their own'),
      ...state.apart.map((item) => chip(name, item))));
  }
  return make('div', light(state), ...cards);
}

function draw() {
  film.go(place);
  known.clear();
  for (const [node, items] of film.replaced()) {
    for (const item of items) if (item.container) known.add(lookOf(nameOf(node), item));
  }
  brought = film.brought();
  const element = find('map');
  const states = new Map(hosts.map(({ node }) => [node, film.host(node)]).filter(([, state]) => state));
  element.style.gridTemplateColumns = 'repeat(' + hosts.length + ', minmax(230px, 1fr))';
  element.replaceChildren(...hosts.map(({ node, name }) => hostHead(states.get(node), name)), ...overlays(states),
    ...hosts.map(({ node, name }) => locals(states.get(node), name)));
  const scene = scenes[place];
  if (!scene) return;
  find('when').value = scene.when + '  (' + (place + 1) + ' of ' + scenes.length + ')';
  const told = scene.hosts.flatMap(({ node, told }) => told.map((line) => nameOf(node) + ': ' + line));
  find('told').replaceChildren(...(scene.root ? [make('p', 'root', scene.root)] : []),
    ...told.slice(0, scene.root ? 2 : 3).map((line) => make('p', 'quiet', line)));
  drawRails();
}

const NAMES = 70, LANE = 16;
const last = scenes.length ? scenes[scenes.length - 1].at : 1;
const height = hosts.length * LANE + 4;
/** How wide the rails are that were drawn. */
let width = 0;
const x = (at) => NAMES + (at / Math.max(1, last)) * (width - NAMES - 10);

function drawRails() {
  const rails = find('rails');
  if (width !== (rails.clientWidth || 1000)) {
    width = rails.clientWidth || 1000;
    const lanes = hosts.map(({ name }, lane) => '<text x="0" y="' + (lane * LANE + 13) + '"></text><line x1="' + NAMES +
      '" x2="' + (width - 10) + '" y1="' + (lane * LANE + 9) + '" y2="' + (lane * LANE + 9) + '"/>');
    const laneOf = new Map(hosts.map(({ node }, lane) => [node, lane]));
    const tick = (at, node) => '<rect width="3" height="10" rx="1" x="' + (x(at) - 1.5) + '" y="' +
      (laneOf.get(node) * LANE + 4) + '"/>';
    const ticks = scenes.flatMap((scene) => scene.hosts.map(({ node }) => tick(scene.at, node)));
    rails.setAttribute('viewBox', '0 0 ' + width + ' ' + height);
    rails.innerHTML = lanes.join('') + ticks.join('') + '<line class="head" y1="0" y2="' + height + '"/>';
    rails.querySelectorAll('text').forEach((text, lane) => { text.textContent = hosts[lane].name; });
  }
  for (const end of ['x1', 'x2']) rails.querySelector('.head').setAttribute(end, x(scenes[place].at));
}

function go(to) {
  place = Math.min(scenes.length - 1, Math.max(0, to));
  // A link to this moment.
  history.replaceState(null, '', '#' + (place + 1));
  draw();
}

function play(on) {
  clearInterval(playing);
  playing = on ? setInterval(() => (place < scenes.length - 1 ? go(place + 1) : play(false)), 700) : undefined;
  find('play').textContent = on ? 'Pause' : 'Play';
}

function toggle() {
  if (!playing && place === scenes.length - 1) go(0);
  play(!playing);
}

find('back').onclick = () => { play(false); go(place - 1); };
find('on').onclick = () => { play(false); go(place + 1); };
find('play').onclick = toggle;
find('rails').onclick = ({ offsetX }) => {
  play(false);
  const nearest = scenes.reduce((best, { at }, index) =>
    (Math.abs(x(at) - offsetX) < Math.abs(x(scenes[best].at) - offsetX) ? index : best), 0);
  go(nearest);
};
addEventListener('keydown', (event) => {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (step) { play(false); go(place + step); }
  if (event.key === ' ' && event.target.tagName !== 'BUTTON') { event.preventDefault(); toggle(); }
});
addEventListener('resize', draw);
draw();
`;var FILM_STATE=`
/** The lab at one change of its film; \`before\` is what it looked like ahead of the first. */
class Film {
  constructor({ before, scenes }) {
    this.scenes = scenes;
    this.items = new Map(before.map(([node, items]) => [node, new Map(items)]));
    this.place = -1;
    /** For each scene that was played, what its changes put an end to. */
    this.undone = [];
  }

  go(place) {
    while (this.place < place) {
      this.place++;
      this.undone[this.place] = this.scenes[this.place].hosts.map(({ node, changes }) => this.apply(node, changes));
    }
    while (this.place > place) {
      this.scenes[this.place].hosts.forEach(({ node }, at) => this.apply(node, this.undone[this.place][at]));
      this.place--;
    }
  }

  apply(node, changes) {
    if (!this.items.has(node)) this.items.set(node, new Map());
    const items = this.items.get(node);
    return changes.map(([key, item]) => {
      const old = items.get(key) ?? null;
      if (item === null) items.delete(key);
      else items.set(key, item);
      return [key, old];
    }).reverse();
  }

  /** What a host looks like now; undefined before anything was seen of it. */
  host(node) {
    const items = this.items.get(node);
    if (!items?.has(0)) return undefined;
    const networks = new Map();
    const apart = [];
    const sorted = [...items].sort(([one], [other]) => one - other);
    for (const [key, item] of sorted) if (item.kind === 'network') networks.set(key, { ...item, endpoints: [] });
    for (const [, item] of sorted) {
      if (item.kind === 'endpoint') networks.get(item.network)?.endpoints.push(item);
      if (item.kind === 'apart') apart.push(item);
    }
    return { ...items.get(0), apart,
      networks: [...networks.values()].filter(({ isQuiet, endpoints }) => !isQuiet || endpoints.length > 0) };
  }

  /** What the last changes put an end to, by node. */
  replaced() {
    return new Map((this.scenes[this.place]?.hosts ?? []).map(({ node }, at) =>
      [node, this.undone[this.place][at].map(([, item]) => item).filter(Boolean)]));
  }

  /** The parts that the last changes brought. */
  brought() {
    return new Set((this.scenes[this.place]?.hosts ?? []).flatMap(({ changes }) => changes.map(([, item]) => item)));
  }
}
`;var FILM_STYLE=`
:root { --rule: #dcd9d2; --bad: #c8402f; --new: #e0a43a; --mark: #4a7fb5; --band: 94%; --edge: 58%; }
@media (prefers-color-scheme: dark) { :root { --rule: #353a43; --bad: #ef6a58; --new: #d99c34; --mark: #5f9bd6;
  --band: 18%; --edge: 48%; } }
body { font: 14px/1.45 system-ui, sans-serif; }
header { position: sticky; top: 0; z-index: 1; background: var(--page); border-bottom: 1px solid var(--rule);
  padding: 14px 24px 10px; }
h1 { display: inline; font-size: 18px; font-weight: 650; margin: 0 20px 0 0; }
.quiet { color: var(--quiet); } .note { display: inline; color: var(--quiet); }
.controls { display: inline-flex; gap: 6px; align-items: center; }
button { font: inherit; min-width: 34px; padding: 4px 10px; color: var(--ink); background: var(--card);
  border: 1px solid var(--rule); border-radius: 6px; cursor: pointer; }
button:hover { border-color: var(--quiet); } button:focus-visible { outline: 2px solid var(--mark); }
output { margin-left: 10px; font-variant-numeric: tabular-nums; font-weight: 600; }
#rails { display: block; width: 100%; margin: 10px 0 4px; cursor: pointer; }
#rails line { stroke: var(--rule); stroke-width: 2; } #rails text { fill: var(--quiet); font-size: 12px; }
#rails rect { fill: var(--mark); } #rails .head { stroke: var(--new); stroke-width: 2; }
#told { min-height: 66px; } #told p { margin: 0; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
#told .root { font: 13px ui-monospace, Menlo, Consolas, monospace; }
main { display: grid; gap: 10px 16px; padding: 18px 24px 48px; align-items: start; overflow-x: auto; }
.host { padding: 2px 4px; } .host h2 { display: inline; font-size: 16px; margin: 0 8px 0 0; }
.trouble { color: var(--bad); } .off { opacity: .45; }
.overlay { grid-column: 1 / -1; display: grid; grid-template-columns: subgrid; row-gap: 6px; border-radius: 10px;
  padding: 8px 0; background: hsl(var(--hue) 55% var(--band)); border: 1px solid hsl(var(--hue) 45% var(--edge)); }
.overlay > h3 { grid-column: 1 / -1; } .overlay > * { margin: 0 10px; }
h3 { font-size: 13px; font-weight: 600; margin: 0; } h3 .quiet { font-weight: 400; margin-left: 8px; }
.local { background: var(--card); border: 1px solid var(--rule); border-radius: 10px; padding: 8px 10px;
  margin-bottom: 10px; }
.chip { background: var(--card); border: 1px solid var(--rule); border-radius: 7px; padding: 4px 8px; margin-top: 6px;
  overflow-wrap: anywhere; }
.chip b { font-weight: 600; margin-right: 8px; } .chip .address { font-variant-numeric: tabular-nums; }
.chip .ports { color: var(--mark); margin-left: 8px; } .chip.still { opacity: .6; }
.chip.new { border-color: var(--new); box-shadow: 0 0 0 1px var(--new); }
.chip.same { border-color: var(--mark); box-shadow: 0 0 0 1px var(--mark); }
@media (prefers-reduced-motion: no-preference) { .chip { transition: box-shadow .2s, border-color .2s; } }
`;var SCENES_MOST=5e3,Film=class{constructor(run,lab){this.run=run;this.lab=lab;this.scenes=[];this.before=new Map}add({at,node,changes,told},root){let host={node,changes,told},last=this.scenes[this.scenes.length-1];if(last?.at===at?last.hosts.push(host):this.scenes.push({at,hosts:[host],root}),!(this.scenes.length<=SCENES_MOST))for(let old of this.scenes.shift().hosts){let items=this.before.get(old.node)??new Map;this.before.set(old.node,items);for(let[key,item]of old.changes)item===null?items.delete(key):items.set(key,item)}}data(){let hosts=this.lab.nodes.flatMap(({kind,name},node)=>kind==="host"?[{node,name}]:[]),scenes=this.scenes.map(scene=>({...scene,when:formatTime(scene.at)})),before=[...this.before].map(([node,items])=>[node,[...items]]);return JSON.stringify({hosts,before,scenes}).replace(/</g,"\\u003c")}page(){let shortened=this.before.size===0?"":`<p class="note">The last ${SCENES_MOST} changes of the run.</p>`;return htmlPage(`${this.run}: map`,FILM_STYLE,`<header>
<h1>${escaped(this.run)}</h1>${shortened}
<div class="controls">
<button id="back" title="Earlier (left arrow)" aria-label="Earlier">\u25C0</button>
<button id="play" title="Play (space)">Play</button>
<button id="on" title="Later (right arrow)" aria-label="Later">\u25B6</button>
<output id="when"></output>
</div>
<svg id="rails" role="img" aria-label="All changes, a line for each host"></svg>
<div id="told" aria-live="polite"></div>
</header>
<main id="map"></main>
<script type="application/json" id="data">${this.data()}</script>
<script>${FILM_STATE}${FILM_SCRIPT}</script>`)}};function mapText(hosts){return hosts.map(hostText).join(`
`)}function hostText({name,address,networks,apart,faults}){let twigs=[...networks.map(networkLines),...apart.length===0?[]:[apartLines(apart)],...faults.map(fault=>[`\u2717 ${fault}`])];return[`${name}  ${address}`,...twigs.flatMap((lines,place)=>{let isLast=place===twigs.length-1;return lines.map((line,row)=>`${row===0?isLast?"\u2514\u2500 ":"\u251C\u2500 ":isLast?"   ":"\u2502  "}${line}`)})].map(line=>`${line.trimEnd()}
`).join("")}function networkLines({name,driver,subnet,carrier,endpoints}){return[[name,driver==="bridge"?"":driver,subnet,carrier].filter(word=>word!=="").join("  "),...endpointLines(endpoints)]}function endpointLines(endpoints){let width=endpoints.reduce((most,{container})=>Math.max(most,container.length),0);return endpoints.map(({container,address,image,status,ports})=>`   ${container.padEnd(width)}  ${address.padEnd(15)}  ${[image,...ports].join("  ")}${status==="running"?"":`  ${status}`}`)}function apartLines(apart){let width=apart.reduce((most,{container})=>Math.max(most,container.length),0);return["no network of their own",...apart.map(({container,image,where})=>`   ${container.padEnd(width)}  ${where}  ${image}`)]}async function mapCommand(context,reference,moment,options){options.html!==void 0&&mustBeWritable(options.html),await withRun(context.paths,options,reference,context.notice,async(journal,run)=>{let opened=await openRun(context.paths,journal,run),at=moment===void 0?NEVER:momentOf(moment,opened.lab);if(isLive(context.paths,run)||await mustHaveReached(journal,run,opened.lab,at),options.html===void 0){let hosts=await hostsAt(opened,at);context.out(options.json===true?`${JSON.stringify(hosts)}
`:mapText(hosts));return}let film=await filmOf(journal,run,opened.lab,at);writeUserFile(options.html,film.page()),context.out(`${options.html}: ${film.scenes.length} changes
`)})}async function hostsAt({lab,seeker},at){let{fold}=await seeker.tablesAt(at,lab.nodes.map((_,node)=>node));return fold.hosts().map(({node,tables})=>hostMap(lab,node,tables))}async function filmOf(journal,run,lab,upTo){let film=new Film(run,lab),redaction=new ReportRedaction({lab}),watch=new MapWatch(lab),roots=new Roots(lab.nodes.length),add=change=>{if(change===void 0)return;let{cause}=change;film.add(redaction.mask(change),redaction.mask(cause&&roots.of(cause.node,cause.sequence)))};for await(let batch of recordsInOrder(journal,run,lab,{upTo}))for(let placed of batch){let{line,change}=watch.take(placed);add(change),line?.kind!=="fault"&&roots.note(placed,line?.text)}return add(watch.end()),film}module.exports={mapCommand};
