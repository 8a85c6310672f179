/** A map that forgets its oldest entries beyond 10,000. */
export class Recent extends Map {
  set(key, value) {
    super.set(key, value);
    if (this.size > 10_000) this.delete(this.keys().next().value);
    return this;
  }
}
