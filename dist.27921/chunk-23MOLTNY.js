let $$node_crypto;const $node_crypto=()=>$$node_crypto??=require("node:crypto");
                                              const{controlMessages}=require("./chunk-3L3ZOWK4.js");const{PROTO_TYPES,rooms}=require("./chunk-EHH4KLDW.js");const{netreelLine}=require("./chunk-5Y3HFLZ5.js");const{EXIT,UserError}=require("./chunk-X7MJJBPW.js");var HEAD=`// Written by \`pnpm proto\` from the record tables; change those.
syntax = "proto3";
package netreel.v1;
`;function snakeCase(name){return name.replace(/[A-Z]/g,(letter,index)=>(index===0?"":"_")+letter.toLowerCase())}var NOTES=new Map([["json","JSON text"],["mac","48 bits"],["ipv6","an address; four more bytes: the link it is on"],["ns","nanoseconds"]]);function messageText(type,shape){let fields=Object.entries(shape.fields);if(fields.length===0)return`message ${type} {}
`;let lines=fields.map(([name,kind],index)=>{let notes=[NOTES.get(kind),name===shape.payload?"payload":void 0].filter(Boolean),note=notes.length>0?`  // ${notes.join("; ")}`:"";return`  ${PROTO_TYPES[kind]} ${snakeCase(name)} = ${index+1};${note}
`});return`message ${type} {
${lines.join("")}}
`}function tableText(about,table){let messages=Object.entries(table).map(([type,shape])=>messageText(type,shape));return`${HEAD}
// ${about}

${messages.join(`
`)}`}function oneofText(rooms2){return`  oneof body {
${rooms2.flatMap(room=>Object.entries(room.table)).sort(([,a],[,b])=>a.number-b.number).map(([type,shape])=>`    ${type} ${snakeCase(type)} = ${shape.number};
`).join("")}  }
`}function recordText(rooms2){let imports=rooms2.map(room=>`import "netreel/v1/${room.name}.proto";
`).join("");return`${HEAD}
${imports}
// All records of one node in one window of virtual time [from, until). One entry of the journal.
message Commit {
  string node = 1;
  uint64 number = 2;  // counts the node's commits from 1
  uint64 from = 3;  // nanoseconds, as all times
  uint64 until = 4;
  uint64 first_sequence = 5;  // of the first record; the others follow without gaps
  repeated Record record = 6;
  bytes payloads = 7;  // of all records, concatenated; may be absent, and no link covers it
}

message Record {
  uint64 at_after_from = 1;
  uint64 cause_node = 2;
  uint64 cause_sequence = 3;
  Kind kind = 4;
  uint64 target = 5;  // of an envelope: index of the receiving node
  uint64 arrives_after_at = 6;
  uint64 payload_size = 7;  // if not 0, the body lacks its payload field: see Commit.payloads
  fixed32 payload_digest = 8;  // XXH32, seed 0
${oneofText(rooms2)}}

enum Kind {
  KIND_EVENT = 0;
  KIND_INPUT = 1;
  KIND_ENVELOPE = 2;
}

// What one node sent another in one window, on the bus.
message EnvelopeBatch {
  uint64 source = 1;
  uint64 target = 2;
  uint64 window = 3;
  uint64 before = 4;  // envelopes from source to target before the first one here
  repeated Envelope envelope = 5;
}

message Envelope {
  uint64 sequence = 1;
  uint64 arrives_at = 2;
${oneofText(rooms2)}}
`}function controlText(table){let room={name:"control",about:"",table};return`${tableText("What the conductor and the node processes tell each other.",table)}
message Control {
${oneofText([room])}}
`}function protoFiles(rooms2,control){let files=new Map;files.set("netreel/v1/record.proto",recordText(rooms2));for(let room of rooms2)files.set(`netreel/v1/${room.name}.proto`,tableText(room.about,room.table));return files.set("netreel/v1/control.proto",controlText(control)),files}var SCHEMA_GENERATIONS=["v1","v2","v3","v4"];function schemaVersion(){let hash=(0,$node_crypto()    .createHash)("sha256"),files=[...protoFiles(rooms,controlMessages)].filter(([name])=>!name.endsWith("control.proto"));for(let[name,text]of files.sort(([a],[b])=>a<b?-1:1))hash.update(name).update(text);return`${SCHEMA_GENERATIONS.at(-1)}-${hash.digest("hex").slice(0,8)}`}function readsSchema(version){return SCHEMA_GENERATIONS.includes(version.split("-")[0])}async function manifestOf(journal,run){let manifest=await journal.manifest(run);if(manifest===void 0)throw new UserError(EXIT.missing,`no run ${JSON.stringify(run)}; \`${netreelLine("ls")}\` lists those that exist`);if(readsSchema(manifest.schemaVersion))return manifest;throw new UserError(EXIT.damaged,`run ${run} was recorded with schema ${manifest.schemaVersion} by netreel ${manifest.codeVersion}; this one reads ${SCHEMA_GENERATIONS.join(", ")}`)}function mustBeNode(names,name){if(!names.includes(name))throw new UserError(EXIT.missing,`no node ${name} in this run; there are ${names.join(", ")}`)}module.exports={schemaVersion,manifestOf,mustBeNode};
