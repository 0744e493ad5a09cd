
const{redisJournal}=require("./chunk-ZNMFYKNN.js");const{fileJournal}=require("./chunk-OXTYLNSI.js");function journalAt(place,listeners){if(place.kind==="files")return fileJournal(place.directory,{report:listeners.report});let{url,patienceMs}=place;return redisJournal(url,{...listeners,...patienceMs!==void 0&&{patienceMs}})}module.exports={journalAt};
