#!/usr/bin/env python3
"""Draws the pictures of the demo network as SVG, and saves them as JPEG in the sizes that the site shows.

    python3 deploy/demo/pictures/draw.py     needs chromium and ImageMagick
"""
import math
import pathlib
import random
import subprocess
import tempfile

HERE = pathlib.Path(__file__).parent
WIDTHS = (480, 960, 1600)
COATS = ["#b4532a", "#1d5c55", "#d99a3d", "#6b4a73", "#37597a", "#8a3b46", "#4f7a4a"]
SKINS = ["#f0c9a4", "#c98f65", "#8d5a3b", "#e5b48c"]


def hills(y, height, colour, seed):
    """A soft line of hills across the picture."""
    rng = random.Random(seed)
    points = [(x, y - height * rng.uniform(0.2, 1)) for x in range(0, 1801, 200)]
    path = f"M0 1100 L0 {points[0][1]:.0f}"
    for (x0, y0), (x1, y1) in zip(points, points[1:]):
        middle = (x0 + x1) / 2
        path += f" C{middle:.0f} {y0:.0f} {middle:.0f} {y1:.0f} {x1} {y1:.0f}"
    return f'<path d="{path} L1800 1100Z" fill="{colour}"/>'


def person(x, y, size, coat, skin, back=False):
    """Somebody standing or sitting, without a face: nobody in particular."""
    hair = "#3b2f2a" if back else skin
    return (f'<g transform="translate({x} {y}) scale({size})">'
            f'<path d="M-46 130 C-52 20 -34 0 0 0 C34 0 52 20 46 130Z" fill="{coat}"/>'
            f'<circle cx="0" cy="-34" r="30" fill="{hair}"/>'
            f'<path d="M-31 -36 C-34 -78 34 -78 31 -36 C20 -54 -18 -56 -31 -36Z" fill="#3b2f2a"/></g>')


def fire():
    people = "".join(
        person(800 + 430 * math.cos(a), 760 + 70 * math.sin(a), 1.5 + 0.25 * math.sin(a), COATS[i], SKINS[i % 4], math.sin(a) > 0.3)
        for i, a in sorted(((i, math.pi * 2 * i / 7 + 0.25) for i in range(7)), key=lambda it: math.sin(it[1])))
    return f'''<rect width="1600" height="1067" fill="url(#dusk)"/><circle cx="1180" cy="330" r="70" fill="#ffe3b0"/>
{hills(470, 190, "#6d6a86", 3)}{hills(560, 150, "#4b5673", 5)}<rect y="540" width="1600" height="120" fill="#8f93a8"/>{hills(700, 60, "#2f4a45", 8)}
<ellipse cx="800" cy="900" rx="640" ry="150" fill="#243a36"/><ellipse cx="800" cy="880" rx="300" ry="90" fill="#f2a64a" opacity=".35"/>
{people}<path d="M740 900 C700 820 780 790 770 700 C830 760 800 790 840 800 C850 770 845 750 860 730 C900 800 890 870 850 900Z" fill="#f6b13f"/>
<path d="M768 900 C750 850 800 840 795 790 C835 830 830 870 822 900Z" fill="#fff0b8"/><path d="M700 915 L900 890 M700 890 L900 915" stroke="#5b3a26" stroke-width="22" stroke-linecap="round"/>'''


def table():
    seats = "".join(
        f'<g transform="translate({800 + 380 * math.cos(a):.0f} {534 + 330 * math.sin(a):.0f}) rotate({math.degrees(a) + 90:.0f})">'
        f'<ellipse rx="88" ry="56" fill="{COATS[i % 7]}"/><circle cy="8" r="36" fill="#3b2f2a"/></g>' for i, a in ((i, math.pi * 2 * i / 9) for i in range(9)))
    papers = "".join(
        f'<rect x="-45" y="-30" width="90" height="60" rx="4" fill="#fff" transform="translate({800 + 200 * math.cos(a):.0f} {534 + 165 * math.sin(a):.0f}) rotate({math.degrees(a) + 80:.0f})"/>'
        for a in (math.pi * 2 * i / 9 for i in range(9)))
    return f'''<rect width="1600" height="1067" fill="#efe3cd"/><path d="M0 0H1600V1067H0Z" fill="url(#boards)"/>{seats}
<ellipse cx="800" cy="546" rx="300" ry="250" fill="#00000022"/><ellipse cx="800" cy="534" rx="300" ry="250" fill="#d9a871"/>{papers}
<circle cx="800" cy="534" r="44" fill="#1d5c55"/><circle cx="800" cy="534" r="30" fill="#7cb58d"/>'''


