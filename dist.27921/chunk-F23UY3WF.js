
const{readScenario}=require("./chunk-JYIAWHLT.js");const{engineProfile,hostProfile}=require("./chunk-7Y5MWBY2.js");function testBed(hosts,seed,engine){let version=engine===void 0?"":`engine: ${engine}
`;return readScenario("lab",`name: lab
hosts: ${hosts}
coordinator: false
${version}`,seed)}var hostNames=({nodes})=>nodes.filter(({kind})=>kind==="host").map(({name})=>name);function describeLab(run,lab,mode,pace,steps){let releases=lab.nodes.flatMap(({name,kind},node)=>kind==="host"?[[name,hostProfile(lab,node).release]]:[]);return{run,mode,pace,apiVersion:engineProfile(lab.engine,lab.apiVersion).api,engines:Object.fromEntries(releases),nodes:lab.nodes.map(({name})=>name),...lab.outside&&{outside:lab.outside.services.map(({name})=>name)},...steps&&{steps}}}module.exports={hostNames,describeLab,testBed};
