// What the console does beyond showing pages. Each page can be read, and each form sent, without it.
(() => {
  const live = document.getElementById('live');
  const silence = 12_000;
  const skew = Date.parse(live?.dataset.now) - Date.now();
  const pause = 3_000;
  let pulse = live?.dataset.pulse;
  let heard = Date.now();
  let lost = false;
  let behind = false;
  let source;
  let due = 0;

  // The page says how old it is while nothing is heard from Convoy, or while it cannot fetch what it has been told of.
  const clock = moment => new Date(moment).toLocaleTimeString([], {hour: '2-digit', minute: '2-digit', second: '2-digit'});
  const tell = () => {
    const stale = lost || behind;
    const words = stale ? `Stale since ${clock(heard)}: Convoy does not answer, trying again` : 'Live';
    if (live.textContent !== words) live.textContent = words;
    live.classList.toggle('stale', stale);
  };
  // The page is fetched at most once per interval. htmx's own throttle would drop the last change of a burst.
  const refreshInterval = 900;
  let refreshTimer = null;
  let lastRefresh = -Infinity;
  const refresh = () => {
    refreshTimer ??= setTimeout(() => {
      refreshTimer = null;
      lastRefresh = performance.now();
      live.dispatchEvent(new Event('news'));
    }, Math.max(0, lastRefresh + refreshInterval - performance.now()));
  };
  const hear = event => {
    pulse = event.data;
    lost = false;
    due = Date.now() + silence;
    if (!behind) heard = Date.now();
    if (behind || event.type === 'news') refresh();
    tell();
  };
  const hangUp = wait => {
    source?.close();
    source = null;
    due = Date.now() + wait;
  };
  const lose = wait => {
    hangUp(wait);
    lost = true;
    tell();
  };

  // A browser gives up at a proxy's error, and never notices a connection that has died while the laptop slept: so this connects.
  const listen = () => {
    if (document.hidden || Date.now() < due) return;
    if (source) lose(0);
    due = Date.now() + silence;
    source = new EventSource(`/ui/live?since=${encodeURIComponent(pulse)}`);
    for (const event of ['alive', 'news']) source.addEventListener(event, hear);
    source.addEventListener('error', () => lose(pause));
  };
  if (pulse) {
    document.addEventListener('htmx:afterRequest', event => {
      if (event.target.id !== 'page') return;
      const {status} = event.detail.xhr;
      behind = status === 0 || status >= 500;
      tell();
    });
    // A browser has six connections to a server: tabs in the background keep none.
    document.addEventListener('visibilitychange', () => { hangUp(0); listen(); });
    setInterval(listen, 1_000);
    listen();
    tell();
  }

  // Relative times go on between two changes.
  const units = [['d', 86_400], ['h', 3_600], ['min', 60], ['s', 1]];
  const words = seconds => {
    const parts = [];
    for (const [unit, length] of units) {
      const amount = Math.floor(seconds / length);
      seconds -= amount * length;
      if (amount) parts.push(`${amount} ${unit}`);
    }
    return parts.slice(0, 2).join(' ') || '0 s';
  };
  const relative = moment => {
    const past = (Date.now() + skew - Date.parse(moment)) / 1000;
    return Math.abs(past) < 5 ? 'just now' : past < 0 ? `in ${words(-past)}` : `${words(past)} ago`;
  };
  setInterval(() => {
    for (const time of document.querySelectorAll('time.relative')) {
      const now = relative(time.dateTime);
      if (time.textContent !== now) time.textContent = now;
    }
  }, 5_000);

  // Only one button's explanation is open at a time.
  document.addEventListener('toggle', event => {
    if (event.target.matches?.('details.act[open]')) {
      for (const other of document.querySelectorAll('details.act[open]')) if (other !== event.target) other.open = false;
    }
  }, true);

  // Keys: / searches, g and a letter open a page, ? lists them.
  const keys = document.getElementById('keys');
  let leader = 0;
  document.addEventListener('keydown', event => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest('input, textarea, select, [contenteditable]')) return;
    if (event.key === '/') {
      event.preventDefault();
      document.getElementById('find')?.focus();
    } else if (event.key === '?') {
      keys?.showModal();
    } else if (event.key === 'g') {
      leader = Date.now();
    } else if (Date.now() - leader < 1_500) {
      leader = 0;
      document.querySelector(`nav a[data-key="${CSS.escape(event.key)}"]`)?.click();
    }
  });

  // An address that names a button opens its explanation.
  const reveal = () => {
    const act = document.getElementById(location.hash.slice(1));
    if (!act?.matches('details.act')) return;
    act.open = true;
    act.querySelector('summary').focus();
  };
  addEventListener('hashchange', reveal);
  addEventListener('load', reveal);

  // The palette shows the list of /ui/find while one types. Answers may overtake each other; only the last question counts.
  const palette = document.getElementById('palette');
  const typed = palette?.querySelector('input');
  const find = async () => {
    const text = typed.value;
    const page = await fetch(`/ui/find?q=${encodeURIComponent(text)}`).then(answer => answer.text(), () => '');
    const found = new DOMParser().parseFromString(page, 'text/html').querySelectorAll('main .found li');
    if (text === typed.value) palette.querySelector('ul').replaceChildren(...found);
  };
  typed?.addEventListener('input', find);
  palette?.addEventListener('submit', event => {
    event.preventDefault();
    event.stopPropagation();
    find().then(() => palette.querySelector('a')?.click());
  });
  palette?.addEventListener('click', event => { if (event.target.closest('a')) palette.close(); });
  document.addEventListener('keydown', event => {
    const move = {ArrowDown: 1, ArrowUp: -1}[event.key];
    if (event.key === 'k' && (event.ctrlKey || event.metaKey) && palette) {
      event.preventDefault();
      palette.showModal();
      typed.select();
      find();
    } else if (move && palette?.open) {
      event.preventDefault();
      const stops = [typed, ...palette.querySelectorAll('a')];
      stops.at((stops.indexOf(document.activeElement) + move) % stops.length).focus();
    }
  });

  // Paper cannot unfold anything.
  addEventListener('beforeprint', () => {
    for (const folded of document.querySelectorAll('main details:not(.act, .comments details)')) folded.open = true;
  });

  // Filters apply at once, and leave what is not set out of the address.
  document.addEventListener('change', event => {
    if (event.target.matches('.filters select')) event.target.form.requestSubmit();
  });
  document.addEventListener('submit', event => {
    if (event.target.method !== 'get') return;
    for (const field of event.target.elements) if (field.name && !field.value) field.disabled = true;
  });
  addEventListener('pageshow', () => {
    for (const field of document.querySelectorAll('form :disabled[name]')) field.disabled = false;
  });
})();
