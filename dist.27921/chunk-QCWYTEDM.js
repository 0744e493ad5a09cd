
const{historyCodec}=require("./chunk-EHH4KLDW.js");const{assert}=require("./chunk-J5V57HLQ.js");function withDigests(commit){let decoded=historyCodec.decodeCommit(historyCodec.encodeCommit(commit,false));return assert(decoded.ok,"an encoded commit can be decoded"),decoded.commit}module.exports={withDigests};