def stand():
    flags = "".join(f'<path d="M{x} {150 + 40 * math.sin(x / 250):.0f} l50 0 l-25 60Z" fill="{COATS[i % 7]}"/>' for i, x in enumerate(range(60, 1560, 75)))
    waffles = "".join(f'<g transform="translate({x} 640)"><circle r="46" fill="#d99a3d"/><path d="M-30 -34V34M-10 -44V44M10 -44V44M30 -34V34M-34 -30H34M-44 -10H44M-44 10H44M-34 30H34" stroke="#b57a28" stroke-width="5"/></g>' for x in (520, 640, 760))
    return f'''<rect width="1600" height="1067" fill="#cfe3e0"/>{hills(620, 170, "#a9cdc6", 2)}{hills(760, 120, "#86b4a8", 4)}<rect y="800" width="1600" height="267" fill="#e9dcc3"/>
{flags}{person(480, 480, 1.8, COATS[1], SKINS[0])}{person(1010, 480, 1.8, COATS[2], SKINS[2])}{person(750, 470, 1.8, COATS[3], SKINS[1])}
<rect x="320" y="680" width="960" height="230" rx="10" fill="#fbf8f2"/><rect x="320" y="680" width="960" height="44" fill="#1d5c55"/>{waffles}
<path d="M1100 660 v-70 h80 v70Z" fill="#b4532a"/><path d="M800 845 C740 790 770 750 800 780 C830 750 860 790 800 845Z" fill="#b4532a"/>
{person(180, 700, 2.3, COATS[4], SKINS[3], True)}{person(1420, 700, 2.3, COATS[5], SKINS[1], True)}'''


def hall():
    rng = random.Random(4)
    rows = "".join(
        person(60 + column * (150 + row * 22) - row * 60, 720 + row * 105, 1.0 + row * 0.28, rng.choice(COATS), rng.choice(SKINS), True)
        for row in range(3) for column in range(12))
    return f'''<rect width="1600" height="1067" fill="#1f3f3a"/><path d="M300 0 L520 620 H1080 L1300 0Z" fill="#f6d9a0" opacity=".28"/>
<rect x="430" y="120" width="740" height="360" rx="14" fill="#fbf8f2"/><g fill="none" stroke="#1d5c55" stroke-width="12"><path d="M800 300V190M800 300l105 -34M800 300l65 89M800 300l-65 89M800 300l-105 -34"/></g>
<g fill="#1d5c55"><circle cx="800" cy="300" r="36"/><circle cx="800" cy="190" r="24"/><circle cx="905" cy="266" r="24"/><circle cx="865" cy="389" r="24"/><circle cx="735" cy="389" r="24"/><circle cx="695" cy="266" r="24"/></g>
<rect y="600" width="1600" height="60" fill="#8a5a37"/>{person(560, 480, 1.2, COATS[2], SKINS[2])}{person(1010, 480, 1.2, COATS[0], SKINS[0])}{person(1120, 480, 1.2, COATS[3], SKINS[1])}{rows}'''


