#!/usr/bin/env python3
"""Makes open.txt and LICENSE-open.md from a version of the npm package name-suggestion-index.

    python3 make_open.py 9.0.20261121 /usr/share/dict

It needs npm, and the word lists of Debian's wamerican, wfrench and wngerman, by which it marks weak names.
"""

import json
import re
import subprocess
import sys
import tarfile
import tempfile
import unicodedata
from collections import defaultdict
from pathlib import Path

COUNTRIES = {"fr": "fr", "fx": "fr", "gb": "gb", "uk": "gb", "us": "us", "de": "de"}
REGIONS = {"001": "fr gb us de", "150": "fr gb de", "eu": "fr de", "conus": "us"}
# OpenStreetMap's kinds for each category. Any other shop is shopping, and any other kind is left out.
KINDS = {
    "groceries": "supermarket convenience bakery butcher greengrocer frozen_food deli dairy cheese seafood alcohol wine"
    " beverages pastry chocolate confectionery health_food tea coffee spices wholesale",
    "restaurants": "restaurant fast_food cafe pub bar ice_cream",
    "home": "doityourself hardware furniture kitchen bed garden_centre paint tiles carpet flooring trade"
    " interior_decoration bathroom_furnishing window_blind curtain doors lighting storage_rental estate_agent"
    " moving_company tool_hire pest_control window_construction plumber houseware household_linen",
    "energy": "line gas",
    "phone": "telecommunication mobile_phone",
    "transport": "fuel charging_station parking car car_repair car_parts car_wash car_rental car_sharing tyres"
    " motorcycle motorcycle_repair vehicle_inspection bicycle_rental",
    "travel": "hotel motel hostel caravan_site travel_agency",
    "health": "pharmacy optician hearing_aids medical_supply dentist doctors clinic hospital laboratory"
    " physiotherapist veterinary",
    "care": "hairdresser beauty massage cosmetics perfumery hairdresser_supply tattoo",
    "leisure": "cinema fitness_centre sports_centre theme_park trampoline_park bowling_alley escape_game indoor_play"
    " miniature_golf amusement_arcade bookmaker ticket",
    "education": "kindergarten childcare prep_school language_school music_school driving_school",
    "insurance": "insurance",
    "loans": "money_lender mortgage",
    "services": "post_office dry_cleaning laundry copyshop funeral_directors lawyer tax_advisor coworking shoe_repair"
    " locksmith electronics_repair",
    "none": "bank money_transfer bureau_de_change",
}
CATEGORY = {kind: category for category, kinds in KINDS.items() for kind in kinds.split()}
OPERATORS = {"operators/power/line", "operators/amenity/parking", "operators/amenity/car_sharing"}
LEFT_OUT = {"mall", "outpost", "truck", "truck_repair", "plant_hire", "agrarian", "pawnbroker", "gold_buyer"}
# Businesses of these kinds often bear a family's name.
FAMILIES = "bakery butcher estate_agent lawyer optician hairdresser funeral_directors car line".split()
SITE = re.compile(r"https?://(?:www\.)?([a-z0-9-]+)(\.(?:com|org|net|fr|de|us|eu|co\.uk|org\.uk))(?:/[a-z_-]{0,5}/?)?$")
AUTHORITY = re.compile(r"(city|town|village|borough|county|stadt|gemeinde|ville|mairie|commune)\b", re.I)


def words(name):
    bare = unicodedata.normalize("NFD", name.lower().replace("ß", "ss"))
    found = re.findall(r"[a-z0-9]+", re.sub(r"[\u0300-\u036f'’]", "", bare))
    return found[1:] if found[:1] == ["the"] else found


def is_usable(name):
    is_latin = all(ord(letter) < 0x250 or letter == "’" for letter in name)
    letters = "".join(words(name))
    return is_latin and 3 <= len(letters) <= 36 and not letters.isdigit() and not re.search(r"[;?=@#\[(]", name)


def is_weak(name, kind, dictionary):
    parts = words(name)
    if len(parts) == 2 and parts[0] in ("le", "la", "les", "l", "el", "der", "die", "das", "au", "chez", "my", "mr"):
        parts = parts[1:]
    letters = "".join(parts)
    is_phrase = len(letters) <= 9 and all(part in dictionary for part in parts)
    return len(letters) <= 4 or letters in dictionary or is_phrase or (len(parts) == 1 and kind in FAMILIES)


