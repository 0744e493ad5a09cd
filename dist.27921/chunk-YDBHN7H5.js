
const{ChainReader}=require("./chunk-7KUKE7TK.js");const{genesisHash}=require("./chunk-23KHH4M3.js");const{JournalFault,entryId}=require("./chunk-NSAHPW2N.js");const{linkedBytes}=require("./chunk-EGGQGCXJ.js");var APPEND=`
local stream, head = KEYS[1], KEYS[2]
local epoch, base, base_link = tonumber(ARGV[1]), tonumber(ARGV[2]), ARGV[3]
local stored = redis.call('HMGET', head, 'epoch', 'number', 'link')
local fence, last = tonumber(stored[1] or '0'), tonumber(stored[2] or '0')
if fence > epoch then return {'fenced', fence} end
if base > last then return {'regressed'} end
if base == last and last > 0 and stored[3] ~= base_link then return {'diverged', last, stored[3]} end
local place, present = 4, 0
while place <= #ARGV and tonumber(ARGV[place + 1]) <= last do
  local id = ARGV[place] .. '-' .. ARGV[place + 1]
  local entry = redis.call('XRANGE', stream, id, id)[1]
  local link = entry and entry[2][2] or ''
  if link ~= ARGV[place + 2] then return {'diverged', tonumber(ARGV[place + 1]), link} end
  place, present = place + 5, present + 1
end
if place > #ARGV then return {'identical'} end
while place <= #ARGV do
  redis.call('XADD', stream, ARGV[place] .. '-' .. ARGV[place + 1], 'link', ARGV[place + 2], 'commit', ARGV[place + 3],
    'payloads', ARGV[place + 4])
  place = place + 5
end
redis.call('HSET', head, 'epoch', epoch, 'from', ARGV[#ARGV - 4], 'number', ARGV[#ARGV - 3], 'link', ARGV[#ARGV - 2])
return {'appended', present}
`,LOCATE=`
local stream, wanted = KEYS[1], tonumber(ARGV[1])
local head = redis.call('HMGET', KEYS[2], 'number', 'from')
if not head[1] or wanted > tonumber(head[1]) or wanted < 1 then return false end
local low, high = 0, tonumber(head[2])
while low < high do
  local middle = low + math.ceil((high - low) / 2)
  local id = redis.call('XRANGE', stream, string.format('%.0f', middle), '+', 'COUNT', 1)[1][1]
  if tonumber(string.match(id, '-(%d+)$')) <= wanted then low = middle else high = middle - 1 end
end
local from = string.format('%.0f', low)
local id = from .. '-' .. ARGV[1]
local entry = redis.call('XRANGE', stream, id, id)[1]
if not entry then return false end
return {from, entry[2][2]}
`;var PAGE_COMMITS=1e3,PAGE_BYTES=8*1024*1024;function nodeKeys(run,node){let tag=`netreel:{${run}/${node}}`;return{commits:`${tag}:commits`,head:`${tag}:head`}}function scripted(redis){return"netreelAppendBuffer"in redis||(redis.defineCommand("netreelAppend",{numberOfKeys:2,lua:APPEND}),redis.defineCommand("netreelLocate",{numberOfKeys:2,lua:LOCATE})),redis}var RedisNodeStore=class{constructor(connection,run,node){this.connection=connection;this.run=run;this.node=node;this.keys=nodeKeys(run,node)}takeEpoch(){return this.connection.call(`opening ${this.name}`,redis=>redis.hincrby(this.keys.head,"epoch",1))}last(){return this.connection.call(`reading the end of ${this.name}`,async redis=>{let[number,from,link]=await redis.hmgetBuffer(this.keys.head,"number","from","link");return number==null||from==null||link==null?{number:0,id:"0-0",chain:genesisHash(this.node)}:{number:Number(number),id:entryId(Number(from),Number(number)),chain:link.toString("hex")}})}async chainAt(number){return(await this.locate(number))?.chain}compareAndAppend(epoch,base,commits){let args=[this.keys.commits,this.keys.head,epoch,base.number,Buffer.from(base.chain,"hex")];for(let{from,number,chain,bytes}of commits){let linked=linkedBytes(bytes);args.push(from,number,Buffer.from(chain,"hex"),asBuffer(linked),asBuffer(bytes).subarray(linked.length))}return this.connection.call(`appending to ${this.name}`,async redis=>{let[kind,first,second]=await scripted(redis).netreelAppendBuffer(...args);switch(String(kind)){case"appended":return{kind:"appended",present:Number(first)};case"identical":return{kind:"identical"};case"fenced":return{kind:"fenced",epoch:Number(first)};case"regressed":return{kind:"regressed",last:await this.last()};case"diverged":{let number=Number(first),offered=commits.find(commit=>commit.number===number)?.chain??base.chain;return{kind:"diverged",number,stored:second.toString("hex"),offered}}default:throw new JournalFault("damaged",`${this.name}: the append script answered ${String(kind)}`)}})}async*read({afterNumber=0,upTo}){if(upTo!==void 0&&upTo<0)return;let start=afterNumber===0?{id:"0-0",chain:genesisHash(this.node)}:await this.locate(afterNumber);if(start===void 0)return;let reader=new ChainReader(`${this.run}/${this.node}`,afterNumber,start.chain),end=upTo===void 0?"+":String(upTo),next=this.page(start.id,end,PAGE_COMMITS);for(;next!==void 0;){let page=await next;next=this.pageAfter(page,end),next?.catch(()=>{});for(let commit of page.commits)yield reader.check(commit)}}get name(){return`${this.run}/${this.node}`}pageAfter({commits,wanted,sizeBytes},end){let last=commits[commits.length-1];if(last===void 0||commits.length<wanted)return;let count=sizeBytes>PAGE_BYTES?Math.max(1,Math.floor(wanted*PAGE_BYTES/sizeBytes)):wanted;return this.page(entryId(last.from,last.number),end,count)}async page(afterId,end,wanted){let entries=await this.connection.call(`reading ${this.name}`,redis=>redis.xrangeBuffer(this.keys.commits,`(${afterId}`,end,"COUNT",wanted)),sizeBytes=0;return{commits:entries.map(([id,fields])=>{let commit=this.commitOf(id,fields);return sizeBytes+=commit.bytes.length,commit}),wanted,sizeBytes}}commitOf(id,fields){let text=id.toString("latin1"),cut=text.indexOf("-"),[,link,,bytes,,payloads]=fields;if(link===void 0||bytes===void 0)throw new JournalFault("damaged",`${this.name}: entry ${text} holds no commit`);return{from:Number(text.slice(0,cut)),number:Number(text.slice(cut+1)),chain:link.toString("hex"),bytes:payloads===void 0||payloads.length===0?bytes:Buffer.concat([bytes,payloads])}}async locate(number){let found=await this.connection.call(`looking for commit ${number} of ${this.name}`,redis=>scripted(redis).netreelLocateBuffer(this.keys.commits,this.keys.head,number));if(found!==null)return{id:entryId(Number(found[0]),number),chain:found[1].toString("hex")}}};function asBuffer(bytes){return Buffer.isBuffer(bytes)?bytes:Buffer.from(bytes.buffer,bytes.byteOffset,bytes.length)}module.exports={nodeKeys,RedisNodeStore};
