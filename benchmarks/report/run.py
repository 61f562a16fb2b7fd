"""Times `fundamentals report` on 1, 50 and 500 exports, half from the book and half from VS Code.

Usage: python3 benchmarks/report/run.py CLI

Everyone has made every prediction of the course and has won half of its rounds. Each archive holds a whole
workspace, so the benchmark needs about 2 GB of temporary space.
"""
import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
import time
import zipfile
from pathlib import Path

SAMPLES = Path(__file__).resolve().parents[2] / "tests/Chapters.Tests/SavedWork"
LEFT_OUT = (".fundamentals/lib/", ".fundamentals/editor/")
COUNTS = (1, 50, 500)


def read_json(path):
    return json.loads(path.read_text(encoding="utf-8"))


def draw_work(chapters, dice):
    """Returns one person's guesses and won rounds, each with its chapter and cell."""
    guesses, wins = [], []
    for chapter, cells in chapters.items():
        for cell in cells:
            metadata = cell["metadata"]
            if "answer" in metadata:
                guess = dice.choice(metadata.get("guesses") or range(1000))
                guesses.append((chapter, cell["id"], f"{metadata['answer'].get('question', '')} {guess}".strip()))
            if "round" in metadata and dice.random() < 0.5:
                wins.append((chapter, cell["id"]))
    return guesses, wins


def write_book_export(path, guesses, wins):
    export = read_json(SAMPLES / "e9afb741.export.json")
    for chapter, cell, guess in guesses:
        export["cells"].append({"page": f"{chapter}.html", "cell": cell, "work": {"guess": guess}})
    for chapter, cell in wins:
        export["rounds"].append({"page": f"{chapter}.html", "cell": cell, "panel": 0, "feat": "won"})
    path.write_text(json.dumps(export, indent=1), encoding="utf-8")


def write_editor_export(path, guesses, wins, packed_workspace):
    answers = read_json(SAMPLES / "e9afb741.answers.json")
    for chapter, cell, guess in guesses:
        answers["notebooks"].setdefault(f"{chapter}.ipynb", {})[cell] = {"guess": guess}
    for chapter, cell in wins:
        answers["notebooks"].setdefault(f"{chapter}.ipynb", {})[f"round:{cell}:0"] = {"won": True}
    shutil.copy(packed_workspace, path)
    with zipfile.ZipFile(path, "a", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("my-course/.answers.json", json.dumps(answers, indent=2))


def pack(workspace, path):
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        for file in workspace.rglob("*"):
            name = file.relative_to(workspace).as_posix()
            if file.is_file() and not name.startswith(LEFT_OUT):
                archive.write(file, f"my-course/{name}")


def measure(cli, folder, count):
    start, before = time.perf_counter(), os.times()
    report = subprocess.run([*cli, "report", folder], check=True, capture_output=True, encoding="utf-8").stdout
    seconds, after = time.perf_counter() - start, os.times()
    assert report.startswith(f"Read the work of {count} "), report
    cpu = after.children_user + after.children_system - before.children_user - before.children_system
    print(f"{count} exports: {seconds:.1f} s, with {cpu:.1f} s of CPU time")


def main(cli, temporary):
    workspace, packed, folder = temporary / "my-course", temporary / "my-course.zip", temporary / "exports"
    subprocess.run([*cli, "init", workspace], check=True, stdout=subprocess.DEVNULL)
    pack(workspace, packed)
    chapters = {path.stem: read_json(path)["cells"] for path in sorted(workspace.glob("*.ipynb"))}
    folder.mkdir()
    for number in range(1, max(COUNTS) + 1):
        guesses, wins = draw_work(chapters, random.Random(number))
        if number % 2 == 1:
            write_book_export(folder / f"person {number}.json", guesses, wins)
        else:
            write_editor_export(folder / f"person {number}.zip", guesses, wins, packed)
        if number in COUNTS:
            measure(cli, folder, number)


with tempfile.TemporaryDirectory() as name:
    main(["dotnet", sys.argv[1]], Path(name))
