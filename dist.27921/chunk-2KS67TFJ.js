
function expiredRuns(runs,retention,nowMs){let{maxAgeMs=1/0,maxRuns=1/0,maxBytes=1/0}=retention,remainingBytes=runs.reduce((sum,{bytes})=>sum+bytes,0);return runs.filter(({createdAt,bytes},index)=>{let isExpired=nowMs-Date.parse(createdAt)>=maxAgeMs||runs.length-index>maxRuns||remainingBytes>maxBytes;return isExpired&&(remainingBytes-=bytes),isExpired})}module.exports={expiredRuns};
