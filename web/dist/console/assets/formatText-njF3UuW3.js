var e={bold:`**`,italic:`_`,struck:`~~`,code:"`"},t={bullets:()=>`- `,numbers:e=>`${e+1}. `,quote:()=>`> `},n=/^(?:[-*] |\d{1,3}\. |> )/;function r(r,a,o,s){let c=r.slice(a,o),l=t[s];if(l)return i(r,a,o,e=>{let t=e.every((e,t)=>e.startsWith(l(t)));return e.map((e,r)=>(t?``:l(r))+e.replace(n,``))});if(s===`link`){let[e,t]=/^\s*(?:https?:\/\/|mailto:|tel:)\S+\s*$/.test(c)?[``,c.trim()]:[c.trim(),`https://`],n=e===``?1:e.length+3;return{from:a,to:o,text:`[${e}](${t})`,select:[n,e===``?n:n+t.length]}}if(s===`code`&&c.includes(`
`))return i(r,a,o,e=>["```",...e,"```"]);let u=e[s],d=u.length;if(r.slice(a-d,a)===u&&r.slice(o,o+d)===u)return{from:a-d,to:o+d,text:c,select:[0,c.length]};if(c.trim()===``)return{from:a,to:o,text:u+u,select:[d,d]};let f=c.split(`
`).map(e=>/^(\s*(?:(?:[-*]|\d{1,3}\.|>) )?)(.*?)(\s*)$/.exec(e).slice(1)),p=f.every(([,e])=>e===``||e.length>2*d&&e.startsWith(u)&&e.endsWith(u)),m=f.map(([e,t,n])=>e+(t===``?``:p?t.slice(d,-d):u+t+u)+n).join(`
`),[h,,g]=f[0];return{from:a,to:o,text:m,select:f.length===1&&!p?[h.length+d,m.length-g.length-d]:[0,m.length]}}function i(e,t,n,r){let i=e.slice(0,t).lastIndexOf(`
`)+1,a=e.indexOf(`
`,Math.max(t,n-1)),o=a<0?e.length:a,s=r(e.slice(i,o).split(`
`)).join(`
`);return{from:i,to:o,text:s,select:t===n?[s.length,s.length]:[0,s.length]}}export{i as n,r as t};