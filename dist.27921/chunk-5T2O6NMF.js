
const{archiveBytes,readArchive,writeArchive}=require("./chunk-Z5YS57FO.js");const{epochSeconds}=require("./chunk-HYFJUOYP.js");const{SECOND,parseDuration}=require("./chunk-CUYMXA77.js");const{DOCKER_HUB,isValidReference,readIgnore,splitImageReference,splitRegistry}=require("./chunk-4S4LKYAI.js");const{base64Of,fromBase64,textOf}=require("./chunk-4ONIYRZR.js");const{assert}=require("./chunk-J5V57HLQ.js");var ComposeError=class extends Error{};function refuse(message){throw new ComposeError(message)}function attempt(step){try{return step()}catch(error){if(error instanceof ComposeError)return error;throw error}}var Refusal=class extends Error{constructor(text2,exit=1,notFound=false){super(text2);this.text=text2;this.exit=exit;this.notFound=notFound}};function refuse2(text2,exit=1){throw new Refusal(text2,exit)}function attempt2(step){try{return step()}catch(problem){return asRefusal(problem)}}function*attempted(steps){try{return yield*steps}catch(problem){return asRefusal(problem)}}function asRefusal(problem){if(problem instanceof Refusal)return problem;if(problem instanceof ComposeError)return new Refusal(problem.message);throw problem}var NOUNS=new Map([["builder","Manage builds"],["container","Manage containers"],["image","Manage images"],["network","Manage networks"],["node","Manage Swarm nodes"],["config","Manage Swarm configs"],["secret","Manage Swarm secrets"],["service","Manage Swarm services"],["stack","Manage Swarm stacks"],["swarm","Manage Swarm"],["system","Manage Docker"],["volume","Manage volumes"]]);function findCommand(commands,path){for(let command2 of commands){let named=command2.synonyms?.get(path)??path;if(command2.paths.includes(named))return{command:command2,title:`docker ${named}`}}}function nounPage(commands,noun){let verbs=commands.filter(({isHidden})=>!isHidden).flatMap(command2=>command2.paths.filter(path=>path.startsWith(`${noun} `)).map(path=>[path.slice(noun.length+1),command2.about])).sort(([a],[b])=>a<b?-1:1);return`Usage:  docker ${noun} COMMAND

${NOUNS.get(noun)}

Commands:
${verbList(verbs)}
Run 'docker ${noun} COMMAND --help' for more information on a command.
`}var COMMON=["run","exec","ps","pull","images","version","info"],GLOBAL_OPTIONS=`  -c, --context string     Name of the context to use to connect to the
                           daemon (overrides DOCKER_HOST env var and
                           default context set with "docker context use")
  -D, --debug              Enable debug mode
  -H, --host list          Daemon socket to connect to
  -l, --log-level string   Set the logging level ("debug", "info",
                           "warn", "error", "fatal") (default "info")
  -v, --version            Print version information and quit`;function mainPage(commands){let single=commands.flatMap(command2=>command2.paths.filter(path=>!path.includes(" ")).map(path=>[path,command2.about])).sort(([a],[b])=>a<b?-1:1),common=COMMON.map(name=>single.find(([path])=>path===name)),other=single.filter(([path])=>!COMMON.includes(path));return`Usage:  docker [OPTIONS] COMMAND

A self-sufficient runtime for containers

Common Commands:
${verbList(common)}
Management Commands:
${verbList([...NOUNS])}
Commands:
${verbList(other)}
Global Options:
${GLOBAL_OPTIONS}

Run 'docker COMMAND --help' for more information on a command.

For more help on how to use Docker, head to https://docs.docker.com/go/guides/
`}function verbList(verbs){return verbs.map(([name,about])=>`  ${name.padEnd(12)}${about}
`).join("")}var HEAD=/^ {2}(?:-(\w), | {4})--([a-z0-9-]+)(?: ([A-Za-z0-9-]+))?(?: {3,}(.*))?$/,NUMBERS=new Set(["uint","uint16","uint32"]);function flagTable(help,extras={}){return new LateTable(help,extras)}var LateTable=class{constructor(help,extras){this.help=help;this.extras=extras}get lines(){return this.read().lines}get shapes(){return this.read().shapes}get byName(){return this.read().byName}get checks(){return this.read().checks}get hidden(){return this.read().hidden}get deprecated(){return this.read().deprecated}get needs(){return this.read().needs}read(){return this.table??=readTable(this.help,this.extras),this.table}};function readTable(help,extras){let shapes=[],lines=[],text2="",head=null,finish=()=>{if(head===null)return;lines.push({name:head[2],head:headOf(head),text:text2});let byDefault=/\(default (.*?)\)$/.exec(text2)?.[1]??"";shapes.push({name:head[2],short:head[1]??"",kind:head[3]??"bool",byDefault:NUMBERS.has(head[3]??"")?/^\d*/.exec(byDefault)[0]:byDefault.replace(/^"(.*)"$/,"$1")})};for(let line of help.split(`
`).filter(each=>each.trim()!=="")){let next=HEAD.exec(line);if(next===null){assert(head!==null&&line.startsWith("        "),`no line of a flag table: ${line}`),text2+=line.trimStart().startsWith("|")?`
${line.trimStart().slice(1)}`:` ${line.trimStart()}`;continue}finish(),head=next,text2=next[4]??""}return finish(),{lines,shapes,byName:new Map(shapes.map(shape=>[shape.name,shape])),checks:new Map(Object.entries(extras.checks??{})),hidden:new Map(Object.entries(extras.hidden??{})),deprecated:new Set(extras.deprecated??[]),needs:new Map(Object.entries(extras.needs??{}))}}function headOf([,short,name,kind]){return`  ${short===void 0?"    ":`-${short}, `}--${name}${kind===void 0?"":` ${kind}`}`}var noFlags=flagTable("");function flagTitle(shape){return shape.short===""?`--${shape.name}`:`-${shape.short}, --${shape.name}`}function withoutFlags(help,names){let dropping=false;return help.split(`
`).filter(line=>{let head=HEAD.exec(line);return head!==null&&(dropping=names.includes(head[2])),!dropping}).join(`
`)}var STANDARD="1.41",CLIENT_API="1.50",minor=text2=>Number(text2.split(".")[1]);function apiVersion(context){let offered=context.apiVersion??STANDARD;return minor(offered)>minor(CLIENT_API)?CLIENT_API:offered}function speaks(context,version){return minor(apiVersion(context))>=minor(version)}function needsFlaw(table,flags,context){let lines=[...table.needs].filter(([name])=>flags.changed(name)).sort(([a],[b])=>a<b?-1:1).flatMap(([name,need])=>need==="windows"?[`"--${name}" is only supported on a Docker daemon running on windows, but the Docker daemon is running on linux`]:need==="experimental"?[`"--${name}" is only supported on a Docker daemon with experimental features enabled`]:speaks(context,need.api)?[]:[`"--${name}" requires API version ${need.api}, but the Docker daemon API version is ${apiVersion(context)}`]);return lines.length===0?void 0:lines.join(`
`)}var TRUE=new Set(["1","t","T","TRUE","true","True"]),FALSE=new Set(["0","f","F","FALSE","false","False"]);function parseBool(text2){return TRUE.has(text2)?true:FALSE.has(text2)?false:void 0}function parseGoInteger(text2){let match=/^([+-]?)(0[xX][0-9a-fA-F_]+|0[bB][01_]+|0[oO][0-7_]+|0[0-7_]*|[1-9][0-9_]*)$/.exec(text2);if(match===null)return;let digits=match[2].replaceAll("_","");/^0[0-7]+$/.test(digits)&&(digits=`0o${digits.slice(1)}`);let value=BigInt(digits);return match[1]==="-"?-value:value}var ESCAPES=new Map([["\x07","\\a"],["\b","\\b"],["\f","\\f"],[`
`,"\\n"],["\r","\\r"],["	","\\t"],["\v","\\v"],["\\","\\\\"],['"','\\"']]);function goQuote(text2){let quoted='"';for(let letter of text2){let code=letter.codePointAt(0),known=ESCAPES.get(letter);known!==void 0?quoted+=known:code<32||code===127?quoted+=`\\x${code.toString(16).padStart(2,"0")}`:code>127&&!/[\p{L}\p{M}\p{N}\p{P}\p{S}]/u.test(letter)?quoted+=code>65535?`\\U${code.toString(16).padStart(8,"0")}`:`\\u${code.toString(16).padStart(4,"0")}`:quoted+=letter}return`${quoted}"`}function unquoteGo(body){let text2="",piece=/\\(?:([abfnrtv\\"'])|x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-7]{3}))|([^\\])/gsuy;for(;piece.lastIndex<body.length;){let match=piece.exec(body);if(match===null)return;let[,simple,hex,unicode,wide,octal,plain2]=match;plain2!==void 0?text2+=plain2:simple!==void 0?text2+=simpleEscape(simple):text2+=String.fromCodePoint(octal===void 0?parseInt(hex??unicode??wide,16):parseInt(octal,8))}return text2}function simpleEscape(letter){for(let[plain2,escaped]of ESCAPES)if(escaped===`\\${letter}`)return plain2;return letter}var Flags=class{constructor(table,typed){this.table=table;this.typed=typed}changed(name){return this.typed.has(name)}others(...names){return[...this.typed.keys()].some(name=>!names.includes(name))}bool(name){return this.text(name)==="true"}text(name){let shape=this.table.byName.get(name);return shape===void 0&&assert(false,`no flag --${name} is declared here`),this.typed.get(name)?.at(-1)??shape.byDefault}integer(name){let text2=this.text(name).split(" = ")[0];return text2===""?0:/^-?\d+$/.test(text2)?Number(text2):parseDuration(text2)??Number(text2)}list(name){return this.typed.get(name)??[]}pairs(name){return pairsOf(this.list(name))}textWithout(...names){return JSON.stringify([...this.typed].filter(([name])=>!names.includes(name)))}get any(){return this.typed.size>0}};function pairsOf(texts2){let pairs=new Map;for(let text2 of texts2){let at=text2.indexOf("=");pairs.set(at<0?text2:text2.slice(0,at),at<0?"":text2.slice(at+1))}return new Map([...pairs].sort(([a],[b])=>a<b?-1:a>b?1:0))}var LARGEST_INT64=9223372036854775807n,LARGEST_UNSIGNED={uint:LARGEST_INT64*2n+1n,uint16:65535n,uint32:4294967295n};function readValue(kind,text2){switch(kind){case"bool":return[String(readBool(text2))];case"int":return[readInteger(text2)];case"uint":case"uint16":case"uint32":return[readUnsigned(text2,LARGEST_UNSIGNED[kind])];case"strings":return readCommaSeparated(text2);case"bytes":return[String(readBytes(text2))];case"decimal":return[String(readDecimal(text2))];case"duration":return[readDuration(text2)];case"filter":return[readFilter(text2)];default:return[text2]}}function readBool(text2){return parseBool(text2)??refuse2(`strconv.ParseBool: parsing ${goQuote(text2)}: invalid syntax`)}function readInteger(text2){let value=parseGoInteger(text2);return value===void 0?refuse2(`strconv.ParseInt: parsing ${goQuote(text2)}: invalid syntax`):value>LARGEST_INT64||value<-LARGEST_INT64-1n?refuse2(`strconv.ParseInt: parsing ${goQuote(text2)}: value out of range`):String(value)}function readUnsigned(text2,largest){let value=parseGoInteger(text2);return value===void 0||value<0n?refuse2(`strconv.ParseUint: parsing ${goQuote(text2)}: invalid syntax`):value>largest?refuse2(`strconv.ParseUint: parsing ${goQuote(text2)}: value out of range`):String(value)}function readCommaSeparated(text2){if(text2==="")return[];let fields=[],field=/(?:"((?:[^"]|"")*)"|([^,"]*))(,|$)/y;for(;field.lastIndex<=text2.length;){let match=field.exec(text2);if(match===null)return refuse2('parse error on line 1, column 1: bare " in non-quoted-field');if(fields.push(match[1]===void 0?match[2]:match[1].replaceAll('""','"')),match[3]==="")return fields}return fields}var BYTE_UNITS=["","k","m","g","t","p"];function readBytes(text2){let[,number="",suffix=""]=/^(.*[0-9. ])(.*)$/.exec(text2)??refuse2(`invalid size: '${text2}'`),size=readFloat(number.replace(/ $/,""));if(size<0)return refuse2(`invalid size: '${text2}'`);let unit=/^([kmgtp]?)(?:b|ib)?$/.exec(suffix.toLowerCase());if(unit===null||/^ib$/i.test(suffix))return refuse2(`invalid suffix: '${suffix.toLowerCase()}'`);let bytes=size;for(let power=BYTE_UNITS.indexOf(unit[1]);power>0;power--)bytes*=1024;return Math.floor(bytes)}function readFloat(text2){return/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text2)?Number(text2):refuse2(`strconv.ParseFloat: parsing ${goQuote(text2)}: invalid syntax`)}function readDecimal(text2){let match=/^([+-]?)(\d*)(?:\.(\d*))?$/.exec(text2);if(match===null||`${match[2]}${match[3]??""}`=="")return refuse2(`failed to parse ${text2} as a rational number`);let fraction=(match[3]??"").replace(/0+$/,"");if(fraction.length>9)return refuse2("value is too precise");let billionths=+`${match[2]===""?"0":match[2]}${fraction.padEnd(9,"0")}`;return match[1]==="-"?-billionths:billionths}function readDuration(text2){let negative=text2.startsWith("-"),nanoseconds=parseDuration(negative?text2.slice(1):text2);return nanoseconds===void 0?refuse2(`time: invalid duration ${goQuote(text2)}`):String(negative?-nanoseconds:nanoseconds)}function readFilter(text2){let at=text2.indexOf("=");return at<0?refuse2("bad format of filter (expected name=value)"):`${text2.slice(0,at).trim().toLowerCase()}=${text2.slice(at+1).trim()}`}function parseFlags(table,line,rules){return new FlagParser(table,line,rules).parse()}var FlagParser=class{constructor(table,line,rules){this.table=table;this.rules=rules;this.typed=new Map;this.notices=[];this.help=false;this.rest=[...line]}parse(){let words=[];for(;this.rest.length>0&&!this.help;){let next=this.rest.shift();if(next==="--")for(let left of this.rest.splice(0))words.push(left);else if(next.startsWith("--"))this.long(next);else if(next.length>1&&next.startsWith("-"))this.shorts(next.slice(1));else if(words.push(next),this.rules.endsAtFirstWord)for(let left of this.rest.splice(0))words.push(left)}return{flags:new Flags(this.table,this.typed),words,help:this.help,notices:this.notices}}long(text2){let at=text2.indexOf("="),name=text2.slice(2,at<0?void 0:at);if((name===""||name.startsWith("-"))&&refuse2(`bad flag syntax: ${text2}`),name==="help"){this.help=true;return}let shape=this.find(name);shape===void 0&&refuse2(`unknown flag: --${name}`),this.table.deprecated.has(name)&&this.notices.push(`Flag --${name} has been deprecated, use --${shape.name} instead`),at>=0?this.take(shape,text2.slice(at+1)):shape.kind==="bool"?this.take(shape,"true"):this.rest.length===0?refuse2(`flag needs an argument: --${name}`):this.take(shape,this.rest.shift())}shorts(group){for(let letters=group;letters!=="";){let letter=letters[0],after=letters.slice(1),shape=this.table.shapes.find(each=>each.short===letter);if(shape===void 0&&letter==="h"){this.notices.push("Flag shorthand -h has been deprecated, use --help"),this.help=true;return}if(shape===void 0&&refuse2(`unknown shorthand flag: '${letter}' in -${letters}`),after.startsWith("="))return this.take(shape,after.slice(1));if(shape.kind==="bool"){this.take(shape,"true"),letters=after;continue}return after!==""?this.take(shape,after):(this.rest.length===0&&refuse2(`flag needs an argument: '${letter}' in -${letters}`),this.take(shape,this.rest.shift()))}}find(name){return this.table.byName.get(this.table.hidden.get(name)??name)}take(shape,text2){let check=this.table.checks.get(shape.name),kind=shape.name==="memory-swap"&&text2==="-1"?"int":shape.kind,read=attempt2(()=>readValue(kind,text2).map(each=>check?.(each,this.rules.env)??each));read instanceof Refusal&&refuse2(`invalid argument ${goQuote(text2)} for ${goQuote(flagTitle(shape))} flag: ${read.text}`);let values=this.typed.get(shape.name);if(values===void 0)this.typed.set(shape.name,[...read]);else for(let one of read)values.push(one)}};function flagPage(lines){let column2=Math.max(0,...lines.map(({head})=>head.length))+3,indent=`
${" ".repeat(column2)}`;return lines.map(({head,text:text2})=>head.padEnd(column2)+broken(text2,79-column2).replaceAll(`
`,indent)).join(`
`)}function broken(text2,letters){let at=text2.length<letters?0:breakIn(text2.slice(0,letters-5));return at<=0?text2:`${text2.slice(0,at)}
${broken(text2.slice(at+1),letters)}`}function breakIn(start2){let end=start2.lastIndexOf(`
`);return end>0?end:start2.lastIndexOf(" ")}function usageLine(command2,title2){return`${title2}${command2.usage===""?"":` ${command2.usage}`}`}function usageAdvice(command2,title2,verb="Run"){return`

Usage:  ${usageLine(command2,title2)}

${verb} '${title2} --help' for more information`}function helpPage(command2,title2,context){let names=[...new Set([...command2.paths,...command2.synonyms?.keys()??[]])].sort(byFormThenText),aliases=names.length>1?`
Aliases:
  ${names.map(name=>`docker ${name}`).join(", ")}
`:"",flags=flagPage(knownFlags(command2.flags,context)),options=flags===""?"":`
Options:
${flags}
`;return`Usage:  ${usageLine(command2,title2)}

${command2.details??command2.about}
${aliases}${options}`}function knownFlags({lines,needs,hidden},context){return lines.filter(({name})=>{let need=needs.get(name);return!hidden.has(name)&&(need===void 0||typeof need=="object"&&speaks(context,need.api))})}function byFormThenText(one,other){return other.split(" ").length-one.split(" ").length}function argumentFlaw(rule,count,command2,title2){let counted=number=>`${number} argument${number===1?"":"s"}`,complain=(text2,verb)=>`docker: '${title2}' ${text2}${usageAdvice(command2,title2,verb)}`;switch(rule.kind){case"exactly":return count===rule.count?void 0:complain(rule.count===0?"accepts no arguments":`requires ${counted(rule.count)}`);case"atLeast":return count>=rule.count?void 0:complain(`requires at least ${counted(rule.count)}`,"See");case"atMost":return count<=rule.count?void 0:complain(`requires at most ${counted(rule.count)}`,"SRun");case"between":return count>=rule.fewest&&count<=rule.most?void 0:complain(`requires at least ${rule.fewest} and at most ${counted(rule.most)}`);default:return rule}}var Output=class{constructor(sink){this.sink=sink;this.chunks=[]}line(text2){this.write("stdout",`${text2}
`)}complain(text2){this.write("stderr",`${text2}
`)}write(stream,text2){text2!==""&&(this.sink===void 0?this.chunks.push({stream,text:text2}):this.sink({stream,text:text2}))}relay(chunks){for(let chunk of chunks??[])this.write(chunk.stream,chunk.text)}text(stream){return this.chunks.filter(chunk=>chunk.stream===stream).map(chunk=>chunk.text).join("")}};var none={kind:"exactly",count:0},exactly=count=>({kind:"exactly",count}),atLeast=count=>({kind:"atLeast",count}),atMost=count=>({kind:"atMost",count}),between=(fewest,most)=>({kind:"between",fewest,most});function recordOf(value){return typeof value=="object"&&value!==null&&!Array.isArray(value)?value:{}}function listOf(value){return Array.isArray(value)?value:[]}function textOf2(value){return typeof value=="string"?value:""}function numberOf(value){return typeof value=="number"?value:0}function dig(value,...names){let found=value;for(let name of names)found=recordOf(found)[name];return found}var UNSAFE=/[<>&\u2028\u2029]/g,UNSAFE_ANYWHERE=/[\u2028\u2029]/g;function exactNumber(digits){return`${digits}`}function goJson(value,indent){return writtenJson(value,indent,UNSAFE)}function sentJson(value,indent){return writtenJson(value,indent,UNSAFE_ANYWHERE)}function writtenJson(value,indent,unsafe){return JSON.stringify(value,null,indent).replace(/"\\u0001(\d+)\\u0001"/g,"$1").replace(unsafe,found=>`\\u${found.charCodeAt(0).toString(16).padStart(4,"0")}`)}function jsonRecord(entries){return Object.fromEntries(entries)}function request(method,path,query={},body=null){return{method,path,query,body}}function*ask(asked,streams){let answer=yield{kind:"call",request:asked,...streams===void 0?{}:{streams}};return assert(answer!==void 0,"the driver must send the answer of a call"),heard(answer)}function*answerOf(handle){let answer=yield{kind:"answer",handle};return assert(answer!==void 0,"the driver must send the answer of a begun call"),heard(answer)}function heard(answer){if(answer.status!==0)return answer;throw new Refusal(String(recordOf(answer.body).message),1)}function succeeded(answer){return answer.status<400}function refusalOf(answer){let message=recordOf(answer.body).message,text2=typeof message=="string"?message:`request returned ${answer.status}`;return new Refusal(`Error response from daemon: ${text2.trim()}`,1,answer.status===404)}function demand(answer){if(succeeded(answer))return answer;throw refusalOf(answer)}function*command(method,path,query={},body=null,streams){return demand(yield*ask(request(method,path,query,body),streams))}var LISTING_FORMAT=`      --format string   Format output using a custom template:
                        |'table':            Print output in table format
                        with column headers (default)
                        |'table TEMPLATE':   Print output in table format
                        using the given Go template
                        |'json':             Print in JSON format
                        |'TEMPLATE':         Print output using the given
                        Go template.
                        |Refer to https://docs.docker.com/go/formatting/
                        for more information about formatting output with
                        templates
`,INSPECT_FORMAT=`  -f, --format string   Format output using a custom template:
                        |'json':             Print in JSON format
                        |'TEMPLATE':         Print output using the given
                        Go template.
                        |Refer to https://docs.docker.com/go/formatting/
                        for more information about formatting output with
                        templates
`;function durationText(seconds){if(seconds<1)return"Less than a second";if(seconds===1)return"1 second";if(seconds<60)return`${seconds} seconds`;let minutes=Math.floor(seconds/60);if(minutes===1)return"About a minute";if(minutes<60)return`${minutes} minutes`;let hours=Math.floor((seconds+1800)/3600);return hours===1?"About an hour":hours<48?`${hours} hours`:hours<336?`${Math.floor(hours/24)} days`:hours<720*2?`${Math.floor(hours/24/7)} weeks`:hours<24*365*2?`${Math.floor(hours/24/30)} months`:`${Math.floor(Math.floor(seconds/3600)/24/365)} years`}var SIZES=["B","kB","MB","GB","TB","PB"];function sizeText(bytes,digits){let size=bytes,unit=0;for(;size>=1e3&&unit<SIZES.length-1;)size/=1e3,unit++;return`${Number(size.toPrecision(digits))}${SIZES[unit]}`}function binarySize(bytes){let units=["B","KiB","MiB","GiB","TiB","PiB"],size=bytes,unit=0;for(;size>=1024&&unit<units.length-1;unit++)size/=1024;return`${Number(size.toPrecision(4))}${units[unit]}`}function shortened(text2,letters){let all=[...text2];return all.length<=letters?text2:`${all.slice(0,letters-1).join("")}\u2026`}function shortId(id){return id.replace(/^[a-z0-9]+:/,"").slice(0,12)}function naturalOrder(one,other){let left=one.match(/\d+|\D+/g)??[],right=other.match(/\d+|\D+/g)??[];for(let at=0;at<Math.min(left.length,right.length);at++){let[a,b]=[left[at],right[at]];if(a!==b){if(/^\d/.test(a)&&/^\d/.test(b)){let[small,large]=[a.replace(/^0+(?=\d)/,""),b.replace(/^0+(?=\d)/,"")];return small.length!==large.length?small.length-large.length:small!==large?small<large?-1:1:b.length-a.length}return a<b?-1:1}}return left.length-right.length}var DAY_SECONDS=86400;function unixSeconds(now){return epochSeconds()+Math.floor(now/SECOND)}function civilDate(day){let sinceEra=day+719468,era=Math.floor(sinceEra/146097),dayOfEra=sinceEra-era*146097,yearOfEra=Math.floor((dayOfEra-Math.floor(dayOfEra/1460)+Math.floor(dayOfEra/36524)-Math.floor(dayOfEra/146096))/365),dayOfYear=dayOfEra-(365*yearOfEra+Math.floor(yearOfEra/4)-Math.floor(yearOfEra/100)),monthFromMarch=Math.floor((5*dayOfYear+2)/153),month=monthFromMarch<10?monthFromMarch+3:monthFromMarch-9;return{year:yearOfEra+era*400+(month<=2?1:0),month,day:dayOfYear-Math.floor((153*monthFromMarch+2)/5)+1}}function dayNumber(date){let year=date.month<=2?date.year-1:date.year,era=Math.floor(year/400),yearOfEra=year-era*400,dayOfYear=Math.floor((153*(date.month+(date.month>2?-3:9))+2)/5)+date.day-1;return era*146097+yearOfEra*365+Math.floor(yearOfEra/4)-Math.floor(yearOfEra/100)+dayOfYear-719468}var two=value=>String(value).padStart(2,"0");function dateText(seconds){let day=Math.floor(seconds/DAY_SECONDS),{year,month,day:dayOfMonth}=civilDate(day),rest=seconds-day*DAY_SECONDS,clock=`${two(Math.floor(rest/3600))}:${two(Math.floor(rest/60)%60)}:${two(rest%60)}`;return`${String(year).padStart(4,"0")}-${two(month)}-${two(dayOfMonth)} ${clock} +0000 UTC`}var MONTHS=["Jan","Feb","Mar","Apr","May","Jun","Jul","Aug","Sep","Oct","Nov","Dec"],WEEKDAYS=["Thu","Fri","Sat","Sun","Mon","Tue","Wed"];function buildTimeText(text2){let moment=readDate(text2);if(moment===void 0)return;let day=Math.floor(moment.seconds/DAY_SECONDS),{year,month,day:dayOfMonth}=civilDate(day),clock=dateText(moment.seconds).slice(11,19);return`${WEEKDAYS[(day%7+7)%7]} ${MONTHS[month-1]} ${String(dayOfMonth).padStart(2)} ${clock} ${year}`}function dateFlaw(text2){let match=DATE.exec(text2);if(match===null)return;let[year,month,day]=match.slice(1,4).map(Number),[hour,minute,second]=match.slice(4,7).map(part=>Number(part??0));if(month<1||month>12)return"month out of range";let next=month===12?{year:year+1,month:1,day:1}:{year,month:month+1,day:1};return day<1||day>dayNumber(next)-dayNumber({year,month,day:1})?"day out of range":hour>23?"hour out of range":minute>59?"minute out of range":second>59?"second out of range":void 0}var DATE=/^(\d{4})-(\d\d)-(\d\d)(?:T(\d\d)(?::(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?)?)?(Z|[+-]\d\d:\d\d)?$/;function readDate(text2){let match=DATE.exec(text2);if(match===null)return;let[,year,month,day,hour="0",minute="0",second="0",fraction="",zone="Z"]=match,days=dayNumber({year:Number(year),month:Number(month),day:Number(day)}),offset=zone==="Z"?0:(zone.startsWith("-")?-1:1)*(Number(zone.slice(1,3))*3600+Number(zone.slice(4))*60);return{seconds:days*DAY_SECONDS+Number(hour)*3600+Number(minute)*60+Number(second)-offset,fraction:fraction.padEnd(9,"0")}}function ageOf(date,now){return`${durationText(Math.max(0,unixSeconds(now)-(readDate(date)?.seconds??0)))} ago`}var LIST_COLUMNS={narrowest:10,padding:3},TOP_COLUMNS={narrowest:20,padding:3};function setColumns(text2,rules){let lines=text2.split(`
`).map(line=>line.split("	")),widths=lines.map(cells=>new Array(cells.length).fill(0)),columns=lines.reduce((most,cells)=>Math.max(most,cells.length-1),0);for(let column2=0;column2<columns;column2++)for(let first=0;first<lines.length;first++){if(lines[first].length-1<=column2)continue;let last=first,width=rules.narrowest;for(;last<lines.length&&lines[last].length-1>column2;last++)width=Math.max(width,[...lines[last][column2]].length+rules.padding);for(let line=first;line<last;line++)widths[line][column2]=width;first=last}return lines.map((cells,line)=>cells.map((cell,column2)=>column2===cells.length-1?cell:cell+" ".repeat(widths[line][column2]-[...cell].length)).join("")).join(`
`)}var TemplateFlaw=class extends Error{};var NIL={kind:"nil"},ABSENT={kind:"nil",absent:true},goBool=bool=>({kind:"bool",bool}),goInt=int2=>({kind:"int",int:int2}),goExactInt=digits=>({kind:"int",int:Number(digits),exact:digits}),goText=text2=>({kind:"string",text:text2}),goTexts=texts2=>({kind:"list",type:"[]string",items:texts2.map(goText),isNil:false});function rawValue(json){if(json==null)return NIL;if(typeof json=="boolean")return goBool(json);if(typeof json=="number")return{kind:"number",text:String(json)};if(typeof json=="string")return goText(json);if(Array.isArray(json))return{kind:"list",type:"[]interface {}",items:json.map(rawValue),isNil:false};let entries=Object.entries(json);return{kind:"map",type:"map[string]interface {}",isNil:false,zero:NIL,entries:new Map(entries.map(([key,value])=>[key,rawValue(value)]))}}function sortedKeys(entries){return[...entries.keys()].sort((a,b)=>a<b?-1:a>b?1:0)}function isTrue(value){switch(value.kind){case"nil":case"nilPointer":return false;case"bool":return value.bool;case"int":return value.int!==0;case"float":return value.float!==0;case"string":case"number":return value.text!=="";case"list":return value.items.length>0;case"map":return value.entries.size>0;case"time":case"struct":case"row":return true;default:return unexpected(value)}}function typeName(value){switch(value.kind){case"nil":return"interface {}";case"bool":case"int":case"string":return value.kind;case"float":return"float64";case"number":return"json.Number";case"time":return"time.Time";case"list":case"map":return value.type;case"row":return value.type;case"struct":return value.pointer?`*${value.type}`:value.type;case"nilPointer":return`*${value.type}`;default:return unexpected(value)}}function unexpected(value){assert(false,`no such Go value: ${JSON.stringify(value)}`)}var POINTER="0xc000000000";function printValue(value,depth=0){switch(value.kind){case"nil":case"nilPointer":return"<nil>";case"bool":return String(value.bool);case"int":return value.shown??value.exact??String(value.int);case"float":return printFloat(value.float);case"string":case"number":return value.text;case"time":return printTime(value.text);case"list":return`[${value.items.map(item=>printValue(item,depth+1)).join(" ")}]`;case"map":return`map[${sortedKeys(value.entries).map(key=>`${key}:${printValue(value.entries.get(key),depth+1)}`).join(" ")}]`;case"struct":return value.type==="container.Ulimit"?printLimit(value):value.pointer&&depth>0?POINTER:`${value.pointer?"&":""}{${value.fields.map(field=>printValue(field.value,depth+1)).join(" ")}}`;case"row":return POINTER;default:return unexpected(value)}}function printLimit({fields}){let[name,hard,soft]=fields.map(({value})=>printValue(value));return`${name}=${soft}:${hard}`}function printResult(value){return value.kind==="nil"?"<no value>":value.kind==="struct"?printValue({...value,pointer:false}):printValue(value)}function printFloat(float){return String(float).replace(/e([+-])(\d)$/,"e$10$2")}function printTime(text2){let match=/^(\d{4}-\d\d-\d\d)T(\d\d:\d\d:\d\d)(\.\d+)?(Z|[+-]\d\d:\d\d)$/.exec(text2);if(match===null)return text2;let fraction=(match[3]??"").replace(/0+$/,"").replace(/^\.$/,""),zone=match[4]==="Z"?"+0000 UTC":`${match[4].replace(":","")} ${match[4].replace(":","")}`;return`${match[1]} ${match[2]}${fraction} ${zone}`}function valueJson(value){switch(value.kind){case"nil":case"nilPointer":return null;case"bool":return value.bool;case"int":return value.exact===void 0?value.int:exactNumber(value.exact);case"float":return value.float;case"number":return Number(value.text);case"string":case"time":return value.text;case"list":return value.isNil?null:value.base64??value.items.map(valueJson);case"map":return value.isNil?null:Object.fromEntries(sortedKeys(value.entries).map(key=>[key,valueJson(value.entries.get(key))]));case"struct":return Object.fromEntries(value.fields.filter(field=>!(field.omitEmpty&&isEmpty(field.value))).map(field=>[field.json,valueJson(field.value)]));case"row":return Object.fromEntries(sortedKeys(value.columns).flatMap(key=>{let column2=value.columns.get(key);return column2.parameters===0?[[key,valueJson(column2.value())]]:[]}));default:return unexpected(value)}}function isEmpty(value){switch(value.kind){case"nil":case"nilPointer":return true;case"bool":return!value.bool;case"int":return value.int===0;case"float":return value.float===0;case"string":case"number":return value.text==="";case"list":return value.items.length===0;case"map":return value.entries.size===0;default:return false}}var VERB=/%([-+# 0]*)(\d+|\*)?(?:\.(\d+|\*))?([%a-zA-Z])?/g;function sprintf(format,values){let used=0,text2=readable(format).replace(VERB,(_whole,flags,width,precision,verb)=>{if(verb==="%")return"%";if(verb===void 0)return"%!(NOVERB)";let given=width==="*"?values[used++]:void 0,asked=given===void 0?Number(width??0):numberGiven(given),bad=asked===void 0?"%!(BADWIDTH)":"",exact=precision==="*"?numberGiven(values[used++]):void 0,badly=precision==="*"&&(exact===void 0||exact<0)?`${bad}%!(BADPREC)`:bad,places=precision==="*"?exact===void 0||exact<0?void 0:String(exact):precision,marks=(asked??0)<0?`${flags}-`:flags;return used>=values.length?`%!${verb}(MISSING)`:badly+pad(formatOne(verb,flags,places,values[used++]),marks,Math.abs(asked??0))}),left=values.slice(used);return left.length===0?text2:`${text2}%!(EXTRA ${left.map(value=>`${fmtType(value)}=${printValue(value)}`).join(", ")})`}var WIDTH_MAX=1e6;function numberGiven(value){return value?.kind==="int"&&Math.abs(value.int)<=WIDTH_MAX?value.int:void 0}function readable(format){for(let match of format.matchAll(/%[-+# 0]*(\d+)?(?:\.(\d+))?/g))if([match[1],match[2]].some(digits=>Math.floor(Number(digits??0)/10)>WIDTH_MAX))return`${format.slice(0,match.index)}%`;return format}function pad(text2,flags,width){let missing=width-[...text2].length;return missing<=0?text2:flags.includes("-")?text2+" ".repeat(missing):flags.includes("0")&&/^-?\d/.test(text2)?text2.replace(/^-?/,sign=>sign+"0".repeat(missing)):" ".repeat(missing)+text2}function formatOne(verb,flags,precision,value){let text2=value.kind==="string"||value.kind==="number"?value.text:value.kind==="list"&&value.base64!==void 0?textOf(fromBase64(value.base64)):void 0;switch(verb){case"v":return flags.includes("#")?JSON.stringify(valueJson(value)):printValue(value);case"s":return text2!==void 0?precision===void 0?text2:[...text2].slice(0,Number(precision)).join(""):value.kind==="int"||value.kind==="bool"||value.kind==="float"?wrongVerb(verb,value):printValue(value);case"q":return text2!==void 0?goQuote(text2):value.kind==="list"?`[${value.items.map(item=>formatOne("q","",void 0,item)).join(" ")}]`:wrongVerb(verb,value);case"d":return value.kind==="int"?`${flags.includes("+")&&value.int>=0?"+":""}${value.exact??value.int}`:wrongVerb(verb,value);case"t":return value.kind==="bool"?String(value.bool):wrongVerb(verb,value);case"x":case"X":{let hex=value.kind==="int"?value.int.toString(16):text2===void 0?void 0:hexOf(text2);return hex===void 0?wrongVerb(verb,value):verb==="X"?hex.toUpperCase():hex}case"f":return value.kind==="float"?value.float.toFixed(Number(precision??6)):wrongVerb(verb,value);case"T":return fmtType(value);default:return wrongVerb(verb,value)}}function hexOf(text2){return encodeURIComponent(text2).replace(/%([0-9A-F]{2})|[^%]/g,(letter,escaped)=>escaped?.toLowerCase()??letter.charCodeAt(0).toString(16).padStart(2,"0"))}function wrongVerb(verb,value){return value.kind==="nil"?`%!${verb}(<nil>)`:`%!${verb}(${fmtType(value)}=${printValue(value)})`}function fmtType(value){switch(value.kind){case"nil":return"<nil>";case"float":return"float64";case"number":return"json.Number";case"time":return"time.Time";case"list":case"map":case"struct":case"row":return value.type;case"nilPointer":return`*${value.type}`;default:return value.kind}}function basicKind(value){switch(value.kind){case"nil":case"nilPointer":return"nil";case"bool":case"int":case"float":case"string":return value.kind;case"number":return"string";default:return}}function equal(one,other){let kind=basicKind(one),otherKind=basicKind(other);if(kind==="nil"||otherKind==="nil")return kind===otherKind;if(kind===void 0||otherKind===void 0){let strange=kind===void 0?one:other;throw new TemplateFlaw(`non-comparable type ${printValue(strange)}: ${typeName(strange)}`)}if(kind!==otherKind)throw new TemplateFlaw("incompatible types for comparison");return plain(one)===plain(other)}function compare(one,other){let kind=basicKind(one),otherKind=basicKind(other);if(kind===void 0||otherKind===void 0||kind==="nil"||otherKind==="nil"||kind==="bool")throw new TemplateFlaw("invalid type for comparison");if(kind!==otherKind)throw new TemplateFlaw("incompatible types for comparison");let[left,right]=[plain(one),plain(other)];return left<right?-1:left>right?1:0}function plain(value){switch(value.kind){case"bool":return value.bool;case"int":return value.int;case"float":return value.float;case"string":case"number":case"time":return value.text;default:return""}}function lengthOf(value){switch(value.kind){case"string":case"number":return byteLength(value.text);case"list":return value.items.length;case"map":return value.entries.size;case"nil":case"nilPointer":throw new TemplateFlaw("len of nil pointer");default:throw new TemplateFlaw(`len of type ${typeName(value)}`)}}function indexInto(value,key,place2){switch(value.kind){case"nil":throw new TemplateFlaw(place2===0?"index of untyped nil":"index of nil pointer");case"nilPointer":throw new TemplateFlaw("index of nil pointer");case"map":if(key.kind!=="string"&&key.kind!=="number")throw new TemplateFlaw(`value has type ${typeName(key)}; should be string`);if(value.key!==void 0)throw new TemplateFlaw(`value has type string; should be ${value.key}`);return value.entries.get(key.text)??value.zero;case"list":return value.items[positionOf(key,value.items.length,"slice")];case"string":case"number":{let at=positionOf(key,byteLength(value.text),"string");return goInt(value.text.charCodeAt(at))}default:throw new TemplateFlaw(`can't index item of type ${typeName(value)}`)}}function positionOf(key,length,what){if(key.kind!=="int")throw new TemplateFlaw(`cannot index slice/array with type ${typeName(key)}`);if(key.int<0||key.int>length)throw new TemplateFlaw(`index out of range: ${key.int}`);if(key.int===length)throw new TemplateFlaw(`reflect: ${what} index out of range`);return key.int}function sliceOf(value,bounds){if(value.kind!=="string"&&value.kind!=="number"&&value.kind!=="list")throw new TemplateFlaw(value.kind==="nil"?"slice of untyped nil":`can't slice item of type ${typeName(value)}`);if(bounds.length>3)throw new TemplateFlaw(`too many slice indexes: ${bounds.length}`);let length=lengthOf(value),places=bounds.map(bound=>{if(bound.kind!=="int")throw new TemplateFlaw(`cannot index slice/array with type ${typeName(bound)}`);if(bound.int<0||bound.int>length)throw new TemplateFlaw(`index out of range: ${bound.int}`);return bound.int}),[from=0,to=length]=places;if(from>to)throw new TemplateFlaw(`invalid slice index: ${from} > ${to}`);return value.kind==="list"?{...value,items:value.items.slice(from,to)}:goText(value.text.slice(from,to))}function byteLength(text2){let bytes=0;for(let letter of text2){let code=letter.codePointAt(0);bytes+=code<128?1:code<2048?2:code<65536?3:4}return bytes}var text=value=>value?.kind==="string"||value?.kind==="number"?value.text:"",int=value=>value?.kind==="int"?value.int:0,texts=value=>value?.kind==="list"?value.items.map(text):[],variadic=(call,...before)=>({parameters:[...before,"any"],variadic:true,call}),ofText=change=>({parameters:["string"],call:([value])=>goText(change(text(value)))}),BLANKS_MAX=1e7;function blanks(count){if(count<0)throw new TemplateFlaw("strings: negative Repeat count");if(count>BLANKS_MAX)throw new TemplateFlaw(`pad takes no more than ${BLANKS_MAX} blanks`);return" ".repeat(count)}function sprint(values){return values.map((value,index)=>{let before=values[index-1];return`${before!==void 0&&before.kind!=="string"&&value.kind!=="string"?" ":""}${printValue(value)}`}).join("")}function templateJson(value){return value.kind==="row"?goJson(valueJson(value)):JSON.stringify(valueJson(value)).replace(/[\u2028\u2029]/g,found=>`\\u${found.charCodeAt(0).toString(16)}`)}function title(source){return source.replace(new RegExp("(^|[^\\p{L}\\p{N}_'])(\\p{L})","gu"),(_all,before,letter)=>before+letter.toUpperCase())}var dockerFunctions=new Map([["json",{parameters:["any"],call:([value])=>goText(templateJson(value))}],["split",{parameters:["string","string"],call:([whole,by])=>goTexts(text(whole).split(text(by)))}],["join",{parameters:["[]string","string"],call:([list2,by])=>goText(texts(list2).join(text(by)))}],["title",ofText(title)],["lower",ofText(source=>source.toLowerCase())],["upper",ofText(source=>source.toUpperCase())],["pad",{parameters:["string","int","int"],call:([source,before,after])=>goText(text(source)===""?"":`${blanks(int(before))}${text(source)}${blanks(int(after))}`)}],["truncate",{parameters:["string","int"],call:([source,length])=>goText(text(source).slice(0,int(length)))}]]),headerFunctions=new Map([...["json","title","lower","upper"].map(name=>[name,ofText(source=>source)]),["split",{parameters:["string","string"],call:([source])=>source}],["join",{parameters:["string","string"],call:([source])=>source}],["pad",{parameters:["string","int","int"],call:([source])=>source}],["truncate",{parameters:["string","int"],call:([source])=>source}]]),ordered=holds2=>({parameters:["any","any"],call:([one,other])=>goBool(holds2(compare(one,other)))}),goFunctions=new Map([["not",{parameters:["any"],call:([value])=>goBool(!isTrue(value))}],["len",{parameters:["any"],call:([value])=>goInt(lengthOf(value))}],["index",variadic(([value,...keys])=>keys.reduce(indexInto,value),"any")],["slice",variadic(([value,...bounds])=>sliceOf(value,bounds),"any")],["print",variadic(values=>goText(sprint(values)))],["println",variadic(values=>goText(`${values.map(value=>printValue(value)).join(" ")}
`))],["printf",variadic(([format,...values])=>goText(sprintf(text(format),values)),"string")],["html",variadic(values=>goText(escapeHtml(sprint(values))))],["js",variadic(values=>goText(escapeScript(sprint(values))))],["call",variadic(()=>goText(""),"any")],["urlquery",variadic(values=>goText(encodeURIComponent(sprint(values)).replaceAll("%20","+")))],["eq",variadic(([one,...others])=>goBool(isAmong(one,others)),"any")],["ne",{parameters:["any","any"],call:([one,other])=>goBool(!equal(one,other))}],["lt",ordered(order=>order<0)],["le",ordered(order=>order<=0)],["gt",ordered(order=>order>0)],["ge",ordered(order=>order>=0)]]);function isAmong(one,others){if(others.length===0)throw new TemplateFlaw("missing argument for comparison");return others.some(other=>equal(one,other))}var HTML=new Map([["&","&amp;"],["<","&lt;"],[">","&gt;"],['"',"&#34;"],["'","&#39;"]]);function escapeHtml(source){return source.replace(/[&<>"']/g,letter=>HTML.get(letter))}function escapeScript(source){return source.replace(/[\\'"]/g,"\\$&").replace(/[<>&=\u0000-\u001f]/g,letter=>`\\u${letter.charCodeAt(0).toString(16).toUpperCase().padStart(4,"0")}`)}function parameterFlaw(type,value,seen){if(!(type==="any"||type==="string"&&value.kind==="string"||type==="int"&&value.kind==="int"||type==="[]string"&&value.kind==="list"&&(value.type==="[]string"||value.isNil)))return value.kind==="nil"&&value.absent?`invalid value; expected ${type}`:`wrong type for value; expected ${type}; got ${seen===""?typeName(value):seen}`}var ROUNDS_MAX=1e6,NESTED_MAX=1500,WRITTEN_MAX=64*1024*1024;function evaluateTemplate(template,data,rules){let evaluator=new Evaluator(template,rules);return evaluator.run(template.body,data),evaluator.written}var Evaluator=class{constructor(template,rules){this.template=template;this.rules=rules;this.written="";this.rounds=0;this.depth=0;this.variables=[]}run(nodes,data){let outer=this.variables;this.variables=[{name:"$",value:data}],this.walk(nodes,data),this.variables=outer}write(text2){if(this.written+=text2,this.written.length>WRITTEN_MAX)throw new TemplateFlaw(`template writes more than ${WRITTEN_MAX} letters`)}goDeeper(place2){if(++this.depth>NESTED_MAX)throw this.flaw(place2,"exceeded maximum template depth (100000)")}walk(nodes,dot){let flow="on";this.depth++;for(let node of nodes)if(flow=this.step(node,dot),flow!=="on")break;return this.depth--,flow}step(node,dot){switch(node.kind){case"text":return this.write(node.text),"on";case"action":{let value=this.pipeline(node.pipeline,dot);return node.pipeline.variables.length===0&&this.write(printResult(value)),"on"}case"if":case"with":{let mark=this.variables.length,value=this.pipeline(node.pipeline,dot),flow=isTrue(value)?this.walk(node.body,node.kind==="with"?value:dot):this.walk(node.otherwise,dot);return this.variables.length=mark,flow}case"range":return this.range(node,dot);case"template":{let body=this.template.definitions.get(node.name);if(body===void 0)throw this.flaw(node,`template ${goQuote(node.name)} not defined`);return this.goDeeper(node),this.run(body,node.pipeline===void 0?NIL:this.pipeline(node.pipeline,dot)),this.depth--,"on"}default:return node.kind}}range(node,dot){let mark=this.variables.length,value=this.pipeline({...node.pipeline,variables:[]},dot),place2=node.pipeline.commands.at(-1),pairs=this.pairsOf(value,place2);for(let[key,element]of pairs){if(++this.rounds>ROUNDS_MAX)throw this.flaw(place2,`range takes more than ${ROUNDS_MAX} rounds`);let inner=this.variables.length,names=node.pipeline.variables,given=names.length===1?[element]:[key,element];for(let[index,name]of names.entries())this.bind(name,given[index],node.pipeline.assigns);let flow=this.walk(node.body,element);if(this.variables.length=inner,flow==="break")break}return this.variables.length=mark,pairs.length===0?this.walk(node.otherwise,dot):"on"}pairsOf(value,place2){switch(value.kind){case"list":return value.items.map((item,index)=>[goInt(index),item]);case"map":return sortedKeys(value.entries).map(key=>[goText(key),value.entries.get(key)]);case"int":if(value.int>ROUNDS_MAX)throw this.flaw(place2,`range takes more than ${ROUNDS_MAX} rounds`);return Array.from({length:Math.max(0,value.int)},(_none,index)=>[goInt(index),goInt(index)]);case"nil":return this.noRounds(value.absent===true,place2);default:throw this.flaw(place2,`range can't iterate over ${printResult(value)}`)}}noRounds(absent,place2){if(absent)return[];throw this.flaw(place2,"range can't iterate over <nil>")}bind(name,value,assigns){let known=assigns?this.find(name):void 0;known!==void 0?known.value=value:this.variables.push({name,value})}pipeline(pipeline,dot){let value;for(let command2 of pipeline.commands)value=this.command(command2,dot,value);for(let name of pipeline.variables)this.bind(name,value,pipeline.assigns);return value}command(command2,dot,final){let[head,...words]=command2.words;switch(head.kind){case"function":return this.call(head,command2,words,dot,final);case"field":return this.fields(dot,head,head.names,words,dot,final);case"variable":return this.fields(this.variable(head.name),head,head.names,words,dot,final);case"chain":{let start2=this.operand(head.head,dot);return start2.kind!=="nil"||head.head.kind!=="pipeline"?this.fields(start2,head,head.names,words,dot,final):this.fields(ABSENT,lastWord(head.head),head.names,words,dot,final)}case"nil":throw this.flaw(head,"nil is not a command");default:if(words.length>0||final!==void 0)throw this.flaw(head,`can't give argument to non-function ${head.text}`);return this.operand(head,dot)}}operand(operand,dot){switch(operand.kind){case"dot":return dot;case"literal":return operand.value;case"nil":return NIL;case"pipeline":{this.goDeeper(operand);let value=this.pipeline(operand.pipeline,dot);return this.depth--,value}default:return this.command({at:operand.at,text:operand.text,words:[operand]},dot,void 0)}}find(name){return this.variables.filter(each=>each.name===name).at(-1)}variable(name){return this.find(name).value}fields(start2,place2,names,words,dot,final){let value=start2;for(let[index,name]of names.entries()){let given=index===names.length-1?[...words.map(word=>this.operand(word,dot)),...final===void 0?[]:[final]]:[];value=this.field(value,name,place2,given,words)}if(names.length===0&&(words.length>0||final!==void 0))throw this.flaw(place2,`can't give argument to non-function ${place2.text}`);return value}field(receiver,name,place2,given,words){if(receiver.kind==="row")return this.column(receiver,name,place2,given,words);if(given.length>0&&receiver.kind==="map")throw this.flaw(place2,`${name} is not a method but has arguments`);switch(receiver.kind){case"nil":if(!receiver.absent)throw this.flaw(place2,`nil pointer evaluating interface {}.${name}`);if(this.rules.raw)throw this.flaw(place2,`nil data; no entry for key ${goQuote(name)}`);return ABSENT;case"nilPointer":throw this.flaw(place2,`nil pointer evaluating *${receiver.type}.${name}`);case"struct":{let field=receiver.fields.find(each=>each.name===name);if(field===void 0)break;if(given.length>0)throw this.flaw(place2,`${name} has arguments but cannot be invoked as function`);return field.value}case"map":{if(receiver.key!==void 0)break;let found=receiver.entries.get(name);if(found!==void 0)return found;if(this.rules.raw)throw this.flaw(place2,`map has no entry for key ${goQuote(name)}`);return ABSENT}default:break}let type=this.rules.raw?"interface {}":typeName(receiver);throw this.flaw(place2,`can't evaluate field ${name} in type ${type}`)}column(row,name,place2,given,words){let column2=row.columns.get(name);if(column2===void 0)throw this.flaw(place2,`can't evaluate field ${name} in type ${row.type}`);if(column2.parameters!==given.length)throw this.flaw(place2,`wrong number of args for ${name}: want ${column2.parameters} got ${given.length}`);return column2.value(...given.map((value,index)=>{if(value.kind==="string")return value.text;let word=words[index]??place2;throw"kind"in word&&word.kind==="literal"?this.flaw(word,`expected string; found ${word.text}`):this.flaw(word,`wrong type for value; expected string; got ${typeName(value)}`)}))}call(head,command2,words,dot,final){let count=words.length+(final===void 0?0:1);if(head.name==="and"||head.name==="or")return this.choose(head,words,dot,final);if(head.name==="call"&&count>0){let value=words[0]===void 0?final:this.operand(words[0],dot);throw this.flaw(command2,`error calling call: non-function ${words[0]?.text??""} of type ${typeName(value)}`)}let called=this.rules.functions.get(head.name)??goFunctions.get(head.name),fixed=called.parameters.length-(called.variadic===true?1:0);if(called.variadic===true?count<fixed:count!==fixed){let want=called.variadic===true?`at least ${fixed}`:String(fixed);throw this.flaw(head,`wrong number of args for ${head.name}: want ${want} got ${count}`)}let values=words.map((word,index)=>this.argument(word,called,index,dot));if(final!==void 0){let problem=parameterFlaw(this.parameter(called,words.length),final,"");if(problem!==void 0)throw this.flaw(head,problem);values.push(final)}try{return called.call(values)}catch(problem){throw problem instanceof TemplateFlaw?this.flaw(command2,`error calling ${head.name}: ${problem.message}`):problem}}parameter(called,index){return called.parameters[Math.min(index,called.parameters.length-1)]}argument(word,called,index,dot){let value=this.operand(word,dot),type=this.parameter(called,index);if(word.kind==="literal"&&parameterFlaw(type,value,"")!==void 0)throw this.flaw(word,`expected ${type==="int"?"integer":type}; found ${word.text}`);let problem=parameterFlaw(type,value,"");if(problem!==void 0)throw this.flaw(word,problem);return value}choose(head,words,dot,final){if(words.length===0&&final===void 0)throw this.flaw(head,`wrong number of args for ${head.name}: want at least 1 got 0`);let value=NIL;for(let word of words)if(value=this.operand(word,dot),isTrue(value)===(head.name==="or"))return value;return final??value}flaw(place2,problem){let before=this.template.source.slice(0,place2.at),line=before.split(`
`).length,column2=place2.at-(before.lastIndexOf(`
`)+1),{name}=this.template,where=`template: ${name}:${line}:${column2}: executing ${goQuote(name)} at <${place2.text}>`;return new TemplateFlaw(`${where}: ${problem}`)}};function lastWord(operand){return operand.kind==="pipeline"?lastWord(operand.pipeline.commands.at(-1).words.at(-1)):operand}var TRIMMED=/[ \t\r\n]/;function lexFlaw(name,source,at,problem){let line=source.slice(0,at).split(`
`).length;return new TemplateFlaw(`template: ${name}:${line}: ${problem}`)}function lexTemplate(name,source){let pieces=[],at=0,trimNext=false;for(;;){let open=source.indexOf("{{",at),text2=source.slice(at,open<0?void 0:open);trimNext&&(text2=text2.replace(/^[ \t\r\n]+/,""));let trims=open>=0&&source[open+2]==="-"&&TRIMMED.test(source[open+3]??"");if(trims&&(text2=text2.replace(/[ \t\r\n]+$/,"")),text2!==""&&pieces.push({kind:"text",text:text2}),open<0)return pieces;let inside=open+(trims?4:2);if(source.startsWith("/*",inside)){let end=source.indexOf("*/",inside);if(end<0)throw lexFlaw(name,source,open,"unclosed comment");let closing=/^(\s-)?\}\}/.exec(source.slice(end+2));if(closing===null)throw lexFlaw(name,source,open,"comment ends before closing delimiter");trimNext=closing[1]!==void 0,at=end+2+closing[0].length;continue}let lexer=new ActionLexer(name,source,inside);pieces.push({kind:"action",at:inside,tokens:lexer.tokens()}),trimNext=lexer.trims,at=lexer.end}}var PLAIN=[["declare",/:=/y],["assign",/=/y],["pipe",/\|/y],["comma",/,/y],["number",/[+-]?(?:0[xX][0-9a-fA-F_]+|0[bB][01_]+|0[oO][0-7_]+|\d[\d_]*(?:\.\d*)?(?:[eE][+-]?\d+)?|\.\d+)/y],["field",/\.[\p{L}_][\p{L}\p{N}_]*/uy],["dot",/\./y],["variable",/\$[\p{L}\p{N}_]*/uy],["word",/[\p{L}_][\p{L}\p{N}_]*/uy]],ActionLexer=class{constructor(name,source,at){this.name=name;this.source=source;this.at=at;this.end=0;this.trims=false;this.depth=0}tokens(){let tokens=[];for(;;){let closing=/(?:[ \t\r\n]-)?\}\}/y;closing.lastIndex=this.at;let end=closing.exec(this.source);if(end!==null){if(this.depth>0)throw this.flaw("unclosed left paren");return this.trims=end[0].length>2,this.end=this.at+end[0].length,tokens}if(this.at>=this.source.length)throw this.flaw("unclosed action");let token=this.next();if(token.kind==="open"&&this.depth++,token.kind==="close"&&--this.depth<0)throw this.flaw("unexpected right paren");tokens.push(token),this.at+=token.text.length}}next(){let letter=this.source[this.at];if(TRIMMED.test(letter))return this.token("space",/^[ \t\r\n]+?(?=[ \t\r\n]-\}\}|[^ \t\r\n]|$)/.exec(this.source.slice(this.at))[0]);if(letter==='"')return this.quoted("string",/"(?:[^"\\\n]|\\.)*"/y,"unterminated quoted string");if(letter==="'")return this.quoted("char",/'(?:[^'\\\n]|\\.)+'/y,"unterminated character constant");if(letter==="`")return this.quoted("raw",/`[^`]*`/y,"unterminated raw quoted string");if(letter==="("||letter===")")return this.token(letter==="("?"open":"close",letter);for(let[kind,pattern]of PLAIN){pattern.lastIndex=this.at;let match=pattern.exec(this.source);if(match!==null)return this.checkEnd(this.token(kind,match[0]))}throw this.unrecognized(letter)}checkEnd(token){if(token.kind!=="field"&&token.kind!=="word"&&token.kind!=="variable")return token;let after=this.source.slice(this.at+token.text.length);if(after===""||/^[\s.,|:()=]/.test(after)||after.startsWith("}}"))return token;let code=after.codePointAt(0);throw this.flaw(`bad character U+${code.toString(16).toUpperCase().padStart(4,"0")} '${String.fromCodePoint(code)}'`)}quoted(kind,pattern,problem){pattern.lastIndex=this.at;let match=pattern.exec(this.source);if(match===null)throw this.flaw(problem);return this.token(kind,match[0])}token(kind,text2){return{kind,text:text2,at:this.at}}unrecognized(letter){let code=letter.codePointAt(0).toString(16).toUpperCase().padStart(4,"0");return code.length===4&&letter>=" "&&letter<="~"?this.flaw(`unexpected ${goQuote(letter)} in operand`):this.flaw(`unrecognized character in action: U+${code} '${letter}'`)}flaw(problem){return lexFlaw(this.name,this.source,this.at,problem)}};var KEYWORDS=new Set(["if","else","end","range","with","define","template","block","break","continue"]),DEPTH_MAX=1e3,PipelineParser=class{constructor(name,source,piece,functions,scope){this.name=name;this.source=source;this.functions=functions;this.scope=scope;this.depth=0;this.next=0;this.tokens=piece.tokens,this.start=piece.at,this.skipSpace()}withScope(scope){return this.scope=scope,this}keyword(){let token=this.tokens[this.next];if(!(token?.kind!=="word"||!KEYWORDS.has(token.text)))return this.next++,this.skipSpace(),token.text}get at(){return this.tokens[this.next]?.at??this.start}get isEmpty(){return this.next>=this.tokens.length}finish(context){if(!this.isEmpty)throw this.flaw(`unexpected ${this.firstText(void 0)} in ${context}`)}firstText(keyword){if(keyword!==void 0)return`<${keyword}>`;let token=this.tokens[this.next];return token===void 0?'"}}"':token.kind==="word"&&KEYWORDS.has(token.text)?`<${token.text}>`:goQuote(token.text)}takeString(){let token=this.tokens[this.next];if(!(token?.kind!=="string"&&token?.kind!=="raw"))return this.next++,this.skipSpace(),token.text}pipeline(context){this.skipSpace();let{at}=this,{variables,assigns}=this.declaration(context),commands=[];for(;;){this.skipSpace();let token=this.tokens[this.next];if(token===void 0||token.kind==="close")break;commands.push(this.command(context)),this.skipSpace(),this.tokens[this.next]?.kind==="pipe"&&this.next++}if(commands.length===0)throw this.flaw(`missing value for ${context}`);for(let[index,command2]of commands.entries()){let kind=command2.words[0].kind;if(index>0&&(kind==="literal"||kind==="dot"||kind==="nil"))throw this.flaw(`non executable command in pipeline stage ${index+1}`)}this.scope.push(...assigns?[]:variables);let prefix=variables.length===0?"":`${variables.join(", ")} ${assigns?"=":":="} `;return{at,text:`${prefix}${commands.map(each=>each.text).join(" | ")}`,variables,assigns,commands}}declaration(context){let start2=this.next,variables=[];for(;;){let token=this.tokens[this.next];if(token?.kind!=="variable")break;this.next++,this.skipSpace(),variables.push(token.text);let after=this.tokens[this.next];if(after?.kind==="declare"||after?.kind==="assign")return this.next++,{variables,assigns:after.kind==="assign"};if(after?.kind!=="comma")break;if(variables.length===(context==="range"?2:1))throw this.flaw(`too many declarations in ${context}`);this.next++,this.skipSpace()}return this.next=start2,{variables:[],assigns:false}}command(context){let words=[];for(;;){this.skipSpace();let token=this.tokens[this.next];if(token===void 0||token.kind==="pipe"||token.kind==="close")break;let operand=this.operand();if(operand===void 0)throw this.flaw(`unexpected ${this.describe(token)} in ${words.length>0?"operand":context}`);words.push(operand)}if(words.length===0)throw this.flaw(`unexpected ${this.firstText(void 0)} in ${context}`);return{at:words[0].at,text:words.map(word=>word.text).join(" "),words}}describe(token){return token.kind==="word"&&KEYWORDS.has(token.text)?`<${token.text}>`:goQuote(token.text)}operand(){let head=this.term();if(head===void 0)return;let names=[],chainAt=this.tokens[this.next]?.at??0;for(;this.tokens[this.next]?.kind==="field";)names.push(this.tokens[this.next++].text.slice(1));if(this.tokens[this.next]?.kind==="dot")throw this.flaw("unexpected <.> in operand");if(names.length===0)return head;let text2=`${head.text}${names.map(name=>`.${name}`).join("")}`;if(head.kind==="field")return{kind:"field",names:[...head.names,...names],at:chainAt,text:text2};if(head.kind==="variable")return{...head,names:[...head.names,...names],at:chainAt,text:text2};if(head.kind==="literal"||head.kind==="nil"||head.kind==="dot")throw this.flaw(`unexpected . after term ${goQuote(head.text)}`);return{kind:"chain",head,names,at:chainAt,text:text2}}term(){let token=this.tokens[this.next];if(token===void 0)return;let place2={at:token.at,text:token.text};switch(this.next++,token.kind){case"word":return this.word(token);case"field":return{...place2,kind:"field",names:[token.text.slice(1)]};case"dot":return{...place2,kind:"dot"};case"variable":if(!this.scope.includes(token.text))throw this.flaw(`undefined variable ${goQuote(token.text)}`);return{...place2,kind:"variable",name:token.text,names:[]};case"string":case"char":return this.quoted(token);case"raw":return{...place2,kind:"literal",value:goText(token.text.slice(1,-1))};case"number":return{...place2,kind:"literal",value:this.number(token.text)};case"open":{if(++this.depth>DEPTH_MAX)throw this.flaw("max expression depth exceeded");let pipeline=this.pipeline("parenthesized pipeline");if(this.depth--,this.tokens[this.next++]?.kind!=="close")throw this.flaw("unclosed left paren");return{kind:"pipeline",pipeline,at:token.at,text:`(${pipeline.text})`}}default:this.next--;return}}word(token){let place2={at:token.at,text:token.text};if(token.text==="true"||token.text==="false")return{...place2,kind:"literal",value:goBool(token.text==="true")};if(token.text==="nil")return{...place2,kind:"nil"};if(KEYWORDS.has(token.text)){this.next--;return}if(!this.functions.has(token.text))throw this.flaw(`function ${goQuote(token.text)} not defined`);return{...place2,kind:"function",name:token.text}}quoted(token){let value=unquoteGo(token.text.slice(1,-1));if(value===void 0)throw this.flaw("invalid syntax");return{kind:"literal",value:token.kind==="char"?goInt(value.codePointAt(0)):goText(value),at:token.at,text:token.text}}number(text2){let whole=parseGoInteger(text2);if(whole!==void 0)return goInt(Number(whole));let float=Number(text2.replaceAll("_",""));if(Number.isNaN(float))throw this.flaw(`bad number syntax: ${goQuote(text2)}`);return{kind:"float",float}}skipSpace(){for(;this.tokens[this.next]?.kind==="space";)this.next++}flaw(problem){return lexFlaw(this.name,this.source,this.at,problem)}};function parseTemplate(name,source,functions){return new TemplateParser(name,source,functions).parse()}var TemplateParser=class{constructor(name,source,functions){this.name=name;this.source=source;this.functions=functions;this.next=0;this.definitions=new Map;this.scope=["$"];this.rangeDepth=0;this.depth=0;this.pieces=lexTemplate(name,source)}parse(){let{nodes,ending}=this.list();if(ending!=="eof")throw this.flaw(`unexpected {{${ending}}}`);return{name:this.name,source:this.source,body:nodes,definitions:this.definitions}}list(){let nodes=[];for(;this.next<this.pieces.length;){let piece=this.pieces[this.next++];if(piece.kind==="text"){nodes.push(piece);continue}let parser=new PipelineParser(this.name,this.source,piece,this.functions,this.scope),keyword=parser.keyword();if(keyword==="end")return parser.finish("end"),{nodes,ending:"end"};if(keyword==="else")return this.continuation=parser.isEmpty?void 0:parser,{nodes,ending:"else"};let node=this.action(keyword,parser);node!==void 0&&nodes.push(node)}return{nodes,ending:"eof"}}action(keyword,parser){switch(keyword){case"if":case"with":case"range":return this.branch(keyword,parser);case"define":return this.define(parser);case"block":return this.block(parser);case"template":{let{at}=parser,name=this.quotedName(parser,"template clause"),pipeline=parser.isEmpty?void 0:parser.pipeline("template clause");return{kind:"template",name,pipeline,at,text:`{{template ${goQuote(name)}}}`}}case"break":case"continue":if(this.rangeDepth===0)throw this.flaw(`{{${keyword}}} outside {{range}}`);return parser.finish(keyword),{kind:keyword};default:return{kind:"action",pipeline:parser.pipeline("command")}}}branch(kind,parser){if(++this.depth>DEPTH_MAX)throw this.flaw("max expression depth exceeded");let outer=this.scope;this.scope=[...outer];let pipeline=parser.withScope(this.scope).pipeline(kind);kind==="range"&&this.rangeDepth++;let first=this.list(),otherwise=[];if(first.ending==="else"){let chained=this.continuation,word=chained?.keyword();if(chained!==void 0&&(word===void 0||word!==kind||kind==="range"))throw this.flaw(`unexpected ${chained.firstText(word)} in {{else}}`);if(chained!==void 0)otherwise=[this.branch(kind,chained)];else{let second=this.list();if(second.ending==="eof")throw this.flaw("unexpected EOF");if(second.ending==="else")throw this.flaw("expected end; found {{else}}");otherwise=second.nodes}}if(first.ending==="eof")throw this.flaw("unexpected EOF");return kind==="range"&&this.rangeDepth--,this.scope=outer,this.depth--,{kind,pipeline,body:first.nodes,otherwise,at:pipeline.at,text:`{{${kind} ${pipeline.text}}}`}}define(parser){let name=this.quotedName(parser,"define clause");parser.finish("define clause"),this.definitions.set(name,this.separate("define clause"))}block(parser){let name=this.quotedName(parser,"block clause"),pipeline=parser.pipeline("block clause");return this.definitions.set(name,this.separate("block clause")),{kind:"template",name,pipeline,at:parser.at,text:`{{template ${goQuote(name)} ${pipeline.text}}}`}}separate(context){let outer=this.scope;this.scope=["$"];let{nodes,ending}=this.list();if(ending!=="end")throw this.flaw(ending==="eof"?"unexpected EOF":`unexpected {{else}} in ${context}`);return this.scope=outer,nodes}quotedName(parser,context){let token=parser.takeString(),name=token===void 0?void 0:token.startsWith("`")?token.slice(1,-1):unquoteGo(token.slice(1,-1));if(name===void 0)throw this.flaw(`unexpected ${parser.firstText(void 0)} in ${context}`);return name}flaw(problem){let piece=this.pieces[this.next-1];return lexFlaw(this.name,this.source,piece?.kind==="action"?piece.at:this.source.length,problem)}};var NAMES=new Set([...goFunctions.keys(),...dockerFunctions.keys(),"and","or"]);function readTemplate(source,name=""){let parsed=caught(()=>parseTemplate(name,source,NAMES));if("flaw"in parsed)return parsed;let tree=parsed.value;return{render(data,options={}){let functions=options.functions??dockerFunctions,result=caught(()=>evaluateTemplate(tree,data,{functions,raw:options.raw===true}));return"flaw"in result?result:{text:result.value}}}}function caught(work){try{return{value:work()}}catch(problem){if(problem instanceof TemplateFlaw)return{flaw:problem.message};throw problem}}function goDuration(ns){if(ns<0)return`-${goDuration(-ns)}`;if(ns<1e3)return ns===0?"0s":`${ns}ns`;if(ns<1e6)return`${decimal(ns,1e3)}\xB5s`;if(ns<1e9)return`${decimal(ns,1e6)}ms`;let hours=Math.floor(ns/36e11),minutes=Math.floor(ns%36e11/6e10),seconds=`${decimal(ns%6e10,1e9)}s`;return hours>0?`${hours}h${minutes}m${seconds}`:minutes>0?`${minutes}m${seconds}`:seconds}function decimal(ns,unit){let fraction=String(Math.floor(ns%unit)).padStart(String(unit).length-1,"0").replace(/0+$/,"");return`${Math.floor(ns/unit)}${fraction===""?"":`.${fraction}`}`}var Shapes=class{constructor(description){this.description=description}get(type){return this.read??=readShapes(this.description),this.read.get(type)}};function readShapes(description){let shapes=new Map,current;for(let line of description.split(`
`).filter(each=>each.trim()!=="")){let words=line.trim().split(/\s+/);if(!line.startsWith(" ")){assert(!shapes.has(words[0]),`a type is described twice: ${line}`),current={title:words[1]??words[0],fields:[]},shapes.set(words[0],current);continue}assert(current!==void 0&&words.length>=2,`no field of a type: ${line}`);let omitEmpty=words.at(-1)==="?",json=words[2]===void 0||words[2]==="?"?words[0]:words[2];current.fields.push({name:words[0],type:words[1],json,omitEmpty})}return shapes}function typedValue(shapes,type,json){if(type.startsWith("*"))return pointerTo(shapes,type.slice(1),json);if(type.startsWith("[]")){let items=Array.isArray(json)?json.map(item=>typedValue(shapes,type.slice(2),item)):[];return{kind:"list",type:goName(shapes,type),items,isNil:!Array.isArray(json)}}if(type.startsWith("map["))return mapOf(shapes,type,json);if(type.startsWith("ports["))return{...mapOf(shapes,type,json),key:"nat.Port"};switch(type){case"string":return goText(typeof json=="string"?json:"");case"bool":return goBool(json===true);case"int":return goInt(typeof json=="number"?json:0);case"bytes":return bytesOf(typeof json=="string"?json:"");case"duration":return durationOf(typeof json=="number"?json:0);case"float":return{kind:"float",float:typeof json=="number"?json:0};case"time":return{kind:"time",text:typeof json=="string"?json:"0001-01-01T00:00:00Z"};case"any":return typeof json=="number"?{kind:"float",float:json}:rawValue(json);default:return structOf(shapes,type,json,false)}}function durationOf(nanoseconds){return{kind:"int",int:nanoseconds,shown:goDuration(nanoseconds)}}function bytesOf(base64){return{kind:"list",type:"[]uint8",items:[...fromBase64(base64)??[]].map(goInt),isNil:base64==="",base64}}function pointerTo(shapes,type,json){return json==null?{kind:"nilPointer",type:goName(shapes,type)}:shapes.get(type)!==void 0?structOf(shapes,type,json,true):typedValue(shapes,type,json)}function mapOf(shapes,type,json){let element=type.slice(type.indexOf("[")+1,-1),isNil=typeof json!="object"||json===null||Array.isArray(json),entries=isNil?[]:Object.entries(json);return{kind:"map",type:goName(shapes,type),isNil,zero:element==="any"?NIL:typedValue(shapes,element,void 0),entries:new Map(entries.map(([key,value])=>[key,typedValue(shapes,element,value)]))}}function structOf(shapes,type,json,pointer){let shape=shapes.get(type);assert(shape!==void 0,`no such type: ${type}`);let given=typeof json=="object"&&json!==null&&!Array.isArray(json)?json:{},fields=shape.fields.map(field=>({name:field.name,json:field.json,omitEmpty:field.omitEmpty&&!(field.type.startsWith("*")&&(given[field.json]??null)!==null),value:typedValue(shapes,field.type,given[field.json])}));return{kind:"struct",type:shape.title,fields,pointer}}function goName(shapes,type){return type.startsWith("map[")?`map[string]${goName(shapes,type.slice(4,-1))}`:type.startsWith("ports[")?`map[nat.Port]${goName(shapes,type.slice(6,-1))}`:type.startsWith("[]")?`[]${goName(shapes,type.slice(2))}`:type.startsWith("*")?`*${goName(shapes,type.slice(1))}`:type==="any"?"interface {}":shapes.get(type)?.title??type}var CLIENT={version:"28.2.2",api:"1.50",commit:"e6534b4",go:"go1.24.3",built:"Fri May 30 12:07:14 2025",os:"linux",arch:"amd64"},SHAPES=new Shapes(`
Versions system.versionInfo
  Client ClientVersion
  Server *ServerVersion
ClientVersion system.clientVersion
  Platform *Platform ?
  Version string ?
  APIVersion string ApiVersion ?
  DefaultAPIVersion string ?
  GitCommit string ?
  GoVersion string ?
  Os string ?
  Arch string ?
  BuildTime string ?
  Context string
ServerVersion types.Version
  Platform Platform
  Components []Component ?
  Version string
  APIVersion string ApiVersion
  MinAPIVersion string ?
  GitCommit string
  GoVersion string
  Os string
  Arch string
  KernelVersion string ?
  Experimental bool ?
  BuildTime string ?
Platform
  Name string
Component types.ComponentVersion
  Name string
  Version string
  Details map[string] ?
`),FORMAT_HELP=`
${INSPECT_FORMAT}`,PAGE_COLUMNS={narrowest:20,padding:1},systemVersion={paths:["version"],usage:"[OPTIONS]",about:"Show the Docker version information",flags:flagTable(FORMAT_HELP),words:none,*run({flags,context,output}){let format=flags.text("format"),template=format===""||format==="json"?void 0:readTemplate(format,"version");template!==void 0&&"flaw"in template&&refuse2(`template parsing error: ${template.flaw}`,64);let{body}=yield*command("GET","/version"),versions={Client:clientVersion(context),Server:withReadableTimes(body)};if(format==="json")output.line(goJson(versions));else if(template===void 0)output.write("stdout",setColumns(versionText(versions),PAGE_COLUMNS));else{let told=template.render(typedValue(SHAPES,"Versions",versions));output.line("flaw"in told?"":told.text),"flaw"in told&&refuse2(told.flaw)}return 0}};function clientVersion(context){return{Version:CLIENT.version,ApiVersion:apiVersion(context),DefaultAPIVersion:CLIENT.api,GitCommit:CLIENT.commit,GoVersion:CLIENT.go,Os:CLIENT.os,Arch:CLIENT.arch,BuildTime:CLIENT.built,Context:"default"}}function withReadableTimes(server){let readable2=record=>{let time=textOf2(record.BuildTime);return time===""?record:{...record,BuildTime:readableTime(time)}},Components=listOf(dig(server,"Components")).map(component=>({...recordOf(component),Details:readable2(recordOf(dig(component,"Details")))}));return{...recordOf(server),...Components.length===0?{}:{Components}}}function readableTime(text2){return buildTimeText(text2)??text2}function versionText(versions){let client=name=>textOf2(dig(versions,"Client",name)),downgraded=client("ApiVersion")===CLIENT.api?"":` (downgraded from ${CLIENT.api})`,platform=textOf2(dig(versions,"Server","Platform","Name"));return["Client:",` Version:	${client("Version")}`,` API version:	${client("ApiVersion")}${downgraded}`,` Go version:	${client("GoVersion")}`,` Git commit:	${client("GitCommit")}`,` Built:	${client("BuildTime")}`,` OS/Arch:	${client("Os")}/${client("Arch")}`,` Context:	${client("Context")}`,"",`Server:${platform===""?"":` ${platform}`}`,...components(versions).flatMap(componentLines)].map(line=>`${line}
`).join("")}function components(versions){let listed2=listOf(dig(versions,"Server","Components"));if(listed2.length>0)return listed2;let server=recordOf(versions.Server),Details=jsonRecord([...["ApiVersion","MinAPIVersion","GoVersion","GitCommit","Os","Arch"].map(name=>[name,textOf2(server[name])]),["BuildTime",readableTime(textOf2(server.BuildTime))],["Experimental",String(server.Experimental===true)]]);return[{Name:"Engine",Version:textOf2(server.Version),Details}]}function componentLines(component){let detail=name2=>textOf2(dig(component,"Details",name2)),name=textOf2(dig(component,"Name")),head=[` ${name}:`,`  Version:	${textOf2(dig(component,"Version"))}`];if(name!=="Engine"){let keys=Object.keys(recordOf(dig(component,"Details"))).sort();return[...head,...keys.map(key=>`  ${key}:	${detail(key)}`)]}return[...head,`  API version:	${detail("ApiVersion")} (minimum version ${detail("MinAPIVersion")})`,`  Go version:	${detail("GoVersion")}`,`  Git commit:	${detail("GitCommit")}`,`  Built:	${detail("BuildTime")}`,`  OS/Arch:	${detail("Os")}/${detail("Arch")}`,`  Experimental:	${detail("Experimental")}`]}var GLOBAL_FLAGS=flagTable(`
      --config string      Location of client config files
  -c, --context string     Name of the context to use
  -D, --debug              Enable debug mode
  -H, --host list          Daemon socket to connect to
  -l, --log-level string   Set the logging level (default "info")
      --tls                Use TLS; implied by --tlsverify
      --tlscacert string   Trust certs signed only by this CA
      --tlscert string     Path to TLS certificate file
      --tlskey string      Path to TLS key file
      --tlsverify          Use TLS and verify the remote
  -v, --version            Print version information and quit
`),USAGE=`

Usage:  docker [OPTIONS] COMMAND [ARG...]

Run 'docker --help' for more information`,LEVELS=["debug","info","warn","warning","error","fatal","panic","trace"];function*runAmong(commands,words,context){let output=new Output(context.write),ended=yield*attempted(dispatch(commands,words,context,output));return ended instanceof Refusal&&output.complain(ended.text),{exit:ended instanceof Refusal?ended.exit:ended,stdout:output.text("stdout"),stderr:output.text("stderr"),chunks:output.chunks}}function*dispatch(commands,line,context,output){let env=context.env??new Map,global=readGlobal(line,env),[noun="",verb,...rest]=global.words;if(global.flags.bool("version"))return output.line(`Docker version ${CLIENT.version}, build ${CLIENT.commit}`),0;if(noun===""||noun==="help"&&verb===void 0)return page(output,mainPage(commands),global.help||noun==="help");if(noun==="help")return yield*dispatch(commands,[verb,...rest,"--help"],context,output);if(checkEndpoint(global.flags.list("host").at(-1)??""),NOUNS.has(noun))return verb===void 0||verb==="--help"||verb==="-h"?page(output,nounPage(commands,noun),verb!==void 0):yield*runCommand(findCommand(commands,`${noun} ${verb}`)??unknownVerb(noun,[verb,...rest],env),rest,context,output);let words=global.words.slice(1);return yield*runCommand(findCommand(commands,noun)??unknownCommand(noun,words,env),words,context,output)}function checkEndpoint(address){if(address===""||/^(unix|fd|npipe):\/\//.test(address))return;!/^(tcp|http|https|ssh):\/\//.test(address)&&address.includes("://")&&refuse2(`Failed to initialize: unable to resolve docker endpoint: invalid bind address format: ${address}`);let full=address.includes("://")?address:`tcp://${address}`;refuse2(`Cannot connect to the Docker daemon at ${full}. Is the docker daemon running?`)}function page(output,text2,asked){return output.write(asked?"stdout":"stderr",text2),0}function readGlobal(line,env){let parsed=attempt2(()=>parseFlags(GLOBAL_FLAGS,line,{endsAtFirstWord:true,env}));parsed instanceof Refusal&&refuse2(`${parsed.text}${USAGE}`,125);let level=parsed.flags.text("log-level");return LEVELS.includes(level)||refuse2(`Unable to parse logging level: ${level}`),parsed}var ELSEWHERE=new Map([...["login","logout","search","push","trust","manifest"].map(name=>[name,"no registry is in reach of a simulated host"]),...["buildx","plugin","checkpoint"].map(name=>[name,"the built-in command line has no plugins; the real docker command brings its own"]),["context","this command line always talks to the host that it was given"]]);function unknownCommand(name,words,env){let reason=ELSEWHERE.get(name);reason!==void 0&&refuse2(`docker ${name}: ${reason}`);let flaw=attempt2(()=>parseFlags(GLOBAL_FLAGS,words,{endsAtFirstWord:false,env}));return flaw instanceof Refusal&&refuse2(`${flaw.text}${USAGE}`,125),refuse2(`docker: unknown command: docker ${name}

Run 'docker --help' for more information`)}function unknownVerb(noun,words,env){let advice=`

Usage:  docker ${noun}${noun==="stack"?" [OPTIONS]":""}

Run 'docker ${noun} --help' for more information`,flaw=attempt2(()=>parseFlags(GLOBAL_FLAGS,words,{endsAtFirstWord:false,env}));return flaw instanceof Refusal&&refuse2(`${flaw.text}${advice.replace(`docker ${noun}
`,`docker ${noun} COMMAND
`)}`,125),refuse2(`docker: unknown command: docker ${noun} ${words[0]}${advice}`)}function*runCommand(found,line,context,output){let{command:command2,title:title2}=found,env=context.env??new Map,parsed=attempt2(()=>parseFlags(command2.flags,line,{endsAtFirstWord:command2.endsAtFirstWord===true,env}));parsed instanceof Refusal&&refuse2(`${parsed.text}${usageAdvice(command2,title2)}`,125);for(let notice of parsed.notices)output.line(notice);if(parsed.help)return page(output,helpPage(command2,title2,context),true);let flaw=needsFlaw(command2.flags,parsed.flags,context)??argumentFlaw(command2.words,parsed.words.length,command2,title2);return flaw!==void 0&&refuse2(flaw),yield*command2.run({title:title2,flags:parsed.flags,words:parsed.words,context,output})}var ATTACHED=0,WAITING=1;function checkTerminal(context,stdin,tty){tty&&stdin&&context.terminal!==true&&refuse2("the input device is not a TTY")}function*startAndStay(output,stay){yield{kind:"begin",handle:ATTACHED,request:attachRequest(stay.id,stay.attach,stay.detachKeys),streams:processStreams(output,stay.tty,stay.attach.stdin)};let condition=stay.autoRemove?"removed":"next-exit";if(yield{kind:"begin",handle:WAITING,request:request("POST",`/containers/${stay.id}/wait`,{condition})},yield*command("POST",`/containers/${stay.id}/start`),relay(output,demand(yield*answerOf(ATTACHED)),stay.tty),stay.tty&&stay.attach.stdin&&(yield*isDetached(stay.id)))return 0;let ended=yield*answerOf(WAITING);if(!succeeded(ended))return 125;let problem=textOf2(dig(ended.body,"Error","Message"));return problem===""?numberOf(dig(ended.body,"StatusCode")):(output.complain(`Error waiting for container: ${problem}`),125)}function*isDetached(id){let{body}=yield*ask(request("GET",`/containers/${id}/json`));return dig(body,"State","Status")==="running"}function attachRequest(id,attach2,detachKeys){return request("POST",`/containers/${id}/attach`,{stream:"1",...attach2.stdin?{stdin:"1"}:{},...attach2.stdout?{stdout:"1"}:{},...attach2.stderr?{stderr:"1"}:{},...detachKeys===""?{}:{detachKeys}})}function processStreams(output,terminal,input){return{bare:terminal,piece:({stream,text:text2})=>output.write(terminal?"stdout":stream,text2),...input?{input:terminal?"terminal":"stream"}:{}}}function relay(output,answer,tty){output.relay(tty?answer.output?.map(chunk=>({...chunk,stream:"stdout"})):answer.output)}var containerAttach={paths:["container attach","attach"],usage:"[OPTIONS] CONTAINER",about:"Attach local standard input, output, and error streams to a running container",flags:flagTable(`
      --detach-keys string   Override the key sequence for detaching a
                             container
      --no-stdin             Do not attach STDIN
      --sig-proxy            Proxy all received signals to the process
                             (default true)
`),words:exactly(1),run:attach};function*attach({flags,words,context,output}){let name=words[0];yield{kind:"begin",handle:WAITING,request:request("POST",`/containers/${name}/wait`)};let{body}=yield*command("GET",`/containers/${name}/json`);dig(body,"State","Running")!==true&&refuse2("You cannot attach to a stopped container, start it first"),dig(body,"State","Paused")===true&&refuse2("You cannot attach to a paused container, unpause it first"),dig(body,"State","Restarting")===true&&refuse2("You cannot attach to a restarting container, wait until it is running");let tty=dig(body,"Config","Tty")===true,stdin=!flags.bool("no-stdin");checkTerminal(context,stdin,tty);let streams={stdin:stdin&&dig(body,"Config","OpenStdin")===true,stdout:true,stderr:true};yield{kind:"begin",handle:ATTACHED,request:attachRequest(name,streams,flags.text("detach-keys")),streams:processStreams(output,tty,streams.stdin)},relay(output,demand(yield*answerOf(ATTACHED)),tty),tty&&streams.stdin&&(yield*isDetached(name))&&refuse2("read escape sequence");let ended=demand(yield*answerOf(WAITING)),problem=textOf2(dig(ended.body,"Error","Message"));return problem!==""&&refuse2(problem),numberOf(dig(ended.body,"StatusCode"))}function messagesOf({body,output=[]}){let lines=output.map(({text:text2})=>text2).join("").split(`
`).filter(line=>line.trim()!=="");return[...Array.isArray(body)?listOf(body):body===null?[]:[body],...lines.map(line=>JSON.parse(line))]}function isImageId(text2){return/^[0-9a-f]{64}$/.test(text2)||/^sha256:[0-9a-f]{64}$/.test(text2)}function readImageName(text2){/^[0-9a-f]{64}$/.test(text2)&&refuse2(`invalid repository name (${text2}), cannot specify 64-byte hexadecimal strings`);let reference=splitImageReference(text2),{repository,tag="",digest=""}=reference,{registry:domain,path}=splitRegistry(repository),name=path.split(":")[0];name.toLowerCase()!==name&&refuse2(`invalid reference format: repository name (${name}) must be lowercase`),isValidReference(reference)||refuse2("invalid reference format");let short=domain===DOCKER_HUB?path.replace(/^library\/(?=[^/]+$)/,""):`${domain}/${path}`,version=`${tag===""?"":`:${tag}`}${digest===""?"":`@${digest}`}`;return{full:`${domain}/${path}`,familiar:`${short}${version}`,tag,digest}}function withTag(name){return name.tag!==""||name.digest!==""?name:{...name,tag:"latest",familiar:`${name.familiar}:latest`}}function*fetchImage(name,allTags,platform,say){let version=name.digest===""?name.tag:name.digest,answer=yield*command("POST","/images/create",{fromImage:name.full,...allTags?{}:{tag:version},...platform===""?{}:{platform:platform.toLowerCase()}});for(let message of messagesOf(answer)){let problem=textOf2(dig(message,"error"))||textOf2(dig(message,"errorDetail","message"));problem!==""&&refuse2(problem);let status=textOf2(dig(message,"status")),id=textOf2(dig(message,"id")),moving=textOf2(dig(message,"progress"))!==""||dig(message,"progressDetail","current")!==void 0;status!==""&&!moving&&say(id===""?status:`${id}: ${status}`)}}function quietly(_line){}function progressTo(output,quiet){return quiet?quietly:line=>output.complain(line)}var imagePull={paths:["image pull","pull"],usage:"[OPTIONS] NAME[:TAG|@DIGEST]",about:"Download an image from a registry",flags:flagTable(`
  -a, --all-tags                Download all tagged images in the repository
      --disable-content-trust   Skip image verification (default true)
      --platform string         Set platform if server is multi-platform
                                capable
  -q, --quiet                   Suppress verbose output
`),words:exactly(1),*run({flags,words,output}){let typed=readImageName(words[0]),all=flags.bool("all-tags"),quiet=flags.bool("quiet");all&&(typed.tag!==""||typed.digest!=="")&&refuse2("tag can't be used with --all-tags/-a");let name=all?typed:withTag(typed);return!all&&typed.tag===""&&typed.digest===""&&!quiet&&output.line(`Using default tag: ${name.tag}`),yield*fetchImage(name,all,flags.text("platform"),quiet?quietly:line=>output.line(line)),output.line(`${name.full}${name.tag===""?"":`:${name.tag}`}${name.digest===""?"":`@${name.digest}`}`),0}};function readAddress(text2){return text2.includes(":")?readIpv6(text2):readIpv4(text2)}function readIpv4(text2){let parts=text2.split(".");if(!(parts.length!==4||!parts.every(part=>/^(0|[1-9]\d{0,2})$/.test(part)&&Number(part)<256)))return parts.map(Number)}function readIpv6(text2){let dotted=/^(.*:)(\d+\.\d+\.\d+\.\d+)$/.exec(text2);if(dotted!==null){let last=readIpv4(dotted[2]);if(last===void 0)return;let hex=(high,low)=>(high*256+low).toString(16);return readIpv6(`${dotted[1]}${hex(last[0],last[1])}:${hex(last[2],last[3])}`)}let halves=text2.split("::");if(halves.length>2)return;let groups=halves.map(half=>half===""?[]:half.split(":"));if(!groups.flat().every(group=>/^[0-9a-fA-F]{1,4}$/.test(group)))return;let missing=8-groups.flat().length;return(halves.length===2?missing<1:missing!==0)?void 0:[...groups[0],...new Array(missing).fill("0"),...groups[1]??[]].flatMap(group=>{let value=parseInt(group,16);return[value>>8,value&255]})}function readPrefix(text2){let at=text2.indexOf("/");if(at<0)return;let address=readAddress(text2.slice(0,at)),length=text2.slice(at+1);if(!(address===void 0||!/^\d{1,3}$/.test(length)||Number(length)>address.length*8))return{address,bits:Number(length)}}function holds(prefix,address){if(prefix.address.length!==address.length)return false;for(let bit=0;bit<prefix.bits;bit++){let mask=128>>(bit&7);if((prefix.address[bit>>3]&mask)!==(address[bit>>3]&mask))return false}return true}function resolved(folder,path){let parts=[];for(let part of`${path.startsWith("/")?"":folder}/${path}`.split("/"))part===".."?parts.pop():part!==""&&part!=="."&&parts.push(part);return`/${parts.join("/")}`}var folderOf=path=>resolved(path,".."),baseOf=path=>path.slice(path.lastIndexOf("/")+1);var SAVE="save the file as UTF-8",WINDOWS_1252="\u20AC\x81\u201A\u0192\u201E\u2026\u2020\u2021\u02C6\u2030\u0160\u2039\u0152\x8D\u017D\x8F\x90\u2018\u2019\u201C\u201D\u2022\u2013\u2014\u02DC\u2122\u0161\u203A\u0153\x9D\u017E\u0178";function decodeText(bytes){let[first,second,third,fourth]=bytes;if(first===255&&second===254&&!(third===0&&fourth===0))return fromUtf16(bytes,0);if(first===254&&second===255)return fromUtf16(bytes,1);let strict=strictly(bytes);if(strict!==void 0&&!strict.includes("\0"))return strict;let text2=textOf(bytes).replace(/^\uFEFF/,""),zero=text2.indexOf("\0");if(zero>=0)return flawAt(text2,zero,isWide(bytes)?`UTF-16 without a byte-order mark; ${SAVE}`:"a zero byte: this file is no text");let at=text2.search(NO_UTF_8),byte=text2.charCodeAt(at)&255,letter=byte<160?WINDOWS_1252[byte-128]:String.fromCharCode(byte),meant=/[\u0080-\u009f\u00a0\u00ad]/.test(letter)?"":` ("${letter}" in Windows-1252)`;return flawAt(text2,at,`the byte ${byte.toString(16).toUpperCase()}${meant} is no UTF-8; ${SAVE}`)}var NO_UTF_8=/[\udc80-\udcff]/u;function strictly(bytes){try{return new TextDecoder("utf-8",{fatal:true}).decode(bytes)}catch{return}}function fromUtf16(bytes,littleAt){let parts=[];for(let at=2;at+1<bytes.length;at+=CHUNK){let end=Math.min(at+CHUNK,bytes.length-1),units=[];for(let pair=at;pair<end;pair+=2)units.push(bytes[pair+littleAt]|bytes[pair+1-littleAt]<<8);parts.push(String.fromCharCode(...units))}let text2=parts.join("");if(bytes.length%2===1)return flawAt(text2,text2.length,`half a character: UTF-16 that was cut short; ${SAVE}`);let broken2=text2.search(/[\ud800-\udfff\0]/u);return broken2<0?text2:flawAt(text2,broken2,`this is no character of UTF-16; ${SAVE}`)}var CHUNK=8192;function isWide(bytes){let start2=bytes.subarray(0,64);return start2.filter(byte=>byte===0).length*3>=start2.length&&!start2.some((byte,at)=>byte===0&&start2[at+1]===0)}function flawAt(text2,offset,problem){let before=text2.slice(0,offset).split(/\r\n|\r|\n/);return{line:before.length,column:[...before[before.length-1]].length+1,problem}}var containerDiff={paths:["container diff","diff"],usage:"CONTAINER",about:"Inspect changes to files or directories on a container's filesystem",flags:flagTable(""),words:exactly(1),*run({words,output}){let{body}=yield*command("GET",`/containers/${words[0]}/changes`);for(let change of listOf(body))output.line(`${"CAD"[numberOf(dig(change,"Kind"))]??"C"} ${textOf2(dig(change,"Path"))}`);return 0}},containerExport={paths:["container export","export"],usage:"[OPTIONS] CONTAINER",about:"Export a container's filesystem as a tar archive",flags:flagTable(`
  -o, --output string   Write to a file, instead of STDOUT
`),words:exactly(1),*run({flags,words,context,output}){flags.text("output")===""&&writesToTerminal(context)&&refuse2("cowardly refusing to save to a terminal. Use the -o flag or redirect");let{content}=yield*command("GET",`/containers/${words[0]}/export`),bytes=fromBase64(content?.base64??"");return writeArchiveTo(flags.text("output"),bytes,{context,output}),0}},containerCommit={paths:["container commit","commit"],usage:"[OPTIONS] CONTAINER [REPOSITORY[:TAG]]",about:"Create a new image from a container's changes",flags:flagTable(`
  -a, --author string    Author (e.g., "John Hannibal Smith
                         <hannibal@a-team.com>")
  -c, --change list      Apply Dockerfile instruction to the created image
  -m, --message string   Commit message
  -p, --pause            Pause container during commit (default true)
`),words:between(1,2),*run({flags,words,output}){let name=words[1]??"",colon=name.lastIndexOf(":")>name.lastIndexOf("/")?name.lastIndexOf(":"):name.length,{body}=yield*command("POST","/commit",{container:words[0],repo:name.slice(0,colon),tag:name===""?"":name.slice(colon+1)||"latest",comment:flags.text("message"),author:flags.text("author"),changes:flags.list("change").join(`
`)});return output.line(textOf2(dig(body,"Id"))),0}},containerCopy={paths:["container cp","cp"],usage:`[OPTIONS] CONTAINER:SRC_PATH DEST_PATH|-
	docker cp [OPTIONS] SRC_PATH|- CONTAINER:DEST_PATH`,about:"Copy files/folders between a container and the local filesystem",details:`Copy files/folders between a container and the local filesystem

Use '-' as the source to read a tar archive from stdin
and extract it to a directory destination in a container.
Use '-' as the destination to stream a tar archive of a
container source to stdout.`,flags:flagTable(`
  -a, --archive       Archive mode (copy all uid/gid information)
  -L, --follow-link   Always follow symbol link in SRC_PATH
  -q, --quiet         Suppress progress output during copy. Progress
                      output is automatically suppressed if no terminal
                      is attached
`),words:exactly(2),*run({flags,words,context,output}){let[from,to]=words.map(splitPlace);from.container!==""&&to.container!==""&&refuse2("copying between containers is not supported"),from.container===""&&to.container===""&&refuse2("must specify at least one container source");let follows=flags.bool("follow-link");if(from.path==="-"&&to.container!=="")return yield*extractInput(context,to);if(to.container!=="")return yield*copyIn(context,from.path,to,follows);let archive=`/containers/${from.container}/archive`,head=follows?yield*ask(request("HEAD",archive,{path:from.path})):void 0,target=textOf2(dig(pathStat(head?.headers??{}),"linkTarget")),{content}=yield*command("GET",archive,{path:target||from.path}),bytes=fromBase64(content?.base64??"");if(to.path==="-")return output.write("stdout",textOf(bytes)),0;let entries=readArchive(bytes);typeof entries=="string"&&refuse2(entries);let all=entries;return place(filesOf(context),target===""?all:namedAfter(from.path,all),to.path,/\/\.$/.test(from.path)),0}};function splitPlace(text2){let colon=/^[./]/.test(text2)?-1:text2.indexOf(":");return colon<0?{container:"",path:text2}:{container:text2.slice(0,colon),path:text2.slice(colon+1)}}function archived({files},entries){return files?.isNear===true?{archive:entries}:{content:base64Of(writeArchive(entries))}}function filesOf({files}){return files??refuse2("this client has no files of its own here")}function namedAfter(link2,entries){let name=link2.slice(link2.lastIndexOf("/")+1);return entries.map(entry=>({...entry,name:[name,...entry.name.split("/").slice(1)].join("/")}))}var LINKS_MAX=40;function packed(files,path,links){let entries=files.pack(path),root=entries?.[0];if(root?.kind!=="link"||links===0)return entries;let folder=root.target.startsWith("/")?"":path.slice(0,path.lastIndexOf("/")+1),target=packed(files,folder+root.target,links-1);return target&&namedAfter(path,target)}function*copyIn(context,from,to,follows){let entries=packed(filesOf(context),from,follows?LINKS_MAX:0);entries===void 0&&refuse2(`lstat ${from}: no such file or directory`);let root=entries[0],head=yield*ask(request("HEAD",`/containers/${to.container}/archive`,{path:to.path})),there=succeeded(head)?statOf(head.headers??{}):void 0;if(there===void 0&&/No such container/.test(refusalOf(head).text))throw refusalOf(head);there===void 0&&to.path.endsWith("/")&&root.kind!=="folder"&&refuse2("no such directory"),there==="file"&&root.kind==="folder"&&refuse2("cannot copy directory");let slash=to.path.replace(/\/+$/,"").lastIndexOf("/"),intoFolder=there==="folder",folder=intoFolder?to.path:to.path.slice(0,slash)||"/",name=intoFolder?void 0:to.path.replace(/\/+$/,"").slice(slash+1),contents=/(^|\/)\.$/.test(from),renamed=entries.map(entry=>({...entry,name:contents&&intoFolder?entry.name.split("/").slice(1).join("/"):name===void 0?entry.name:[name,...entry.name.split("/").slice(1)].join("/")})).filter(entry=>entry.name!==""),answer=yield*ask({...request("PUT",`/containers/${to.container}/archive`,{path:folder,noOverwriteDirNonDir:"true"}),...archived(context,renamed)});if(!succeeded(answer))throw refusalOf(answer);return 0}function*extractInput(context,{container,path}){let answer=yield*ask({...request("PUT",`/containers/${container}/archive`,{path,noOverwriteDirNonDir:"true"}),content:base64Of(readFile(context,standardInput(context)))});if(!succeeded(answer))throw refusalOf(answer);return 0}function statOf(headers){return numberOf(dig(pathStat(headers),"mode"))>=2147483648?"folder":"file"}function pathStat(headers){return JSON.parse(textOf(fromBase64(headers["X-Docker-Container-Path-Stat"]??""))||"{}")}function place(files,entries,path,contents){let kind=files.kindOf(path),plain2=path.replace(/\/+$/,""),slash=plain2.lastIndexOf("/"),folder=kind==="folder"?path:slash<0?".":plain2.slice(0,slash)||"/",name=kind==="folder"?void 0:plain2.slice(slash+1),renamed=entries.map(entry=>({...entry,name:name===void 0||contents?entry.name:[name,...entry.name.split("/").slice(1)].join("/")})),flaw=files.unpack(folder,contents&&name!==void 0?renamed.map(entry=>({...entry,name:`${name}/${entry.name}`})):renamed);flaw!==void 0&&refuse2(flaw)}function writesToTerminal({outputTerminal,terminal}){return outputTerminal??terminal??false}function writeArchiveTo(path,bytes,{context,output}){path!==""?writeFile(context,path,bytes):context.files?.hasStreams===true?writeFile(context,"/dev/stdout",bytes):output.write("stdout",textOf(bytes))}function writeFile(context,path,bytes){let slash=path.lastIndexOf("/"),flaw=filesOf(context).unpack(slash<0?".":path.slice(0,slash)||"/",[{name:path.slice(slash+1),kind:"file",mode:384,seconds:0,bytes,target:""}]);flaw!==void 0&&refuse2(flaw)}function standardInput({files}){return files?.hasStreams===true?"/dev/stdin":"-"}function readFile(context,path){let entry=filesOf(context).pack(path)?.[0];return entry?.kind!=="file"&&refuse2(`open ${path}: no such file or directory`),entry.bytes}var CONTAINER_FILES=[containerDiff,containerExport,containerCommit,containerCopy];var LINE_BYTES_MAX=65536;function readVariables(context,path){let refuseFile=why=>refuse2(`invalid env file (${path}): ${why}`);context.files===void 0&&refuse2(`open ${path}: no such file or directory`),context.files?.kindOf(path)==="folder"&&refuseFile(`read ${path}: is a directory`);let text2=decodeText(readFile(context,path));if(typeof text2!="string"){let{line,column:column2,problem}=text2;return refuseFile(`invalid utf8 bytes at line ${line}, column ${column2}: ${problem}`)}return linesOf(text2).flatMap(given=>{given.length>=LINE_BYTES_MAX&&refuseFile("bufio.Scanner: token too long");let line=given.trimStart();if(line===""||line.startsWith("#"))return[];let equals=line.indexOf("="),name=equals<0?line:line.slice(0,equals);if(name===""&&refuseFile(`no variable name on line '${line}'`),/\s/.test(name)&&refuseFile(`variable '${name}' contains whitespaces`),equals>=0)return[line];let own=context.env?.get(name.trim());return own===void 0?[]:[`${name.trim()}=${own}`]})}function linesOf(text2){return text2.split(text2.includes(`
`)?/\r?\n/:"\r")}var mountPoint=value=>(readMount(value),value);function readMount(text2){let mount={Type:"volume"},options={bind:{},volume:{},labels:[],driver:{},driverOptions:[],tmpfs:{}};for(let field of text2===""?refuse2("EOF"):readValue("strings",text2)){let at=field.indexOf("="),key=(at<0?field:field.slice(0,at)).toLowerCase(),value=at<0?void 0:field.slice(at+1);switch(key){case"readonly":case"ro":flag(key,value)&&(mount.ReadOnly=true);break;case"volume-nocopy":options.volume.NoCopy=flag(key,value);break;case"bind-nonrecursive":options.bind.NonRecursive=flag(key,value);break;default:if(value===void 0)return refuse2(`invalid field '${field}' must be a key=value pair`);if(!readPlace(mount,key,value)&&!readOption(options,key,value))return refuse2(`unexpected key '${key}' in '${field}'`)}}return mount.Type===""?refuse2("type is required"):mount.Target===void 0||mount.Target===""?refuse2("target is required"):{...mount,...grouped(options,mount.Type)}}function flag(key,value){return value===void 0?true:parseBool(value)??refuse2(`invalid value for ${key}: ${value}`)}function readPlace(mount,key,value){switch(key){case"type":return mount.Type=value.toLowerCase(),true;case"source":case"src":return mount.Source=value,true;case"target":case"dst":case"destination":return mount.Target=value,true;case"consistency":return mount.Consistency=value.toLowerCase(),true;default:return false}}function readOption(options,key,value){switch(key){case"bind-propagation":return options.bind.Propagation=value.toLowerCase(),true;case"bind-recursive":return readRecursion(options.bind,value),true;case"volume-subpath":return options.volume.Subpath=value,true;case"volume-label":return options.labels.push(value),true;case"volume-driver":return options.driver.Name=value,true;case"volume-opt":return options.driverOptions.push(value),true;case"tmpfs-size":return options.tmpfs.SizeBytes=sizeOf(value),true;case"tmpfs-mode":return/^[0-7]+$/.test(value)||refuse2(`invalid value for tmpfs-mode: ${value}`),options.tmpfs.Mode=parseInt(value,8),true;default:return false}}function readRecursion(bind,value){value!=="enabled"&&(value==="disabled"?bind.NonRecursive=true:value==="writable"?bind.ReadOnlyNonRecursive=true:value==="readonly"?bind.ReadOnlyForceRecursive=true:refuse2(`invalid value for bind-recursive: ${value} (must be "enabled", "disabled", "writable", or "readonly")`))}function sizeOf(value){let sizeBytes=attempt2(()=>readBytes(value));return sizeBytes instanceof Refusal?refuse2(`invalid value for tmpfs-size: ${value}`):sizeBytes}function grouped(options,type){let{bind,volume,labels,driver,driverOptions,tmpfs}=options,config={...driver,...driverOptions.length===0?{}:{Options:jsonRecord(pairsOf(driverOptions))}},own={...volume,...labels.length===0?{}:{Labels:jsonRecord(pairsOf(labels))}},used=[["volume","VolumeOptions",Object.keys(own).length+Object.keys(config).length===0?{}:{...own,DriverConfig:config}],["bind","BindOptions",bind],["tmpfs","TmpfsOptions",tmpfs]].filter(([,,group])=>Object.keys(group).length>0),wrong=used.find(([kind])=>kind!==type);return wrong!==void 0&&refuse2(`cannot mix '${wrong[0]}-*' options with mount type '${type}'`),Object.fromEntries(used.map(([,key,group])=>[key,group]))}function capabilityOf(text2){let name=text2.trim().toUpperCase();return name==="ALL"||name.startsWith("CAP_")?name:`CAP_${name}`}function readLimit(text2){let[name="",limits=""]=text2.split("="),[soft="",hard=soft]=limits.split(":");return{Name:name,Hard:Number(hard),Soft:Number(soft)}}function readLimits(texts2){let byName=new Map(texts2.map(text2=>[text2.split("=")[0],text2]));return[...byName.keys()].sort().map(name=>readLimit(byName.get(name)))}function capabilities(toAdd,toDrop){let reduced=names=>names.includes("ALL")?["ALL"]:[...new Set(names)].sort(),added=reduced(toAdd.map(capabilityOf)),dropped=reduced(toDrop.map(capabilityOf)).filter(name=>!added.includes(name));return{CapabilityAdd:added,CapabilityDrop:dropped}}var API_SOCKET="type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock";function hostConfig(flags,ports,binds){let{Devices,DeviceRequests}=readDevices(flags);checkModes(flags);let RestartPolicy=readRestartPolicy(flags.text("restart")),logOptions=jsonRecord(pairsOf(flags.list("log-opt")));flags.text("log-driver")==="none"&&flags.changed("log-opt")&&refuse2("invalid logging opts for driver none");let security=readSecurity(flags.list("security-opt")),storage=flags.list("storage-opt");storage.some(each=>!each.includes("="))&&refuse2("invalid storage option");let tmpfs=flags.list("tmpfs").map(each=>[each.split(":")[0],each.slice(each.split(":")[0].length+1)]),mounts=[...flags.list("mount"),...flags.bool("use-api-socket")?[API_SOCKET]:[]].map(readMount);return{Binds:orNull(binds),ContainerIDFile:flags.text("cidfile"),LogConfig:{Type:flags.text("log-driver"),Config:logOptions},NetworkMode:"",PortBindings:ports.bindings,RestartPolicy,AutoRemove:flags.bool("rm"),VolumeDriver:flags.text("volume-driver"),VolumesFrom:orNull(flags.list("volumes-from")),ConsoleSize:[0,0],...flags.changed("annotation")?{Annotations:jsonRecord(flags.pairs("annotation"))}:{},CapAdd:orNull(capabilities2(flags.list("cap-add"))),CapDrop:orNull(capabilities2(flags.list("cap-drop"))),CgroupnsMode:flags.text("cgroupns"),Dns:flags.list("dns"),DnsOptions:flags.list("dns-option"),DnsSearch:flags.list("dns-search"),ExtraHosts:orNull(flags.list("add-host")),GroupAdd:orNull(flags.list("group-add")),IpcMode:flags.text("ipc"),Cgroup:"",Links:orNull(flags.list("link")),OomScoreAdj:flags.integer("oom-score-adj"),PidMode:flags.text("pid"),Privileged:flags.bool("privileged"),PublishAllPorts:flags.bool("publish-all"),ReadonlyRootfs:flags.bool("read-only"),SecurityOpt:orNull(security.options),...storage.length===0?{}:{StorageOpt:jsonRecord(pairsOf(storage))},...tmpfs.length===0?{}:{Tmpfs:jsonRecord(tmpfs)},UTSMode:flags.text("uts"),UsernsMode:flags.text("userns"),ShmSize:flags.integer("shm-size"),...flags.changed("sysctl")?{Sysctls:jsonRecord(flags.pairs("sysctl"))}:{},...flags.text("runtime")===""?{}:{Runtime:flags.text("runtime")},Isolation:flags.text("isolation"),...resources(flags),Devices,DeviceRequests,...mounts.length===0?{}:{Mounts:mounts},MaskedPaths:security.unconfinedPaths?[]:null,ReadonlyPaths:security.unconfinedPaths?[]:null,...flags.changed("init")?{Init:flags.bool("init")}:{}}}var orNull=list2=>list2.length===0?null:list2;function resources(flags){return{CpuShares:flags.integer("cpu-shares"),Memory:flags.integer("memory"),NanoCpus:flags.integer("cpus"),CgroupParent:flags.text("cgroup-parent"),BlkioWeight:flags.integer("blkio-weight"),BlkioWeightDevice:devices(flags,"blkio-weight-device","Weight"),BlkioDeviceReadBps:devices(flags,"device-read-bps","Rate"),BlkioDeviceWriteBps:devices(flags,"device-write-bps","Rate"),BlkioDeviceReadIOps:devices(flags,"device-read-iops","Rate"),BlkioDeviceWriteIOps:devices(flags,"device-write-iops","Rate"),CpuPeriod:flags.integer("cpu-period"),CpuQuota:flags.integer("cpu-quota"),CpuRealtimePeriod:flags.integer("cpu-rt-period"),CpuRealtimeRuntime:flags.integer("cpu-rt-runtime"),CpusetCpus:flags.text("cpuset-cpus"),CpusetMems:flags.text("cpuset-mems"),Devices:[],DeviceCgroupRules:orNull(flags.list("device-cgroup-rule")),DeviceRequests:null,...flags.integer("kernel-memory")===0?{}:{KernelMemory:flags.integer("kernel-memory")},MemoryReservation:flags.integer("memory-reservation"),MemorySwap:flags.integer("memory-swap"),MemorySwappiness:flags.integer("memory-swappiness"),OomKillDisable:flags.bool("oom-kill-disable"),PidsLimit:flags.integer("pids-limit"),Ulimits:readLimits(flags.list("ulimit")),CpuCount:flags.integer("cpu-count"),CpuPercent:flags.integer("cpu-percent"),IOMaximumIOps:flags.integer("io-maxiops"),IOMaximumBandwidth:flags.integer("io-maxbandwidth")}}function devices(flags,flag2,field){return flags.list(flag2).map(text2=>{let at=text2.lastIndexOf(":");at<0&&refuse2(`bad format: ${text2}`);let[rate="0"]=readValue("bytes",text2.slice(at+1));return{Path:text2.slice(0,at),[field]:Number(rate)}})}function readDevices(flags){let Devices=flags.list("device").map(text2=>{let parts=text2.split(":");(parts.length>3||parts[0]==="")&&refuse2(`bad format for path: ${text2}`);let[source="",second=source,third]=parts;third!==void 0&&!/^[rwm]{1,3}$/.test(third)&&refuse2(`bad mode specified: ${third}`);let permissions=third??(parts.length===2&&/^[rwm]{1,3}$/.test(second)?second:"rwm"),target=second===permissions&&third===void 0?source:second;return target.startsWith("/")||refuse2(`${target} is not an absolute path`),{PathOnHost:source,PathInContainer:target,CgroupPermissions:permissions}}),DeviceRequests=flags.list("gpus").map(text2=>({Driver:"",Count:text2==="all"?-1:Number(text2),DeviceIDs:null,Capabilities:[["gpu"]],Options:{}}));return{Devices,DeviceRequests:DeviceRequests.length===0?null:DeviceRequests}}function checkModes(flags){let valid=(text2,words,container=false)=>words.includes(text2)||container&&/^container:.+/.test(text2);valid(flags.text("pid"),["","host"],true)||refuse2("--pid: invalid PID mode"),valid(flags.text("uts"),["","host"])||refuse2("--uts: invalid UTS mode"),valid(flags.text("userns"),["","host"])||refuse2("--userns: invalid USER mode"),valid(flags.text("cgroupns"),["","host","private"])||refuse2("--cgroupns: invalid CGROUP mode")}function readRestartPolicy(text2){let colon=text2.indexOf(":"),name=colon<0?text2:text2.slice(0,colon),count=colon<0?void 0:text2.slice(colon+1);return text2!==""&&name===""&&refuse2("invalid restart policy format: no policy provided before colon"),count!==void 0&&count!==""&&!/^[+-]?\d+$/.test(count)&&refuse2("invalid restart policy format: maximum retry count must be an integer"),{Name:name,MaximumRetryCount:Number(count??0)}}function readSecurity(typed){for(let option of typed){if(option==="no-new-privileges")continue;let at=option.search(/[=:]/);(at<0||at===option.length-1)&&refuse2(`Invalid --security-opt: ${goQuote(option)}`);let file=option.slice(at+1);option.startsWith("seccomp")&&at===7&&!["builtin","unconfined"].includes(file)&&refuse2(`opening seccomp profile (${file}) failed: open ${file}: no such file or directory`)}return{options:typed.filter(option=>option!=="systempaths=unconfined"),unconfinedPaths:typed.includes("systempaths=unconfined")}}function capabilities2(typed){return[...new Set(typed.map(capabilityOf))].sort()}function endpointSettings(typed){return{IPAMConfig:typed.ipam,Links:typed.links,Aliases:typed.aliases,MacAddress:typed.macAddress??"",DriverOpts:typed.driverOptions,GwPriority:typed.gatewayPriority??0,NetworkID:"",EndpointID:"",Gateway:"",IPAddress:"",IPPrefixLen:0,IPv6Gateway:"",GlobalIPv6Address:"",GlobalIPv6PrefixLen:0,DNSNames:null}}function endpointAddresses(ipv4,ipv6,linkLocal){return{...ipv4===""?{}:{IPv4Address:ipv4},...ipv6===""?{}:{IPv6Address:ipv6},...linkLocal.length===0?{}:{LinkLocalIPs:linkLocal}}}function readNetworking(flags){let attachments2=flags.list("network").map(readAttachment),mode=attachments2[0]?.target??"default";if(attachments2.length===0){let unnamed=applyOldFlags(blank("default"),flags);return{mode,endpoints:{default:endpointOf(unnamed)},macs:unnamed.mac!==""}}let endpoints=new Map;for(let[index,attachment]of attachments2.entries()){index===0&&applyOldFlags(attachment,flags);let endpoint=endpointOf(attachment);endpoints.has(attachment.target)&&refuse2(`network "${attachment.target}" is specified multiple times`),!(attachments2.length===1&&saysNothing(attachment))&&endpoints.set(attachment.target,endpoint)}let targets=attachments2.map(each=>each.target);return targets.some(isUserDefined)&&!targets.every(isUserDefined)&&refuse2("conflicting options: cannot attach both user-defined and non-user-defined network-modes"),{mode,endpoints:jsonRecord(endpoints),macs:attachments2.some(each=>each.mac!=="")}}function isUserDefined(mode){return!["default","bridge","host","none"].includes(mode)&&!mode.startsWith("container:")}function blank(target){return{target,aliases:[],links:[],ipv4:"",ipv6:"",mac:"",linkLocal:[],driverOptions:[],priority:0}}var networkAttachment=value=>(readAttachment(value),value);function readAttachment(text2){if(!/\w+=\w+/.test(text2))return blank(text2);let fields=readValue("strings",text2).map(field=>{let at=field.indexOf("=");return at<0&&refuse2(`invalid field ${field}`),[field.slice(0,at).trim().toLowerCase(),field.slice(at+1).trim()]}),all=name=>fields.filter(([key])=>key===name).map(([,value])=>value),last=name=>all(name).at(-1)??"",known=["name","alias","link","ip","ip6","mac-address","link-local-ip","driver-opt","gw-priority"],stranger=fields.find(([key])=>!known.includes(key));stranger!==void 0&&refuse2(`invalid field key ${stranger[0]}`),last("name")===""&&refuse2("network name/id is not specified");let priority=last("gw-priority");return priority!==""&&parseGoInteger(priority)===void 0&&refuse2(`invalid gw-priority (${priority}): invalid syntax`),{target:last("name"),aliases:all("alias").map(each=>each.toLowerCase()),links:all("link"),ipv4:last("ip"),ipv6:last("ip6"),mac:last("mac-address"),linkLocal:all("link-local-ip"),driverOptions:all("driver-opt"),priority:Number(priority)}}function applyOldFlags(attachment,flags){let conflict=(old,field)=>refuse2(`conflicting options: cannot specify both --${old} and per-network ${field}`),takeList=(old,mine,field)=>(mine.length>0&&flags.changed(old)&&conflict(old,field),flags.changed(old)?flags.list(old):mine),takeText=(old,mine,field)=>(mine!==""&&flags.text(old)!==""&&conflict(old,field),flags.text(old)===""?mine:flags.text(old));attachment.aliases=takeList("network-alias",attachment.aliases,"alias");let links=takeList("link",attachment.links,"links");return isUserDefined(attachment.target)&&(attachment.links=links),attachment.ipv4=takeText("ip",attachment.ipv4,"IPv4 address"),attachment.ipv6=takeText("ip6",attachment.ipv6,"IPv6 address"),attachment.mac=takeText("mac-address",attachment.mac,"MAC address"),attachment.linkLocal=takeList("link-local-ip",attachment.linkLocal,"link-local IP addresses"),attachment}function endpointOf(attachment){attachment.target.trim()===""&&refuse2("no name set for network"),isUserDefined(attachment.target)||(attachment.aliases.length>0&&refuse2("network-scoped aliases are only supported for user-defined networks"),attachment.links.length>0&&refuse2("links are only supported for user-defined networks"));let addresses=endpointAddresses(attachment.ipv4,attachment.ipv6,attachment.linkLocal);return attachment.mac!==""&&!isMacAddress(attachment.mac)&&refuse2(`${attachment.mac} is not a valid mac address`),endpointSettings({ipam:Object.keys(addresses).length===0?null:addresses,links:attachment.links.length===0?null:attachment.links,aliases:attachment.aliases.length===0?null:attachment.aliases,driverOptions:attachment.driverOptions.length===0?null:jsonRecord(pairsOf(attachment.driverOptions)),macAddress:attachment.mac,gatewayPriority:attachment.priority})}function saysNothing(attachment){let{aliases,links,ipv4,ipv6,mac,linkLocal,driverOptions,priority}=attachment;return[aliases,links,linkLocal,driverOptions].every(list2=>list2.length===0)&&ipv4===""&&ipv6===""&&mac===""&&priority===0}function isMacAddress(text2){let groups=text2.split(/[:.-]/),digits=(/[:.-]/.exec(text2)?.[0]??"")==="."?4:2,bytes=groups.length*(digits/2);return new Set(text2.replace(/[0-9a-fA-F]/g,"")).size===1&&groups.every(group=>group.length===digits&&/^[0-9a-fA-F]+$/.test(group))&&[6,8,20].includes(bytes)}function readPorts(published,exposed){let bindings=new Map;for(let text2 of published)publish(text2.includes("=")?fromLongForm(text2):text2,bindings);let ports=new Set(bindings.keys());for(let text2 of exposed)expose(text2,ports);let byName=([a],[b])=>a<b?-1:1;return{exposed:jsonRecord([...ports].map(port=>[port,{}]).sort(byName)),bindings:jsonRecord([...bindings].sort(byName))}}function publish(text2,bindings){let{address,host,container}=splitPublished(text2),slash=container.lastIndexOf("/"),port=slash<0?container:container.slice(0,slash),protocol=(slash<0?"tcp":container.slice(slash+1)).toLowerCase();address!==""&&readAddress(address)===void 0&&refuse2(`invalid IP address: ${address}`),port===""&&refuse2(`no port specified: ${text2}<empty>`);let inside=readRange(port)??refuse2(`invalid containerPort: ${port}`),outside=host===""?void 0:readRange(host)??refuse2(`invalid hostPort: ${host}`),spread=inside.last-inside.first;outside!==void 0&&outside.last-outside.first!==spread&&spread!==0&&refuse2(`invalid ranges specified for container and host Ports: ${port} and ${host}`),["tcp","udp","sctp"].includes(protocol)||refuse2(`invalid proto: ${protocol}`);for(let step=0;step<=spread;step++){let key=`${inside.first+step}/${protocol}`,list2=bindings.get(key)??[];list2.push({HostIp:address,HostPort:hostPort(outside,spread,step)}),bindings.set(key,list2)}}function hostPort(outside,spread,step){return outside===void 0?"":spread===0&&outside.last!==outside.first?`${outside.first}-${outside.last}`:String(outside.first+step)}function splitPublished(text2){let parts=text2.split(":"),container=parts.pop(),host=parts.pop()??"";return{address:parts.join(":").replace(/^\[(.*)\]$/,"$1"),host,container}}function fromLongForm(text2){let values=new Map([["protocol","tcp"],["published",""],["target",""]]);for(let part of text2.split(",")){let at=part.indexOf("=");at<=0&&refuse2(`invalid publish opts format (should be name=value but got '${part}')`),values.set(part.slice(0,at),part.slice(at+1))}return`${values.get("published")}:${values.get("target")}/${values.get("protocol")}`}function expose(text2,ports){text2.includes(":")&&refuse2(`invalid port format for --expose: ${text2}`);let[port="",protocol="tcp"]=text2.split("/"),range=readRange(port);if(range===void 0){let wrong=port.split("-").find(each=>portNumber(each)===void 0)??port,problem=port===""?"empty string specified for ports":/^\d+$/.test(wrong)?`strconv.ParseUint: parsing ${goQuote(wrong)}: value out of range`:/^\d+-\d+$/.test(port)?`invalid range specified for port: ${port}`:`strconv.ParseUint: parsing ${goQuote(wrong)}: invalid syntax`;refuse2(`invalid range format for --expose: ${text2}, error: ${problem}`)}for(let number=range.first;number<=range.last;number++)ports.add(`${number}/${protocol.toLowerCase()}`)}function readRange(text2){let[one="",other=one]=text2.split("-"),[first,last]=[portNumber(one),portNumber(other)];if(!(first===void 0||last===void 0||last<first))return{first,last}}function portNumber(text2){return/^\d+$/.test(text2)&&Number(text2)<=65535?Number(text2):void 0}function creation(flags,words,detached,context){let[image="",...typedCommand]=words;flags.text("mac-address")!==""&&!isMacAddress(flags.text("mac-address"))&&refuse2(`${flags.text("mac-address")} is not a valid mac address`);let swappiness=flags.integer("memory-swappiness");(swappiness<-1||swappiness>100)&&refuse2(`invalid value: ${swappiness}. Valid memory swappiness range is 0-100`);let{binds,volumes}=readVolumes(flags.list("volume").map(spec=>withAbsoluteSource(spec,context))),ports=readPorts(flags.list("publish"),flags.list("expose")),env=readEnvironment(flags,context),labels=readLabels(flags,context),host=hostConfig(flags,ports,binds),healthcheck=readHealthcheck(flags);flags.bool("rm")&&!["no",""].includes(flags.text("restart"))&&refuse2("conflicting options: cannot specify both --restart and --rm");let networking=readNetworking(flags),attach2=attachments(flags,detached),entrypoint=flags.changed("entrypoint")?[flags.text("entrypoint")]:null,exposed=ports.exposed;return{body:{Hostname:flags.text("hostname"),Domainname:flags.text("domainname"),User:flags.text("user"),AttachStdin:attach2.stdin,AttachStdout:attach2.stdout,AttachStderr:attach2.stderr,...Object.keys(exposed).length===0?{}:{ExposedPorts:exposed},Tty:flags.bool("tty"),OpenStdin:flags.bool("interactive"),StdinOnce:flags.bool("interactive")&&attach2.stdin,Env:env.length===0?null:env,Cmd:typedCommand.length===0?null:typedCommand,...healthcheck===void 0?{}:{Healthcheck:healthcheck},Image:image,Volumes:volumes,WorkingDir:flags.text("workdir"),Entrypoint:entrypoint,OnBuild:null,Labels:labels,...flags.text("stop-signal")===""?{}:{StopSignal:flags.text("stop-signal")},...flags.changed("stop-timeout")?{StopTimeout:flags.integer("stop-timeout")}:{},HostConfig:{...host,NetworkMode:networking.mode},NetworkingConfig:{EndpointsConfig:networking.endpoints}},image,autoRemove:flags.bool("rm"),tty:flags.bool("tty"),attach:attach2,dns:flags.list("dns"),macs:networking.macs}}function attachments(flags,detached){if(detached)return{stdin:false,stdout:false,stderr:false};let typed=flags.list("attach");return{stdin:typed.includes("stdin")||flags.bool("interactive"),stdout:typed.length===0||typed.includes("stdout"),stderr:typed.length===0||typed.includes("stderr")}}function withAbsoluteSource(spec,{files}){return spec.replace(/^\.[^:]*(?=:)/,source=>resolved(files?.folder??"/",source))}function readVolumes(typed){let unique=[...new Set(typed)];unique.includes("")&&refuse2("invalid empty volume spec");let isBind=spec=>spec.replace(/^[a-z]:/i,"").includes(":");return{binds:unique.filter(isBind),volumes:jsonRecord(unique.filter(each=>!isBind(each)).sort().map(each=>[each,{}]))}}function readEnvironment(flags,context){let inFiles=flags.list("env-file").flatMap(file=>readVariables(context,file));return[...new Map([...inFiles,...flags.list("env")].map(each=>[each.split("=")[0],each])).values()]}function readLabels(flags,context){let inFiles=flags.list("label-file").flatMap(file=>readVariables(context,file));return jsonRecord(pairsOf([...inFiles,...flags.list("label")]))}var HEALTH_TIMES=["health-interval","health-timeout","health-start-period","health-start-interval"];function readHealthcheck(flags){let times=HEALTH_TIMES.map(name=>[name,flags.changed(name)?flags.integer(name):0]),retries=flags.integer("health-retries"),any=flags.text("health-cmd")!==""||retries!==0||times.some(([,time])=>time!==0);if(flags.bool("no-healthcheck"))return any&&refuse2("--no-healthcheck conflicts with --health-* options"),{Test:["NONE"]};if(!any)return;for(let[name,time]of[...times.slice(0,2),["health-retries",retries],...times.slice(2)])time<0&&refuse2(`--${name} cannot be negative`);let names=["Interval","Timeout","StartPeriod","StartInterval"];return{...flags.text("health-cmd")===""?{}:{Test:["CMD-SHELL",flags.text("health-cmd")]},...Object.fromEntries(times.flatMap(([,time],index)=>time===0?[]:[[names[index],time]])),...retries===0?{}:{Retries:retries}}}var ipAddress=value=>readAddress(value.trim())===void 0?refuse2(`IP address is not correctly formatted: ${value}`):value.trim(),dnsSearchDomain=value=>{let domain=value.trim();return domain==="."||domain.replace(/\.$/,"").split(".").every(each=>/^[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?$/.test(each))&&/[a-zA-Z]/.test(domain)&&domain.length<255?domain:refuse2(`${domain} is not a valid domain`)},extraHost=value=>{let at=value.search(/[=:]/),name=value.slice(0,at);if(at<=0)return refuse2(`bad format for add-host: ${goQuote(value)}`);let address=value.slice(at+1).replace(/^\[(.*)\]$/,"$1");return address!=="host-gateway"&&readAddress(address)===void 0?refuse2(`invalid IP address in add-host: ${goQuote(address)}`):`${name}:${address}`},label=value=>value.startsWith("=")||value===""?refuse2(`invalid label '${value}': empty name`):value,environment=(value,env)=>{if(value.startsWith("=")||value==="")return refuse2(`invalid environment variable: ${value}`);if(value.includes("="))return value;let known=env.get(value);return known===void 0?value:`${value}=${known}`},attachStream=value=>{let stream=value.toLowerCase();return["stdin","stdout","stderr"].includes(stream)?stream:refuse2("valid streams are STDIN, STDOUT and STDERR")},link=value=>{let parts=value.split(":");return value===""?refuse2("empty string specified for links"):parts.length>2?refuse2(`bad format for links: ${value}`):value},SYSCTLS=new Set(["kernel.msgmax","kernel.msgmnb","kernel.msgmni","kernel.sem","kernel.shmall","kernel.shmmax","kernel.shmmni","kernel.shm_rmid_forced"]),sysctl=value=>{let name=value.split("=")[0];return(SYSCTLS.has(name)||name.startsWith("net.")||name.startsWith("fs.mqueue."))&&value.includes("=")?value:refuse2(`sysctl '${value}' is not allowed`)},gpuRequest=value=>value==="all"||/^\d+$/.test(value)?value:value.includes("=")?refuse2(`unexpected key '${value.split("=")[0]}' in '${value}'`):refuse2(`invalid count (${value}): value must be either "all" or an integer: invalid syntax`),LIMITS=new Set(["core","cpu","data","fsize","locks","memlock","msgqueue","nice","nofile","nproc","rss","rtprio","rttime","sigpending","stack"]),resourceLimit=value=>{let at=value.indexOf("=");if(at<0)return refuse2(`invalid ulimit argument: ${value}`);let[name,text2]=[value.slice(0,at),value.slice(at+1)];if(!LIMITS.has(name))return refuse2(`invalid ulimit type: ${name}`);let parts=text2.split(":");if(parts.length>2)return refuse2(`too many limit value arguments - ${text2}, can only have up to two, \`soft[:hard]\``);let odd=parts.find(part=>!/^[+-]?\d+$/.test(part));if(odd!==void 0)return refuse2(`strconv.ParseInt: parsing ${goQuote(odd)}: invalid syntax`);let[soft,hard]=[Number(parts[0]),Number(parts[1]??parts[0])];return hard<0||soft<=hard?value:refuse2(`ulimit soft limit must be less than or equal to hard limit: ${soft} > ${hard}`)};function deviceValue(value){let[path="",...rest]=value.split(":");return path===""||rest.length===0?refuse2(`bad format: ${value}`):path.startsWith("/dev/")?rest.join(":"):refuse2(`bad format for device path: ${value}`)}var deviceWeight=value=>{let weight=deviceValue(value);return!/^\d+$/.test(weight)||Number(weight)!==0&&(Number(weight)<10||Number(weight)>1e3)?refuse2(`invalid weight for device: ${value}`):value},deviceBytes=value=>/^\d+(\.\d+)?\s?([kmgtp]?(b|ib)?)?$/i.test(deviceValue(value))?value:refuse2(`invalid rate for device: ${value}. The correct format is <device-path>:<number>[<unit>]. Number must be a positive integer. Unit is optional and can be kb, mb, or gb`),deviceOperations=value=>/^\d+$/.test(deviceValue(value))?value:refuse2(`invalid rate for device: ${value}. The correct format is <device-path>:<number>. Number must be a positive integer`),deviceRule=value=>/^[acb] ([0-9]+|\*):([0-9]+|\*) [rwm]{1,3}$/.test(value)?value:refuse2(`invalid device cgroup format '${value}'`);var HELP=`
      --add-host list                    Add a custom host-to-IP mapping
                                         (host:ip)
      --annotation map                   Add an annotation to the
                                         container (passed through to the
                                         OCI runtime) (default map[])
  -a, --attach list                      Attach to STDIN, STDOUT or STDERR
      --blkio-weight uint16              Block IO (relative weight),
                                         between 10 and 1000, or 0 to
                                         disable (default 0)
      --blkio-weight-device list         Block IO weight (relative device
                                         weight) (default [])
      --cap-add list                     Add Linux capabilities
      --cap-drop list                    Drop Linux capabilities
      --cgroup-parent string             Optional parent cgroup for the
                                         container
      --cgroupns string                  Cgroup namespace to use
                                         (host|private)
                                         |'host':    Run the container in
                                         the Docker host's cgroup
                                         namespace
                                         |'private': Run the container in
                                         its own private cgroup namespace
                                         |'':        Use the cgroup
                                         namespace as configured by the
                                         |           default-cgroupns-mode
                                         option on the daemon (default)
      --cidfile string                   Write the container ID to the file
      --cpu-count int                    CPU count (Windows only)
      --cpu-percent int                  CPU percent (Windows only)
      --cpu-period int                   Limit CPU CFS (Completely Fair
                                         Scheduler) period
      --cpu-quota int                    Limit CPU CFS (Completely Fair
                                         Scheduler) quota
      --cpu-rt-period int                Limit CPU real-time period in
                                         microseconds
      --cpu-rt-runtime int               Limit CPU real-time runtime in
                                         microseconds
  -c, --cpu-shares int                   CPU shares (relative weight)
      --cpus decimal                     Number of CPUs
      --cpuset-cpus string               CPUs in which to allow execution
                                         (0-3, 0,1)
      --cpuset-mems string               MEMs in which to allow execution
                                         (0-3, 0,1)
  -d, --detach                           Run container in background and
                                         print container ID
      --detach-keys string               Override the key sequence for
                                         detaching a container
      --device list                      Add a host device to the container
      --device-cgroup-rule list          Add a rule to the cgroup allowed
                                         devices list
      --device-read-bps list             Limit read rate (bytes per
                                         second) from a device (default [])
      --device-read-iops list            Limit read rate (IO per second)
                                         from a device (default [])
      --device-write-bps list            Limit write rate (bytes per
                                         second) to a device (default [])
      --device-write-iops list           Limit write rate (IO per second)
                                         to a device (default [])
      --disable-content-trust            Skip image verification (default
                                         true)
      --dns list                         Set custom DNS servers
      --dns-option list                  Set DNS options
      --dns-search list                  Set custom DNS search domains
      --domainname string                Container NIS domain name
      --entrypoint string                Overwrite the default ENTRYPOINT
                                         of the image
  -e, --env list                         Set environment variables
      --env-file list                    Read in a file of environment
                                         variables
      --expose list                      Expose a port or a range of ports
      --gpus gpu-request                 GPU devices to add to the
                                         container ('all' to pass all GPUs)
      --group-add list                   Add additional groups to join
      --health-cmd string                Command to run to check health
      --health-interval duration         Time between running the check
                                         (ms|s|m|h) (default 0s)
      --health-retries int               Consecutive failures needed to
                                         report unhealthy
      --health-start-interval duration   Time between running the check
                                         during the start period
                                         (ms|s|m|h) (default 0s)
      --health-start-period duration     Start period for the container
                                         to initialize before starting
                                         health-retries countdown
                                         (ms|s|m|h) (default 0s)
      --health-timeout duration          Maximum time to allow one check
                                         to run (ms|s|m|h) (default 0s)
      --help                             Print usage
  -h, --hostname string                  Container host name
      --init                             Run an init inside the container
                                         that forwards signals and reaps
                                         processes
  -i, --interactive                      Keep STDIN open even if not attached
      --io-maxbandwidth bytes            Maximum IO bandwidth limit for
                                         the system drive (Windows only)
      --io-maxiops uint                  Maximum IOps limit for the
                                         system drive (Windows only)
      --ip string                        IPv4 address (e.g., 172.30.100.104)
      --ip6 string                       IPv6 address (e.g., 2001:db8::33)
      --ipc string                       IPC mode to use
      --isolation string                 Container isolation technology
      --kernel-memory bytes              Kernel memory limit
  -l, --label list                       Set meta data on a container
      --label-file list                  Read in a line delimited file of
                                         labels
      --link list                        Add link to another container
      --link-local-ip list               Container IPv4/IPv6 link-local
                                         addresses
      --log-driver string                Logging driver for the container
      --log-opt list                     Log driver options
      --mac-address string               Container MAC address (e.g.,
                                         92:d0:c6:0a:29:33)
  -m, --memory bytes                     Memory limit
      --memory-reservation bytes         Memory soft limit
      --memory-swap bytes                Swap limit equal to memory plus
                                         swap: '-1' to enable unlimited swap
      --memory-swappiness int            Tune container memory swappiness
                                         (0 to 100) (default -1)
      --mount mount                      Attach a filesystem mount to the
                                         container
      --name string                      Assign a name to the container
      --network network                  Connect a container to a network
      --network-alias list               Add network-scoped alias for the
                                         container
      --no-healthcheck                   Disable any container-specified
                                         HEALTHCHECK
      --oom-kill-disable                 Disable OOM Killer
      --oom-score-adj int                Tune host's OOM preferences
                                         (-1000 to 1000)
      --pid string                       PID namespace to use
      --pids-limit int                   Tune container pids limit (set
                                         -1 for unlimited)
      --platform string                  Set platform if server is
                                         multi-platform capable
      --privileged                       Give extended privileges to this
                                         container
  -p, --publish list                     Publish a container's port(s) to
                                         the host
  -P, --publish-all                      Publish all exposed ports to
                                         random ports
      --pull string                      Pull image before running
                                         ("always", "missing", "never")
                                         (default "missing")
  -q, --quiet                            Suppress the pull output
      --read-only                        Mount the container's root
                                         filesystem as read only
      --restart string                   Restart policy to apply when a
                                         container exits (default "no")
      --rm                               Automatically remove the
                                         container and its associated
                                         anonymous volumes when it exits
      --runtime string                   Runtime to use for this container
      --security-opt list                Security Options
      --shm-size bytes                   Size of /dev/shm
      --sig-proxy                        Proxy received signals to the
                                         process (default true)
      --stop-signal string               Signal to stop the container
      --stop-timeout int                 Timeout (in seconds) to stop a
                                         container
      --storage-opt list                 Storage driver options for the
                                         container
      --sysctl map                       Sysctl options (default map[])
      --tmpfs list                       Mount a tmpfs directory
  -t, --tty                              Allocate a pseudo-TTY
      --ulimit ulimit                    Ulimit options (default [])
      --use-api-socket                   Bind mount Docker API socket and
                                         required auth
  -u, --user string                      Username or UID (format:
                                         <name|uid>[:<group|gid>])
      --userns string                    User namespace to use
      --uts string                       UTS namespace to use
  -v, --volume list                      Bind mount a volume
      --volume-driver string             Optional volume driver for the
                                         container
      --volumes-from list                Mount volumes from the specified
                                         container(s)
  -w, --workdir string                   Working directory inside the
                                         container
`,EXTRAS={checks:{"add-host":extraHost,attach:attachStream,"device-cgroup-rule":deviceRule,dns:ipAddress,"dns-search":dnsSearchDomain,env:environment,gpus:gpuRequest,label,link,mount:mountPoint,network:networkAttachment,sysctl,ulimit:resourceLimit,"blkio-weight-device":deviceWeight,"device-read-bps":deviceBytes,"device-write-bps":deviceBytes,"device-read-iops":deviceOperations,"device-write-iops":deviceOperations},needs:{annotation:{api:"1.43"},"health-start-interval":{api:"1.44"},"cpu-count":"windows","cpu-percent":"windows","io-maxbandwidth":"windows","io-maxiops":"windows"},hidden:{net:"network","net-alias":"network-alias","dns-opt":"dns-option"}},RUN_FLAGS=flagTable(HELP,EXTRAS),CREATE_FLAGS=flagTable(withoutFlags(HELP,["detach","detach-keys","sig-proxy"]).replace("before running","before creating").replace('"missing", "never"','"|missing", "never"'),EXTRAS);var containerCreate={paths:["container create","create"],usage:"[OPTIONS] IMAGE [COMMAND] [ARG...]",about:"Create a new container",flags:CREATE_FLAGS,words:atLeast(1),endsAtFirstWord:true,*run(invocation){let made=readCreation(invocation,"create",false);return invocation.output.line(yield*createContainer(invocation,made)),0}},recent={key:"",made:void 0};function readCreation({flags,words,context},verb,detached){let isLasting=!flags.changed("env-file")&&!flags.changed("label-file"),key=isLasting?JSON.stringify([detached,words,flags.textWithout("name")]):"";if(isLasting&&recent.key===key&&recent.made!==void 0)return recent.made;let made=attempt2(()=>(checkPull(flags.text("pull")),creation(flags,words,detached,context)));if(made instanceof Refusal)throw withHelp(made,verb,125);return isLasting&&Object.assign(recent,{key,made}),made}function checkPull(text2){["always","missing","never",""].includes(text2)||refuse2(`invalid pull option: '${text2}': must be one of "always", "missing" or "never"`)}function withHelp(refusal,verb,exit){return new Refusal(`docker: ${refusal.text}

Run 'docker ${verb} --help' for more information`,exit)}function*createContainer({flags,context,output},made){let name=isImageId(made.image)?void 0:withTag(readImageName(made.image)),say=progressTo(output,flags.bool("quiet")),fetch=function*(){name!==void 0&&(yield*fetchImage(name,false,flags.text("platform"),say))};flags.text("pull")==="always"&&(yield*fetch()),made.macs&&!speaks(context,"1.44")&&refuse2('"specify mac-address per network" requires API version 1.44, but the Docker daemon API version is '+apiVersion(context));let answer=yield*attempted(post(flags,made));if(answer instanceof Refusal){if(!(answer.notFound&&/no such image/i.test(answer.text))||name===void 0||flags.text("pull")!=="missing")throw answer;flags.bool("quiet")||output.complain(`Unable to find image '${name.familiar}' locally`),yield*fetch(),answer=yield*post(flags,made)}let warnings=[...listOf(dig(answer.body,"Warnings")).map(textOf2),...localResolver(made.dns)];for(let warning of warnings)output.complain(`WARNING: ${warning}`);return textOf2(dig(answer.body,"Id"))}function*post(flags,made){let query={...flags.text("name")===""?{}:{name:flags.text("name")},...flags.text("platform")===""?{}:{platform:flags.text("platform")}};return yield*command("POST","/containers/create",query,made.body)}function localResolver(dns){let local=dns.find(text2=>{let bytes=readAddress(text2);return bytes!==void 0&&(bytes.length===4?bytes[0]===127:bytes.every((byte,at)=>byte===(at===15?1:0)))});return local===void 0?[]:[`Localhost DNS (${local}) may fail in containers.`]}var containerRun={paths:["container run","run"],usage:"[OPTIONS] IMAGE [COMMAND] [ARG...]",about:"Create and run a new container from an image",flags:RUN_FLAGS,words:atLeast(1),endsAtFirstWord:true,run};function*run(invocation){let{flags,context,output}=invocation,detached=flags.bool("detach"),made=readCreation(invocation,"run",detached);detached&&flags.changed("attach")&&refuse2("conflicting options: cannot specify both --attach and --detach"),detached||checkTerminal(context,made.attach.stdin,made.tty);let id=yield*orStatus(createContainer(invocation,made)),{stdin,stdout,stderr}=made.attach;return stdin||stdout||stderr?yield*orStatus(startAndStay(output,{id,attach:made.attach,tty:made.tty,autoRemove:made.autoRemove,detachKeys:flags.text("detach-keys")})):(output.line(id),yield*orStatus(command("POST",`/containers/${id}/start`)),0)}function*orStatus(steps){let result=yield*attempted(steps);if(!(result instanceof Refusal))return result;throw withHelp(result,"run",exitOfRefusedRun(result.text))}function exitOfRefusedRun(text2){let missing=/executable file not found|no such file or directory|system cannot find the file specified/.test(text2),forbidden=/permission denied|is a directory/.test(text2);return missing?127:forbidden?126:125}var containerExec={paths:["container exec","exec"],usage:"[OPTIONS] CONTAINER COMMAND [ARG...]",about:"Execute a command in a running container",flags:flagTable(`
  -d, --detach               Detached mode: run command in the background
      --detach-keys string   Override the key sequence for detaching a
                             container
  -e, --env list             Set environment variables
      --env-file list        Read in a file of environment variables
  -i, --interactive          Keep STDIN open even if not attached
      --privileged           Give extended privileges to the command
  -t, --tty                  Allocate a pseudo-TTY
  -u, --user string          Username or UID (format:
                             "<name|uid>[:<group|gid>]")
  -w, --workdir string       Working directory inside the container
`,{checks:{env:environment}}),words:atLeast(2),endsAtFirstWord:true,run:exec};function*exec({flags,words,context,output}){let[container,...line]=words,detached=flags.bool("detach"),tty=flags.bool("tty"),env=readEnvironment(flags,context),stdin=!detached&&flags.bool("interactive");yield*command("GET",`/containers/${container}/json`),detached||checkTerminal(context,stdin,tty);let{body}=yield*command("POST",`/containers/${container}/exec`,{},{User:flags.text("user"),Privileged:flags.bool("privileged"),Tty:tty,AttachStdin:stdin,AttachStderr:!detached,AttachStdout:!detached,Detach:detached,DetachKeys:flags.text("detach-keys"),Env:env.length===0?null:env,WorkingDir:flags.text("workdir"),Cmd:line}),id=textOf2(dig(body,"Id"));id===""&&refuse2("exec ID empty");let answer=yield*command("POST",`/exec/${id}/start`,{},{Detach:detached,Tty:tty},detached?void 0:processStreams(output,tty,stdin));if(detached)return 0;relay(output,answer,tty);let ended=yield*command("GET",`/exec/${id}/json`);return tty&&stdin&&dig(ended.body,"Running")===true&&refuse2("read escape sequence"),numberOf(dig(ended.body,"ExitCode"))}function*forEach({words,output},asked){let refusals=[];for(let name of words){let answer=yield*ask(asked(name));succeeded(answer)?output.line(name):refusals.push(refusalOf(answer).text)}return refusals.length===0?0:refuse2(refusals.join(`
`))}var STOP_FLAGS=flagTable(`
  -s, --signal string   Signal to send to the container
  -t, --timeout int     Seconds to wait before killing the container
`,{hidden:{time:"timeout"},deprecated:["time"]});function stopQuery({flags,context}){return{...flags.changed("timeout")?{t:String(flags.integer("timeout"))}:{},...flags.text("signal")!==""&&speaks(context,"1.42")?{signal:flags.text("signal")}:{}}}var containerStop={paths:["container stop","stop"],usage:"[OPTIONS] CONTAINER [CONTAINER...]",about:"Stop one or more running containers",flags:STOP_FLAGS,words:atLeast(1),*run(invocation){let query=stopQuery(invocation);return yield*forEach(invocation,name=>request("POST",`/containers/${name}/stop`,query))}},containerRestart={paths:["container restart","restart"],usage:"[OPTIONS] CONTAINER [CONTAINER...]",about:"Restart one or more containers",flags:STOP_FLAGS,words:atLeast(1),*run(invocation){let query=stopQuery(invocation);return yield*forEach(invocation,name=>request("POST",`/containers/${name}/restart`,query))}},containerKill={paths:["container kill","kill"],usage:"[OPTIONS] CONTAINER [CONTAINER...]",about:"Kill one or more running containers",flags:flagTable("  -s, --signal string   Signal to send to the container"),words:atLeast(1),*run(invocation){let signal=invocation.flags.text("signal");return yield*forEach(invocation,name=>request("POST",`/containers/${name}/kill`,signal===""?{}:{signal}))}},containerPause={paths:["container pause","pause"],usage:"CONTAINER [CONTAINER...]",about:"Pause all processes within one or more containers",flags:noFlags,words:atLeast(1),run:invocation=>forEach(invocation,name=>request("POST",`/containers/${name}/pause`))},containerUnpause={paths:["container unpause","unpause"],usage:"CONTAINER [CONTAINER...]",about:"Unpause all processes within one or more containers",flags:noFlags,words:atLeast(1),run:invocation=>forEach(invocation,name=>request("POST",`/containers/${name}/unpause`))},containerStart={paths:["container start","start"],usage:"[OPTIONS] CONTAINER [CONTAINER...]",about:"Start one or more stopped containers",flags:flagTable(`
  -a, --attach                  Attach STDOUT/STDERR and forward signals
      --checkpoint string       Restore from this checkpoint
      --checkpoint-dir string   Use a custom checkpoint storage directory
      --detach-keys string      Override the key sequence for detaching a
                                container
  -i, --interactive             Attach container's STDIN
`,{needs:{checkpoint:"experimental","checkpoint-dir":"experimental"}}),words:atLeast(1),run:start};function*start(invocation){let{flags,words,output}=invocation;if(flags.bool("attach")||flags.bool("interactive"))return yield*startAttached(invocation);let failed=[];for(let name of words){let answer=yield*ask(request("POST",`/containers/${name}/start`));succeeded(answer)?output.line(name):(output.complain(refusalOf(answer).text),failed.push(name))}return failed.length===0?0:refuse2(`Error: failed to start containers: ${failed.join(", ")}`)}function*startAttached({flags,words,context,output}){words.length>1&&refuse2("you cannot start and attach multiple containers at once");let{body}=yield*command("GET",`/containers/${words[0]}/json`),tty=dig(body,"Config","Tty")===true,stdin=flags.bool("interactive")&&dig(body,"Config","OpenStdin")===true;return checkTerminal(context,stdin,tty),yield*startAndStay(output,{id:textOf2(dig(body,"Id")),attach:{stdin,stdout:true,stderr:true},tty,autoRemove:dig(body,"HostConfig","AutoRemove")===true,detachKeys:flags.text("detach-keys")})}var containerRemove={paths:["container rm","rm"],synonyms:new Map([["container remove","container rm"]]),usage:"[OPTIONS] CONTAINER [CONTAINER...]",about:"Remove one or more containers",flags:flagTable(`
  -f, --force     Force the removal of a running container (uses SIGKILL)
  -l, --link      Remove the specified link
  -v, --volumes   Remove anonymous volumes associated with the container
`),words:atLeast(1),run:remove};function*remove({flags,words,output}){let query={...flags.bool("volumes")?{v:"1"}:{},...flags.bool("link")?{link:"1"}:{},...flags.bool("force")?{force:"1"}:{}},refusals=[];for(let typed of words){let name=typed.replace(/^\/+|\/+$/g,""),done=name===""?new Refusal("container name cannot be empty"):yield*attempted(command("DELETE",`/containers/${name}`,query));done instanceof Refusal?flags.bool("force")&&done.notFound?output.complain(done.text):refusals.push(done.text):output.line(typed)}return refusals.length===0?0:refuse2(refusals.join(`
`))}var containerRename={paths:["container rename","rename"],usage:"CONTAINER NEW_NAME",about:"Rename a container",flags:noFlags,words:exactly(2),*run({words,output}){let[before,after]=words.map(word=>word.trim());(before===""||after==="")&&refuse2("Error: Neither old nor new names may be empty");let answer=yield*ask(request("POST",`/containers/${before}/rename`,{name:after}));return succeeded(answer)?0:(output.complain(refusalOf(answer).text),refuse2(`Error: failed to rename container named ${before}`))}},containerWait={paths:["container wait","wait"],usage:"CONTAINER [CONTAINER...]",about:"Block until one or more containers stop, then print their exit codes",flags:noFlags,words:atLeast(1),*run({words,output}){let refusals=[];for(let name of words){let answer=yield*ask(request("POST",`/containers/${name}/wait`));succeeded(answer)?output.line(String(numberOf(dig(answer.body,"StatusCode")))):refusals.push(refusalOf(answer).text)}return refusals.length===0?0:refuse2(refusals.join(`
`))}};function filterQuery(typed){if(typed.length===0)return{};let names=new Map;for(let text2 of typed){let at=text2.indexOf("="),name=text2.slice(0,at),values=names.get(name)??new Set;names.set(name,values.add(text2.slice(at+1)))}let inner=values=>`{${[...values].sort().map(value=>`${JSON.stringify(value)}:true`).join(",")}}`;return{filters:`{${[...names].sort(([a],[b])=>a<b?-1:1).map(([name,values])=>`${JSON.stringify(name)}:${inner(values)}`).join(",")}}`}}function labelsOf(thing){return new Map(Object.entries(recordOf(dig(thing,"Labels"))).map(([name,value])=>[name,textOf2(value)]))}function labelsText(labels){return[...labels].map(([name,value])=>`${name}=${value}`).sort().join(",")}function column(text2){return{parameters:0,value:()=>goText(text2())}}function labelColumn(labels){return{parameters:1,value:(name="")=>goText(labels.get(name)??"")}}function rowOf(listing5,item){return{kind:"row",type:listing5.type,columns:listing5.columns(item)}}function readFormat(text2,standard,raw){if(text2===""||text2==="table")return{table:true,source:standard};if(text2==="raw"&&raw!==void 0)return{table:false,source:raw};if(text2==="json")return{table:false,source:"{{json .}}"};let table=text2.startsWith("table"),source=(table?text2.slice(5):text2).replace(/^ +| +$/g,"");return{table,source:source.replaceAll("\\t","	").replaceAll("\\n",`
`)}}function quietFormat(typed,left){let[title2,name]=left.split(":");return typed===""||typed==="table"?{table:false,source:`{{.${name}}}`}:typed==="raw"?{table:false,source:`${title2}: {{.${name}}}`}:void 0}function rawFormat(columns){return columns.split(" ").map(each=>each.replace(/^(.*):(.*)$/,`$1: {{.$2}}
`)).join("")}function writeListing(output,listing5,format,items){let template=readTemplate(format.source);"flaw"in template&&refuse2(`template parsing error: ${template.flaw}`);let rows=items.map(item=>renderRow(template,rowOf(listing5,item)));if(!format.table){output.write("stdout",rows.map(row=>`${row}
`).join(""));return}let lines=[headerOf(template,listing5.titles),...rows].map(line=>`${line}
`).join("");output.write("stdout",setColumns(lines,LIST_COLUMNS))}function renderRow(template,row){let rendered=template.render(row);return"flaw"in rendered&&refuse2(`template parsing error: ${rendered.flaw}`),rendered.text}function headerOf(template,titles){let columns=new Map([...titles].map(([name,title2])=>[name,column(()=>title2)]));columns.set("Label",{parameters:1,value:(name="")=>goText(name.split(".").at(-1).replace(/[-_]/g," "))});let row={kind:"row",type:"formatter.SubHeaderContext",columns},rendered=template.render(row,{functions:headerFunctions});return"flaw"in rendered?"":rendered.text}function portsText(ports){let runs=new Map,finished=[],mapped=[];for(let port of listOf(ports).map(portOf).sort(byNumber)){if(port.address!==""&&port.outside!==port.inside){mapped.push(`${hostPort2(port.address,String(port.outside))}->${port.inside}/${port.protocol}`);continue}let key=port.address===""?port.protocol:`${port.address}/${port.protocol}`,run2=runs.get(key);if(run2!==void 0&&run2.last+1===port.inside){run2.last=port.inside;continue}run2!==void 0&&finished.push(runText(key,run2)),runs.set(key,{first:port.inside,last:port.inside})}return[...finished,...[...runs].map(([key,run2])=>runText(key,run2)),...mapped].join(", ")}function portOf(json){return{address:textOf2(dig(json,"IP")),inside:numberOf(dig(json,"PrivatePort")),outside:numberOf(dig(json,"PublicPort")),protocol:textOf2(dig(json,"Type"))}}function byNumber(a,b){return a.inside!==b.inside?a.inside-b.inside:a.address!==b.address?a.address<b.address?-1:1:a.outside!==b.outside?a.outside-b.outside:a.protocol<b.protocol?-1:a.protocol>b.protocol?1:0}function runText(key,run2){let range=run2.first===run2.last?String(run2.first):`${run2.first}-${run2.last}`,slash=key.indexOf("/");return slash<0?`${range}/${key}`:`${hostPort2(key.slice(0,slash),range)}->${range}${key.slice(slash)}`}function hostPort2(address,port){return address.includes(":")?`[${address}]:${port}`:`${address}:${port}`}var containerPort={paths:["container port","port"],usage:"CONTAINER [PRIVATE_PORT[/PROTO]]",about:"List port mappings or a specific mapping for the container",flags:noFlags,words:between(1,2),*run({words,output}){let[container,wanted]=words,{body}=yield*command("GET",`/containers/${container}/json`),ports=recordOf(dig(body,"NetworkSettings","Ports")),outside=key=>listOf(ports[key]).map(binding=>hostPort2(textOf2(dig(binding,"HostIp")),textOf2(dig(binding,"HostPort"))));if(wanted===void 0){let lines=Object.keys(ports).flatMap(key=>outside(key).map(each=>`${key} -> ${each}`));for(let line of lines.sort(naturalOrder))output.line(line);return 0}let[number="",protocol="tcp"]=wanted.split("/");/^\d+$/.test(number)||refuse2(`Error: invalid port (${number}): strconv.ParseUint: parsing ${goQuote(number)}: invalid syntax`),Number(number)>65535&&refuse2(`Error: invalid port (${number}): strconv.ParseUint: parsing ${goQuote(number)}: value out of range`);let found=outside(`${Number(number)}/${protocol}`);found.length===0&&refuse2(`Error: No public port '${wanted}' published for ${container}`);for(let line of[...found].sort(naturalOrder))output.line(line);return 0}};var TABLE="{{.ID}}	{{.Image}}	{{.Command}}	{{.RunningFor}}	{{.Status}}	{{.Ports}}	{{.Names}}",RAW=["container_id: {{.ID}}","image: {{.Image}}","command: {{.Command}}","created_at: {{.CreatedAt}}","state: {{- pad .State 1 0}}","status: {{- pad .Status 1 0}}","names: {{.Names}}","labels: {{- pad .Labels 1 0}}","ports: {{- pad .Ports 1 0}}",""].join(`
`),TITLES=new Map([["ID","CONTAINER ID"],["Names","NAMES"],["Image","IMAGE"],["Command","COMMAND"],["CreatedAt","CREATED AT"],["RunningFor","CREATED"],["Ports","PORTS"],["State","STATE"],["Status","STATUS"],["Size","SIZE"],["Labels","LABELS"],["Mounts","MOUNTS"],["LocalVolumes","LOCAL VOLUMES"],["Networks","NETWORKS"],["Platform","PLATFORM"]]);function containerListing({now,whole,onSize}){return{type:"*formatter.ContainerContext",titles:TITLES,columns:container=>{let text2=name=>textOf2(dig(container,name)),created=numberOf(dig(container,"Created"));return new Map([["ID",column(()=>whole?text2("Id"):shortId(text2("Id")))],["Names",column(()=>namesText(container,whole))],["Image",column(()=>imageText(container,whole))],["Command",column(()=>goQuote(whole?text2("Command"):shortened(text2("Command"),20)))],["CreatedAt",column(()=>dateText(created))],["RunningFor",column(()=>`${durationText(unixSeconds(now)-created)} ago`)],["Ports",column(()=>portsText(dig(container,"Ports")))],["State",column(()=>text2("State"))],["Status",column(()=>text2("Status"))],["Size",column(()=>(onSize?.(),sizesText(numberOf(dig(container,"SizeRw")),numberOf(dig(container,"SizeRootFs")))))],["Labels",column(()=>labelsText(labelsOf(container)))],["Label",labelColumn(labelsOf(container))],["Mounts",column(()=>mountsText(container,whole))],["LocalVolumes",column(()=>String(listOf(dig(container,"Mounts")).filter(each=>dig(each,"Driver")==="local").length))],["Networks",column(()=>Object.keys(recordOf(dig(container,"NetworkSettings","Networks"))).sort().join(","))],["Platform",{parameters:0,value:()=>NIL}]])}}}function namesText(container,whole){let names=listOf(dig(container,"Names")).map(name=>textOf2(name).replace(/^\//,""));return(whole?names:names.filter(name=>!name.includes("/"))).join(",")}function imageText(container,whole){let image=textOf2(dig(container,"Image"));if(image==="")return"<no image>";if(whole)return image;let id=shortId(textOf2(dig(container,"ImageID")));return id===shortId(image)?id:image.replace(/^(.+:[^/@]+)@.*$/,"$1")}function sizesText(own,whole){return whole>0?`${sizeText(own,3)} (virtual ${sizeText(whole,3)})`:sizeText(own,3)}function mountsText(container,whole){return listOf(dig(container,"Mounts")).map(mount=>{let name=textOf2(dig(mount,"Name"))||textOf2(dig(mount,"Source"));return whole?name:shortened(name,15)}).join(",")}var containerList={paths:["container ls","ps"],synonyms:new Map([["container list","container ls"],["container ps","container ls"]]),usage:"[OPTIONS]",about:"List containers",flags:flagTable(`
  -a, --all             Show all containers (default shows just running)
  -f, --filter filter   Filter output based on conditions provided
${LISTING_FORMAT}  -n, --last int        Show n last created containers (includes all
                        states) (default -1)
  -l, --latest          Show the latest created container (includes all
                        states)
      --no-trunc        Don't truncate output
  -q, --quiet           Only display container IDs
  -s, --size            Display total file sizes
`),words:none,run:list};function*list({flags,context,output}){let quiet=flags.bool("quiet"),typed=flags.text("format"),wantsSize=flags.bool("size"),size=wantsSize||!quiet&&asksForSize(typed,context.now),last=flags.bool("latest")&&!flags.changed("last")?1:flags.integer("last"),{body}=yield*command("GET","/containers/json",{...flags.bool("all")?{all:"1"}:{},...last>0?{limit:String(last)}:{},...size?{size:"1"}:{},...filterQuery(flags.list("filter"))});quiet&&typed!==""&&output.complain("WARNING: Ignoring custom format, because both --format and --quiet are set.");let listing5=containerListing({now:context.now,whole:flags.bool("no-trunc")});return writeListing(output,listing5,formatOf(typed,quiet,wantsSize),listOf(body)),0}function formatOf(typed,quiet,size){return quiet?quietFormat(typed==="raw"?typed:"","container_id:ID"):readFormat(typed,size?`${TABLE}	{{.Size}}`:TABLE,size?`${RAW}size: {{.Size}}
`:RAW)}function asksForSize(typed,now){if(["","table","json","raw"].includes(typed))return false;let asked=false,template=readTemplate(typed);"flaw"in template&&refuse2(`failed to parse template: ${template.flaw}`);let listing5=containerListing({now,whole:true,onSize:()=>{asked=true}}),tried=template.render(rowOf(listing5,{}));return"flaw"in tried&&refuse2(`failed to execute template: ${tried.flaw}`),asked}function confirmed({context,output},force,warning){return force?true:(output.write("stdout",`${warning}
Are you sure you want to continue? [y/N] `),typedLine(context).trim().toLowerCase()==="y")}function typedLine({files}){if(files?.line!==void 0)return files.line();let[typed]=files?.pack("-")??[];return typed===void 0?"":new TextDecoder().decode(typed.bytes).split(`
`)[0]}var WARNING="WARNING! This will remove all stopped containers.";function*pruneContainers(filters){let{body}=yield*command("POST","/containers/prune",filterQuery(filters)),removed=listOf(dig(body,"ContainersDeleted")).map(textOf2);return{text:removed.length===0?"":`Deleted Containers:
${removed.join(`
`)}

`,bytes:numberOf(dig(body,"SpaceReclaimed"))}}var containerPrune={paths:["container prune"],usage:"[OPTIONS]",about:"Remove all stopped containers",flags:flagTable(`
      --filter filter   Provide filter values (e.g. "until=<timestamp>")
  -f, --force           Do not prompt for confirmation
`),words:none,*run({flags,output,context}){if(!confirmed({output,context},flags.bool("force"),WARNING))return 0;let pruned=yield*pruneContainers(flags.list("filter"));return output.write("stdout",pruned.text),output.line(`Total reclaimed space: ${sizeText(pruned.bytes,4)}`),0}};var containerStats={paths:["container stats","stats"],usage:"[OPTIONS] [CONTAINER...]",about:"Display a live stream of container(s) resource usage statistics",flags:flagTable(`
  -a, --all             Show all containers (default shows just running)
${LISTING_FORMAT}      --no-stream       Disable streaming stats and only pull the first result
      --no-trunc        Do not truncate output
`),words:atLeast(0),run:stats},TABLE2="{{.ID}}	{{.Name}}	{{.CPUPerc}}	{{.MemUsage}}	{{.MemPerc}}	{{.NetIO}}	{{.BlockIO}}	{{.PIDs}}",REDRAW="\x1B[H\x1B[J";function*stats(invocation){let{flags,context,output}=invocation;if(flags.bool("no-stream"))return yield*look(invocation);for(context.write===void 0&&refuse2("a stream of statistics needs somebody who looks: say --no-stream for one look");;){let seen=new Output;yield*look({...invocation,output:seen}),output.write("stdout",REDRAW+seen.text("stdout")),yield{kind:"pause",ns:SECOND}}}function*look({flags,words,output}){let names=words.length>0?words:yield*listed(flags.bool("all"));for(let[handle,name]of names.entries())yield{kind:"begin",handle,request:request("GET",`/containers/${name}/stats`,{stream:"0"})};let rows=[],refusals=[];for(let[handle,container]of names.entries()){let answer=yield{kind:"answer",handle};answer!==void 0&&succeeded(answer)?rows.push({container,stats:answer.body}):answer!==void 0&&refusals.push(refusalOf(answer).text)}return refusals.length>0&&refuse2(refusals.join(", ")),writeListing(output,listing(flags.bool("no-trunc")),readFormat(flags.text("format"),TABLE2),rows),0}function*listed(all){let{body}=yield*command("GET","/containers/json",all?{all:"1"}:{});return listOf(body).map(container=>textOf2(dig(container,"Id")).slice(0,12))}function listing(whole){return{type:"*container.statsContext",titles:new Map([["Container","CONTAINER"],["ID","CONTAINER ID"],["Name","NAME"],["CPUPerc","CPU %"],["MemUsage","MEM USAGE / LIMIT"],["MemPerc","MEM %"],["NetIO","NET I/O"],["BlockIO","BLOCK I/O"],["PIDs","PIDS"]]),columns:({container,stats:told})=>{let id=textOf2(dig(told,"id")),used=Math.max(numberOf(dig(told,"memory_stats","usage"))-numberOf(dig(told,"memory_stats","stats","total_inactive_file")),0),limit=numberOf(dig(told,"memory_stats","limit"));return new Map([["Container",column(()=>container)],["ID",column(()=>whole?id:shortId(id))],["Name",column(()=>textOf2(dig(told,"name")).replace(/^\//,"")||"--")],["CPUPerc",column(()=>`${cpuShare(told).toFixed(2)}%`)],["MemUsage",column(()=>`${binarySize(used)} / ${binarySize(limit)}`)],["MemPerc",column(()=>`${(limit===0?0:used/limit*100).toFixed(2)}%`)],["NetIO",column(()=>`${sizeText(carried(told,"rx_bytes"),3)} / ${sizeText(carried(told,"tx_bytes"),3)}`)],["BlockIO",column(()=>"0B / 0B")],["PIDs",column(()=>String(numberOf(dig(told,"pids_stats","current"))))]])}}}function cpuShare(told){let total=when=>numberOf(dig(told,when,"cpu_usage","total_usage")),system=when=>numberOf(dig(told,when,"system_cpu_usage")),[used,passed]=[total("cpu_stats")-total("precpu_stats"),system("cpu_stats")-system("precpu_stats")];return used>0&&passed>0?used/passed*numberOf(dig(told,"cpu_stats","online_cpus"))*100:0}function carried(told,way){return Object.values(recordOf(dig(told,"networks"))).reduce((sum,each)=>sum+numberOf(dig(each,way)),0)}var containerUpdate={paths:["container update","update"],usage:"[OPTIONS] CONTAINER [CONTAINER...]",about:"Update configuration of one or more containers",flags:flagTable(`
      --blkio-weight uint16        Block IO (relative weight), between 10
                                   and 1000, or 0 to disable (default 0)
      --cpu-period int             Limit CPU CFS (Completely Fair
                                   Scheduler) period
      --cpu-quota int              Limit CPU CFS (Completely Fair
                                   Scheduler) quota
      --cpu-rt-period int          Limit the CPU real-time period in
                                   microseconds
      --cpu-rt-runtime int         Limit the CPU real-time runtime in
                                   microseconds
  -c, --cpu-shares int             CPU shares (relative weight)
      --cpus decimal               Number of CPUs
      --cpuset-cpus string         CPUs in which to allow execution (0-3, 0,1)
      --cpuset-mems string         MEMs in which to allow execution (0-3, 0,1)
  -m, --memory bytes               Memory limit
      --memory-reservation bytes   Memory soft limit
      --memory-swap bytes          Swap limit equal to memory plus swap:
                                   -1 to enable unlimited swap
      --pids-limit int             Tune container pids limit (set -1 for
                                   unlimited)
      --restart string             Restart policy to apply when a
                                   container exits
`),words:atLeast(1),run:update};function*update({flags,words,output}){flags.any||refuse2("you must provide one or more flags when using this command");let restart=flags.text("restart"),body={CpuShares:flags.integer("cpu-shares"),Memory:flags.integer("memory"),NanoCpus:flags.integer("cpus"),CgroupParent:"",BlkioWeight:flags.integer("blkio-weight"),BlkioWeightDevice:null,BlkioDeviceReadBps:null,BlkioDeviceWriteBps:null,BlkioDeviceReadIOps:null,BlkioDeviceWriteIOps:null,CpuPeriod:flags.integer("cpu-period"),CpuQuota:flags.integer("cpu-quota"),CpuRealtimePeriod:flags.integer("cpu-rt-period"),CpuRealtimeRuntime:flags.integer("cpu-rt-runtime"),CpusetCpus:flags.text("cpuset-cpus"),CpusetMems:flags.text("cpuset-mems"),Devices:null,DeviceCgroupRules:null,DeviceRequests:null,MemoryReservation:flags.integer("memory-reservation"),MemorySwap:flags.integer("memory-swap"),MemorySwappiness:null,OomKillDisable:null,PidsLimit:flags.changed("pids-limit")?flags.integer("pids-limit"):null,Ulimits:null,CpuCount:0,CpuPercent:0,IOMaximumIOps:0,IOMaximumBandwidth:0,RestartPolicy:readRestartPolicy(restart)},refusals=[],warnings=[];for(let name of words){let answer=yield*ask(request("POST",`/containers/${name}/update`,{},body));succeeded(answer)?output.line(name):refusals.push(refusalOf(answer).text),warnings.push(...listOf(dig(answer.body,"Warnings")).map(textOf2))}return warnings.length>0&&output.line(warnings.join(`
`)),refusals.length===0?0:refuse2(refusals.join(`
`))}function momentQuery(text2,now){if(/^-?\d+(\.\d+)?$/.test(text2))return text2;let back=parseDuration(text2.replace(/^-/,""));if(back!==void 0){let ago=text2.startsWith("-")?-back:back;return`${unixSeconds(now)-Math.floor(ago/SECOND)}.0`}let date=readDate(text2);return date===void 0?void 0:`${date.seconds}.${date.fraction}`}var containerLogs={paths:["container logs","logs"],usage:"[OPTIONS] CONTAINER",about:"Fetch the logs of a container",flags:flagTable(`
      --details        Show extra details provided to logs
  -f, --follow         Follow log output
      --since string   Show logs since timestamp (e.g.
                       "2013-01-02T13:23:37Z") or relative (e.g. "42m"
                       for 42 minutes)
  -n, --tail string    Number of lines to show from the end of the logs
                       (default "all")
  -t, --timestamps     Show timestamps
      --until string   Show logs before a timestamp (e.g.
                       "2013-01-02T13:23:37Z") or relative (e.g. "42m"
                       for 42 minutes)
`),words:exactly(1),run:logs};function*logs({flags,words,context,output}){let{body}=yield*command("GET",`/containers/${words[0]}/json`),moment=name=>{if(flags.text(name)==="")return{};let typed=flags.text(name),wrong=dateFlaw(typed);wrong!==void 0&&refuse2(`invalid value for "${name}": parsing time ${goQuote(typed)}: ${wrong}`);let problem=`invalid value for "${name}": failed to parse value as time or duration: ${goQuote(typed)}`;return{[name]:momentQuery(typed,context.now)??refuse2(problem)}},tty=dig(body,"Config","Tty")===true,answer=yield*command("GET",`/containers/${textOf2(dig(body,"Id"))}/logs`,{stdout:"1",stderr:"1",...moment("since"),...moment("until"),...flags.bool("timestamps")?{timestamps:"1"}:{},...flags.bool("details")?{details:"1"}:{},...flags.bool("follow")?{follow:"1"}:{},tail:flags.text("tail")},null,processStreams(output,tty,false));return relay(output,answer,tty),0}var containerTop={paths:["container top","top"],usage:"CONTAINER [ps OPTIONS]",about:"Display the running processes of a container",flags:noFlags,words:atLeast(1),endsAtFirstWord:true,*run({words,output}){let[container,...options]=words,{body}=yield*command("GET",`/containers/${container}/top`,options.length===0?{}:{ps_args:options.join(" ")}),rows=[listOf(dig(body,"Titles")),...listOf(dig(body,"Processes")).map(listOf)];return output.write("stdout",setColumns(rows.map(row=>`${row.map(textOf2).join("	")}
`).join(""),TOP_COLUMNS)),0}};var imageBuild={paths:["image build","build"],synonyms:new Map([["builder build","image build"]]),usage:"[OPTIONS] PATH | URL | -",about:"Build an image from a Dockerfile",flags:flagTable(`
      --add-host list       Add a custom host-to-IP mapping ("host:ip")
      --build-arg list      Set build-time variables
      --cache-from strings   Images to consider as cache sources
  -f, --file string         Name of the Dockerfile (Default is
                            "PATH/Dockerfile")
      --force-rm            Always remove intermediate containers
      --label list          Set metadata for an image
      --network string      Set the networking mode for the RUN
                            instructions during build (default "default")
      --no-cache            Do not use cache when building the image
      --platform string     Set platform if server is multi-platform capable
      --pull                Always attempt to pull a newer version of the
                            image
  -q, --quiet               Suppress the build output and print image ID on
                            success
      --rm                  Remove intermediate containers after a
                            successful build (default true)
  -t, --tag list            Name and optionally a tag in the "name:tag" format
      --target string       Set the target build stage to build.
`),words:exactly(1),run:build};function*build({flags,words,context,output}){let[path]=words,tags=flags.list("tag");for(let tag of tags)readImageName(tag);let packed2=/^(https?|git):\/\//.test(path)||path==="-"?void 0:filesOf(context).pack(path);(packed2===void 0||packed2[0]?.kind!=="folder")&&refuse2(`unable to prepare context: path ${JSON.stringify(path)} not found`);let entries=packed2.slice(1).map(entry=>({...entry,name:entry.name.split("/").slice(1).join("/")})),typed=flags.text("file"),plain2=path.replace(/\/+$/,""),dockerfile=typed===""?"Dockerfile":typed.startsWith(`${plain2}/`)?typed.slice(plain2.length+1):typed;entries.some(({name})=>name===dockerfile)||refuse2(`unable to prepare context: unable to evaluate symlinks in Dockerfile path: lstat ${dockerfile}: no such file or directory`);let sent=kept(entries,dockerfile),quiet=flags.bool("quiet");quiet||output.line(`Sending build context to Docker daemon  ${sizeText(archiveBytes(sent),4)}`);let answer=demand(yield*ask({...request("POST","/build",{t:tags.join(","),dockerfile,buildargs:JSON.stringify(tableOf(flags.list("build-arg"),context.env)),labels:JSON.stringify(tableOf(flags.list("label"),void 0)),target:flags.text("target"),networkmode:flags.text("network"),...flags.bool("no-cache")?{nocache:"1"}:{},...quiet?{q:"1"}:{},...flags.bool("pull")?{pull:"1"}:{},rm:flags.changed("rm")&&!flags.bool("rm")?"0":"1",...flags.bool("force-rm")?{forcerm:"1"}:{},cachefrom:JSON.stringify(flags.list("cache-from")),platform:flags.text("platform")}),repeated:{extrahosts:flags.list("add-host").map(line=>line.replace("=",":"))},...archived(context,sent)}));for(let message of messagesOf(answer)){let error=textOf2(dig(message,"errorDetail","message"));if(error!=="")throw new Refusal(error,numberOf(dig(message,"errorDetail","code"))||1);output.write("stdout",textOf2(dig(message,"stream")));let status=textOf2(dig(message,"status")),id=textOf2(dig(message,"id"));status!==""&&dig(message,"progressDetail","current")===void 0&&output.line(id===""?status:`${id}: ${status}`)}return 0}function kept(entries,dockerfile){let file=entries.find(({name})=>name===".dockerignore"),rules=readIgnore(file===void 0?"":textOf(file.bytes));if(typeof rules=="string")throw new Refusal(`error checking context: ${rules}`);return entries.filter(({name})=>name===dockerfile||name===".dockerignore"||!rules.leavesOut(name))}function tableOf(entries,env){return Object.fromEntries(entries.map(entry=>{let equals=entry.indexOf("=");return equals<0?[entry,env?.get(entry)??(env===void 0?"":null)]:[entry.slice(0,equals),entry.slice(equals+1)]}))}var TABLE3="{{.Repository}}	{{.Tag}}	{{.ID}}	{{if .CreatedSince }}{{.CreatedSince}}{{else}}N/A{{end}}	{{.Size}}",DIGEST_TABLE=TABLE3.replace("{{.Tag}}","{{.Tag}}	{{.Digest}}"),NOTHING="<none>",TITLES2=new Map([["ID","IMAGE ID"],["Repository","REPOSITORY"],["Tag","TAG"],["Digest","DIGEST"],["CreatedSince","CREATED"],["CreatedAt","CREATED AT"],["Size","SIZE"],["Containers","CONTAINERS"],["VirtualSize","VIRTUAL SIZE"],["SharedSize","SHARED SIZE"],["UniqueSize","UNIQUE SIZE"]]);function rowsOf(image,digests){let digestOf=new Map(listOf(dig(image,"RepoDigests")).map(each=>textOf2(each).split("@"))),names=listOf(dig(image,"RepoTags")).map(textOf2).filter(name=>name!=="<none>:<none>");if(names.length>0)return names.map(name=>{let colon=name.lastIndexOf(":"),repository2=name.slice(0,colon);return{image,repository:repository2,tag:name.slice(colon+1),digest:(digests?digestOf.get(repository2):void 0)??NOTHING}});let repository=[...digestOf.keys()].find(name=>name!==NOTHING)??NOTHING;return[{image,repository,tag:NOTHING,digest:(digests?digestOf.get(repository):void 0)??NOTHING}]}function listing2(now,whole){return{type:"*formatter.imageContext",titles:TITLES2,columns:({image,repository,tag,digest})=>{let created=numberOf(dig(image,"Created")),size=numberOf(dig(image,"Size")),counted=name=>{let value=dig(image,name);return typeof value=="number"&&value>=0?String(value):"N/A"},shared=counted("SharedSize");return new Map([["ID",column(()=>whole?textOf2(dig(image,"Id")):shortId(textOf2(dig(image,"Id"))))],["Repository",column(()=>repository)],["Tag",column(()=>tag)],["Digest",column(()=>digest)],["CreatedSince",column(()=>created<=0?"":`${durationText(unixSeconds(now)-created)} ago`)],["CreatedAt",column(()=>dateText(created))],["Size",column(()=>sizeText(size,3))],["Containers",column(()=>counted("Containers"))],["VirtualSize",column(()=>sizeText(size,4))],["SharedSize",column(()=>shared==="N/A"?shared:sizeText(Number(shared),4))],["UniqueSize",column(()=>shared==="N/A"?shared:sizeText(size-Number(shared),4))]])}}}var imageList={paths:["image ls","images"],synonyms:new Map([["image list","image ls"]]),usage:"[OPTIONS] [REPOSITORY[:TAG]]",about:"List images",flags:flagTable(`
  -a, --all             Show all images (default hides intermediate images)
      --digests         Show digests
  -f, --filter filter   Filter output based on conditions provided
${LISTING_FORMAT}      --no-trunc        Don't truncate output
  -q, --quiet           Only show image IDs
`),words:atMost(1),*run({flags,words,context,output}){let filters=[...flags.list("filter"),...words.map(name=>`reference=${name}`)],query={...flags.bool("all")?{all:"1"}:{},...filterQuery(filters)},{body}=yield*command("GET","/images/json",query),digests=flags.bool("digests"),typed=flags.text("format"),raw=rawFormat(`repository:Repository tag:Tag${digests?" digest:Digest":""} image_id:ID created_at:CreatedAt virtual_size:Size`),format=(flags.bool("quiet")?quietFormat(typed,"image_id:ID"):void 0)??readFormat(typed,digests?DIGEST_TABLE:TABLE3,raw),rows=listOf(body).flatMap(image=>rowsOf(image,digests||format.source.includes(".Digest")));return writeListing(output,listing2(context.now,flags.bool("no-trunc")),format,rows),0}};var imageTag={paths:["image tag","tag"],usage:"SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]",about:"Create a tag TARGET_IMAGE that refers to SOURCE_IMAGE",flags:flagTable(""),words:exactly(2),*run({words}){for(let word of words)checkReference(word);let name=withTag(readImageName(words[1]));return yield*command("POST",`/images/${words[0]}/tag`,{repo:name.familiar.slice(0,name.familiar.length-name.tag.length-1),tag:name.tag}),0}};function checkReference(text2){let read=attempt2(()=>isImageId(text2)||readImageName(text2));read instanceof Refusal&&refuse2(`Error parsing reference: ${goQuote(text2)} is not a valid repository/tag: ${read.text}`)}var TITLES3=new Map([["ID","IMAGE"],["CreatedSince","CREATED"],["CreatedAt","CREATED AT"],["CreatedBy","CREATED BY"],["Size","SIZE"],["Comment","COMMENT"]]),TABLE4="{{.ID}}	{{if .CreatedSince }}{{.CreatedSince}}{{else}}N/A{{end}}	{{.CreatedBy}}	{{.Size}}	{{.Comment}}",WIDTH=45;function listing3(now,whole,human){return{type:"*history.historyContext",titles:TITLES3,columns:line=>{let id=textOf2(dig(line,"Id")),by=textOf2(dig(line,"CreatedBy")).replace(/\t/g," "),created=numberOf(dig(line,"Created")),iso=dateText(created).replace(" ","T").replace(/ .*$/,"Z"),size=numberOf(dig(line,"Size"));return new Map([["ID",column(()=>whole?id:shortId(id))],["CreatedSince",column(()=>human?`${durationText(unixSeconds(now)-created)} ago`:iso)],["CreatedAt",column(()=>iso)],["CreatedBy",column(()=>whole||by.length<=WIDTH?by:`${by.slice(0,WIDTH-1)}\u2026`)],["Size",column(()=>human?sizeText(size,3):String(size))],["Comment",column(()=>textOf2(dig(line,"Comment")))]])}}}var imageHistory={paths:["image history","history"],usage:"[OPTIONS] IMAGE",about:"Show the history of an image",flags:flagTable(`
${LISTING_FORMAT}  -H, --human             Print sizes and dates in human readable format
                          (default true)
      --no-trunc          Don't truncate output
      --platform string   Show history for the given platform
  -q, --quiet             Only show image IDs
`,{needs:{platform:{api:"1.48"}}}),words:exactly(1),*run({flags,words,context,output}){let{body}=yield*command("GET",`/images/${words[0]}/history`),typed=flags.text("format"),format=flags.bool("quiet")&&(typed===""||typed==="table")?{table:false,source:"{{.ID}}"}:readFormat(typed,TABLE4),human=!flags.changed("human")||flags.bool("human");return writeListing(output,listing3(context.now,flags.bool("no-trunc"),human),format,listOf(body)),0}},CHARACTER_DEVICE=/^\/dev\/(null|zero|full|u?random|tty\d*|console)$/,imageSave={paths:["image save","save"],usage:"[OPTIONS] IMAGE [IMAGE...]",about:"Save one or more images to a tar archive (streamed to STDOUT by default)",flags:flagTable(`
  -o, --output string      Write to a file, instead of STDOUT
      --platform strings   Save only the given platform(s)
`,{needs:{platform:{api:"1.48"}}}),words:atLeast(1),*run({flags,words,context,output}){let file=flags.text("output");file===""&&writesToTerminal(context)&&refuse2("cowardly refusing to save to a terminal. Use the -o flag or redirect"),CHARACTER_DEVICE.test(file)&&refuse2("failed to save image: cannot write to a character device file");let{content}=yield*command("GET","/images/get",{names:words.join(",")}),bytes=fromBase64(content?.base64??"");return writeArchiveTo(file,bytes,{context,output}),0}},imageLoad={paths:["image load","load"],usage:"[OPTIONS]",about:"Load an image from a tar archive or STDIN",flags:flagTable(`
  -i, --input string       Read from tar archive file, instead of STDIN
      --platform strings   Load only the given platform(s)
  -q, --quiet              Suppress the load output
`,{needs:{platform:{api:"1.48"}}}),words:none,*run({flags,context,output}){let piped=context.files?.hasStreams===true&&context.terminal!==true?"/dev/stdin":"",file=flags.text("input")||piped,bytes=file===""?new Uint8Array(0):readFile(context,file);bytes.length===0&&refuse2("requested load from stdin, but stdin is empty");let content=base64Of(bytes),answer=demand(yield*ask({...request("POST","/images/load",{quiet:"1"}),content}));for(let message of messagesOf(answer)){let error=textOf2(dig(message,"errorDetail","message"));error!==""&&refuse2(error),output.write("stdout",textOf2(dig(message,"stream")))}return 0}},imageImport={paths:["image import","import"],usage:"[OPTIONS] file|URL|- [REPOSITORY[:TAG]]",about:"Import the contents from a tarball to create a filesystem image",flags:flagTable(`
  -c, --change list       Apply Dockerfile instruction to the created image
  -m, --message string    Set commit message for imported image
      --platform string   Set platform if server is multi-platform capable
`),words:between(1,2),*run({flags,words,context,output}){let content=base64Of(readFile(context,words[0]==="-"?standardInput(context):words[0])),answer=demand(yield*ask({...request("POST","/images/create",{fromSrc:"-",repo:words[1]??"",message:flags.text("message"),changes:flags.list("change").join(`
`)}),content}));for(let message of messagesOf(answer))output.line(textOf2(dig(message,"status")));return 0}},IMAGE_STORE=[imageTag,imageHistory,imageSave,imageLoad,imageImport];var imageRemove={paths:["image rm","rmi"],synonyms:new Map([["image remove","image rm"]]),usage:"[OPTIONS] IMAGE [IMAGE...]",about:"Remove one or more images",flags:flagTable(`
  -f, --force              Force removal of the image
      --no-prune           Do not delete untagged parents
      --platform strings   Remove only the given platform variant.
                           Formatted as "os[/arch[/variant]]" (e.g.,
                           "linux/amd64")
`,{needs:{platform:{api:"1.50"}}}),words:atLeast(1),*run({flags,words,output}){let query={...flags.bool("force")?{force:"1"}:{},...flags.bool("no-prune")?{noprune:"1"}:{}},refusals=[];for(let name of words){let answer=yield*ask(request("DELETE",`/images/${name}`,query));if(!succeeded(answer)){let refusal=refusalOf(answer);flags.bool("force")&&refusal.notFound?output.complain(refusal.text):refusals.push(refusal.text);continue}for(let each of listOf(answer.body)){let deleted=textOf2(dig(each,"Deleted"));output.line(deleted===""?`Untagged: ${textOf2(dig(each,"Untagged"))}`:`Deleted: ${deleted}`)}}return refusals.length===0?0:refuse2(refusals.join(`
`))}};function*pruneImages(filters,all){let{body}=yield*command("POST","/images/prune",filterQuery([...filters,`dangling=${!all}`])),lines=listOf(dig(body,"ImagesDeleted")).map(each=>{let untagged=textOf2(dig(each,"Untagged"));return untagged===""?`deleted: ${textOf2(dig(each,"Deleted"))}`:`untagged: ${untagged}`});return{text:lines.length===0?"":`Deleted Images:
${lines.join(`
`)}

`,bytes:numberOf(dig(body,"SpaceReclaimed"))}}var imagePrune={paths:["image prune"],usage:"[OPTIONS]",about:"Remove unused images",flags:flagTable(`
  -a, --all             Remove all unused images, not just dangling ones
      --filter filter   Provide filter values (e.g. "until=<timestamp>")
  -f, --force           Do not prompt for confirmation
`),words:none,*run({flags,output,context}){let all=flags.bool("all"),what=all?"all images without at least one container associated to them":"all dangling images";if(!confirmed({output,context},flags.bool("force"),`WARNING! This will remove ${what}.`))return 0;let pruned=yield*pruneImages(flags.list("filter"),all);return output.write("stdout",pruned.text),output.line(`Total reclaimed space: ${sizeText(pruned.bytes,4)}`),0}},builderPrune={paths:["builder prune"],usage:"",about:"Remove build cache",flags:flagTable(`
  -a, --all                  Remove all unused build cache, not just
                             dangling ones
      --filter filter        Provide filter values (e.g. "until=24h")
  -f, --force                Do not prompt for confirmation
      --keep-storage bytes   Amount of disk space to keep for cache
`),words:none,*run({flags,output,context}){let what=flags.bool("all")?"all build cache":"all dangling build cache";if(!confirmed({output,context},flags.bool("force"),`WARNING! This will remove ${what}.`))return 0;let{body}=yield*command("POST","/build/prune",flags.bool("all")?{all:"1"}:{});return output.line(`Total reclaimed space: ${sizeText(numberOf(dig(body,"SpaceReclaimed")),4)}`),0}};function*findContainer(name,size=false){let{body}=yield*command("GET",`/containers/${name}/json`,size?{size:"1"}:{});return{body,type:"Container"}}function*findNetwork(name,verbose=false){let{body}=yield*command("GET",`/networks/${name}`,verbose?{verbose:"true"}:{});return{body,type:"Network"}}function*findImage(name){let{body}=yield*command("GET",`/images/${name}/json`);return{body,type:"Image"}}function*findVolume(name){return{body:(yield*command("GET",`/volumes/${name}`)).body,isRewritten:true}}var KINDS=[{name:"container",swarm:false,path:name=>`/containers/${name}/json`,type:"Container"},{name:"image",swarm:false,path:name=>`/images/${name}/json`,type:"Image"},{name:"network",swarm:false,path:name=>`/networks/${name}`,type:"Network"},{name:"volume",swarm:false,path:name=>`/volumes/${name}`},{name:"service",swarm:true,path:name=>`/services/${name}`,query:{insertDefaults:"true"}},{name:"task",swarm:true,path:name=>`/tasks/${name}`},{name:"node",swarm:true,path:name=>`/nodes/${name}`},{name:"plugin",swarm:false,path:name=>`/plugins/${name}/json`},{name:"secret",swarm:true,path:name=>`/secrets/${name}`},{name:"config",swarm:true,path:name=>`/configs/${name}`}],KIND_NAMES=KINDS.map(kind=>kind.name).sort();function*findAnything(output,name,kindName,size){let manager;for(let kind of KINDS){if(kindName!==""&&kind.name!==kindName||kindName===""&&kind.swarm&&(manager??=dig((yield*ask(request("GET","/info"))).body,"Swarm","ControlAvailable")===true,!manager))continue;let sized=size&&kind.name==="container",answer=yield*ask(request("GET",kind.path(name),sized?{size:"1"}:kind.query));if(!succeeded(answer)){let refusal=refusalOf(answer),passable=refusal.notFound||/not supported|invalid reference format/.test(refusal.text);if(kindName===""&&passable)continue;throw refusal}return size&&kind.name!=="container"&&output.complain(`WARNING: --size ignored for ${kind.name}`),{body:answer.body,...kind.type===void 0?{}:{type:kind.type}}}return refuse2(`Error: No such object: ${name}`)}var SERVICE=`
Service swarm.Service
  ID string ?
  Version Version ?
  CreatedAt time ?
  UpdatedAt time ?
  Spec ServiceSpec ?
  PreviousSpec *ServiceSpec ?
  Endpoint Endpoint ?
  UpdateStatus *UpdateStatus ?
  ServiceStatus *ServiceStatus ?
  JobStatus *JobStatus ?
Version swarm.Version
  Index int ?
ServiceSpec swarm.ServiceSpec
  Name string ?
  Labels map[string]
  TaskTemplate TaskSpec ?
  Mode ServiceMode ?
  UpdateConfig *UpdateConfig ?
  RollbackConfig *UpdateConfig ?
  Networks []NetworkAttachmentConfig ?
  EndpointSpec *EndpointSpec ?
ServiceMode swarm.ServiceMode
  Replicated *ReplicatedService ?
  Global *Nothing ?
  ReplicatedJob *ReplicatedJob ?
  GlobalJob *Nothing ?
ReplicatedService swarm.ReplicatedService
  Replicas *int ?
ReplicatedJob swarm.ReplicatedJob
  MaxConcurrent *int ?
  TotalCompletions *int ?
UpdateConfig swarm.UpdateConfig
  Parallelism int
  Delay duration ?
  FailureAction string ?
  Monitor duration ?
  MaxFailureRatio float
  Order string
EndpointSpec swarm.EndpointSpec
  Mode string ?
  Ports []PortConfig ?
PortConfig swarm.PortConfig
  Name string ?
  Protocol string ?
  TargetPort int ?
  PublishedPort int ?
  PublishMode string ?
Endpoint swarm.Endpoint
  Spec EndpointSpec ?
  Ports []PortConfig ?
  VirtualIPs []EndpointVirtualIP ?
EndpointVirtualIP swarm.EndpointVirtualIP
  NetworkID string ?
  Addr string ?
UpdateStatus swarm.UpdateStatus
  State string ?
  StartedAt *time ?
  CompletedAt *time ?
  Message string ?
ServiceStatus swarm.ServiceStatus
  RunningTasks int
  DesiredTasks int
  CompletedTasks int
JobStatus swarm.JobStatus
  JobIteration Version
  LastExecution time ?
`,TASK=`
TaskSpec swarm.TaskSpec
  ContainerSpec *ContainerSpec ?
  NetworkAttachmentSpec *any ?
  Resources *ResourceRequirements ?
  RestartPolicy *TaskRestartPolicy ?
  Placement *Placement ?
  Networks []NetworkAttachmentConfig ?
  LogDriver *Driver ?
  ForceUpdate int
  Runtime string ?
ContainerSpec swarm.ContainerSpec
  Image string ?
  Labels map[string] ?
  Command []string ?
  Args []string ?
  Hostname string ?
  Env []string ?
  Dir string ?
  User string ?
  Groups []string ?
  Privileges *Privileges ?
  Init *bool ?
  StopSignal string ?
  TTY bool ?
  OpenStdin bool ?
  ReadOnly bool ?
  Mounts []Mount ?
  StopGracePeriod *duration ?
  Healthcheck *HealthConfig ?
  Hosts []string ?
  DNSConfig *DNSConfig ?
  Secrets []GivenSecret ?
  Configs []GivenConfig ?
  Isolation string ?
  Sysctls map[string] ?
  CapabilityAdd []string ?
  CapabilityDrop []string ?
  Ulimits []*Ulimit ?
  OomScoreAdj int ?
Privileges swarm.Privileges
  CredentialSpec *CredentialSpec
  SELinuxContext *SELinuxContext
  Seccomp *any ?
  AppArmor *any ?
  NoNewPrivileges bool
CredentialSpec swarm.CredentialSpec
  Config string
  File string
  Registry string
SELinuxContext swarm.SELinuxContext
  Disable bool
  User string
  Role string
  Type string
  Level string
GivenSecret swarm.SecretReference
  File *ReferenceFile
  SecretID string
  SecretName string
GivenConfig swarm.ConfigReference
  File *ReferenceFile ?
  Runtime *any ?
  ConfigID string
  ConfigName string
ReferenceFile swarm.SecretReferenceFileTarget
  Name string
  UID string
  GID string
  Mode int
Mount mount.Mount
  Type string ?
  Source string ?
  Target string ?
  ReadOnly bool ?
  Consistency string ?
  BindOptions *BindOptions ?
  VolumeOptions *VolumeOptions ?
  TmpfsOptions *TmpfsOptions ?
Ulimit container.Ulimit
  Name string
  Hard int
  Soft int
BindOptions mount.BindOptions
  Propagation string ?
  NonRecursive bool ?
  CreateMountpoint bool ?
  ReadOnlyNonRecursive bool ?
  ReadOnlyForceRecursive bool ?
VolumeOptions mount.VolumeOptions
  NoCopy bool ?
  Labels map[string] ?
  Subpath string ?
  DriverConfig *Driver ?
TmpfsOptions mount.TmpfsOptions
  SizeBytes int ?
  Mode int ?
  Options [][]string ?
DNSConfig swarm.DNSConfig
  Nameservers []string ?
  Search []string ?
  Options []string ?
ResourceRequirements swarm.ResourceRequirements
  Limits *Limit ?
  Reservations *Resources ?
Limit swarm.Limit
  NanoCPUs int ?
  MemoryBytes int ?
  Pids int ?
Resources swarm.Resources
  NanoCPUs int ?
  MemoryBytes int ?
  GenericResources []GenericResource ?
GenericResource swarm.GenericResource
  NamedResourceSpec *NamedResource ?
  DiscreteResourceSpec *DiscreteResource ?
NamedResource swarm.NamedGenericResource
  Kind string ?
  Value string ?
DiscreteResource swarm.DiscreteGenericResource
  Kind string ?
  Value int ?
TaskRestartPolicy swarm.RestartPolicy
  Condition string ?
  Delay *duration ?
  MaxAttempts *int ?
  Window *duration ?
Placement swarm.Placement
  Constraints []string ?
  Preferences []PlacementPreference ?
  MaxReplicas int ?
  Platforms []Platform ?
PlacementPreference swarm.PlacementPreference
  Spread *SpreadOver
SpreadOver swarm.SpreadOver
  SpreadDescriptor string
Platform swarm.Platform
  Architecture string ?
  OS string ?
NetworkAttachmentConfig swarm.NetworkAttachmentConfig
  Target string ?
  Aliases []string ?
  DriverOpts map[string] ?
Driver swarm.Driver
  Name string ?
  Options map[string] ?
`,NODE=`
Node swarm.Node
  ID string
  Version Version ?
  CreatedAt time ?
  UpdatedAt time ?
  Spec NodeSpec ?
  Description NodeDescription ?
  Status NodeStatus ?
  ManagerStatus *ManagerStatus ?
NodeSpec swarm.NodeSpec
  Name string ?
  Labels map[string]
  Role string ?
  Availability string ?
NodeDescription swarm.NodeDescription
  Hostname string ?
  Platform Platform ?
  Resources Resources ?
  Engine EngineDescription ?
  TLSInfo TLSInfo ?
EngineDescription swarm.EngineDescription
  EngineVersion string ?
  Labels map[string] ?
  Plugins []PluginDescription ?
PluginDescription swarm.PluginDescription
  Type string ?
  Name string ?
TLSInfo swarm.TLSInfo
  TrustRoot string ?
  CertIssuerSubject string ?
  CertIssuerPublicKey string ?
NodeStatus swarm.NodeStatus
  State string ?
  Message string ?
  Addr string ?
ManagerStatus swarm.ManagerStatus
  Leader bool ?
  Reachability string ?
  Addr string ?
`,FILES=`
Secret swarm.Secret
  ID string
  Version Version ?
  CreatedAt time ?
  UpdatedAt time ?
  Spec SecretSpec
SecretSpec swarm.SecretSpec
  Name string ?
  Labels map[string]
  Data bytes ?
  Driver *Driver ?
  Templating *Driver ?
SwarmConfig swarm.Config
  ID string
  Version Version ?
  CreatedAt time ?
  UpdatedAt time ?
  Spec ConfigSpec
ConfigSpec swarm.ConfigSpec
  Name string ?
  Labels map[string]
  Data bytes ?
  Templating *Driver ?
`,SWARM_TYPES=SERVICE+TASK+NODE+FILES;var NETWORK=`
Network network.Inspect
  Name string
  ID string Id
  Created time
  Scope string
  Driver string
  EnableIPv4 bool
  EnableIPv6 bool
  IPAM IPAM
  Internal bool
  Attachable bool
  Ingress bool
  ConfigFrom ConfigReference
  ConfigOnly bool
  Containers map[EndpointResource]
  Options map[string]
  Labels map[string]
  Peers []PeerInfo ?
  Services map[ServiceInfo] ?
IPAM network.IPAM
  Driver string
  Options map[string]
  Config []IPAMConfig
IPAMConfig network.IPAMConfig
  Subnet string ?
  IPRange string ?
  Gateway string ?
  AuxAddress map[string] AuxiliaryAddresses ?
ConfigReference network.ConfigReference
  Network string
EndpointResource network.EndpointResource
  Name string
  EndpointID string
  MacAddress string
  IPv4Address string
  IPv6Address string
PeerInfo network.PeerInfo
  Name string
  IP string
ServiceInfo network.ServiceInfo
  VIP string
  Ports []string
  LocalLBIndex int
  Tasks []Task
Task network.Task
  Name string
  EndpointID string
  EndpointIP string
  Info map[string]
EndpointSettings network.EndpointSettings
  IPAMConfig *EndpointIPAMConfig
  Links []string
  Aliases []string
  MacAddress string
  DriverOpts map[string]
  GwPriority int
  NetworkID string
  EndpointID string
  Gateway string
  IPAddress string
  IPPrefixLen int
  IPv6Gateway string
  GlobalIPv6Address string
  GlobalIPv6PrefixLen int
  DNSNames []string
EndpointIPAMConfig network.EndpointIPAMConfig
  IPv4Address string ?
  IPv6Address string ?
  LinkLocalIPs []string ?
`,CONTAINER=`
Container container.InspectResponse
  ID string Id
  Created string
  Path string
  Args []string
  State *State
  Image string
  ResolvConfPath string
  HostnamePath string
  HostsPath string
  LogPath string
  Name string
  RestartCount int
  Driver string
  Platform string
  MountLabel string
  ProcessLabel string
  AppArmorProfile string
  ExecIDs []string
  HostConfig *HostConfig
  GraphDriver DriverData
  SizeRw *int ?
  SizeRootFs *int ?
  Mounts []MountPoint
  Config *Config
  NetworkSettings *NetworkSettings
State container.State
  Status string
  Running bool
  Paused bool
  Restarting bool
  OOMKilled bool
  Dead bool
  Pid int
  ExitCode int
  Error string
  StartedAt string
  FinishedAt string
  Health *Health ?
Health container.Health
  Status string
  FailingStreak int
  Log []any
DriverData storage.DriverData
  Data map[string]
  Name string
MountPoint container.MountPoint
  Type string ?
  Name string ?
  Source string
  Destination string
  Driver string ?
  Mode string
  RW bool
  Propagation string
Config container.Config
  Hostname string
  Domainname string
  User string
  AttachStdin bool
  AttachStdout bool
  AttachStderr bool
  ExposedPorts ports[Nothing] ?
  Tty bool
  OpenStdin bool
  StdinOnce bool
  Env []string
  Cmd []string
  Healthcheck *HealthConfig ?
  ArgsEscaped bool ?
  Image string
  Volumes map[Nothing]
  WorkingDir string
  Entrypoint []string
  NetworkDisabled bool ?
  MacAddress string ?
  OnBuild []string
  Labels map[string]
  StopSignal string ?
  StopTimeout *int ?
  Shell []string ?
Nothing struct{}
HealthConfig v1.HealthcheckConfig
  Test []string ?
  Interval duration ?
  Timeout duration ?
  StartPeriod duration ?
  StartInterval duration ?
  Retries int ?
NetworkSettings container.NetworkSettings
  Bridge string
  SandboxID string
  SandboxKey string
  Ports ports[[]PortBinding]
  HairpinMode bool
  LinkLocalIPv6Address string
  LinkLocalIPv6PrefixLen int
  SecondaryIPAddresses []Address
  SecondaryIPv6Addresses []Address
  EndpointID string
  Gateway string
  GlobalIPv6Address string
  GlobalIPv6PrefixLen int
  IPAddress string
  IPPrefixLen int
  IPv6Gateway string
  MacAddress string
  Networks map[*EndpointSettings]
Address network.Address
  Addr string
  PrefixLen int
PortBinding nat.PortBinding
  HostIP string HostIp
  HostPort string
`,HOST_CONFIG=`
HostConfig container.HostConfig
  Binds []string
  ContainerIDFile string
  LogConfig LogConfig
  NetworkMode string
  PortBindings ports[[]PortBinding]
  RestartPolicy RestartPolicy
  AutoRemove bool
  VolumeDriver string
  VolumesFrom []string
  ConsoleSize []int
  Annotations map[string] ?
  CapAdd []string
  CapDrop []string
  CgroupnsMode string
  DNS []string Dns
  DNSOptions []string DnsOptions
  DNSSearch []string DnsSearch
  ExtraHosts []string
  GroupAdd []string
  IpcMode string
  Cgroup string
  Links []string
  OomScoreAdj int
  PidMode string
  Privileged bool
  PublishAllPorts bool
  ReadonlyRootfs bool
  SecurityOpt []string
  StorageOpt map[string] ?
  Tmpfs map[string] ?
  UTSMode string
  UsernsMode string
  ShmSize int
  Sysctls map[string] ?
  Runtime string ?
  Isolation string
  CPUShares int CpuShares
  Memory int
  NanoCPUs int NanoCpus
  CgroupParent string
  BlkioWeight int
  BlkioWeightDevice []any
  BlkioDeviceReadBps []any
  BlkioDeviceWriteBps []any
  BlkioDeviceReadIOps []any
  BlkioDeviceWriteIOps []any
  CPUPeriod int CpuPeriod
  CPUQuota int CpuQuota
  CPURealtimePeriod int CpuRealtimePeriod
  CPURealtimeRuntime int CpuRealtimeRuntime
  CpusetCpus string
  CpusetMems string
  Devices []DeviceMapping
  DeviceCgroupRules []string
  DeviceRequests []any
  KernelMemory int ?
  KernelMemoryTCP int ?
  MemoryReservation int
  MemorySwap int
  MemorySwappiness *int
  OomKillDisable *bool
  PidsLimit *int
  Ulimits []Ulimit
  CPUCount int CpuCount
  CPUPercent int CpuPercent
  IOMaximumIOps int
  IOMaximumBandwidth int
  Mounts []Mount ?
  MaskedPaths []string
  ReadonlyPaths []string
  Init *bool ?
LogConfig container.LogConfig
  Type string
  Config map[string]
RestartPolicy container.RestartPolicy
  Name string
  MaximumRetryCount int
DeviceMapping container.DeviceMapping
  PathOnHost string
  PathInContainer string
  CgroupPermissions string
`,IMAGE=`
Image image.InspectResponse
  ID string Id
  RepoTags []string
  RepoDigests []string
  Parent string
  Comment string
  Created string ?
  Container string ?
  ContainerConfig *Config ?
  DockerVersion string
  Author string
  Config *ImageConfig
  Architecture string
  Variant string ?
  Os string
  OsVersion string ?
  Size int
  VirtualSize int ?
  GraphDriver DriverData
  RootFS RootFS
  Metadata Metadata
ImageConfig v1.DockerOCIImageConfig
  User string ?
  ExposedPorts ports[Nothing] ?
  Env []string ?
  Entrypoint []string ?
  Cmd []string ?
  Volumes map[Nothing] ?
  WorkingDir string ?
  Labels map[string] ?
  StopSignal string ?
  ArgsEscaped bool ?
  Healthcheck *HealthConfig ?
  OnBuild []string ?
  Shell []string ?
RootFS image.RootFS
  Type string ?
  Layers []string ?
Metadata image.Metadata
  LastTagTime time ?
`,INSPECT_TYPES=new Shapes(NETWORK+CONTAINER+HOST_CONFIG+IMAGE+SWARM_TYPES);function*showAll(output,format,names,find){let template=format===""||format==="json"?void 0:readTemplate(format);template!==void 0&&"flaw"in template&&refuse2(`template parsing error: ${template.flaw}`,64);let found=[],complaints=[],rendered="";for(let name of names){let object=yield*attempted(find(name));if(object instanceof Refusal){complaints.push(object.text);continue}if(found.push(object),template===void 0)continue;let told=tell(template,object);"flaw"in told?complaints.push(`template parsing error: ${told.flaw}`):rendered+=`${told.text}
`}if(template!==void 0)output.write("stdout",rendered===""?`
`:rendered);else{let write=found.some(({isRewritten})=>isRewritten)?goJson:sentJson;output.line(write(found.map(documentOf),format==="json"?void 0:"    "))}return complaints.length===0?0:refuse2(complaints.join(`
`))}function documentOf({body,type,isRewritten}){return isRewritten&&type!==void 0?valueJson(typedValue(INSPECT_TYPES,type,body)):body}function tell(template,object){if(object.type!==void 0){let typed=template.render(typedValue(INSPECT_TYPES,object.type,object.body));if("text"in typed||object.isRewritten)return typed}return template.render(rawValue(object.body),{raw:true})}var FORMAT=`  -f, --format string   Format output using a custom template:
                        |'json':             Print in JSON format
                        |'TEMPLATE':         Print output using the given
                        Go template.
                        |Refer to https://docs.docker.com/go/formatting/
                        for more information about formatting output with
                        templates`,inspect={paths:["inspect"],usage:"[OPTIONS] NAME|ID [NAME|ID...]",about:"Return low-level information on Docker objects",flags:flagTable(`${FORMAT}
  -s, --size            Display total file sizes if the type is container
      --type string     Only inspect objects of the given type
`),words:atLeast(1),*run({flags,words,output}){let kind=flags.text("type");return flags.changed("type")&&kind===""&&refuse2('type is empty: must be one of "'+KIND_NAMES.join('", "')+'"'),kind!==""&&!KIND_NAMES.includes(kind)&&refuse2(`unknown type: ${goQuote(kind)}: must be one of "${KIND_NAMES.join('", "')}"`),yield*showAll(output,flags.text("format"),words,name=>findAnything(output,name,kind,flags.bool("size")))}},containerInspect={paths:["container inspect"],usage:"[OPTIONS] CONTAINER [CONTAINER...]",about:"Display detailed information on one or more containers",flags:flagTable(`${FORMAT}
  -s, --size            Display total file sizes
`),words:atLeast(1),*run({flags,words,output}){return yield*showAll(output,flags.text("format"),words,name=>findContainer(name,flags.bool("size")))}},networkInspect={paths:["network inspect"],usage:"[OPTIONS] NETWORK [NETWORK...]",about:"Display detailed information on one or more networks",flags:flagTable(`${FORMAT}
  -v, --verbose         Verbose output for diagnostics
`),words:atLeast(1),*run({flags,words,output}){return yield*showAll(output,flags.text("format"),words,name=>findNetwork(name,flags.bool("verbose")))}},volumeInspect={paths:["volume inspect"],usage:"[OPTIONS] VOLUME [VOLUME...]",about:"Display detailed information on one or more volumes",flags:flagTable(FORMAT),words:atLeast(1),*run({flags,words,output}){return yield*showAll(output,flags.text("format"),words,findVolume)}},imageInspect={paths:["image inspect"],usage:"[OPTIONS] IMAGE [IMAGE...]",about:"Display detailed information on one or more images",flags:flagTable(FORMAT),words:atLeast(1),*run({flags,words,output}){return yield*showAll(output,flags.text("format"),words,findImage)}};var networkConnect={paths:["network connect"],usage:"[OPTIONS] NETWORK CONTAINER",about:"Connect a container to a network",flags:flagTable(`
      --alias strings           Add network-scoped alias for the container
      --driver-opt strings      driver options for the network
      --gw-priority int         Highest gw-priority provides the default
                                gateway. Accepts positive and negative values.
      --ip string               IPv4 address (e.g., "172.30.100.104")
      --ip6 string              IPv6 address (e.g., "2001:db8::33")
      --link list               Add link to another container
      --link-local-ip strings   Add a link-local address for the container
`,{checks:{link}}),words:exactly(2),run:connect};function*connect({flags,words}){let[network,container]=words;flags.list("driver-opt").some(option=>!/^[^=]+=/.test(option))&&refuse2("invalid key/value pair format in driver options");let EndpointConfig=endpointSettings({ipam:endpointAddresses(flags.text("ip"),flags.text("ip6"),flags.list("link-local-ip")),links:flags.changed("link")?flags.list("link"):null,aliases:flags.list("alias"),driverOptions:jsonRecord(flags.pairs("driver-opt")),gatewayPriority:flags.integer("gw-priority")});return yield*command("POST",`/networks/${network}/connect`,{},{Container:container,EndpointConfig}),0}var networkDisconnect={paths:["network disconnect"],usage:"[OPTIONS] NETWORK CONTAINER",about:"Disconnect a container from a network",flags:flagTable("  -f, --force   Force the container to disconnect from a network"),words:exactly(2),*run({flags,words}){let[network,container]=words;return yield*command("POST",`/networks/${network}/disconnect`,{},{Container:container,Force:flags.bool("force")}),0}};function addressPlan(typed){let{subnets,ranges,gateways}=typed;(subnets.length<ranges.length||subnets.length<gateways.length)&&refuse2("every ip-range or gateway must have a corresponding subnet");let plans=[];for(let subnet of subnets){for(let other of plans)(holdsPrefix(other.subnet,subnet)||holdsPrefix(subnet,other.subnet))&&refuse2("multiple overlapping subnet configuration is not supported");plans.push({subnet,auxiliaries:new Map})}for(let range of ranges)placeRange(plans,range);for(let gateway of gateways)placeGateway(plans,gateway);for(let[name,address]of typed.auxiliaries){let plan=plans.find(each=>holdsAddress(each.subnet,address));plan===void 0&&refuse2(`no matching subnet for aux-address ${address}`),plan.auxiliaries.set(name,address)}return plans.map(configOf)}function placeRange(plans,range){let placed=false;for(let plan of plans)holdsPrefix(plan.subnet,range)&&(plan.range!==void 0&&refuse2(`cannot configure multiple ranges (${range}, ${plan.range}) on the same subnet (${plan.subnet})`),plan.range=range,placed=true);placed||refuse2(`no matching subnet for range ${range}`)}function placeGateway(plans,gateway){let placed=false;for(let plan of plans)holdsAddress(plan.subnet,gateway)&&(plan.gateway!==void 0&&refuse2(`cannot configure multiple gateways (${gateway}, ${plan.gateway}) for the same subnet (${plan.subnet})`),plan.gateway=gateway,placed=true);placed||refuse2(`no matching subnet for gateway ${gateway}`)}function configOf(plan){return{Subnet:plan.subnet,...plan.range===void 0?{}:{IPRange:plan.range},...plan.gateway===void 0?{}:{Gateway:plan.gateway},...plan.auxiliaries.size===0?{}:{AuxiliaryAddresses:jsonRecord(plan.auxiliaries)}}}function subnetOf(text2){return readPrefix(text2)??refuse2(`invalid subnet: invalid CIDR address: ${text2}`)}function holdsPrefix(subnet,other){let outer=subnetOf(subnet),inner=readPrefix(other)??refuse2(`invalid CIDR address: ${other}`);return holds(outer,inner.address)}function holdsAddress(subnet,text2){let outer=subnetOf(subnet),address=readAddress(text2)??readPrefix(text2)?.address;return address!==void 0&&holds(outer,address)}var FLAGS=flagTable(`
      --attachable           Enable manual container attachment
      --aux-address map      Auxiliary IPv4 or IPv6 addresses used by
                             Network driver (default map[])
      --config-from string   The network from which to copy the configuration
      --config-only          Create a configuration only network
  -d, --driver string        Driver to manage the Network (default "bridge")
      --gateway strings      IPv4 or IPv6 Gateway for the master subnet
      --ingress              Create swarm routing-mesh network
      --internal             Restrict external access to the network
      --ip-range strings     Allocate container ip from a sub-range
      --ipam-driver string   IP Address Management Driver (default "default")
      --ipam-opt map         Set IPAM driver specific options (default map[])
      --ipv4                 Enable or disable IPv4 address assignment
                             (default true)
      --ipv6                 Enable or disable IPv6 address assignment
      --label list           Set metadata on a network
  -o, --opt map              Set driver specific options (default map[])
      --scope string         Control the network's scope
      --subnet strings       Subnet in CIDR format that represents a
                             network segment
`,{checks:{label}}),networkCreate={paths:["network create"],usage:"[OPTIONS] NETWORK",about:"Create a network",flags:FLAGS,words:exactly(1),run:create};function*create({flags,words,output}){let{body}=yield*command("POST","/networks/create",{},creation2(words[0],flags)),warning=textOf2(dig(body,"Warning"));return warning!==""&&output.complain(`WARNING: ${warning}`),output.line(textOf2(dig(body,"Id"))),0}function creation2(name,flags){let addresses=addressPlan({subnets:flags.list("subnet"),ranges:flags.list("ip-range"),gateways:flags.list("gateway"),auxiliaries:flags.pairs("aux-address")}),from=flags.text("config-from");return{Driver:flags.text("driver"),Scope:flags.text("scope"),...flags.changed("ipv4")?{EnableIPv4:flags.bool("ipv4")}:{},...flags.changed("ipv6")?{EnableIPv6:flags.bool("ipv6")}:{},IPAM:{Driver:flags.text("ipam-driver"),Options:jsonRecord(flags.pairs("ipam-opt")),Config:addresses},Internal:flags.bool("internal"),Attachable:flags.bool("attachable"),Ingress:flags.bool("ingress"),ConfigOnly:flags.bool("config-only"),ConfigFrom:from===""?null:{Network:from},Options:jsonRecord(flags.pairs("opt")),Labels:jsonRecord(pairsOf(flags.list("label"))),Name:name,CheckDuplicate:true}}var TABLE5="{{.ID}}	{{.Name}}	{{.Driver}}	{{.Scope}}",RAW2=rawFormat("network_id:ID name:Name driver:Driver scope:Scope"),TITLES4=new Map([["ID","NETWORK ID"],["Name","NAME"],["Driver","DRIVER"],["Scope","SCOPE"],["IPv4","IPV4"],["IPv6","IPV6"],["Internal","INTERNAL"],["Labels","LABELS"],["CreatedAt","CREATED AT"]]);function listing4(whole){return{type:"*network.networkContext",titles:TITLES4,columns:network=>{let text2=name=>textOf2(dig(network,name)),yes=name=>String(dig(network,name)===true);return new Map([["ID",column(()=>whole?text2("Id"):shortId(text2("Id")))],["Name",column(()=>text2("Name"))],["Driver",column(()=>text2("Driver"))],["Scope",column(()=>text2("Scope"))],["IPv4",column(()=>yes("EnableIPv4"))],["IPv6",column(()=>yes("EnableIPv6"))],["Internal",column(()=>yes("Internal"))],["Labels",column(()=>labelsText(labelsOf(network)))],["CreatedAt",column(()=>printValue({kind:"time",text:text2("Created")}))],["Label",labelColumn(labelsOf(network))]])}}}var networkList={paths:["network ls"],synonyms:new Map([["network list","network ls"]]),usage:"[OPTIONS]",about:"List networks",flags:flagTable(`
  -f, --filter filter   Provide filter values (e.g. "driver=bridge")
${LISTING_FORMAT}      --no-trunc        Do not truncate the output
  -q, --quiet           Only display network IDs
`),words:none,*run({flags,output}){let{body}=yield*command("GET","/networks",filterQuery(flags.list("filter"))),networks=[...listOf(body)].sort((a,b)=>naturalOrder(textOf2(dig(a,"Name")),textOf2(dig(b,"Name")))),typed=flags.text("format"),format=(flags.bool("quiet")?quietFormat(typed,"network_id:ID"):void 0)??readFormat(typed,TABLE5,RAW2);return writeListing(output,listing4(flags.bool("no-trunc")),format,networks),0}};var networkRemove={paths:["network rm"],synonyms:new Map([["network remove","network rm"]]),usage:"NETWORK [NETWORK...]",about:"Remove one or more networks",flags:flagTable("  -f, --force   Do not error if the network does not exist"),words:atLeast(1),run:remove2};function*remove2(invocation){let{flags,words,output}=invocation,failed=false;for(let name of words){let found=yield*ask(request("GET",`/networks/${name}`));if(succeeded(found)&&dig(found.body,"Ingress")===true&&!confirmed(invocation,false,INGRESS_WARNING))continue;let answer=yield*ask(request("DELETE",`/networks/${name}`));if(succeeded(answer)){output.line(name);continue}let refusal=refusalOf(answer);flags.bool("force")&&refusal.notFound||(output.complain(refusal.text),failed=true)}return failed?(output.complain("exit status 1"),1):0}var INGRESS_WARNING="WARNING! Before removing the routing-mesh network, make sure all the nodes in your swarm run the same docker engine version. Otherwise, removal may not be effective and functionality of newly create ingress networks will be impaired.",PRUNE_WARNING="WARNING! This will remove all custom networks not used by at least one container.";function*pruneNetworks(filters){let{body}=yield*command("POST","/networks/prune",filterQuery(filters)),removed=listOf(dig(body,"NetworksDeleted")).map(textOf2);return{text:removed.length===0?"":`Deleted Networks:
${removed.join(`
`)}

`,bytes:0}}var networkPrune={paths:["network prune"],usage:"[OPTIONS]",about:"Remove all unused networks",flags:flagTable(`
      --filter filter   Provide filter values (e.g. "until=<timestamp>")
  -f, --force           Do not prompt for confirmation
`),words:none,*run({flags,output,context}){return confirmed({output,context},flags.bool("force"),PRUNE_WARNING)&&output.write("stdout",(yield*pruneNetworks(flags.list("filter"))).text),0}};var volumeCreate={paths:["volume create"],usage:"[OPTIONS] [VOLUME]",about:"Create a volume",flags:flagTable(`
  -d, --driver string   Specify volume driver name (default "local")
      --label list      Set metadata for a volume
      --name string     Specify volume name
  -o, --opt map         Set driver specific options (default map[])
`,{hidden:{name:"name"}}),words:atMost(1),*run({flags,words,output}){let typed=flags.text("name");typed!==""&&words.length>0&&refuse2("conflicting options: cannot specify a volume-name through both --name and as a positional arg");let{body}=yield*command("POST","/volumes/create",{},{Driver:flags.text("driver"),...tableIn("DriverOpts",flags.list("opt")),...tableIn("Labels",flags.list("label")),Name:words[0]??typed});return output.line(textOf2(dig(body,"Name"))),0}};function tableIn(member,entries){return entries.length===0?{}:{[member]:Object.fromEntries(entries.map(entry=>{let equals=entry.indexOf("=");return equals<0?[entry,""]:[entry.slice(0,equals),entry.slice(equals+1)]}))}}var volumeRemove={paths:["volume rm"],synonyms:new Map([["volume remove","volume rm"]]),usage:"[OPTIONS] VOLUME [VOLUME...]",about:"Remove one or more volumes",details:"Remove one or more volumes. You cannot remove a volume that is in use by a container.",flags:flagTable(`
  -f, --force   Force the removal of one or more volumes
`),words:atLeast(1),*run({flags,words,output}){let refusals=[];for(let name of words){let answer=yield*ask(request("DELETE",`/volumes/${name}`,flags.bool("force")?{force:"1"}:{}));succeeded(answer)?output.line(name):refusals.push(refusalOf(answer).text)}return refusals.length===0?0:refuse2(refusals.join(`
`))}};function*pruneVolumes(filters){let{body}=yield*command("POST","/volumes/prune",filterQuery(filters)),names=listOf(dig(body,"VolumesDeleted")).map(textOf2);return{text:names.length===0?"":`Deleted Volumes:
${names.join(`
`)}

`,bytes:numberOf(dig(body,"SpaceReclaimed"))}}var volumePrune={paths:["volume prune"],usage:"[OPTIONS]",about:"Remove unused local volumes",flags:flagTable(`
  -a, --all             Remove all unused volumes, not just anonymous ones
      --filter filter   Provide filter values (e.g. "label=<label>")
  -f, --force           Do not prompt for confirmation
`,{needs:{all:{api:"1.42"}}}),words:none,*run({flags,output,context}){let all=flags.bool("all"),warning=`WARNING! This will remove ${all||!speaks(context,"1.42")?"all":"anonymous"} local volumes not used by at least one container.`;if(!confirmed({output,context},flags.bool("force"),warning))return 0;let pruned=yield*pruneVolumes([...flags.list("filter"),...all?["all=true"]:[]]);return output.write("stdout",pruned.text),output.line(`Total reclaimed space: ${sizeText(pruned.bytes,4)}`),0}};var TITLES5=new Map([["Name","VOLUME NAME"],["Driver","DRIVER"],["Scope","SCOPE"],["Mountpoint","MOUNTPOINT"],["Labels","LABELS"],["Links","LINKS"],["Size","SIZE"],["Availability","AVAILABILITY"],["Group","GROUP"],["Status","STATUS"]]),LISTING={type:"*formatter.volumeContext",titles:TITLES5,columns:volume=>{let labels=new Map(Object.entries(recordOf(dig(volume,"Labels")??null)).map(([name,value])=>[name,String(value)])),told=name=>column(()=>textOf2(dig(volume,name)));return new Map([["Name",told("Name")],["Driver",told("Driver")],["Scope",told("Scope")],["Mountpoint",told("Mountpoint")],["Labels",column(()=>[...labels].map(([name,value])=>`${name}=${value}`).sort().join(","))],["Label",labelColumn(labels)],["Links",column(()=>"N/A")],["Size",column(()=>"N/A")],["Availability",column(()=>"N/A")],["Group",column(()=>"N/A")],["Status",column(()=>"N/A")]])}},volumeList={paths:["volume ls"],synonyms:new Map([["volume list","volume ls"]]),usage:"[OPTIONS]",about:"List volumes",flags:flagTable(`
  -f, --filter filter   Provide filter values (e.g. "dangling=true")
${LISTING_FORMAT}  -q, --quiet           Only display volume names
`),words:none,*run({flags,output}){let{body}=yield*command("GET","/volumes",filterQuery(flags.list("filter"))),typed=flags.text("format"),format=(flags.bool("quiet")?quietFormat(typed,"name:Name"):void 0)??readFormat(typed,"{{.Driver}}	{{.Name}}",rawFormat("name:Name driver:Driver")),rows=[...listOf(dig(body,"Volumes"))].sort((a,b)=>textOf2(dig(a,"Name"))<textOf2(dig(b,"Name"))?-1:1);return writeListing(output,LISTING,format,rows),0}};var EVERYDAY=[builderPrune,containerAttach,containerCreate,containerExec,containerInspect,containerKill,containerList,containerLogs,containerPause,containerPort,containerPrune,containerRemove,containerRename,containerRestart,containerRun,containerStart,containerStats,containerStop,containerTop,containerUnpause,containerUpdate,containerWait,imageBuild,imageInspect,imageList,imagePrune,imagePull,imageRemove,inspect,networkConnect,networkCreate,networkDisconnect,networkInspect,networkList,networkPrune,networkRemove,volumeCreate,volumeInspect,volumeList,volumePrune,volumeRemove,...CONTAINER_FILES,...IMAGE_STORE];module.exports={resolved,folderOf,baseOf,ComposeError,refuse,attempt,goDuration,decodeText,flawAt,none,exactly,atLeast,between,recordOf,listOf,textOf:textOf2,numberOf,dig,goJson,jsonRecord,Refusal,refuse2,attempt2,attempted,request,ask,answerOf,succeeded,refusalOf,demand,command,flagTable,noFlags,containerCopy,archived,filesOf,standardInput,readFile,speaks,goQuote,pairsOf,readValue,readBytes,parseFlags,helpPage,Output,LISTING_FORMAT,INSPECT_FORMAT,durationText,sizeText,binarySize,shortened,shortId,naturalOrder,unixSeconds,dateText,readDate,ageOf,goExactInt,valueJson,readTemplate,Shapes,typedValue,CLIENT,systemVersion,runAmong,runCommand,startAndStay,containerPause,containerUnpause,filterQuery,readVariables,mountPoint,readMount,capabilityOf,readLimit,readLimits,capabilities,endpointSettings,endpointAddresses,readAddress,creation,ipAddress,extraHost,label,environment,resourceLimit,CREATE_FLAGS,readImageName,withTag,imageBuild,fetchImage,containerExec,momentQuery,containerLogs,column,labelColumn,readFormat,quietFormat,rawFormat,writeListing,containerListing,confirmed,pruneContainers,exitOfRefusedRun,pruneImages,INSPECT_TYPES,showAll,pruneNetworks,pruneVolumes,EVERYDAY};
