
const{EXIT,UserError}=require("./chunk-X7MJJBPW.js");async function askEngine(client,method,path,query={},body=null){let answer=await client.send({method,path,query,body}).answer;if(answer.status>0&&answer.status<400)return answer.body;let{message=`${path}: ${answer.status}`}=answer.body;throw new UserError(EXIT.wrong,message)}module.exports={askEngine};