def house():
    rng = random.Random(7)
    stars = "".join(f'<circle cx="{rng.randrange(1600)}" cy="{rng.randrange(480)}" r="{rng.choice((2, 3, 4))}" fill="#d3e5e2"/>' for _ in range(70))
    trees = "".join(
        f'<path transform="translate({x} 830) scale({size})" d="M0 -260 L55 -160 H30 L80 -70 H45 L100 10 H-100 L-45 -70 H-80 L-30 -160 H-55Z" fill="#12383a"/>'
        for x, size in ((150, 1.3), (320, 0.9), (1290, 1), (1460, 1.4)))
    windows = "".join(
        f'<g transform="translate({x} 600)"><rect width="130" height="130" fill="#ffcb52" stroke="#fbf8f2" stroke-width="12"/><path d="M65 0V130M0 65H130" stroke="#fbf8f2" stroke-width="8"/></g>'
        for x in (555, 915))
    return f'''<rect width="1600" height="1067" fill="#14323f"/>{stars}<circle cx="1300" cy="200" r="60" fill="#fff0c4"/>
{hills(640, 220, "#24505c", 6)}{hills(800, 70, "#c5d8de", 9)}{trees}<path d="M740 840 H860 L1060 1067 H540Z" fill="#ffcb52" opacity=".45"/>
<rect x="930" y="330" width="64" height="140" fill="#5b3a26"/><path d="M500 840 V540 L800 320 L1100 540 V840Z" fill="#b5402e"/>
<path d="M460 560 L800 305 L1140 560" fill="none" stroke="#fbf8f2" stroke-width="40" stroke-linecap="round" stroke-linejoin="round"/>
{windows}<circle cx="800" cy="470" r="38" fill="#ffcb52" stroke="#fbf8f2" stroke-width="10"/><rect x="740" y="620" width="120" height="220" fill="#ffe3a0" stroke="#fbf8f2" stroke-width="12"/>
{person(800, 730, 0.8, COATS[1], SKINS[1])}{person(690, 880, 1.2, COATS[4], SKINS[0], True)}'''


def workshop():
    boxes = "".join(
        f'<g transform="translate({x} {y})"><path d="M-45 0 V-90 L0 -130 L45 -90 V0Z" fill="{COATS[colour]}"/><path d="M-60 -82 L0 -138 L60 -82" fill="none" stroke="#5b3a26" stroke-width="14" stroke-linecap="round"/><circle cy="-66" r="15" fill="#3b2f2a"/></g>'
        for x, y, colour in ((200, 300, 0), (350, 300, 1), (500, 300, 2), (610, 740, 4), (1010, 740, 0)))
    return f'''<rect width="1600" height="1067" fill="#efe3cd"/><path d="M0 0H1600V1067H0Z" fill="url(#boards)"/><rect y="930" width="1600" height="137" fill="#c9b08a"/>
<rect x="1100" y="110" width="360" height="270" fill="#cfe3e0" stroke="#fbf8f2" stroke-width="20"/><path d="M1280 110V380M1100 245H1460" stroke="#fbf8f2" stroke-width="12"/>
<rect x="110" y="300" width="480" height="20" fill="#8a5a37"/><path d="M800 0V150" stroke="#3b2f2a" stroke-width="8"/><circle cx="800" cy="222" r="26" fill="#ffcb52"/><path d="M720 220 C720 120 880 120 880 220Z" fill="#1d5c55"/>
{person(420, 530, 1.8, COATS[1], SKINS[2])}{person(810, 520, 1.8, COATS[2], SKINS[0])}{person(1200, 530, 1.8, COATS[3], SKINS[1])}
<rect x="220" y="740" width="1160" height="60" rx="8" fill="#d9a871"/><path d="M300 800V990M1300 800V990M300 900H1300" stroke="#8a5a37" stroke-width="40"/>{boxes}'''


DEFINITIONS = '''<defs><linearGradient id="dusk" x2="0" y2="1"><stop offset="0" stop-color="#4d5b86"/><stop offset=".45" stop-color="#d98f74"/><stop offset=".6" stop-color="#f3c48d"/></linearGradient>
<pattern id="boards" width="1600" height="120" patternUnits="userSpaceOnUse"><path d="M0 119H1600" stroke="#d8c6a4" stroke-width="4"/></pattern></defs>'''


def main():
    with tempfile.TemporaryDirectory() as folder:
        for name, scene in (("bal", fire), ("bord", table), ("stand", stand), ("sal", hall), ("hus", house), ("verksted", workshop)):
            page, drawn = pathlib.Path(folder, f"{name}.html"), pathlib.Path(folder, f"{name}.png")
            page.write_text(f'<!doctype html><body style="margin:0"><svg xmlns="http://www.w3.org/2000/svg" width="1600" height="1067" viewBox="0 0 1600 1067">{DEFINITIONS}{scene()}</svg>', "utf-8")
            subprocess.run(["chromium", "--headless", "--no-sandbox", "--hide-scrollbars", "--window-size=1600,1067", f"--screenshot={drawn}", page.as_uri()], check=True, capture_output=True)
            for width in WIDTHS:
                subprocess.run(["convert", drawn, "-resize", str(width), "-strip", "-interlace", "Plane", "-quality", "80", HERE / f"{name}-{width}.jpg"], check=True)


if __name__ == "__main__":
    main()
