
function columns(rows){let widths=rows[0].map((_,column)=>rows.reduce((width,row)=>Math.max(width,row[column].length),0));return rows.map(row=>`${row.map((cell,column)=>cell.padEnd(widths[column])).join("  ").trimEnd()}
`).join("")}var UNITS=["B","kB","MB","GB","TB"];function sizeText(bytes){let size=bytes,unit=0;for(;size>=1e3&&unit<UNITS.length-1;unit++)size/=1e3;return`${Number(size.toPrecision(3))} ${UNITS[unit]}`}module.exports={columns,sizeText};
