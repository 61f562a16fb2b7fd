// Shows an episode to a room: it fills the screen, and a clicker turns its pages.
const [WIDTH, HEIGHT] = [1280, 800];

export function project(forward: () => void, back: () => void): void {
  const fill = (): void => {
    document.body.style.zoom = `${Math.min(innerWidth / WIDTH, innerHeight / HEIGHT)}`;
  };
  addEventListener("resize", fill);
  fill();
  addEventListener("keydown", (event) => {
    const turn = { PageDown: forward, PageUp: back }[event.key];
    if (!turn) return;
    event.preventDefault();
    turn();
    // Captured, because the editor would move its cursor instead.
  }, { capture: true });
}
