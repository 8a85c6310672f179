// loader/words.ts
var e = {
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
}, 
// loader/keeper.ts
t = new URL(import.meta.url), n = t.searchParams.get("key") ?? "", r = `parley:${n}:open`, i = 1e3, a = "[data-parley]";
function o(o, u, d = "") {
	let f = o(), p = null, m = new AbortController(), h = () => f.shadowRoot.querySelector("iframe")?.contentWindow, g = (
	// loader/entries.ts
	function(e, t, n, r) {
		let i = `parley_${t}:`, a = (e) => r()?.postMessage(e, n);
		function o(t) {
			if (t?.parley === "entries" && function() {
				let t = {};
				for (let n of [e.localStorage, e.sessionStorage]) {
					let e = Object.keys(n).filter((e) => e.startsWith(i));
					for (let r of e) t[r.slice(i.length)] = n.getItem(r);
				}
				a({
					parley: "entries",
					entries: t
				});
			}(), t?.parley !== "entry") return;
			let n = t.tab ? e.sessionStorage : e.localStorage;
			t.value === null ? n.removeItem(i + t.name) : n.setItem(i + t.name, t.value);
		}
		return (e) => {
			if (e.type === "storage") {
				let { key: t, newValue: n } = e;
				t?.startsWith(i) && a({
					parley: "entry",
					name: t.slice(i.length),
					value: n
				});
			} else if (e.origin === n && e.source === r()) try {
				o(e.data);
			} catch {
				a({
					parley: "entries",
					entries: null
				});
			}
		};
	})(window, n, t.origin, h);
	(function(e) {
		let t = [...e.adoptedStyleSheets ?? []];
		(
		// loader/styles.ts
		function(e, t) {
			try {
				let n = new CSSStyleSheet();
				n.replaceSync(t), e.adoptedStyleSheets = [n];
			} catch {
				e.appendChild(document.createElement("style")).textContent = t;
			}
		})(e, "@media(prefers-reduced-motion:no-preference){.open iframe{transition:opacity .18s}}\n:host([data-state=wait]) div:not(.open) i{background:var(--on);clip-path:path(evenodd,'M12 4a8 8 0 100 16 8 8 0 000-16zM11.2 7.5h1.7v4.1l2.8 1.9-.9 1.4-3.6-2.4z')}\n:host([data-state=message]) div:not(.open) i{background:var(--on);clip-path:path(evenodd,'M5.5 6h13A1.5 1.5 0 0120 7.5v9a1.5 1.5 0 01-1.5 1.5h-13A1.5 1.5 0 014 16.5v-9A1.5 1.5 0 015.5 6zM5.5 8v1.7L12 14l6.5-4.3V8L12 12.3z')}\n@media(forced-colors:active){button,iframe{outline:1px solid CanvasText}i{background:ButtonText}}\n@media print{div{display:none}}"), t.length > 0 && (e.adoptedStyleSheets = [...t, ...e.adoptedStyleSheets]);
	})(f.shadowRoot), S();
	let _ = new MutationObserver(() => {
		document.documentElement && (f.isConnected || (o(), y(), S()), v());
	});
	function v() {
		_.disconnect(), _.observe(document, { childList: !0 }), _.observe(document.documentElement, { childList: !0 });
	}
	function y() {
		let { signal: e } = m;
		addEventListener("parley:visibility_changed", l, { signal: e }), addEventListener("parley:visibility_changed", T, { signal: e }), addEventListener("parley:availability_changed", x, { signal: e }), addEventListener("message", g, { signal: e }), addEventListener("storage", g, { signal: e }), document.addEventListener("click", b, { signal: e });
	}
	function b(e) {
		let t = e.target.closest(a);
		!t || e.defaultPrevented || e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), p = t, u(!0), f.shadowRoot.querySelector("iframe")?.focus());
	}
	function x(e) {
		d = e.detail.data.state ?? d, S();
	}
	function S() {
		d && (f.dataset.state = document.documentElement.dataset.parleyState = d, f.shadowRoot.querySelector("button").title = e[s().get("state").locale][d] ?? "");
	}
	let C = "", w = "";
	function T(e) {
		c(e) || (p?.focus({ preventScroll: !0 }), p = null);
	}
	v(), y();
	let E = setInterval(function() {
		let e = s().get("chat"), n = function(e) {
			let [t, n = ""] = e.split("#"), r = /^!?\/[^?&;=]*(?=[?&;]|$)/.exec(n);
			return r ? `${t}#${r[0]}` : t;
		}(location.href).slice(0, 2e3), r = `${e?.conversation} ${n}`;
		if (n === C && r !== w && e && !/resolved|closed/.test(e.status) && !document.hidden && s().get("state").ready) {
			w = r;
			let e = {
				parley: "describe",
				about: { visit: {
					page: n,
					title: [...document.title.trim()].slice(0, 200).join("")
				} }
			};
			h().postMessage(e, t.origin);
		}
		C = n;
	}, i);
	f.addEventListener("removed", () => {
		_.disconnect(), m.abort(), clearInterval(E), delete document.documentElement.dataset.parleyState;
	});
	try {
		sessionStorage.getItem(r) && u(!0, !0);
	} catch {}
}
var s = () => window.$parley, c = (e) => e.detail.data.visible;
function l(e) {
	try {
		c(e) ? sessionStorage.setItem(r, "1") : sessionStorage.removeItem(r);
	} catch {}
}
export { o as default };
