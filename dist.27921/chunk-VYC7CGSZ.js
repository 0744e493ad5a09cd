
const{STYLE}=require("./chunk-TQGBUFLV.js");const{htmlPage}=require("./chunk-CAODSBUI.js");const{caveatSection}=require("./chunk-VAOBOYWF.js");const{escaped}=require("./chunk-7C37XRYD.js");const{findingParts,joinedFindings,markOf,worstFindingWords}=require("./chunk-QKFVXDCX.js");const{LEGEND,MARKS,changeOf,colourOf,consoleLineOf,coverageLines,harmOf,headlineOf,imitationWords,plotAmount,propertyRows,quickWords,sectionsOf,storyOf,toneOf,verdictToneOf,verdictWords}=require("./chunk-3YCQSKWS.js");const{describeImage,hasFailed,roughly,shownRecoveryNs,writeLength}=require("./chunk-UDCYFGAT.js");const{visible}=require("./chunk-ZH43U437.js");const{SHOWN_WARMUP_NS,SLOT_NS}=require("./chunk-SAMWEBW7.js");require("./chunk-XGFEWKWJ.js");require("./chunk-X4RCIFJ2.js");require("./chunk-H6BNSDHE.js");require("./chunk-GST7MMIR.js");require("./chunk-UQYTOJ3Y.js");require("./chunk-TQ6QOOKI.js");require("./chunk-GHGJ4D2Q.js");require("./chunk-7UDR6GCF.js");require("./chunk-O2KZH6PP.js");require("./chunk-YY6OHREB.js");require("./chunk-KBWUUVHR.js");require("./chunk-27RFHDX3.js");require("./chunk-K7SFZVFZ.js");require("./chunk-LNCLWRLF.js");require("./chunk-5UK5AVIJ.js");require("./chunk-3DRLOYHH.js");const{MILLISECOND,SECOND,writeDuration}=require("./chunk-CUYMXA77.js");require("./chunk-2NQ4JDDY.js");require("./chunk-I4C2V6JR.js");require("./chunk-5Y3HFLZ5.js");require("./chunk-ZOQV3PVN.js");require("./chunk-X7MJJBPW.js");require("./chunk-J5V57HLQ.js");require("./chunk-VH2TKNJZ.js");var SLOTS=[["-","idle","no requests"],[".","ok","answered"],["s","slow","slow"],["e","error","error"],["h","hang","no response in time"]];function smallStrip({requests}){let length=Math.max(0,...requests.map(({timeline})=>timeline.length)),worst=Array.from({length},(_,place)=>SLOTS.filter(([mark])=>requests.some(({timeline})=>timeline[place]===mark)).at(-1)[0]).join("");return length===0?"":strip(worst,length)}function requestChart({requests,lastingNs,fault}){let length=Math.max(0,...requests.map(({timeline})=>timeline.length));if(length===0)return"";let spanNs=length*SLOT_NS,percent=ns=>`${(100*ns/spanNs).toFixed(2)}%`,stepNs=5*SECOND*Math.ceil(spanNs/(40*SECOND)),ticks=Array.from({length:Math.ceil((spanNs*.97-SHOWN_WARMUP_NS)/stepNs)},(_,place)=>`<span style="left:${percent(SHOWN_WARMUP_NS+place*stepNs)}">${place*stepNs/SECOND}s</span>`);return`<figure class="chart"><div class="span"><span style="margin-left:${percent(SHOWN_WARMUP_NS)};width:${percent(lastingNs)}">${fault}</span></div>${requests.map(({workload,timeline})=>`<b>${escaped(workload)}</b>${strip(timeline,length)}`).join("")}<div class="axis">${ticks.join("")}</div>
<figcaption>${stripKey(requests)}</figcaption></figure>`}function stripKey(requests){return SLOTS.filter(([mark])=>requests.some(({timeline})=>timeline.includes(mark))).map(([,name,words])=>`<span><i class="${name}"></i>${words}</span>`).join("")}function strip(timeline,length){return`<span class="strip">${[...timeline.matchAll(/(.)\1*/g)].map(([stretch,mark])=>{let[,name]=SLOTS.find(([each])=>each===mark);return`<i class="${name}" style="width:${(100*stretch.length/length).toFixed(2)}%"></i>`}).join("")}</span>`}function clusterPicture(report){return report.nodes.length===0?"":`<section class="cluster"><h2>The cluster</h2>
<ul>${report.nodes.map(node=>nodeBox(report,node)).join(`
`)}</ul>
<p class="legend"><span><b class="task bad">name</b> does not survive the loss of this node</span>
<span><b class="task hurt">name</b> runs on no other node</span></p></section>`}function nodeBox({nodes,cells,findings},{host,role,isLeader,tasks,row}){let loss=cells.find(({service,lostNode})=>service===row&&lostNode===row),isLoss=cell=>cell.service===row&&cell.fault===loss?.fault,causes=findings.filter(each=>each.severity==="failure"&&each.cells.some(isLoss)),toneOf2=service=>causes.some(each=>each.service===service)?"bad":nodes.filter(node=>node.tasks.includes(service)).length===1?"hurt":"none",chips=[...new Set(tasks)].map(service=>{let count=tasks.filter(each=>each===service).length;return`<b class="task ${toneOf2(service)}">${escaped(service)}${count>1?` \xD7${count}`:""}</b>`}),isVital=nodes.length===1||loss!==void 0&&hasFailed(loss),reasons=causes.map(({title})=>`<br>${escaped(title)}`).join("");return`<li class="tile${isVital?" bad":""}"><strong>${escaped(host)}</strong>
<span class="role">${isLeader?"manager, leader":role}${row===host?"":`; drilled as ${escaped(row)}`}</span>
<p>${chips.join(" ")}</p>${isVital?`<small><b>Single point of failure</b>${reasons}</small>`:""}</li>`}var SIZE={width:640,height:170},AREA={left:58,right:620,top:12,bottom:146},PLOT_STYLE=`
.plot { max-width: ${SIZE.width}px; margin: 6px 0; } .plot svg { display: block; width: 100%; }
.plot text { fill: var(--muted); font-size: 12px; } .plot path { fill: none; stroke: var(--line); }
.plot .burst { stroke: var(--muted); stroke-dasharray: 2 4; }
.plot polyline { fill: none; stroke: var(--tone); stroke-width: 2; stroke-linejoin: round; }
`;function growthPlot(plot){let{label,points,lengthNs,burstsNs}=plot,{left,right,top,bottom}=AREA,most=Math.max(...points.map(([,value])=>value)),x=ns=>(left+(right-left)*ns/lengthNs).toFixed(1),y=value=>(bottom-(bottom-top)*value/most).toFixed(1),levels=[0,most].map(value=>`<path d="M${left} ${y(value)}H${right}"/><text x="${left-8}" y="${y(value)}" dy="4" text-anchor="end">${value&&plotAmount(plot,value)}</text>`),times=[0,lengthNs/2,lengthNs].map(ns=>`<text x="${x(ns)}" y="${bottom+18}" text-anchor="middle">${ns&&writeLength(ns)}</text>`),bursts=burstsNs.map(ns=>`<path class="burst" d="M${x(ns)} ${top}V${bottom}"/>`),name=escaped(visible(label));return`<figure class="plot">
<svg viewBox="0 0 ${SIZE.width} ${SIZE.height}" role="img" aria-label="${name} over time">
${[...levels,...times,...bursts].join("")}
<polyline points="${points.map(([ns,value])=>`${x(ns)},${y(value)}`).join(" ")}"/></svg>
<figcaption>The ${name}. Each dotted line is a burst of requests.</figcaption></figure>`}var DRILL_STYLE=`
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
  .cell { padding: 16px; scroll-margin-top: 12px; }
  .evidence { grid-template-columns: max-content 1fr; } .evidence li > span:last-child { grid-column: 1 / -1; }
}
@media print { .cell, .details:has(:target) .first:not(:target) { display: block; margin-bottom: 12px; }
  .open, #console { display: none; } * { print-color-adjust: exact; } }
`;var text=given=>escaped(visible(given));function trailDiagrams({usual,harmed}){let parties=[...new Set(["",...[...usual,...harmed].flatMap(({from,to=from})=>[from,to])])];return`<div class="trails">${diagram("Without the fault",usual,parties)}${diagram("With it",harmed,parties)}</div>`}function diagram(caption,lines,parties){let lifelineOf=party=>2*parties.indexOf(party)+3,heads=parties.map(party=>`<b style="grid-area:1/${lifelineOf(party)-1}/2/span 2">${text(party||"client")}</b><i style="grid-area:2/${lifelineOf(party)}/span ${lines.length}"></i>`),rows=lines.map(({sinceNs,from,to=from,label,kind},index)=>{let[start,end]=[lifelineOf(from),lifelineOf(to)],[look,columns]=kind==="fault"?["struck","2/-1"]:start===end?["own",`${start-1}/span 2`]:[`arrow ${kind} ${start<end?"right":"left"}`,`${start}/${end}`],row=`grid-row:${index+2}`;return`<time style="${row}">${timeOf(sinceNs)}</time><span class="${look}" style="${row};grid-column:${columns}">${text(label)}</span>`});return`<figure><figcaption>${caption}</figcaption><div style="grid-template-columns:4.2em repeat(${2*parties.length},minmax(0,1fr))">${[...heads,...rows].join("")}</div></figure>`}function timeOf(ns){return ns<0?`\u2212${roughly(-ns)}`:ns<10*MILLISECOND?`${(ns/MILLISECOND).toFixed(1)}ms`:roughly(ns)}var TRAIL_STYLE=`
.trails { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr));
  gap: 12px 36px; margin-top: 14px; padding-top: 12px; border-top: 1px solid var(--line); }
.trails figure { margin: 0; font-size: 12px; text-align: center; }
.trails figure > div { display: grid; row-gap: 6px; margin-top: 4px; }
.trails b { font-size: 13px; font-weight: 600; } .trails i { border-left: 1px solid var(--line); }
.trails time { grid-column: 1; align-self: end; text-align: left; color: var(--muted); }
.trails .arrow { position: relative; padding: 0 8px 1px; border-bottom: 1px solid var(--text); }
.trails .answer { border-bottom-style: dashed; }
.trails .arrow::after { content: ''; position: absolute; bottom: -4.5px; border: 4px solid transparent; }
.trails .right::after { right: -4px; border-left: 8px solid var(--text); }
.trails .left::after { left: -4px; border-right: 8px solid var(--text); }
.trails .own, .trails .struck { padding: 2px 6px; border: 1px solid var(--line); border-radius: 5px;
  background: var(--panel); }
.trails .struck { border-color: var(--bad); background: color-mix(in srgb, var(--bad) 10%, var(--panel)); }
`;var METHOD="Each service met each fault in a simulated network, under steady requests.",ROOMY_COLUMNS_MAX=6,BURST_GAP_NS=10*MILLISECOND,text2=given=>escaped(visible(given));function drillPage(report,embedded,shown){let{name,cells,seed,lastingNs,withinNs,changes=[]}=report,verdict=verdictWords(report),key=stripKey(cells.flatMap(({requests})=>requests)),method=report.faults.every(fault=>fault==="soak")?"The system ran in virtual time without a fault, under sparse requests and four bursts.":`${quickWords(report)??METHOD} A fault lasted ${writeDuration(lastingNs)}, and the system then had ${roughly(withinNs)} to recover by itself.`,imitations=imitationWords(report),worstFirst=["bad","accepted","hurt","good","unknown"].flatMap(tone=>cells.filter(cell=>toneOf(cell)===tone)),worst=worstFindingWords(report),isOfWorst=({service,fault})=>worst!==void 0&&report.findings[0].cells.some(each=>each.service===service&&each.fault===fault),first=cells.find(cell=>changeOf(report,cell)?.kind==="worse")??worstFirst.find(isOfWorst)??worstFirst[0],tones=Object.keys(MARKS).filter(tone=>cells.some(cell=>toneOf(cell)===tone)).map(tone=>`<span>${badge(tone)} ${LEGEND[tone]}</span>`);return htmlPage(`${name}: ${verdict}`,embedded.theme+STYLE+DRILL_STYLE+TRAIL_STYLE+PLOT_STYLE,`<header>
<p class="eyebrow">Netreel drill</p>
<h1>${text2(name)}</h1>
${worst===void 0?"":`<p class="worst ${findingColourOf(report.findings[0])}">${text2(worst)}</p>`}
<p class="verdict ${["good","bad"].includes(verdictToneOf(report))?report.verdict:"unknown"}">${verdict}</p>
${imitations===void 0?"":`<p class="imitations">${text2(imitations)}.</p>`}
<p class="method">${text2(method)} Seed ${seed}.</p>
</header>
<main>
${matrix(report,first)}
<p class="legend">${tones.join("")}</p>
${key&&`<p class="legend"><span>Requests over time:</span>${key}</p>`}
${clusterPicture(report)}
${joinedFindings(report).map(finding=>findingCard(report,finding)).join(`
`)}
${list("What the requests reach",coverageLines(report.coverage))}
<div class="details">${cells.map(cell=>details(report,cell,cell===first,shown)).join(`
`)}</div>
${list("Compared with the baseline",changes.map(({service,fault,kind,detail})=>`${service}, ${fault} (${kind}): ${detail}`))}
${list("Images",report.images.map(each=>`${each.service}: ${describeImage(each)}`))}
${caveatSection(report.caveats,report.notes)}
${shown.length===0?"":'<div id="console" hidden></div>'}
</main>
${shown.length===0?"":embedded.scripts}`)}var badge=(tone,colour=tone)=>`<span class="badge ${colour}" aria-hidden="true">${MARKS[tone]}</span>`,idOf=({cells},cell)=>`cell-${cells.indexOf(cell)+1}`;function sectionTable(report,{kind,names,faults}){let width=Math.max(...report.rows.map(row=>row.faults.length)),rows=names.map(service=>`<tr><th scope="row">${text2(service)}</th>${faults.map(fault=>{let cell=report.cells.find(each=>each.service===service&&each.fault===fault),content=cell===void 0?'<span class="tile">not run</span>':tile(report,cell);return`<td data-fault="${fault}">${content}</td>`}).join("")}</tr>`),heads=[kind,...faults];return`<table class="matrix${width>ROOMY_COLUMNS_MAX?" dense":""}"><thead><tr>${heads.map(head=>`<th scope="col">${head}</th>`).join("")}${"<td></td>".repeat(width-faults.length)}
</tr></thead><tbody>${rows.join(`
`)}</tbody></table>`}function matrix(report,first){let{cells}=report,chosen=cells.map(cell=>idOf(report,cell)).map(id=>`main:has(#${id}:target) .tile[href="#${id}"]`),atFirst=first===void 0?[]:[`main:not(:has(.cell:target)) .tile[href="#${idOf(report,first)}"]`];return`<style>${[...chosen,...atFirst,".tile:focus-visible"].join(",")} { outline: 2px solid var(--accent); }</style>
${sectionsOf(report).map(section=>sectionTable(report,section)).join(`
`)}`}function findingColourOf({severity,impact,accepted}){return accepted!==void 0?"accepted":severity==="failure"&&impact!=="minor"?"bad":"hurt"}function findingCard(report,finding){let links=report.cells.filter(cell=>finding.cells.some(({service,fault})=>service===cell.service&&fault===cell.fault)).map(cell=>`<a href="#${idOf(report,cell)}">${text2(`${cell.service} ${cell.fault}`)}</a>`),parts=findingParts(finding).map(([label,lines])=>{let shown=lines.map(text2).join("<br>"),withCode=shown.replace(/`([^`]+)`/g,"<code>$1</code>"),special={faults:links.join(", "),open:`<code>${shown}</code>`,output:`<pre>${shown}</pre>`,plot:finding.plot?growthPlot(finding.plot):"",run:`<pre>${shown}</pre>`,caution:`<strong>${withCode}</strong>`,fix:withCode,rule:withCode};return`<dt>${label}</dt><dd>${special[label]??shown}</dd>`}),{title,trail}=finding;return`<section class="finding ${findingColourOf(finding)}">
<h2><span class="badge">${markOf(finding)}</span> ${text2(title)}</h2><dl>${parts.join("")}</dl>${trail?trailDiagrams(trail):""}</section>`}function variantRows({variants=[]}){return variants.map(variant=>[badge(hasFailed(variant)?"bad":"good"),hasFailed(variant)?"fails":`back in ${roughly(shownRecoveryNs(variant))}`,`${text2(variant.action)}<br><code>${text2(consoleLineOf(variant)??"")}</code>`])}function tile(report,cell){let tone=toneOf(cell),change=changeOf(report,cell)?.kind,mark=change===void 0||change==="vanished"?"":` <mark>${change}</mark>`;return`<a class="tile ${colourOf(cell)}" href="#${idOf(report,cell)}">
<strong>${badge(tone,colourOf(cell))} ${text2(headlineOf(cell))}</strong>
<small>${harmOf(cell).join(", ")}${mark}</small>${smallStrip(cell)}</a>`}function details(report,cell,isFirst,shown){let{action,logs,losses,faultAt,run,doubts,notes}=cell,since=at=>`+${((at-faultAt)/SECOND).toFixed(2)}s`,times=count=>count>1?` <span class="times">\xD7${count}</span>`:"",change=changeOf(report,cell),lines=[...storyOf(cell),...doubts,...notes,...change===void 0?[]:[`compared with the baseline: ${change.detail}`]],open=consoleLineOf(cell),link=run===void 0||!shown.includes(run)?"":`<a class="open" href="#${idOf(report,cell)}" data-run="${text2(run)}" data-at="${faultAt}">Show the run</a>`;return`<article id="${idOf(report,cell)}" class="cell${isFirst?" first":""}">
<h2>${badge(toneOf(cell),colourOf(cell))} ${text2(`${cell.service}, ${cell.fault}`)} <small>${text2(action)}</small></h2>
<ul class="story">${lines.map(line=>`<li>${text2(line)}</li>`).join("")}</ul>
${requestChart(cell)}
${open===void 0?"":`<p class="again">${link}<code>${text2(open)}</code></p>`}
${evidence("What was checked",propertyRows(cell).map(row=>row.map(text2)))}
${evidence("Variants of this fault",variantRows(cell))}
${evidence("New log lines",burstsOf(logs).map(burst=>[since(burst[0].at),text2(burst[0].container),burst.map(line=>`<code>${text2(line.text)}</code>${times(line.count)}`).join("<br>")]))}
${evidence("Lost packets",losses.map(loss=>[since(loss.at),text2(`${loss.host}: ${loss.place}`),`${text2(loss.reason)}${times(loss.count)}<br><code>${text2(loss.packet)}</code>`]))}
</article>`}function burstsOf(logs){let starts=[...logs.keys()].filter(place=>{let[before,line]=[logs[place-1],logs[place]];return before?.container!==line.container||line.at-before.at>BURST_GAP_NS});return starts.map((start,place)=>logs.slice(start,starts[place+1]))}function evidence(heading,rows){return rows.length===0?"":`<h3>${heading}</h3><ol class="evidence">${rows.map(row=>`<li>${row.map(part=>`<span>${part}</span>`).join("")}</li>`).join(`
`)}</ol>`}function list(heading,lines){return lines.length===0?"":`<section><h2>${heading}</h2><ul class="changes">${lines.map(line=>`<li>${text2(line)}</li>`).join("")}</ul></section>`}module.exports={drillPage};