def countries_of(item):
    def codes(places):
        places = [place.lower() for place in places if isinstance(place, str)]
        return {code for place in places for code in REGIONS.get(place, COUNTRIES.get(place.split("-")[0], "")).split()}

    whole = [place for place in item["locationSet"].get("exclude", []) if isinstance(place, str) and len(place) == 2]
    return codes(item["locationSet"].get("include", [])) - codes(whole)


def companies(index, wikidata, dictionary):
    """Returns the countries, and the other names and the domains, for each company and category."""
    found = defaultdict(lambda: (set(), set()))
    for path, group in index.items():
        tree, key, kind = path.split("/")
        category = CATEGORY.get(kind, "shopping" if key == "shop" else None)
        if not category or kind in LEFT_OUT or not (tree == "brands" or path in OPERATORS):
            continue
        role = "brand" if tree == "brands" else "operator"
        for item in group["items"]:
            tags, countries = item["tags"], countries_of(item)
            name = tags.get(role, "")
            if not countries or not is_usable(name) or (role == "operator" and AUTHORITY.match(name)):
                continue
            marked = lambda name: "?" * is_weak(name, kind, dictionary) + name.strip()
            # A second name of one word is too often what people call any shop of that kind.
            others = [other for other in item.get("matchNames", []) if len(words(other)) > 1 and role == "brand"]
            others = [other for other in others if not all(word in dictionary for word in words(other))]
            others += [tags[tag] for tag in ("name", "official_name") if tag in tags]
            others = {"".join(words(other)): other for other in others if is_usable(other)}
            own, (places, parts) = "".join(words(name)), found[marked(name), category]
            places |= countries
            is_new = lambda letters: letters != own and (marked(name) != name or not letters.startswith(own))
            parts |= {marked(other) for letters, other in others.items() if is_new(letters)}
            for site in wikidata.get(tags.get(role + ":wikidata"), {}).get("officialWebsites", []):
                # Anybody can edit Wikidata, so a site must bear the company's name.
                if (match := SITE.match(site)) and own in match[1].replace("-", ""):
                    parts.add("@" + match[1] + match[2])
    return found


def main(version, dictionaries):
    here, dictionary = Path(__file__).parent, set()
    for language in ("american-english", "french", "ngerman"):
        dictionary |= {"".join(words(word)) for word in Path(dictionaries, language).read_text().split()}
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["npm", "pack", "--silent", f"name-suggestion-index@{version}"], cwd=folder, check=True)
        with tarfile.open(next(Path(folder).iterdir())) as package:
            read = lambda name: package.extractfile("package/" + name).read()
            (here / "LICENSE-open.md").write_bytes(read("LICENSE.md"))
            index = json.loads(read("dist/json/nsi.min.json"))["nsi"]
            wikidata = json.loads(read("dist/wikidata/wikidata.min.json"))["wikidata"]
    found, sections = companies(index, wikidata, dictionary), defaultdict(list)
    for (name, category), (countries, parts) in found.items():
        # A supermarket is listed again for its pumps and its pharmacy, but its name alone means the shop.
        shop = found.get((name, "groceries"))
        if shop and category != "groceries" and shop[0] & countries:
            name = "=" + name.lstrip("?")
        title = ("all" if len(countries) == 4 else ",".join(sorted(countries))) + " " + category
        sections[title].append("; ".join([name, *sorted(parts, key=lambda part: (part[0] == "@", part))]))
    lines = [
        f"# Made by make_open.py from name-suggestion-index {version}. Do not edit it: own.txt wins over this list.",
        "# Copyright name-suggestion-index contributors, under the BSD 3-Clause licence in LICENSE-open.md.",
        "# The domains are from Wikidata, under CC0.",
    ]
    for title in sorted(sections):
        lines += [f"[{title}]", *sorted(sections[title], key=lambda line: (words(line), line))]
    (here / "open.txt").write_text("\n".join(lines) + "\n")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
