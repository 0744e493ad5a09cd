
function listingOf({run,name,createdAt,seed,mode},summary){let{verdict="unfinished",virtualNs=0,events=0,history=""}=summary??{};return{run,name,createdAt,seed,mode,verdict,virtualNs,events,history}}module.exports={listingOf};
