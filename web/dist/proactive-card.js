// kit/contrast.ts
function e(e) {
	let [t, n, r] = [
		1,
		3,
		5
	].map((t) => {
		let n = Number.parseInt(e.slice(t, t + 2), 16) / 255;
		return n <= .04045 ? n / 12.92 : ((n + .055) / 1.055) ** 2.4;
	});
	return .2126 * t + .7152 * n + .0722 * r > .2;
}
// kit/locale.ts
var t = (e) => e?.toLowerCase().split(/[-_]/)[0];
function n(e, n) {
	return n.map(t).find((t) => Object.keys(e).includes(t)) ?? "en";
}
// loader/styles.ts
function r(e, t) {
	try {
		let n = new CSSStyleSheet();
		n.replaceSync(t), e.adoptedStyleSheets = [n];
	} catch {
		e.appendChild(document.createElement("style")).textContent = t;
	}
}
// loader/words.ts
var i = {
	en: ["Answer", "Not now"],
	de: ["Antworten", "Jetzt nicht"],
	pl: ["Odpowiedz", "Nie teraz"],
	fr: ["Répondre", "Pas maintenant"],
	es: ["Responder", "Ahora no"],
	ar: ["الرد", "ليس الآن"]
}, a = "\n:host{all:initial!important;--b:#0b6c80;--on:#fff;--z:2147483000;--x:24px;--y:24px;--card:#fff;--ink:#121a1c;--edge:#1020241f}\nsection{position:fixed;bottom:calc(74px + var(--y));right:var(--x);z-index:var(--z);box-sizing:border-box;width:21.43em;max-width:calc(100vw - 48px);max-height:calc(100vh - 98px - var(--y));overflow:auto;padding:14px 16px 12px;border-radius:16px;background:var(--card);color:var(--ink);box-shadow:0 0 0 1px var(--edge),0 16px 40px #10202433;font:.875em/1.45 system-ui,sans-serif}\nsection:empty{display:none}\n.left{right:auto;left:var(--x)}.low{bottom:var(--y)}\nb{font-weight:600}p{margin:2px 0 12px;overflow-wrap:anywhere;white-space:pre-line}\ndiv{display:flex;gap:8px}\nbutton{min-height:44px;padding:0 14px;border:0;border-radius:8px;background:none;color:inherit;font:600 1em/1 system-ui,sans-serif;cursor:pointer}\nbutton:first-child{background:var(--b);color:var(--on)}\nbutton:focus-visible{outline:2px solid var(--ink);outline-offset:2px}\n.dark{--card:#1b2325;--ink:#e6ecee;--edge:#ffffff24}\n@media(prefers-reduced-motion:no-preference){section{animation:in .18s ease-out}@keyframes in{from{opacity:0;transform:translateY(8px)}}}\n@media(forced-colors:active){section,button{border:1px solid}}\n@media print{section{display:none}}\n";
function o(e, { origin: t, pathname: n, search: r }) {
	let i = s(n), a = [
		i,
		i + r,
		t + i,
		t + i + r
	], o = (e) => RegExp(`^${s(e).replace(/[.+?^${}()|[\]\\]/g, "\\$&").replace(/\*/g, ".*")}$`, "i");
	return e.length === 0 || e.some((e) => a.some((t) => o(e).test(t)));
}
function s(e) {
	try {
		return decodeURI(e);
	} catch {
		return e;
	}
}
function c() {
	let e = document.activeElement;
	for (; e?.shadowRoot?.activeElement;) e = e.shadowRoot.activeElement;
	return e?.matches("input,textarea,select,iframe,[contenteditable]") === !0;
}
function l(e) {
	let t = document.querySelector(`script[data-key="${e}"]`);
	return {
		...window.parleySettings,
		...t?.dataset
	};
}
function u(e, t) {
	let [{ locale: r }, a] = [l(e), t.get("state").locale];
	return n(i, [r, ...navigator.languages]) === a ? r || navigator.language : a;
}
var d = Date.now();
function f(e, t) {
	let n = new URLSearchParams({
		...t,
		n: `${++d}`
	});
	return import(
		/* @vite-ignore */
		`${import.meta.url.replace(/[^/]*$/, "")}${e}?${n}`
).then((e) => e.default, () => void 0);
}
var p = /token|secret|passw|pwd|signature|session|jwt|credential|api_?key|^(o?auth|pass|pin|otp|key|code|sig|sid|hash|hmac|nonce|state|ticket)$/i;
function m(e) {
	return e.replace(/([?&;#])([^=&;#]*)=([^&;#]+)/g, (e, t, n, r) => {
		let i = /[a-z\d]{20,}/i.exec(r)?.[0] ?? "";
		return p.test(s(n)) || /\d/.test(i) && /\D/.test(i) ? `${t}${n}=` : e;
	});
}
var h = 200, g = 0;
async function _(e, t) {
	let n = e.text && o(e.pages ?? [], location) ? [e] : [], r = {
		key: e.key,
		page: m(location.href).slice(0, 2e3),
		language: t
	};
	return [...e.rules && ++g <= h && await f("proactive-visit.js", r) || [], ...n];
}
var v = (e, { rule: t, text: n }) => t ? [`parley:${e}:said:${t}`, "1"] : [`parley:${e}:said`, n], y = /* @__PURE__ */ new Set();
function b(e) {
	let t = new URL(import.meta.url).origin;
	if (y.has(e.key) || e.origins?.length && ![...e.origins, t].includes(location.origin)) return;
	let { key: n } = e;
	y.add(n);
	let r = /* @__PURE__ */ new Set(), i = (e) => {
		let [t, i] = v(n, e);
		return !r.has(t) && w(t) !== i;
	}, a, o, s = setInterval(() => {
		let l = /"known":true/.test(w(`parley:${n}`) ?? ""), d = (window.parleyLoaded?.key ?? n) !== n;
		if ((l || d) && (o?.remove(), o = void 0), l || !e.rules && !i(e)) return clearInterval(s);
		if (d) return;
		let p = window.$parley;
		if (!p?.isOpen) return;
		let m = {
			href: location.href,
			language: u(n, p)
		};
		if (a?.href !== m.href || a.language !== m.language) {
			let t = a = {
				...a?.href === m.href ? a : { since: Date.now() },
				...m
			};
			_(e, m.language).then((e) => Object.assign(t, { messages: e }));
		}
		if (!a.messages) return;
		let h = a.messages.find(i), g = o?.message.rule === h?.rule && (!h || o?.message.text === h.text);
		o && !g && (o.remove(), o = void 0), o || !h || a.done || Date.now() - a.since < (h.after_ms ?? 0) || p.isOpen() || c() || (o = {
			message: h,
			remove: x(e, h, p, () => {
				let [e, t] = v(n, h);
				T(e, t), r.add(e), a.done = !0, o = void 0;
			}, t)
		}, h.rule && f("proactive-shown.js", {
			key: n,
			rule: h.rule
		}));
	}, 500);
}
function x(t, o, s, c, u) {
	let d = l(t.key), { locale: f } = s.get("state"), [p, m] = i[n(i, [f])], h = document.createElement("div"), g = h.attachShadow({ mode: "open" });
	r(g, a);
	let _ = d.color ?? t.brand;
	_ && h.style.setProperty("--b", _), _ && e(_) && h.style.setProperty("--on", "#121a1c"), d.zIndex && h.style.setProperty("--z", d.zIndex);
	for (let e of ["x", "y"]) t.place?.[e] && h.style.setProperty(`--${e}`, `${t.place[e]}px`);
	let v = g.appendChild(document.createElement("section"));
	v.setAttribute("role", "status"), v.setAttribute("aria-label", o.from), v.dir = f === "ar" ? "rtl" : "ltr";
	let y = d.theme === "dark" || d.theme !== "light" && matchMedia("(prefers-color-scheme:dark)").matches;
	for (let [e, n] of Object.entries({
		dark: y,
		left: d.position ? d.position === "left" : !!t.place?.left,
		low: !!d.launcher
	})) v.classList.toggle(e, n);
	let b = () => {
		g.activeElement && document.getElementById("parley")?.shadowRoot?.querySelector("button")?.focus(), h.remove(), removeEventListener("parley:visibility_changed", x);
	}, x = () => {
		c(), b();
	}, w = (e) => {
		c(), b(), C(e);
	}, T = (e, t, n = "") => {
		let r = e.appendChild(document.createElement(t));
		return r.textContent = n, r;
	};
	return v.onkeydown = ({ key: e }) => {
		e === "Escape" && w("dismissed");
	}, addEventListener("parley:visibility_changed", x), document.documentElement.append(h), requestAnimationFrame(() => {
		T(v, "b", o.from).dir = "auto", T(v, "p", o.text).dir = "auto";
		let e = T(v, "div");
		T(e, "button", p).onclick = () => {
			w("answered"), S(o, s, u);
		}, T(e, "button", m).onclick = () => w("dismissed"), C("shown");
	}), b;
}
function S({ text: e, from: t }, n, r) {
	let i = () => {
		(document.getElementById("parley")?.shadowRoot?.querySelector("iframe"))?.contentWindow?.postMessage({
			parley: "proactive",
			text: e,
			from: t
		}, r);
	};
	n.get("state").ready ? i() : addEventListener("parley:ready", i, { once: !0 }), n.open();
}
function C(e) {
	let t = {
		id: `proactive ${e}`,
		at: Date.now(),
		type: "proactive",
		data: { how: e }
	};
	for (let e of ["proactive", "*"]) dispatchEvent(new CustomEvent(`parley:${e}`, { detail: t }));
}
function w(e) {
	try {
		return localStorage.getItem(e);
	} catch {
		return null;
	}
}
function T(e, t) {
	try {
		localStorage.setItem(e, t);
	} catch {}
}
export { b as default, o as here, m as withoutSecrets };
