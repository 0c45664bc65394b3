/** Makes and changes elements. What users typed only ever becomes text. */

/** The attribute by which an element is known among its siblings. */
const KEY = 'data-key';

/**
 * An element with its children; text stays text.
 * @param {string} tag with its class, as in "li.alert"
 * @param {...(Node|string|null|Array<Node>)} children
 * @return {!Element}
 */
export function element(tag, ...children) {
  const [name, ...classes] = tag.split('.');
  const made = document.createElement(name);
  if (classes.length > 0) {
    made.className = classes.join(' ');
  }
  made.append(...children.flat().filter((child) => child !== null));
  return made;
}

/**
 * A part of a drawing.
 * @param {string} tag
 * @param {...!Element} children
 * @return {!Element}
 */
export function drawing(tag, ...children) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  made.append(...children);
  return made;
}

/**
 * Gives an element these attributes, and returns it.
 * @param {!Element} made
 * @param {!Object<string, string>} attributes
 * @return {!Element}
 */
export function having(made, attributes) {
  Object.entries(attributes).forEach(([name, value]) => made.setAttribute(name, value));
  return made;
}

/**
 * Makes one tree like another by the fewest changes, so that what a person has selected or opened
 * stays so.
 * @param {!Element} old
 * @param {!Element} fresh
 */
export function become(old, fresh) {
  if (old.isEqualNode(fresh)) {
    return;
  }
  for (const name of old.getAttributeNames()) {
    if (!fresh.hasAttribute(name) && name !== 'open') {
      old.removeAttribute(name);
    }
  }
  for (const name of fresh.getAttributeNames()) {
    old.setAttribute(name, fresh.getAttribute(name));
  }
  const wanted = [...fresh.childNodes];
  move(old, wanted);
  while (old.childNodes.length > wanted.length) {
    old.lastChild.remove();
  }
  wanted.forEach((child, i) => {
    const known = old.childNodes[i];
    if (known === undefined) {
      old.append(child);
    } else if (known instanceof Element && child instanceof Element && known.tagName === child.tagName) {
      become(known, child);
    } else if (!known.isEqualNode(child)) {
      known.replaceWith(child);
    }
  });
}

/**
 * Brings children with a key to where they are wanted, so that each stays itself when others come before it.
 * @param {!Element} old
 * @param {!Array<!Node>} wanted
 */
function move(old, wanted) {
  const known = new Map([...old.children].filter((child) => child.hasAttribute(KEY)).map((child) => [child.getAttribute(KEY), child]));
  wanted.forEach((child, i) => {
    const key = child instanceof Element ? child.getAttribute(KEY) : null;
    const here = old.childNodes[i] || null;
    if (key !== null && known.get(key) !== here) {
      old.insertBefore(known.get(key) || child.cloneNode(true), here);
    }
  });
}
