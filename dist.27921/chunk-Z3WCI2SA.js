
var isOfDrill=task=>task.kind==="trials"&&task.batch.jobs[0]?.drill!==void 0;module.exports={isOfDrill};
