"use strict";
// A question of the text keeps its answer folded until the reader has made a guess, which then stands beside it, or asks to
// see it. Who only wants to read turns that off once.
(() => {
  const { element, work } = window.book;
  const root = document.documentElement;

  // The output of the question's cell, and all that follows in its section.
  const answerOf = (form) => [form.parentElement.querySelector(".outputs"), form.parentElement.nextElementSibling];

  const reveal = (form, guess) => {
    const parts = answerOf(form);
    parts.forEach((part) => part.classList.remove("folded"));
    if (guess) form.replaceWith(element("p", { className: "guessed" }, element("strong", {}, "You predicted"), ` ${guess}`));
    else form.remove();
    return parts;
  };

  const draw = (part) => window.drawCharts?.(part);

  const show = (form, guess) => {
    const parts = reveal(form, guess);
    // The form had the focus, and is gone.
    parts[0].tabIndex = -1;
    parts[0].focus({ preventScroll: true });
    parts.forEach(draw);
  };

  const answer = (form, guess) => {
    work.guesses = { ...work.guesses, [form.parentElement.dataset.key]: guess };
    show(form, guess);
  };

  const setAsking = (isOn) => {
    try { localStorage.setItem("predict", isOn ? "on" : "off"); } catch { /* Then it holds for this page. */ }
    root.dataset.predict = isOn ? "on" : "off";
  };

  const forms = [...document.querySelectorAll("form.guess")];
  const showAll = () => forms.filter((form) => form.isConnected).flatMap((form) => reveal(form)).forEach(draw);

  for (const form of forms) {
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      const guess = form.elements.guess.value.trim();
      if (guess) answer(form, guess);
      else form.elements.guess.focus();
    });
    for (const pick of form.querySelectorAll(".picks button")) pick.addEventListener("click", () => answer(form, pick.textContent));
    form.querySelector(".show").addEventListener("click", () => answer(form, ""));
    form.querySelector(".always").addEventListener("click", () => { setAsking(false); showAll(); });
  }

  // A link may lead to what is folded.
  const unfoldTarget = () => {
    const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
    for (let folded; (folded = target?.closest(".folded"));) {
      const cell = folded.matches(".outputs") ? folded.parentElement : folded.previousElementSibling;
      reveal(cell.querySelector(".guess")).forEach(draw);
    }
    target?.scrollIntoView();
  };

  // Before anything is drawn.
  for (const form of forms) {
    const guess = root.dataset.predict === "on" ? work.guesses[form.parentElement.dataset.key] : "";
    if (guess !== undefined) reveal(form, guess);
  }
  addEventListener("hashchange", unfoldTarget);
  if (document.querySelector(".folded") && location.hash) addEventListener("DOMContentLoaded", unfoldTarget);

  /** Puts the cursor where the guess about a cell goes, if it is still to be made. */
  window.book.askGuess = (cell) => {
    const guess = cell.querySelector(".guess input");
    guess?.focus();
    return Boolean(guess);
  };
  window.book.setAsking = setAsking;
})();
