// loader/styles.ts
function e(e, t) {
	try {
		let n = new CSSStyleSheet();
		n.replaceSync(t), e.adoptedStyleSheets = [n];
	} catch {
		e.appendChild(document.createElement("style")).textContent = t;
	}
}
// loader/words.ts
var t = {
	en: {
		wait: "Nobody is free at the moment",
		message: "Leave a message"
	},
	de: {
		wait: "Im Moment ist niemand frei",
		message: "Nachricht hinterlassen"
	},
	pl: {
		wait: "W tej chwili nikt nie jest wolny",
		message: "Zostaw wiadomość"
	},
	fr: {
		wait: "Personne n’est libre pour le moment",
		message: "Laisser un message"
	},
	es: {
		wait: "En este momento no hay nadie libre",
		message: "Dejar un mensaje"
	},
	ar: {
		wait: "لا أحد متفرغ الآن",
		message: "اترك رسالة"
	}
}, n = `parley:${new URL(import.meta.url).searchParams.get("key")}:open`, r = 1e3, i = "[data-parley]";
function a(e, a, d = "") {
	let f = e(), p = null, m = new AbortController();
	c(f.shadowRoot), b();
	let h = new MutationObserver(() => {
		document.documentElement && (f.isConnected || (e(), _(), b()), g());
	});
	function g() {
		h.disconnect(), h.observe(document, { childList: !0 }), h.observe(document.documentElement, { childList: !0 });
	}
	function _() {
		let { signal: e } = m;
		addEventListener("parley:visibility_changed", u, { signal: e }), addEventListener("parley:visibility_changed", w, { signal: e }), addEventListener("parley:availability_changed", y, { signal: e }), document.addEventListener("click", v, { signal: e });
	}
	function v(e) {
		let t = e.target.closest(i);
		!t || e.defaultPrevented || e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), p = t, a(!0), f.shadowRoot.querySelector("iframe")?.focus());
	}
	function y(e) {
		d = e.detail.data.state ?? d, b();
	}
	function b() {
		d && (f.dataset.state = document.documentElement.dataset.parleyState = d, f.shadowRoot.querySelector("button").title = t[s().get("state").locale][d] ?? "");
	}
	let x = "", S = "";
	function C() {
		let e = s().get("chat"), t = o(location.href).slice(0, 2e3), n = `${e?.conversation} ${t}`;
		if (t === x && n !== S && e && !/resolved|closed/.test(e.status) && !document.hidden && s().get("state").ready) {
			S = n;
			let e = {
				parley: "describe",
				about: { visit: {
					page: t,
					title: [...document.title.trim()].slice(0, 200).join("")
				} }
			};
			f.shadowRoot.querySelector("iframe").contentWindow.postMessage(e, new URL(import.meta.url).origin);
		}
		x = t;
	}
	function w(e) {
		l(e) || (p?.focus({ preventScroll: !0 }), p = null);
	}
	g(), _();
	let T = setInterval(C, r);
	f.addEventListener("removed", () => {
		h.disconnect(), m.abort(), clearInterval(T), delete document.documentElement.dataset.parleyState;
	});
	try {
		sessionStorage.getItem(n) && a(!0, !0);
	} catch {}
}
function o(e) {
	let [t, n = ""] = e.split("#"), r = /^!?\/[^?&;=]*(?=[?&;]|$)/.exec(n);
	return r ? `${t}#${r[0]}` : t;
}
var s = () => window.$parley;
function c(t) {
	let n = [...t.adoptedStyleSheets ?? []];
	e(t, "@media(prefers-reduced-motion:no-preference){.open iframe{transition:opacity .18s}}\n:host([data-state=wait]) div:not(.open) i{background:var(--on);clip-path:path(evenodd,'M12 4a8 8 0 100 16 8 8 0 000-16zM11.2 7.5h1.7v4.1l2.8 1.9-.9 1.4-3.6-2.4z')}\n:host([data-state=message]) div:not(.open) i{background:var(--on);clip-path:path(evenodd,'M5.5 6h13A1.5 1.5 0 0120 7.5v9a1.5 1.5 0 01-1.5 1.5h-13A1.5 1.5 0 014 16.5v-9A1.5 1.5 0 015.5 6zM5.5 8v1.7L12 14l6.5-4.3V8L12 12.3z')}\n@media(forced-colors:active){button,iframe{outline:1px solid CanvasText}i{background:ButtonText}}\n@media print{div{display:none}}"), n.length > 0 && (t.adoptedStyleSheets = [...n, ...t.adoptedStyleSheets]);
}
var l = (e) => e.detail.data.visible;
function u(e) {
	try {
		l(e) ? sessionStorage.setItem(n, "1") : sessionStorage.removeItem(n);
	} catch {}
}
export { a as default };
