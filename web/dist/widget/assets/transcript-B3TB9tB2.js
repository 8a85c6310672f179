import{n}from"./markup-D8n3xYbq.js";import{O as t,S as e,c}from"./index-ce-LuDNN.js";function i(i,a){let o=[i];for(let i of a){if(i.kind===`ask`)continue;if(i.kind===`note`){i.at>0&&o.push(`${c(i.at)}
${i.text}`);continue}let a=i.mine?t(`youSay`):`${i.from?e(i.from):``}:`,s=i.files.map(n=>`[${n.name}]`),r=i.offer?.choices.map(n=>`• ${n.label}`)??[],l=`${a} ${[n(i.text),...s].filter(Boolean).join(` `)}`;o.push([c(i.at),l,...r].join(`
`))}return`${o.join(`

`)}
`}export{i as transcript};